// One recording in two encodings is one row of an album, with versions. They have the same place, the same title, and
// last equally long but for the silence that encoders add.


const SAME_LENGTH_MS = 2_000;

interface Recording {
  readonly place: number;
  readonly titleHash: number;
  readonly durationMs: number;
}

/** Songs of one album by recording. */
export function recordingsOf<T extends Recording>(songs: Iterable<T>): [T, ...T[]][] {
  const byTitle = new Map<number, T[]>();
  for (const song of songs) {
    const equal = byTitle.get(song.titleHash);
    if (equal === undefined) byTitle.set(song.titleHash, [song]);
    else equal.push(song);
  }
  const recordings: [T, ...T[]][] = [];
  for (const equal of byTitle.values()) {
    equal.sort((a, b) => a.place - b.place || a.durationMs - b.durationMs);
    let last: T | undefined;
    for (const song of equal) {
      if (last?.place === song.place && song.durationMs - last.durationMs <= SAME_LENGTH_MS)
        recordings.at(-1)?.push(song);
      else recordings.push([song]);
      last = song;
    }
  }
  return recordings;
}
