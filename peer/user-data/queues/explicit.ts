// The filter for people who have explicit songs turned off. Queues, recommendations and clients all use it.
import type { SongId } from '../../../lib/ids.ts';
import { newEntryId, removed } from '../../../lib/music/queue-edits.ts';
import type { Library } from '../../../storage/library/library.ts';
import type { SongRelations } from '../base/song-relations.ts';
import type { QueueState } from './queue.ts';

/** A tag on one album counts for the whole recording, since a player may take the audio from any of them. */
const explicitTracksOf = (song: SongId, recordings: SongRelations): SongId[] =>
  recordings.tracksOf(song).filter((track) => recordings.playable(track)?.isExplicit);

/** The song itself unless it is explicit, else its clean version, or undefined if there is none. */
export function allowedVersionOf(song: SongId, recordings: SongRelations): SongId | undefined {
  const explicit = explicitTracksOf(song, recordings);
  if (explicit.length === 0) return song;
  return [song, ...explicit]
    .map((track) => recordings.cleanVersionOf(track))
    .find((clean) => clean !== undefined && explicitTracksOf(clean, recordings).length === 0);
}

export const allowedVersionsOf = (songs: readonly SongId[], recordings: SongRelations): SongId[] =>
  songs.flatMap((song) => allowedVersionOf(song, recordings) ?? []);

const known = new WeakMap<Library, { readonly version: number; readonly songs: ReadonlySet<SongId> }>();

/** All recordings that `allowedVersionOf` replaces or leaves out. */
export function explicitRecordings(library: Library): ReadonlySet<SongId> {
  const cached = known.get(library);
  if (cached?.version === library.version) return cached.songs;
  const tracks = [...library.rowsWhere((song) => song.isExplicit)].flatMap((row) => library.trackAt(row) ?? []);
  const songs = new Set(tracks.map(({ id }) => library.recordings.idOf(id)));
  known.set(library, { version: library.version, songs });
  return songs;
}

/** The queue with only allowed versions. The song of a stored entry never changes, so its replacement gets a new id. */
export function withoutExplicit(
  queue: QueueState,
  stored: QueueState | undefined,
  recordings: SongRelations,
): QueueState {
  const allowed = queue.entries.map(({ song }) => allowedVersionOf(song, recordings));
  if (queue.entries.every(({ song }, i) => song === allowed[i])) return queue;
  const storedIds = new Set(stored?.entries.map(({ id }) => id));
  const first = newEntryId();
  const entries = queue.entries.map((entry, i) => {
    const song = allowed[i] ?? entry.song;
    return song === entry.song ? entry : { ...entry, song, id: storedIds.has(entry.id) ? first + i : entry.id };
  });
  const dropped = new Set(entries.filter((_, i) => !allowed[i]).map(({ id }) => id));
  return {
    ...queue,
    ...removed({ entries, index: queue.index }, dropped),
    positionMs: allowed[queue.index] ? queue.positionMs : 0,
    playing: queue.playing && allowed.slice(queue.index).some(Boolean),
  };
}
