// Tells apart albums that have the same artist and name, such as two self-titled albums or two concerts. These are
// called editions here. Different years or MusicBrainz ids alone prove little: a compilation has many years, and
// taggers scatter one album over several pressings. So songs are first sorted into parts, mainly by their release id or
// year. Parts stay together unless their track lists contradict, as when they have other songs at the same positions.
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';
import { areOtherPerformances, fitSamePosition, haveSameId, haveSameTitleAndLength } from './same-recording.ts';
import { isInMergedAlbum } from './versions.ts';

/** One contradiction is a typo or a bonus track. */
export const CONTRADICTIONS_MIN = 2;
/** These bound the work for a pile of rips that are all called "Unknown Album". */
export const EDITIONS_MAX = 64;
const COMPARED_PER_POSITION = 8;

/** The songs of an edition or of a part, with the evidence by which it is compared with others. */
export class Edition<T extends Row> {
  readonly songs: T[] = [];
  readonly positions = new Map<number, T[]>();
  readonly releases = new Set<string>();
  readonly releaseGroups = new Set<string>();
  readonly years = new Set<number>();
  readonly folders = new Set<number>();
  /** The songs that name a conductor, by their position and title. */
  readonly conducted = new Map<string, T[]>();

  add(songs: readonly T[]): this {
    for (const song of songs) {
      const { place, year, albumTags } = song;
      this.songs.push(song);

      const there = this.positions.get(place) ?? [];
      if (place > 0 && there.length < COMPARED_PER_POSITION) this.positions.set(place, [...there, song]);

      if (albumTags.release) this.releases.add(albumTags.release);
      if (albumTags.releaseGroup) this.releaseGroups.add(albumTags.releaseGroup);
      if (year > 0) this.years.add(year);
      this.folders.add(song.cell(COLUMN.folder));
      if (albumTags.conductors) this.#addConducted(song);
    }
    return this;
  }

  #addConducted(song: T): void {
    const key = `${song.place} ${song.titleHash}`;
    const there = this.conducted.get(key) ?? [];
    if (there.length < COMPARED_PER_POSITION) this.conducted.set(key, [...there, song]);
  }

  /** Whether the pieces that both have are all under different conductors. This doesn't count if they share a
   *  folder, because a compilation may have several performances of a piece. */
  isOtherPerformanceThan(other: Edition<T>): boolean {
    if (overlap(this.folders, other.folders)) return false;

    const pairs = [...this.conducted].flatMap(([key, songs]) =>
      songs.flatMap((song) => (other.conducted.get(key) ?? []).map((one) => [song, one] as const)),
    );
    return pairs.length > 0 && pairs.every(([song, one]) => areOtherPerformances(song, one));
  }

  /** The number of pieces that it has under several conductors. */
  get repeatedPerformances(): number {
    return [...this.conducted.values()].filter(([first, ...rest]) =>
      rest.some((song) => areOtherPerformances(first as T, song)),
    ).length;
  }

  get marks(): ReadonlySet<string> {
    return new Set(this.songs.map(editionMarkOf));
  }

  get contradictsItself(): boolean {
    const clashes = [...this.positions.values()].filter(([first, ...rest]) =>
      rest.some((song) => !fitSamePosition(first as T, song)),
    );
    return clashes.length >= CONTRADICTIONS_MIN || this.repeatedPerformances > 0;
  }
}

const overlap = <T>(a: ReadonlySet<T>, b: ReadonlySet<T>): boolean => !a.isDisjointFrom(b);
const differ = <T>(a: ReadonlySet<T>, b: ReadonlySet<T>): boolean => a.size > 0 && b.size > 0 && !overlap(a, b);

interface Comparison {
  readonly agreeing: number;
  readonly contradicting: number;
}

/** Counts the positions at which both have the same song, and those at which they have different ones. */
export function comparePositions<T extends Row>(
  part: Edition<T>,
  edition: Edition<T>,
  fit: (a: T, b: T) => boolean = fitSamePosition,
): Comparison {
  let agreeing = 0;
  let contradicting = 0;
  for (const [place, songs] of part.positions) {
    const there = edition.positions.get(place);
    if (there?.some((one) => songs.some((song) => fit(one, song)))) agreeing += 1;
    else if (there) contradicting += 1;
  }
  return { agreeing, contradicting };
}

function areOtherAlbums<T extends Row>(a: Edition<T>, b: Edition<T>, { agreeing, contradicting }: Comparison): boolean {
  if (differ(a.releaseGroups, b.releaseGroups)) return true;
  const areOtherReleases = differ(a.releases, b.releases) && !overlap(a.releaseGroups, b.releaseGroups);
  if (areOtherReleases && agreeing === 0 && (contradicting > 0 || differ(a.years, b.years))) return true;
  const shorter = Math.min(a.positions.size, b.positions.size);
  return contradicting >= CONTRADICTIONS_MIN && contradicting > agreeing && 2 * contradicting >= shorter;
}

/** Whether their tracks and MusicBrainz ids alone keep two albums apart, whatever their conductors, dates or versions.
 *  Songs of one folder and year are never compared in this way. */
export function haveOtherTrackLists(songs: readonly Row[], others: readonly Row[]): boolean {
  const a = new Edition().add(songs);
  const b = new Edition().add(others);
  if (overlap(a.folders, b.folders) && overlap(a.marks, b.marks)) return false;

  const fit = (one: Row, other: Row): boolean => haveSameId(one, other) || haveSameTitleAndLength(one, other);
  return areOtherAlbums(a, b, comparePositions(a, b, fit));
}

/** How well a part fits an edition; undefined if it is another album. */
function fitOf<T extends Row>(part: Edition<T>, edition: Edition<T>): number | undefined {
  const comparison = comparePositions(part, edition);
  if (areOtherAlbums(part, edition, comparison) || part.isOtherPerformanceThan(edition)) return undefined;

  const { agreeing, contradicting } = comparison;
  const clues = [
    overlap(part.releases, edition.releases),
    overlap(part.years, edition.years),
    overlap(part.folders, edition.folders),
  ];
  // Positions count most, then the clues in the order above.
  return clues.reduce((fit, clue) => 2 * fit + Number(clue), agreeing - contradicting);
}

function partsBy<T extends Row>(songs: readonly T[], keyOf: (song: T) => string | number): Edition<T>[] {
  const parts = new Map<string | number, Edition<T>>();
  for (const song of songs) parts.getOrInsertComputed(keyOf(song), () => new Edition<T>()).add([song]);
  return [...parts.values()];
}

/** The text that tells an edition from others of its name, as long as there are any. */
export const editionMarkOf = ({ albumTags, year }: Row): string => albumTags.release ?? String(year);

const areOnePart = (a: Row, b: Row): boolean =>
  a.exists === b.exists &&
  a.cell(COLUMN.folder) === b.cell(COLUMN.folder) &&
  editionMarkOf(a) === editionMarkOf(b) &&
  !areOtherPerformances(a, b);

/** Two performances share a folder after a restore that names files from their tags. */
function byPerformance<T extends Row>(folder: Edition<T>): Edition<T>[] {
  if (folder.repeatedPerformances < CONTRADICTIONS_MIN) return [folder];
  return partsBy(folder.songs, ({ albumTags }) => albumTags.conductors?.join() ?? '');
}

/** @returns the songs of each album, the most telling one first. The order of `entries` makes no difference. */
export function editionsOf<T extends Row>(entries: readonly T[]): (readonly T[])[] {
  const sorted = entries.toSorted((a, b) => a.place - b.place || (a.id < b.id ? -1 : 1));
  if (sorted.length > 0 && sorted.every((song) => areOnePart(song, sorted[0] as T))) return [sorted];

  const exists = ({ songs }: Edition<T>): number => Number(songs[0]?.exists);
  const parts = partsBy(sorted, (song) => `${song.exists} ${isInMergedAlbum(song) || editionMarkOf(song)}`)
    .flatMap((part) =>
      part.contradictsItself && !part.songs.some(isInMergedAlbum)
        ? partsBy(part.songs, (song) => song.cell(COLUMN.folder)).flatMap(byPerformance)
        : [part],
    )
    // Deleted files come last, so that they never change how the existing ones are grouped.
    .sort((a, b) => exists(b) - exists(a) || b.positions.size - a.positions.size);

  const editions: Edition<T>[] = [];
  for (const part of parts) {
    let best: { readonly edition: Edition<T>; readonly fit: number } | undefined;
    for (const edition of editions) {
      const fit = fitOf(part, edition);
      if (fit !== undefined && (best === undefined || fit > best.fit)) best = { edition, fit };
    }
    const edition = best?.edition ?? editions[EDITIONS_MAX - 1];
    if (edition) edition.add(part.songs);
    else editions.push(part);
  }
  return editions.map(({ songs }) => songs);
}
