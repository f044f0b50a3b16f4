// Chooses songs from a ranking so that a listener hears different ones: at most two by one artist in a row of ten, and
// no recording twice.
import type { Track, TrackArtist } from './collection.ts';

const ROW = 10;
const OF_ONE_ARTIST = 2;

/** @param before songs that were heard just now, the latest last
 *  @returns fewer than `count` only if there are no more. Where few artists are left, they come more often. */
export function diversify(
  ranked: Iterable<Track>,
  { count, before = [] }: { readonly count: number; readonly before?: readonly Track[] },
): Track[] {
  const row = [...before];
  const recordings = new Set(before.map(recordingOf));
  const waiting = new Set(ranked);
  const chosen: Track[] = [];
  const take = (song: Track): void => {
    waiting.delete(song);
    if (recordings.has(recordingOf(song))) return;
    recordings.add(recordingOf(song));
    chosen.push(song);
    row.push(song);
  };
  while (chosen.length < count && waiting.size > 0) {
    const next = firstOf(waiting, (song) => isWelcome(song, row.slice(1 - ROW)));
    take(next ?? (firstOf(waiting, () => true) as Track));
  }
  return chosen;
}

function firstOf(songs: Iterable<Track>, fits: (song: Track) => boolean): Track | undefined {
  for (const song of songs) if (fits(song)) return song;
  return undefined;
}

const artistOf = ({ artists }: Track): TrackArtist | undefined => artists[0]?.of;
/** Equal for one song on two albums, or in two encodings. */
const recordingOf = (song: Track): string => `${artistOf(song)?.id ?? song.id} ${song.titleHash}`;

function isWelcome(song: Track, row: readonly Track[]): boolean {
  const artist = artistOf(song);
  return artist === undefined || row.filter((other) => artistOf(other) === artist).length < OF_ONE_ARTIST;
}
