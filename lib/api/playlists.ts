// Playlists and smart playlists.
import type { ItemId, PlaylistId } from '../ids.ts';
import { HTTP_SONGS_MAX, PLAYLIST_ITEMS_MAX, PLAYLIST_NAME_CHARACTERS_MAX } from '../limits.ts';
import {
  acknowledged,
  count,
  id,
  idOf,
  paging,
  profile,
  songId,
  songIds,
  text,
  time,
  WrittenSchema,
} from './fields.ts';
import type { Routes } from './route.ts';
import { anyObject, array, extend, flag, type Infer, input, integer, nullable, object, string } from './schema.ts';
import { song } from './songs.ts';

const itemId = string<ItemId>({ pattern: '^[0-9a-f]{16}$' });

/** The limit leaves room for names that get shorter when they are tidied. */
const name = string({ minLength: 1, maxLength: 4 * PLAYLIST_NAME_CHARACTERS_MAX });
const index = integer({ minimum: 0, maximum: PLAYLIST_ITEMS_MAX });

const called = {
  ...object({ artist: text, title: text, album: text, durationMs: count }),
  description: 'Names from the imported playlist file, for a song that nobody had at the time',
};

const rules = {
  ...anyObject,
  description:
    'Rules that choose the songs of a smart playlist. The format is described in peer/people/smart/rules.ts.',
};

/** How many covers make up the picture of a playlist. */
export const PLAYLIST_COVERS = 4;

const PlaylistSchema = object(
  {
    id,
    name: { ...text, description: 'Name of the playlist. An owner has no two playlists with the same name.' },
    owner: text,
    songs: count,
    createdAtMs: time,
  },
  {
    rules,
    durationMs: { ...count, description: 'Length of all its songs that some machine has' },
    covers: array(id, {
      maxItems: PLAYLIST_COVERS,
      description: 'Ids of its first different covers, for /api/covers/{id}',
    }),
    editors: array(text, { description: 'Names of others than the owner whose songs are in it' }),
    has: { ...flag, description: 'Whether it has the song that the request named; absent without one' },
  },
);

export const PlaylistsSchema = array(PlaylistSchema);
export type PlaylistJson = Infer<typeof PlaylistsSchema>[number];

const addedBy = { ...nullable(text), description: 'Name of the profile that added it; null if unknown' };

const PlaylistPageSchema = extend(PlaylistSchema, {
  items: array(object({ id: itemId, songId: id, addedAtMs: time, song }, { addedBy, called }), {
    description: 'Items in playlist order, starting at `offset`',
  }),
});
export type PlaylistPageJson = Infer<typeof PlaylistPageSchema>;
export type ItemJson = PlaylistPageJson['items'][number];

const items = array(itemId);

const CreatedSchema = object({ id, items, acknowledged });

const AddedSchema = object({ items, acknowledged });

const RemovedSchema = object({
  removed: { ...count, description: 'Number of items that were still there to be removed' },
  acknowledged,
});

const PreviewSchema = object({
  total: { ...count, description: 'Number of songs that the playlist would have' },
  durationMs: count,
  songs: array(song, { description: 'The first songs, as many as `limit` says' }),
  fitting: { ...count, description: 'Number of songs that fit the rules, before the limit' },
  left: array(count, {
    description:
      'Number of songs left after each condition, in the order in which conditions are written. In a group `any`, each counts alone.',
  }),
  library: { ...count, description: 'Number of all songs' },
});
export type PreviewJson = Infer<typeof PreviewSchema>;

const ParamsSchema = input({ id: idOf<PlaylistId>() });

export const playlistRoutes = {
  'GET /api/playlists': {
    summary: 'List the playlists of a profile, or of everybody',
    audience: 'listener',
    query: input(
      {},
      {
        profile,
        song: { ...songId, description: 'Id of a song. The answer says for each playlist whether it has the song.' },
      },
    ),
    response: PlaylistsSchema,
  },
  'POST /api/playlists': {
    summary: 'Create a playlist',
    audience: 'member',
    body: input({ profile, name }, { songs: songIds, rules }),
    response: CreatedSchema,
  },
  'GET /api/playlists/:id': {
    summary: 'Get one playlist with its songs, page by page',
    audience: 'listener',
    params: ParamsSchema,
    query: input({}, paging),
    response: PlaylistPageSchema,
  },
  'POST /api/playlists/:id/add': {
    summary: 'Add songs to a playlist',
    audience: 'member',
    params: ParamsSchema,
    body: input(
      {},
      {
        songs: songIds,
        called: {
          ...array(anyObject, { maxItems: HTTP_SONGS_MAX }),
          description:
            'Songs that nobody has yet, with `artist`, `title`, `album` and `durationMs`. They come after `songs`.',
        },
        at: { ...index, description: 'Index to insert at. Default: the end.' },
        profile: { ...profile, description: 'Name of the profile that adds them, for `addedBy`' },
      },
    ),
    response: AddedSchema,
  },
  'POST /api/playlists/:id/remove': {
    summary: 'Remove items from a playlist',
    audience: 'member',
    params: ParamsSchema,
    body: input({
      items: {
        ...items,
        minItems: 1,
        maxItems: HTTP_SONGS_MAX,
        description: 'Ids of the items to remove. Ids stay valid while others edit the playlist; positions do not.',
      },
    }),
    response: RemovedSchema,
  },
  'POST /api/playlists/:id/move': {
    summary: 'Move an item within its playlist',
    audience: 'member',
    params: ParamsSchema,
    body: input({ item: itemId, to: { ...index, description: 'Index of the item after the move' } }),
    response: WrittenSchema,
  },
  'POST /api/playlists/:id/rename': {
    summary: 'Rename a playlist',
    audience: 'member',
    params: ParamsSchema,
    body: input({ name }),
    response: WrittenSchema,
  },
  'POST /api/playlists/:id/rules': {
    summary: 'Change the rules of a smart playlist',
    audience: 'member',
    params: ParamsSchema,
    body: input({ rules }),
    response: WrittenSchema,
  },
  'POST /api/playlists/preview': {
    summary: 'Show what the rules of a smart playlist would find, without saving them',
    audience: 'member',
    body: input({ profile, rules }, { limit: paging.limit }),
    response: PreviewSchema,
  },
  'POST /api/playlists/:id/delete': {
    summary: 'Delete a playlist, for everybody and for ever',
    audience: 'member',
    params: ParamsSchema,
    response: WrittenSchema,
  },
} as const satisfies Routes;
