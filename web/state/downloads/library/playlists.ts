// Downloaded playlists in the shapes of the API.
import type { ItemJson, PLAYLIST_COVERS, PlaylistJson } from '../../../../lib/api/playlists.ts';
import type { Input } from '../../../../lib/api/request.ts';
import { sortedRows } from '../../../../lib/music/playlist-order.ts';
import type { Download } from '../../../storage/downloads.ts';
import type { Addition } from '../../../storage/outbox.ts';
import { durationOf, type StoredLibrary } from './library.ts';
import { songMatcher } from './search.ts';

const PREFIX = '/playlists/';
const COVERS: typeof PLAYLIST_COVERS = 4;

/** An uploaded cover isn't stored, so the songs' covers take its place. */
export const playlistOf = ({ href, name, songs, playlist }: Download): PlaylistJson => ({
  id: href.slice(PREFIX.length),
  name,
  owner: '',
  createdAtMs: 0,
  editable: false,
  ...playlist,
  songs: songs.length,
  durationMs: durationOf(songs),
  cover: undefined,
  covers: [...new Set(songs.flatMap(({ cover }) => cover ?? []))].slice(0, COVERS),
});

/** Release 0.4 stored no items. */
const itemsOf = ({ songs, items }: Download): NonNullable<Download['items']> =>
  items ?? songs.map((_, index) => ({ id: `stored-${index}`, addedAtMs: 0 }));

/** Appends the unconfirmed additions. After a lost response, the list may have some of them already. */
export function withAdditions(list: Download, additions: readonly Addition[]): Download {
  const items = itemsOf(list);
  const added = additions.filter(
    ({ playlist, item }) => PREFIX + playlist.id === list.href && !items.some(({ id }) => id === item),
  );
  const end = list.playlist?.songs ?? items.length;
  return {
    ...list,
    songs: [...list.songs, ...added.map(({ track }) => track)],
    items: [...items, ...added.map(({ item, at }, i) => ({ id: item, addedAtMs: at, index: end + i }))],
  };
}

export const playlistsOf = ({ lists }: StoredLibrary, additions: readonly Addition[]): PlaylistJson[] =>
  [...lists.values()]
    .filter(({ href }) => href.startsWith(PREFIX))
    .map((list) => playlistOf(withAdditions(list, additions)));

export function itemsInView(
  { songs, items }: Download,
  { q, sort, descending = false }: Input<'GET /api/playlists/:id'>['query'] = {},
): ItemJson[] {
  const matches = songMatcher(q);
  const found = songs
    .map((song, index) => ({ id: `stored-${index}`, songId: song.id, addedAtMs: 0, index, ...items?.[index], song }))
    .filter(({ song }) => matches(song));
  if (sort === undefined) return found;
  const rows = found.map((item) => ({ ...item.song, addedAt: item.addedAtMs, item }));
  return sortedRows(rows, sort, descending).map(({ item }) => item);
}
