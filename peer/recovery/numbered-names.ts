// Names for restored songs that their tags don't put in order. Each begins with the numbers of the file's original name,
// written so that the scanner finds the same order again.
import { groupBy } from '../../lib/collections/group-by.ts';
import type { SongId } from '../../lib/ids.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import type { LibrarySong } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { COLUMN } from '../../storage/library/table/columns.ts';
import { discOf, orderingOf, withoutOwnNumber } from '../../storage/library/track-order.ts';
import { nameNumbersOf } from '../../storage/scanner/tags/name-numbers.ts';
import { safeName, type SongPath, songPathOf } from './file-names.ts';
import type { Plan } from './restore-plan.ts';

/** The scanner takes up to three digits at the start of a name for a track number, or for a disc and a track. */
const FIRST_DIGITS = 4;
/** It reads "9-01 Title" as a disc and a track, but not "10-01 Title". */
const DISC_IN_NAME_MAX = 9;
const NO_TRACK_NUMBER = /^(?:\p{L}|\d{4})/u;

/** A disc on which some songs depend on the numbers in their names. */
export interface NumberedDisc {
  /** The most numbers that any of its names has. */
  readonly numbersMax: number;
}

const isOnAlbum = (song: LibrarySong): boolean => song.cell(COLUMN.folder) !== 0;

/** The formats of an album repeat each other's track numbers, so each counts as a disc of its own. */
const discKeyOf = (song: LibrarySong): string =>
  `${song.cell(COLUMN.folder)} ${discOf(song)} ${song.format.codec} ${song.albumTags.name}`;

function unorderedOn(disc: readonly LibrarySong[]): readonly LibrarySong[] {
  const affected = orderingOf(disc) === 'names' ? disc : withoutOwnNumber(disc);
  return affected.some(({ nameNumbers }) => nameNumbers.length > 0) ? affected : [];
}

/** Finds the songs that their track numbers don't order, among those to restore and the rest of their discs. */
export function unorderedSongs({ files }: Plan, library: Library): Map<SongId, NumberedDisc> {
  const ofThisNetwork = files.filter(({ source }) => source === undefined);
  const entries = ofThisNetwork.flatMap(({ audio }) => library.entry(audio) ?? []).filter(isOnAlbum);
  if (entries.length === 0) return new Map();

  const folders = new Set(entries.map((song) => song.cell(COLUMN.folder)));
  const songs = new Map(entries.map((song) => [song.id, song]));
  for (const song of library.allEntries())
    if (song.exists && folders.has(song.cell(COLUMN.folder))) songs.set(song.id, song);

  const unordered = new Map<SongId, NumberedDisc>();
  for (const disc of groupBy(songs.values(), discKeyOf).values()) {
    const numbersMax = disc.reduce((most, { nameNumbers }) => Math.max(most, nameNumbers.length), 0);
    for (const { id } of unorderedOn(disc)) unordered.set(id, { numbersMax });
  }
  return unordered;
}

function withNumbers(numbers: readonly number[], title: string): string {
  const prefix = numbers.map((number, i) => String(number).padStart(i === 0 ? FIRST_DIGITS : 2, '0')).join('-');
  return safeName(`${prefix} ${title}`, 'Untitled');
}

function stemOf({ tags, details }: FileDescription, numbers: readonly number[], { numbersMax }: NumberedDisc): string {
  const { title, track } = tags;
  const inTitle = nameNumbersOf(`${title}.`, { disc: 0, track: 0 });

  // The title's numbers are read too. If they end the list, repeating them would lengthen the name in every restore.
  // Otherwise, zeros keep them from being compared with the later numbers of other names.
  const beforeTitle = numbers.slice(0, Math.max(0, numbers.length - inTitle.length));
  const endsWithTitle = [...beforeTitle, ...inTitle].join() === numbers.join();
  const padded = Array.from({ length: Math.max(numbers.length, numbersMax) }, (_, i) => numbers[i] ?? 0);
  const shortest = withNumbers(endsWithTitle ? beforeTitle : padded, title);

  const isReadBack = (stem: string): boolean => {
    const read = nameNumbersOf(`${stem}.`, tags);
    const found = read.length > 0 ? read : [track];
    const keepsTrack = NO_TRACK_NUMBER.test(stem) || details.guessed.includes('title');
    return keepsTrack && numbers.every((number, i) => number === found[i]);
  };

  // After a word, even numbers that equal the disc and the track are stored.
  const full = withNumbers(numbers, title);
  const afterWord = safeName(`No. ${shortest}`, 'Untitled');
  return [shortest, afterWord].find(isReadBack) ?? safeName(`No. ${full}`, 'Untitled');
}

/** @param fromTags the path that the song would have if its tags ordered it */
export function numberedPathOf(fromTags: SongPath, file: FileDescription, disc: NumberedDisc): SongPath {
  const { tags, details } = file;
  const hasTrackTag = tags.track > 0 && !details.guessed.includes('track');
  const numbers = details.nameNumbers ?? (hasTrackTag ? [tags.track] : undefined);

  // The name has no place for a disc that only the song's folder gave.
  const [artist, album] = fromTags.folders;
  const hasDiscFolder = details.guessed.includes('disc');
  const plain = hasDiscFolder ? songPathOf({ ...file, tags: { ...tags, disc: 0 } }, []) : fromTags;

  return {
    ...fromTags,
    folders: hasDiscFolder ? [artist, album, `CD${tags.disc}`] : [artist, album],
    stem: numbers ? stemOf(file, numbers, disc) : plain.stem,
  };
}

/** Whether the scanner would miss a song's disc without a folder for it. */
export const needsDiscFolder = ({ tags, details }: FileDescription): boolean =>
  details.guessed.includes('disc') && tags.disc > DISC_IN_NAME_MAX;
