// Guesses the tags of an untagged file from its path: "Nora Feld/Blue Hour (2011)/01 - Lantern Street.mp3".
//
// Some guesses are wrong. Two rules keep those harmless: an ambiguous number stays in the title, and a folder's name
// ends up as the artist or album, so that searching for it finds the song. The names of all files in a folder together
// decide what kind of folder it is.
import { isSame, keyOf } from '../../../lib/music/fold.ts';
import {
  DISC,
  GENRES,
  isBy,
  isFileAnnotation,
  keyBeforeBrackets,
  GENERIC_FOLDERS,
  PART,
  UNKNOWN_ALBUM,
  UNKNOWN_ARTIST,
  VARIOUS,
  VARIOUS_ARTISTS,
  withoutGuests,
} from './path-words.ts';

/** Fields that the path doesn't provide are '' or 0. */
export interface Guess {
  /** Never empty. */
  readonly title: string;
  readonly artist: string;
  readonly album: string;
  /** Empty when it equals the artist. */
  readonly albumArtist: string;
  readonly track: number;
  readonly disc: number;
  readonly year: number;
}

/** The naming pattern of a folder's files. */
export interface FolderNames {
  /** The leading numbers as written: "01", "12", "A1". Empty unless most names have one. */
  readonly numbers: ReadonlySet<string>;
  readonly isNumbered: boolean;
  /** The artists that precede titles, normalised with `keyOf`. */
  readonly artists: ReadonlySet<string>;
  /** The artist of the whole folder: the one that all songs share, or VARIOUS_ARTISTS. Empty if unknown. */
  readonly artist: string;
}

/**
 * How much the folders reveal: nothing, one name that may be an artist or an album, or the album. Some number patterns
 * only count as track numbers inside a folder.
 */
const LOOSE = 0;
const IN_FOLDER = 1;
const ON_ALBUM = 2;
/** Other patterns only count if further files in the folder are numbered in the same way. */
const AMONG_OTHERS = 'among others';

/** Matches "Track 03", a ripper's name for an unknown song, and "Track 03 - Title". */
const TRACK =
  /^(?:audio ?)?(?:track|titel|piste|pista|traccia|faixa|spår|трек|トラック)[ .#-]?(?:no\.?)? ?(?<track>\d{1,3})(?:\.cdda|(?: [-–—]|[.:]) (?<title>.+))?$/i;
export function isTrackNumber(title: string): boolean {
  const found = TRACK.exec(title);
  return found !== null && found.groups?.['title'] === undefined;
}

/** Patterns for track numbers; the first match wins. "99 Luftballons", "7 Seconds" and "1-800-273-8255" match none. */
const NUMBERS: readonly (readonly [
  examples: string,
  needs: typeof LOOSE | typeof IN_FOLDER | typeof AMONG_OTHERS,
  pattern: RegExp,
])[] = [
  ['Track 03; Track 03 - Title', LOOSE, TRACK],
  ['03', IN_FOLDER, /^(?<track>[0-2]\d)$/],
  ['1-03 Title', LOOSE, /^0?(?<disc>[1-9])[-.](?<track>0\d)(?:\.| [-–—])? (?<title>.+)$/],
  ['1-12 Title', IN_FOLDER, /^0?(?<disc>[1-9])[-.](?<track>[1-3]\d)(?:\.| [-–—])? (?<title>.+)$/],
  [
    '01 Title; 01. Title; 001 - Title; (01) Title',
    LOOSE,
    /^[([]?(?<track>0\d|0\d\d(?=[)\].]| [-–—]))(?:[)\].]| [-–—])? (?<title>.+)$/,
  ],
  ['01-Title; 01.Title; 01Title', LOOSE, /^(?<track>0\d)(?:[-.]|(?=[\p{Lu}\p{Lo}]))(?<title>.+)$/u],
  ['5. Title; 12 - Title; [12] Title', IN_FOLDER, /^[([]?(?<track>\d{1,3})(?:[)\].]| [-–—]) (?<title>.+)$/],
  // On their own, these could be "21 Guns", "21 Savage - Title", "101 Dalmatians" and "A1 - Take on Me".
  ['12 Title; 12 Artist - Title', AMONG_OTHERS, /^(?<track>[12]\d)[ .-](?<title>\D.*)$/],
  ['103 Title', AMONG_OTHERS, /^(?<disc>[1-4])(?<track>0[1-9]|[12]\d) (?<title>\D.*)$/],
  // Each side of a record counts as a disc, because the number of songs on earlier sides is unknown.
  ['A1 Title', AMONG_OTHERS, /^(?<side>[A-H])(?<track>\d)(?:\.| [-–—])? (?<title>.+)$/],
];
const numberAt = (text: string): string => /^[([]?([A-H]?\d+)/.exec(text)?.[1] ?? '';

/** Whether another file in the folder starts the sequence: 01 or 02 for 12, 101 or 102 for 103, A1, A2 or B1 for B3. */
function isAmongOthers(text: string, numbers: ReadonlySet<string>): boolean {
  const number = numberAt(text);
  const hundreds = number.slice(0, -2);
  const first = /^\d/.test(number) ? [`${hundreds}01`, `${hundreds}02`] : ['A1', 'A2', 'B1'];
  return first.some((other) => other !== number && numbers.has(other));
}

/** Matches "05 Title" after an artist or an album, as Bandcamp names files. */
const NUMBER_INSIDE = /^(?<track>[0-2]\d)(?:\.? (?<title>.+))?$/;

const SEPARATOR = / [-–—] /;
const BRACKETS = /[([{]([^()[\]{}]*)[)\]}]/g;
const YEAR = /^((?:19|20)\d\d)(?:[-.]\d\d){0,2}$/;
/** Version suffixes. "Lantern Street - Live" doesn't name an artist. */
const VERSION =
  /^(?:live|demo|acoustic|instrumental|radio edit|live (?:at|in|from) .*)$|\b(?:remaster(?:ed)?|version)(?: \d{4})?$/i;

/** Normalises a name to one line in NFC (macOS decomposes accents), and removes brackets that match `isNoise`. */
function clean(name: string, isNoise: (bracketed: string) => boolean): string {
  const line = name.normalize('NFC').replace(/[\p{Cc}\u2028\u2029]/gu, ' ');
  const text = line.includes(' ') ? line : line.replaceAll('_', ' ');
  return text
    .replace(BRACKETS, (all, inside: string) => (isNoise(inside) ? '' : all))
    .replace(/\s+/g, ' ')
    .trim();
}

/** The tags that the names of a file's folders suggest. */
interface FolderGuess {
  readonly artist: string;
  readonly album: string;
  readonly disc: number;
  readonly year: number;
  /** LOOSE, IN_FOLDER or ON_ALBUM. */
  readonly evidence: number;
}

/** Reads a folder such as "Part 2" as a disc of the album above it, if that folder names one. */
function guessFromPartFolder(path: readonly string[]): FolderGuess | undefined {
  const disc = Number(PART.exec(clean(path.at(-1) ?? '', isFileAnnotation))?.[1] ?? 0);
  const whole = disc > 0 ? guessFromFolders(path.slice(0, -1)) : undefined;
  if (!whole?.album) return undefined;

  // A single folder above may be the artist as well as the album, and releases up to 0.8 took it for the artist.
  return { ...whole, artist: whole.artist || whole.album, disc, evidence: ON_ALBUM };
}

const discIn = (text: string): string | undefined => (PART.test(text) ? undefined : DISC.exec(text)?.[1]);

/** Takes the album from the last folder that isn't a disc or a generic name, and the artist from a folder above it. */
function guessFromFolders(path: readonly string[]): FolderGuess {
  let disc = 0;
  let year = 0;
  /** If the text is a disc or a year, stores it above and returns true. */
  const takeNumber = (text: string): boolean => {
    const discFound = discIn(text);
    const yearFound = YEAR.exec(text)?.[1];
    disc = Number(discFound ?? disc);
    year = Number(yearFound ?? year);
    return (discFound ?? yearFound) !== undefined;
  };

  const names = path.map((name) => clean(name, isFileAnnotation)).filter((name) => name !== '');
  if (discIn(names.at(-1) ?? '')) takeNumber(names.pop() as string);

  const folders = names
    .map((name) => ({ name, key: keyBeforeBrackets(name) }))
    .filter(({ key }) => !GENERIC_FOLDERS.has(key));
  const last = folders.pop();
  if (last === undefined || UNKNOWN_ARTIST.has(last.key) || VARIOUS.has(last.key))
    return { artist: '', album: '', disc, year, evidence: LOOSE };

  // Skips category folders, as in "Rock/Artist", "2003/Artist" and "A/Artist".
  const above = folders.findLast(
    ({ key }) => !GENRES.has(key) && !YEAR.test(key) && !(key.length === 1 && last.key.startsWith(key)),
  );
  const isKnown = above !== undefined && !UNKNOWN_ARTIST.has(above.key);
  const artist = isKnown ? (clean(above.name, (text) => YEAR.test(text)).split(SEPARATOR)[0] as string) : '';
  if (UNKNOWN_ALBUM.has(last.key)) return { artist, album: '', disc, year, evidence: ON_ALBUM };

  // "2003 - Album", "Artist - 2003 - Album", "Album CD2"; but in "Prince - 1999" the year is the album.
  const parts = clean(last.name, takeNumber)
    .replace(/(?:,|(?<! -)) (?=(?:cd|dis[ck]) ?\d{1,2}$)/i, ' - ')
    .split(SEPARATOR);
  const isYearAlbum = parts.length === 2 && YEAR.test(parts[1] as string);
  const album = parts.length === 1 ? parts : parts.filter((part, i) => (i === 1 && isYearAlbum) || !takeNumber(part));
  const named =
    album.length > 1 && (artist === '' || isSame(album[0] as string, artist)) ? (album.shift() as string) : artist;

  const isAlbum = named !== '' || above !== undefined || disc > 0 || year > 0;
  return { artist: named, album: album.join(' - ') || last.name, disc, year, evidence: isAlbum ? ON_ALBUM : IN_FOLDER };
}

/** The disc number in the name of a file's folder, as in "CD2" and "Blue Hour (Disc 2)"; otherwise 0. */
export function discOfFolder(path: string): number {
  const folders = path.split(/[\\/]/).slice(0, -1);
  return /\d/.test(folders.slice(-2).join()) ? guessFromFolders(folders).disc : 0;
}

interface Names {
  readonly artist: string;
  readonly album: string;
  readonly title: string;
  readonly track: number;
}

/** Parses "Artist - Album - 05 Title" and "Artist - 05 - Title". */
function aroundNumber(name: string, numbers: ReadonlySet<string>): Names | undefined {
  const parts = name.split(SEPARATOR);
  const at = parts.findIndex((part, i) => (i === 2 || (i === 1 && part.startsWith('0'))) && NUMBER_INSIDE.test(part));
  const part = parts[at] ?? '';
  const isTitle = /^[12]\d /.test(part) && !isAmongOthers(part, numbers);
  const { track, title } = isTitle ? { track: 0, title: part } : (NUMBER_INSIDE.exec(part)?.groups ?? {});
  const titles = [title, ...parts.slice(at + 1)].filter((text) => text !== undefined);

  if (track === undefined || titles.length === 0) return undefined;
  return {
    artist: parts[0] as string,
    album: at === 2 ? (parts[1] as string) : '',
    title: titles.join(' - '),
    track: Number(track),
  };
}

/** Parses "Artist - Title". */
function namesIn(text: string, { artist, album }: FolderGuess): Names {
  const parts = text.split(SEPARATOR);
  const first = parts[0] as string;
  const last = parts.at(-1) as string;
  const whole = { artist: '', album: '', title: text, track: 0 };
  const isArtist = isBy(first, artist);

  if (parts.length === 1) return whole;
  if (!isArtist && isSame(last, artist)) return { ...whole, artist: last, title: parts.slice(0, -1).join(' - ') };

  // "Love - Hate" isn't split unless the folder calls for artists before titles. "22 - Over Soon" isn't split either.
  const hasArtists = (artist === '' && album === '') || VARIOUS.has(keyOf(artist));
  if (!isArtist && (!hasArtists || VERSION.test(last) || /^\d\d?$/.test(first))) return whole;
  const title = parts.slice(parts.length > 2 && isSame(parts[1] as string, album) ? 2 : 1);
  return { ...whole, artist: first, title: title.join(' - ') };
}

/** Parses a file name, given what is known about its folder. */
function readName(name: string, folder: FolderGuess, numbers: ReadonlySet<string>): Names & { readonly disc: number } {
  // The first of three parts is more likely a track number than an artist: "12 - Artist - Title".
  const evidence = name.split(SEPARATOR).length > 2 ? Math.max(folder.evidence, IN_FOLDER) : folder.evidence;
  const fitting = NUMBERS.find(
    ([, needs, pattern]) =>
      pattern.test(name) && (needs === AMONG_OTHERS ? isAmongOthers(name, numbers) : evidence >= needs),
  );

  const { title: text = name, track = 0, disc = 0, side } = fitting?.[2].exec(name)?.groups ?? {};
  const names = (fitting === undefined ? aroundNumber(name, numbers) : undefined) ?? namesIn(text, folder);
  return {
    ...names,
    track: Number(track) || names.track,
    disc: side === undefined ? Number(disc) : side.charCodeAt(0) - 64,
  };
}

function nameOf(file: string): string {
  const name = file.replace(/(?<=.)\.[^. ]*$/, '');
  return clean(name, isFileAnnotation) || clean(name, () => false) || 'Untitled';
}

/** Whether enough names agree to classify a folder. A few outliers aren't enough. */
const areEnough = (count: number, files: number): boolean => count > 0 && count >= files / 3;

/** @param credits the artists that the files' names give
 *  @param hosts the same artists without their guests */
function artistOfFolder(credits: readonly string[], hosts: readonly string[], files: number): string {
  // "Simon & Garfunkel" is one artist unless a song is by Simon alone.
  const [shared] = [credits, hosts].find((each) => new Set(each.map(keyOf)).size === 1) ?? [];
  if (shared !== undefined && credits.length === files) return shared;
  return areEnough(credits.length, files) ? VARIOUS_ARTISTS : '';
}

/** @param files the names of all music files in one folder */
export function folderNamesOf(files: readonly string[]): FolderNames {
  const names = files.map(nameOf);
  const written = names.map((name) =>
    name
      .split(SEPARATOR)
      .map(numberAt)
      .filter((number) => number !== ''),
  );
  // A single "01" in the folder mustn't turn "21 Guns" into track 21.
  const haveMostNumbers = written.filter(({ length }) => length > 0).length > names.length / 2;
  const numbers = new Set(haveMostNumbers ? written.flat() : []);

  const songs = names.map((name) =>
    readName(name, { artist: '', album: '', disc: 0, year: 0, evidence: IN_FOLDER }, numbers),
  );
  const credits = songs.map(({ artist }) => artist).filter((artist) => artist !== '');
  const hosts = credits.map(withoutGuests);

  return {
    numbers,
    isNumbered: areEnough(songs.filter(({ track }) => track > 0).length, songs.length),
    artists: new Set([...credits, ...hosts].map(keyOf)),
    artist: artistOfFolder(credits, hosts, songs.length),
  };
}

/** Classifies a folder whose path names no artist: it is an artist, or an album by one, various or unknown artists. */
function classifyFolder(folder: FolderGuess, { isNumbered, artists, artist }: FolderNames): FolderGuess {
  if (folder.artist !== '' || folder.album === '') return folder;
  const isArtist =
    folder.evidence === IN_FOLDER && (artists.has(keyOf(folder.album)) || (artist === '' && !isNumbered));
  return isArtist ? { ...folder, artist: folder.album, album: '' } : { ...folder, artist };
}

/** @param names the naming pattern of all music files in the folder
 *  @param partsAreDiscs false if the tags show that a folder such as "Part 2" is a whole album */
export function guessTags(path: string, names: FolderNames, { partsAreDiscs = true } = {}): Guess {
  const folders = path.split(/[\\/]/);
  const file = folders.pop() as string;
  const folder = classifyFolder((partsAreDiscs && guessFromPartFolder(folders)) || guessFromFolders(folders), names);
  const own = readName(nameOf(file), folder, names.numbers);

  const album = own.album || folder.album;
  const isCompilation = VARIOUS.has(keyOf(folder.artist));
  const artist = own.artist || (isCompilation ? '' : folder.artist);
  const albumArtist = isCompilation ? VARIOUS_ARTISTS : folder.artist;
  const hasOtherAlbumArtist = album !== '' && keyOf(albumArtist) !== keyOf(artist);
  return {
    title: own.title,
    artist,
    album,
    albumArtist: hasOtherAlbumArtist ? albumArtist : '',
    track: own.track,
    disc: own.disc || folder.disc,
    year: folder.year,
  };
}
