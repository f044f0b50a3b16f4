// The listener's stored likes and settings, with the changes that haven't been sent yet.
import type { SongJson } from '../../../../lib/api/songs.ts';
import type { Remembered } from '../../../storage/downloads.ts';
import type { PlaylistChange, Report } from '../../../storage/outbox.ts';
import type { StoredLibrary } from './library.ts';

export interface Listener extends Remembered {
  /** The ids of recordings, albums and artists. */
  readonly liked: ReadonlySet<string>;
  /** When each id was last liked or unliked, for the changes that no computer has yet. */
  readonly changedAt: ReadonlyMap<string, number>;
  readonly edits: readonly PlaylistChange[];
  readonly progressOf?: (book: readonly SongJson[]) => { readonly isBegun: boolean; readonly leftMs: number };
}

/** @param unsent the oldest first */
export function listenerOf(
  remembered: Remembered | undefined,
  stored: readonly string[] | undefined,
  unsent: readonly Report[],
): Listener {
  const liked = new Set(stored);
  const changedAt = new Map<string, number>();
  for (const report of unsent) {
    if (!('ids' in report)) continue;
    for (const id of report.ids) {
      changedAt.set(id, report.at);
      if (report.starred) liked.add(id);
      else liked.delete(id);
    }
  }
  return { ...remembered, liked, changedAt, edits: unsent.filter((report) => 'playlist' in report) };
}

/** The liked recordings without duplicates, most recently liked first where the order is known. */
export function likedSongs(library: StoredLibrary, { liked, changedAt, hidden }: Listener): SongJson[] {
  const listed = new Set(library.lists.get('/liked')?.songs);
  const awaited = new Set(library.lists.get('/liked')?.awaited);
  const found = new Map<string, SongJson>();
  for (const song of [...listed, ...library.songs.values()]) {
    const id = song.recordingId ?? song.id;
    // With explicit songs turned off, the list holds clean versions, which stand in for liked songs without being liked
    // themselves. Release 0.4 didn't store that setting (`hidden`). `awaited` songs were in the list before the house
    // was rebuilt from a backup, and their likes may not be back yet.
    const mayStandIn =
      (!hidden || hidden.explicitOff || awaited.has(song.id)) && listed.has(song) && !changedAt.has(id);
    if ((liked.has(id) || mayStandIn) && !found.has(id)) found.set(id, song);
  }
  return [...found].sort(([a], [b]) => (changedAt.get(b) ?? 0) - (changedAt.get(a) ?? 0)).map(([, song]) => song);
}
