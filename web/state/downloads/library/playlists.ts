// Downloaded playlists in the shapes of the API.
import type { ItemJson, PLAYLIST_COVERS, PlaylistJson } from '../../../../lib/api/playlists.ts';
import type { Input } from '../../../../lib/api/request.ts';
import { sortedRows } from '../../../../lib/music/playlist-order.ts';
import { discOf, positionOf } from '../../../../lib/music/song-position.ts';
import type { Download } from '../../../storage/downloads.ts';
import { type PlaylistChange, savedId } from '../../../storage/outbox.ts';
import { durationOf, type StoredLibrary } from './library.ts';
import { songMatcher } from './search.ts';

const PREFIX = '/playlists/';
const COVERS: typeof PLAYLIST_COVERS = 4;

export const playlistOf = ({ href, name, songs, playlist }: Download): PlaylistJson => ({
  id: href.slice(PREFIX.length),
  name,
  owner: '',
  createdAtMs: 0,
  editable: false,
  ...playlist,
  songs: songs.length,
  durationMs: durationOf(songs),
  covers: [...new Set(songs.flatMap(({ cover }) => cover ?? []))].slice(0, COVERS),
});

/** The playlist's items. Release 0.4 stored none, so its downloads get placeholders. */
const itemsOf = ({ songs, items }: Download): NonNullable<Download['items']> =>
  items ?? songs.map((_, index) => ({ id: `stored-${index}`, addedAtMs: 0 }));

export const changesTo = (id: string, changes: readonly PlaylistChange[]): PlaylistChange[] =>
  changes.filter(({ playlist }) => savedId(playlist.id) === savedId(id));

/** Applies the unconfirmed changes. After a lost response, the list may have some of them already. */
export function withChanges(list: Download, all: readonly PlaylistChange[]): Download {
  const changes = changesTo(list.href.replace(PREFIX, ''), all);
  const stored = itemsOf(list);
  const storedIds = new Set(stored.map(({ id }) => id));
  const added = changes.flatMap((one) => (one.kind === 'addition' && !storedIds.has(one.item) ? one : []));
  const removed = new Set(changes.flatMap((one) => (one.kind === 'removal' ? one.items : [])));

  const end = list.playlist?.songs ?? stored.length;
  const items = [...stored, ...added.map(({ item, at }, i) => ({ id: item, addedAtMs: at, index: end + i }))];
  const songs = [...list.songs, ...added.map(({ track }) => track)];
  const isKept = (_: unknown, i: number): boolean => !removed.has(items[i]?.id ?? '');
  return { ...list, songs: songs.filter(isKept), items: items.filter(isKept) };
}

export const playlistsOf = ({ lists }: StoredLibrary, changes: readonly PlaylistChange[]): PlaylistJson[] =>
  [...lists.values()]
    .filter(({ href }) => href.startsWith(PREFIX))
    .map((list) => playlistOf(withChanges(list, changes)));

export function itemsInView(
  { songs, items }: Download,
  { q, sort, descending = false }: Input<'GET /api/playlists/:id'>['query'] = {},
): ItemJson[] {
  const matches = songMatcher(q);
  const found = songs
    .map((song, index) => ({ id: `stored-${index}`, songId: song.id, addedAtMs: 0, index, ...items?.[index], song }))
    .filter(({ song }) => matches(song));
  if (sort === undefined) return found;

  const rows = found.map((item) => ({
    ...item.song,
    disc: discOf(item.song),
    track: positionOf(item.song),
    addedAt: item.addedAtMs,
    item,
  }));
  return sortedRows(rows, sort, descending).map(({ item }) => item);
}
