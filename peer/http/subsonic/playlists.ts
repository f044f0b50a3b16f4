// Calls for playlists. Apps count positions in the list as they were shown it, so songs that nobody has any more are
// left out here and there alike.
import type { SongJson } from '../../../lib/api/songs.ts';
import { contentId, type ItemId, type PlaylistId, type SongId } from '../../../lib/ids.ts';
import type { WallClock } from '../../../lib/time.ts';
import { comparable } from '../../../lib/typed-names.ts';
import type { Playlist } from '../../user-data/playlists/playlist.ts';
import { shownItems } from '../routes/playlists.ts';
import { type Content, Refusal } from './answer.ts';
import type { Call, Endpoints } from './endpoint.ts';
import { playlistIdOf, playlistIdShown, songIdOf } from './ids.ts';
import { songsOf } from './lists.ts';
import { coverShown, dateShown, secondsShown, songsShown } from './shown.ts';

const SONGS_ASKED_FOR_COVER = 10;

interface Entry {
  /** Undefined in a smart playlist, whose songs are chosen by its rules. */
  readonly item: ItemId | undefined;
  readonly song: SongJson;
}

async function entriesOf({ peer }: Call, { id, rules }: Playlist): Promise<readonly Entry[]> {
  if (rules !== null) {
    const songs = await songsOf({ peer }, await (await peer.session()).smartLists.songs(id));
    return songs.map((song) => ({ item: undefined, song }));
  }
  const items = await shownItems(peer, await peer.people(({ playlists }) => playlists.items(id)));
  return items.flatMap(({ id: item, song }) => (song === null ? [] : [{ item: item as ItemId, song }]));
}

/** Less than two minutes. */
const DIGITS = 100_000;

/** A time that differs after every change, because apps keep a list for as long as this does not. Nobody writes down
 *  when a song was taken out or moved, so the last digits are made of the list itself, alike on every machine. */
function changeOf(name: string, latest: WallClock, songs: readonly SongId[]): WallClock {
  const digits = contentId(name, ...songs).slice(-8);
  return latest - (latest % DIGITS) + (Number.parseInt(digits, 16) % DIGITS);
}

async function songIdsOf({ peer }: Pick<Call, 'peer'>, { id, rules }: Playlist): Promise<readonly SongId[]> {
  if (rules === null) return peer.people(({ playlists }) => playlists.items(id).map(({ song }) => song));
  // Rules of a newer version find nothing here.
  return (await peer.session()).smartLists.songs(id).catch(() => []);
}

/** Cover of the first song that has one. */
async function coverOf({ peer }: Pick<Call, 'peer'>, songs: readonly SongId[]): Promise<string | null> {
  const first = await peer.songs(songs.slice(0, SONGS_ASKED_FOR_COVER));
  return first.find((song) => song?.cover)?.cover ?? null;
}

export async function coverOfPlaylist(call: Pick<Call, 'peer'>, id: PlaylistId): Promise<string | null> {
  return coverOf(call, await songIdsOf(call, await call.peer.people(({ playlists }) => playlists.playlist(id))));
}

/** The playlist without its songs. */
async function headOf(call: Call, playlist: Playlist): Promise<Content> {
  const { peer } = call;
  const { id, shownName, owner, rules, createdAt } = playlist;
  const items = await peer.people(({ playlists }) => playlists.items(id));
  const songs = await songIdsOf(call, playlist);
  return {
    id: playlistIdShown(id),
    name: shownName,
    owner,
    public: true,
    readonly: rules !== null,
    songCount: songs.length,
    duration: secondsShown(await (await peer.session()).library.lengthOf(songs)),
    created: dateShown(createdAt),
    changed: dateShown(changeOf(shownName, Math.max(createdAt, ...items.map(({ addedAt }) => addedAt)), songs)),
    // Apps keep a picture by its id, so the playlist's own id would keep the cover that it began with.
    coverArt: coverShown(await coverOf(call, songs)),
  };
}

async function whole(call: Call, id: PlaylistId): Promise<Content> {
  const playlist = await call.peer.people(({ playlists }) => playlists.playlist(id));
  const songs = (await entriesOf(call, playlist)).map(({ song }) => song);
  const [head, entry] = await Promise.all([headOf(call, playlist), songsShown(call, songs)]);
  return { playlist: { ...head, songCount: entry.length, entry } };
}

/** Songs for a list, without those that nobody has any more: apps send whole lists, which may be a little old. */
async function songsFor({ peer, parameters }: Call, name: string): Promise<readonly SongId[]> {
  const ids = parameters.texts(name).map(songIdOf);
  const songs = await peer.songs(ids);
  return ids.filter((_, i) => songs[i] !== null);
}

async function create(call: Call): Promise<Content> {
  const { peer, who, parameters } = call;
  const songs = await songsFor(call, 'songId');
  const known = parameters.maybeText('playlistId');
  const name = parameters.maybeText('name');
  if (known) {
    const id = playlistIdOf(known);
    const entries = await entriesOf(call, await peer.people(({ playlists }) => playlists.playlist(id)));
    const shown = new Set(entries.flatMap(({ item }) => item ?? []));
    await peer.people(({ playlists }) => playlists.arrange(id, songs, shown));
    if (name) await renamed(call, id, name);
    return whole(call, id);
  }
  if (!name) throw new Refusal('parameterMissing', 'the parameter name is missing');
  const { id } = await peer.people(({ playlists }) => playlists.create(who, { name, songs }));
  return whole(call, id);
}

/** Apps send the name with every change. */
async function renamed({ peer }: Call, id: PlaylistId, name: string): Promise<void> {
  await peer.people(({ playlists }) => {
    const { shownName } = playlists.playlist(id);
    return shownName === name ? undefined : playlists.rename(id, name);
  });
}

/** Positions mean the list as it was before the call. */
async function update(call: Call): Promise<Content> {
  const { peer, parameters } = call;
  const id = playlistIdOf(parameters.text('playlistId'));
  const playlist = await peer.people(({ playlists }) => playlists.playlist(id));
  const added = await songsFor(call, 'songIdToAdd');
  const positions = parameters.wholes('songIndexToRemove');
  const entries = positions.length === 0 ? [] : await entriesOf(call, playlist);
  const removed = positions.flatMap((position) => entries[position]?.item ?? []);
  if (removed.length < positions.length) throw new Refusal('other', 'the playlist has no song at this position');
  const name = parameters.maybeText('name');
  if (name) await renamed(call, id, name);
  if (removed.length > 0) await peer.people(({ playlists }) => playlists.remove(id, removed));
  if (added.length > 0) await peer.people(({ playlists }) => playlists.add(id, { songs: added, by: call.who }));
  return {};
}

export const playlists: Endpoints = {
  getPlaylists: async (call) => {
    const owner = call.parameters.maybeText('username');
    const all = await call.peer.people((people) => people.playlists.all());
    const wanted = all.filter((playlist) => !owner || comparable(playlist.owner) === comparable(owner));
    return { playlists: { playlist: await Promise.all(wanted.map((playlist) => headOf(call, playlist))) } };
  },
  getPlaylist: (call) => whole(call, playlistIdOf(call.parameters.text('id'))),
  createPlaylist: create,
  updatePlaylist: update,
  deletePlaylist: async ({ peer, parameters }) => {
    const id = playlistIdOf(parameters.text('id'));
    await peer.people((people) => people.playlists.delete(id));
    return {};
  },
};
