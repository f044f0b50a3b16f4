// Remembers which album each song of a queue was picked from. A queue stores ids that releases before 0.3 can play, and
// those don't tell a deluxe edition from the standard album. A second list of whole ids would not fit into the
// register, so the queue adds the first two bytes of each picked id: enough to choose among one recording's ids.
import { hex, type SongId } from '../../../lib/ids.ts';
import { allIdsOf, type SongRelations } from '../base/song-relations.ts';

const HINT_DIGITS = 4;

export interface StoredSongs {
  readonly songs: readonly SongId[];
  /** Null if the stored ids are the picked ones. */
  readonly hints: Uint8Array | null;
}

export function toStoredSongs(picked: readonly SongId[], recordings: SongRelations): StoredSongs {
  const songs = picked.map((id) => recordings.idToStore(id));
  if (songs.every((id, i) => id === picked[i])) return { songs, hints: null };
  return { songs, hints: Buffer.from(picked.map((id) => id.slice(0, HINT_DIGITS)).join(''), 'hex') };
}

/** An older computer that reorders the queue passes the hints on unchanged. A misplaced hint can only choose
 *  another id of the same recording. */
export function toPickedSongs(songs: readonly SongId[], hints: unknown, recordings: SongRelations): readonly SongId[] {
  if (!(hints instanceof Uint8Array)) return songs;
  const digits = hex(hints);
  return songs.map((stored, i) => {
    const hint = digits.slice(i * HINT_DIGITS, (i + 1) * HINT_DIGITS);
    if (hint.length < HINT_DIGITS || stored.startsWith(hint)) return stored;
    return allIdsOf(stored, recordings).find((id) => id.startsWith(hint)) ?? stored;
  });
}
