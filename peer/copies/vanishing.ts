// Sums up the songs that would be gone with a computer. Finding their first titles takes a pass over the library, and
// a page asks again every few seconds while a computer is being retired, so the latest results are kept.
import { LRUCache } from 'lru-cache';
import { inTurns, type Steps, visiting } from '../../lib/async/in-turns.ts';
import { VANISHING_SONGS_MAX } from '../../lib/limits.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Holders } from '../../storage/library/song-view.ts';
import { COLUMN } from '../../storage/library/table/columns.ts';

export interface Vanishing {
  readonly total: number;
  readonly bytes: number;
  /** Of the smallest of them; 0 without any. */
  readonly smallestBytes: number;
  /** By title, the first VANISHING_SONGS_MAX. */
  readonly songs: readonly { readonly id: string; readonly title: string; readonly artist: string }[];
}

const SONGS_PER_STEP = 1_024;
/** One request asks about the songs that would be unavailable, and about those that would be lost. */
const RESULTS_KEPT = 2;

const results = new WeakMap<Library, LRUCache<string, Promise<Vanishing>>>();

/** The size of the file that would be copied, which need not be the one that is shown. */
function sizeToCopy(song: LibrarySong, library: Library): number {
  const held = library.holders.mayHaveSeveralSizes(song.cell(COLUMN.audio)) ? library.filesOf(song) : undefined;
  return held ? sizeOf(held.files[0].description) : song.sizeBytes;
}

function* sumUp(songs: Iterable<LibrarySong>, library: Library): Steps<Vanishing> {
  const byTitle = new Intl.Collator().compare;
  const first: Vanishing['songs'][number][] = [];
  let lastTitle: string | undefined;
  const keepFirst = (): void => {
    first.sort((a, b) => byTitle(a.title, b.title) || (a.id < b.id ? -1 : 1)).splice(VANISHING_SONGS_MAX);
    lastTitle = first.at(-1)?.title;
  };

  let total = 0;
  let bytes = 0;
  let smallestBytes = Infinity;
  yield* visiting(songs, SONGS_PER_STEP, (song) => {
    const size = sizeToCopy(song, library);
    total += 1;
    bytes += size;
    smallestBytes = Math.min(smallestBytes, size);

    const { title } = song;
    if (lastTitle !== undefined && byTitle(title, lastTitle) > 0) return;
    if (first.push({ id: song.id, title, artist: song.credit.text }) === 2 * VANISHING_SONGS_MAX) keepFirst();
  });

  keepFirst();
  return { total, bytes, smallestBytes: Math.min(smallestBytes, bytes), songs: first };
}

/** A result holds until a song, a file or a copy changes, or until `isVanishing` picks other holders. */
export function vanishingIn(library: Library, isVanishing: (holders: Holders) => boolean): Promise<Vanishing> {
  const vanishing = new Set(library.holderCounts.map(([holders]) => holders).filter(isVanishing));
  const key = JSON.stringify([library.version, library.filesVersion, library.holdersVersion, ...vanishing]);

  const kept = results.getOrInsertComputed(library, () => new LRUCache({ max: RESULTS_KEPT }));
  const songs = library.mainEntries((holders) => vanishing.has(holders));
  const result = kept.get(key) ?? inTurns(sumUp(songs, library));
  kept.set(key, result);
  return result;
}
