// Downloaded playlists in the shapes of the API.
import type { ItemJson, PLAYLIST_COVERS, PlaylistJson } from '../../../../lib/api/playlists.ts';
import type { Input } from '../../../../lib/api/request.ts';
import { sortedRows } from '../../../../lib/music/playlist-order.ts';
import type { Download } from '../../../storage/downloads.ts';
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

export const playlistsOf = ({ lists }: StoredLibrary): PlaylistJson[] =>
  [...lists.values()].filter(({ href }) => href.startsWith(PREFIX)).map(playlistOf);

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
