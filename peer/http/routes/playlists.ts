// Routes for playlists. Everybody who may listen may also edit them: on an open network a profile is a name and no
// secret.
import type { XStatic } from 'typebox/schema';
import { PeerError } from '../../../lib/errors.ts';
import type { ItemId, PlaylistId, SongId } from '../../../lib/ids.ts';
import { HTTP_SONGS_MAX, PLAYLIST_ITEMS_MAX, PLAYLIST_NAME_CHARACTERS_MAX, TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import type { Playlist, ShownItem } from '../../user-data/playlists/playlist.ts';
import { type CalledSong, calledSongOf } from '../../user-data/playlists/playlist-records.ts';
import { profileNamed } from '../../user-data/profile.ts';
import { decodeRules } from '../../user-data/playlists/smart/rules.ts';
import type { Checked, Route } from './index.ts';
import { acknowledged, count, id, PageQuerySchema, pageOf, type PeoplePeer, profile, song, songs, text, time, withSongs, written, WrittenSchema } from './fields.ts';

const itemId = { type: 'string', pattern: '^[0-9a-f]{16}$' } as const;
/** The limit leaves room for names that get shorter when they are tidied. */
const name = { type: 'string', minLength: 1, maxLength: 4 * PLAYLIST_NAME_CHARACTERS_MAX } as const;
const index = { type: 'integer', minimum: 0, maximum: PLAYLIST_ITEMS_MAX } as const;

// --- answers

const called = {
  type: 'object',
  required: ['artist', 'title', 'album', 'durationMs'],
  properties: { artist: text, title: text, album: text, durationMs: count },
  description: 'Names from the imported playlist file, for a song that nobody had at the time',
} as const;

/** Covers that a picture of a playlist is made of. */
const COVERS = 4;

const rules = { type: 'object', additionalProperties: true, description: 'Rules that choose the songs of a smart playlist. The format is described in peer/people/smart/rules.ts.' } as const;
const playlistProperties = {
  id,
  name: { ...text, description: 'Name of the playlist. An owner has no two playlists with the same name.' },
  owner: text,
  songs: count,
  createdAtMs: time,
  rules,
  durationMs: { ...count, description: 'Length of all its songs that some machine has' },
  covers: { type: 'array', items: id, maxItems: COVERS, description: 'Ids of its first different covers, for /api/covers/{id}' },
  editors: { type: 'array', items: text, description: 'Names of others than the owner whose songs are in it' },
  has: { type: 'boolean', description: 'Whether it has the song that the request named; absent without one' },
} as const;

export const PlaylistsSchema = {
  type: 'array',
  items: { type: 'object', required: ['id', 'name', 'owner', 'songs', 'createdAtMs'], properties: playlistProperties },
} as const;
export type PlaylistJson = XStatic<typeof PlaylistsSchema>[number];

const addedBy = { anyOf: [text, { type: 'null' }], description: 'Name of the profile that added it; null if unknown' } as const;

export const PlaylistPageSchema = {
  type: 'object',
  required: ['id', 'name', 'owner', 'songs', 'createdAtMs', 'items'],
  properties: {
    ...playlistProperties,
    items: {
      type: 'array',
      items: { type: 'object', required: ['id', 'songId', 'addedAtMs', 'song'], properties: { id: itemId, songId: id, addedAtMs: time, addedBy, song, called } },
      description: 'Items in playlist order, starting at `offset`',
    },
  },
} as const;
export type PlaylistPageJson = XStatic<typeof PlaylistPageSchema>;
export type ItemJson = PlaylistPageJson['items'][number];

const items = { type: 'array', items: itemId } as const;
export const CreatedSchema = { type: 'object', required: ['id', 'items', 'acknowledged'], properties: { id, items, acknowledged } } as const;
export type CreatedJson = XStatic<typeof CreatedSchema>;

export const AddedSchema = { type: 'object', required: ['items', 'acknowledged'], properties: { items, acknowledged } } as const;
export type AddedJson = XStatic<typeof AddedSchema>;

export const RemovedSchema = {
  type: 'object',
  required: ['removed', 'acknowledged'],
  properties: { removed: { ...count, description: 'Number of items that were still there to be removed' }, acknowledged },
} as const;
export type RemovedJson = XStatic<typeof RemovedSchema>;

export const PreviewSchema = {
  type: 'object',
  required: ['total', 'durationMs', 'songs', 'fitting', 'left', 'library'],
  properties: {
    total: { ...count, description: 'Number of songs that the playlist would have' },
    durationMs: count,
    songs: { type: 'array', items: song, description: 'The first songs, as many as `limit` says' },
    fitting: { ...count, description: 'Number of songs that fit the rules, before the limit' },
    left: { type: 'array', items: count, description: 'Number of songs left after each condition, in the order in which conditions are written. In a group `any`, each counts alone.' },
    library: { ...count, description: 'Number of all songs' },
  },
} as const;
export type PreviewJson = XStatic<typeof PreviewSchema>;

// --- what comes in

const ProfileQuerySchema = {
  type: 'object',
  additionalProperties: false,
  properties: { profile, song: { ...id, description: 'Id of a song. The answer says for each playlist whether it has the song.' } },
} as const;
const ParamsSchema = { type: 'object', additionalProperties: false, required: ['id'], properties: { id } } as const;
const CreateBodySchema = { type: 'object', additionalProperties: false, required: ['profile', 'name'], properties: { profile, name, songs, rules } } as const;
const RulesBodySchema = { type: 'object', additionalProperties: false, required: ['rules'], properties: { rules } } as const;
const PreviewBodySchema = { type: 'object', additionalProperties: false, required: ['profile', 'rules'], properties: { profile, rules, limit: PageQuerySchema.properties.limit } } as const;
const RenameBodySchema = { type: 'object', additionalProperties: false, required: ['name'], properties: { name } } as const;

const AddBodySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    songs,
    called: { ...songs, items: { type: 'object', additionalProperties: true }, description: 'Songs that nobody has yet, with `artist`, `title`, `album` and `durationMs`. They come after `songs`.' },
    at: { ...index, description: 'Index to insert at. Default: the end.' },
    profile: { ...profile, description: 'Name of the profile that adds them, for `addedBy`' },
  },
} as const;

interface AddBody {
  readonly songs?: SongId[];
  readonly called?: Record<string, unknown>[];
  readonly at?: number;
  readonly profile?: string;
}

/** @throws PeerError BAD_USAGE */
function checkCalled({ artist, title, album, durationMs, ...more }: Readonly<Record<string, unknown>>): CalledSong {
  const isText = [artist, title, album].every((tag) => typeof tag === 'string' && tag.length <= TAG_CHARACTERS_MAX);
  if (isText && Number.isSafeInteger(durationMs) && Object.keys(more).length === 0) return { artist, title, album, durationMs } as CalledSong;
  throw new PeerError('BAD_USAGE', 'a song that nobody has yet needs artist, title, album and durationMs, and nothing else');
}

const RemoveBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['items'],
  properties: { items: { ...items, minItems: 1, maxItems: HTTP_SONGS_MAX, description: 'Ids of the items to remove. Ids stay valid while others edit the playlist; positions do not.' } },
} as const;

const MoveBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['item', 'to'],
  properties: { item: itemId, to: { ...index, description: 'Index of the item after the move' } },
} as const;

const idOf = ({ params }: Checked): PlaylistId => params.id as PlaylistId;

/** Songs of a playlist. Rules of a newer version find nothing here; opening the playlist shows the reason. */
async function contentOf(peer: PeoplePeer, { id: playlist, rules: wanted }: Playlist): Promise<Content> {
  if (wanted !== null) return { songs: await peer.smartSongs(playlist).catch(() => []), adders: [] };
  const all = await peer.people(({ playlists }) => playlists.items(playlist));
  return { songs: all.map((item) => item.song), adders: all.map((item) => item.addedBy) };
}

interface Content {
  readonly songs: readonly SongId[];
  /** Names of those who added the songs; null if unknown. */
  readonly adders: readonly (string | null)[];
}

async function toJson(
  { library }: PeoplePeer,
  { id: playlist, shownName, owner, createdAt, rules: wanted }: Playlist,
  { songs: held, adders }: Content,
): Promise<PlaylistJson> {
  return {
    ...{ id: playlist, name: shownName, owner, songs: held.length, createdAtMs: createdAt },
    durationMs: await library.lengthOf(held),
    covers: [...(await library.coversOf(held, COVERS))],
    editors: [...new Set(adders)].filter((name) => name !== null && name !== owner) as string[],
    ...(wanted !== null && { rules: wanted as NonNullable<PlaylistJson['rules']> }),
  };
}

/** The first few playlists whose names match some words. */
export async function playlistsNamed(peer: PeoplePeer, words: string, most: number): Promise<PlaylistJson[]> {
  const found = await peer.people(({ playlists }) => playlists.named(words));
  return Promise.all(found.slice(0, most).map(async (playlist) => toJson(peer, playlist, await contentOf(peer, playlist))));
}

/** Items with their songs. Songs that nobody had when the playlist was imported are searched again by name. */
export async function shownItems(peer: PeoplePeer, items: readonly ShownItem[]): Promise<ItemJson[]> {
  const called = items.map(calledSongOf);
  const wanted = called.filter((song) => song !== undefined);
  const found = wanted.length === 0 ? [] : [...(await peer.playlistFiles.match(wanted))];
  const shown = items.map(({ id: item, song: songId, addedAt, addedBy: adder }, i) => {
    const name = called[i];
    return { id: item, songId: (name && found.shift()) ?? songId, addedAtMs: addedAt, addedBy: adder, ...(name && { called: name }) };
  });
  return withSongs(peer, shown);
}

export const playlistRoutes = (peer: PeoplePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/playlists',
    summary: 'List the playlists of a profile, or of everybody',
    audience: 'listener',
    query: ProfileQuerySchema,
    answer: PlaylistsSchema,
    handle: async ({ query }) => {
      const owner = query.profile === undefined ? undefined : profileNamed(query.profile as string).profile;
      const all = await peer.people(({ playlists }) => playlists.all(owner));
      return Promise.all(
        all.map(async (playlist) => {
          const content = await contentOf(peer, playlist);
          const shown = await toJson(peer, playlist, content);
          return query.song === undefined ? shown : { ...shown, has: content.songs.includes(query.song as SongId) };
        }),
      );
    },
  },
  {
    method: 'POST',
    path: '/api/playlists',
    summary: 'Create a playlist',
    audience: 'member',
    body: CreateBodySchema,
    answer: CreatedSchema,
    handle: ({ body }) => {
      const wanted = { name: body.name as string, songs: (body.songs ?? []) as SongId[], rules: body.rules === undefined ? null : decodeRules(body.rules) };
      if (wanted.rules !== null && wanted.songs.length > 0) throw new PeerError('BAD_USAGE', 'a playlist has either songs or rules, not both');
      return peer.people(({ playlists }) => playlists.create(profileNamed(body.profile as string), wanted));
    },
  },
  {
    method: 'GET',
    path: '/api/playlists/:id',
    summary: 'Get one playlist with its songs, page by page',
    audience: 'listener',
    params: ParamsSchema,
    query: PageQuerySchema,
    answer: PlaylistPageSchema,
    handle: async (checked): Promise<PlaylistPageJson> => {
      const { playlist, all } = await peer.people(({ playlists }) => ({ playlist: playlists.playlist(idOf(checked)), all: playlists.items(idOf(checked)) }));
      if (playlist.rules === null) {
        const content = { songs: all.map((item) => item.song), adders: all.map((item) => item.addedBy) };
        return { ...(await toJson(peer, playlist, content)), items: await shownItems(peer, pageOf(all, checked.query)) };
      }
      const found = await peer.smartSongs(playlist.id);
      const page = pageOf(found, checked.query).map((songId) => ({ id: songId.slice(0, 16), songId, addedAtMs: playlist.createdAt, addedBy: null }));
      return { ...(await toJson(peer, playlist, { songs: found, adders: [] })), items: await withSongs(peer, page) };
    },
  },
  {
    method: 'POST',
    path: '/api/playlists/:id/add',
    summary: 'Add songs to a playlist',
    audience: 'member',
    params: ParamsSchema,
    body: AddBodySchema,
    answer: AddedSchema,
    handle: (checked) => {
      const { songs: known = [], called: unknown = [], at, profile: who } = checked.body as AddBody;
      const some = [...known, ...unknown.map(checkCalled)];
      if (some.length === 0) throw new PeerError('BAD_USAGE', 'there is no song to add');
      const by = who === undefined ? undefined : profileNamed(who);
      return peer.people(({ playlists }) => playlists.add(idOf(checked), { songs: some, at, by }));
    },
  },
  {
    method: 'POST',
    path: '/api/playlists/:id/remove',
    summary: 'Remove items from a playlist',
    audience: 'member',
    params: ParamsSchema,
    body: RemoveBodySchema,
    answer: RemovedSchema,
    handle: (checked) => peer.people(({ playlists }) => playlists.remove(idOf(checked), checked.body.items as ItemId[])),
  },
  {
    method: 'POST',
    path: '/api/playlists/:id/move',
    summary: 'Move an item within its playlist',
    audience: 'member',
    params: ParamsSchema,
    body: MoveBodySchema,
    answer: WrittenSchema,
    handle: (checked) => written(peer.people(({ playlists }) => playlists.move(idOf(checked), { item: checked.body.item as ItemId, to: checked.body.to as number }))),
  },
  {
    method: 'POST',
    path: '/api/playlists/:id/rename',
    summary: 'Rename a playlist',
    audience: 'member',
    params: ParamsSchema,
    body: RenameBodySchema,
    answer: WrittenSchema,
    handle: (checked) => written(peer.people(({ playlists }) => playlists.rename(idOf(checked), checked.body.name as string))),
  },
  {
    method: 'POST',
    path: '/api/playlists/:id/rules',
    summary: 'Change the rules of a smart playlist',
    audience: 'member',
    params: ParamsSchema,
    body: RulesBodySchema,
    answer: WrittenSchema,
    handle: (checked) => {
      const wanted = decodeRules(checked.body.rules);
      return written(peer.people(({ playlists }) => playlists.changeRules(idOf(checked), wanted)));
    },
  },
  {
    method: 'POST',
    path: '/api/playlists/preview',
    summary: 'Show what the rules of a smart playlist would find, without saving them',
    audience: 'member',
    body: PreviewBodySchema,
    answer: PreviewSchema,
    handle: async ({ body }): Promise<PreviewJson> => {
      const { profile: who, rules: wanted, limit = 0 } = body as { readonly profile: string; readonly rules: object; readonly limit?: number };
      const { songs: found, durationMs, counts } = await peer.smartPreview(profileNamed(who).profile, decodeRules(wanted));
      const { left, fitting, songs: library } = counts;
      return { total: found.length, durationMs, songs: [...(await peer.songs(found.slice(0, limit)))], fitting, left: [...left], library };
    },
  },
  {
    method: 'POST',
    path: '/api/playlists/:id/delete',
    summary: 'Delete a playlist, for everybody and for ever',
    audience: 'member',
    params: ParamsSchema,
    answer: WrittenSchema,
    handle: (checked) => written(peer.people(({ playlists }) => playlists.delete(idOf(checked)))),
  },
];
