// Finds the songs that the entries of a playlist file mean. Files on this disk are compared first, by the ends of their
// paths. All other songs are found by their tags, on any machine.
import { normalize } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { SongId } from '../../../../lib/ids.ts';
import { plainName } from '../../../../lib/music/names.ts';
import { withoutGuests } from '../../../../storage/library/names.ts';
import { fileEntryOf, songIn } from './cue-entries.ts';
import type { PlaylistEntry } from './entries.ts';
import type { KnownSong, KnownSongs } from './known-songs.ts';
import {
  hasLengthOf,
  isGenericNamesake,
  isSameArtist,
  isSameTitle,
  nearest,
  recordingAmong,
  similarAmong,
} from './likeness.ts';
import { endsInTrack, isSheetPath } from './location.ts';
import { namesOtherArtist } from './other-artist.ts';
import { partsOf, PathEnds } from './path-ends.ts';
import { PathGuesses } from './path-guesses.ts';
import { type Meaning, meaningOf, readingsOf } from './readings.ts';
import { isNameless, withoutPlaceholders } from './untagged.ts';

export interface Match {
  readonly entry: PlaylistEntry;
  /** Undefined when no machine has the song. */
  readonly song: SongId | undefined;
}

export interface MatchOptions {
  readonly songs: KnownSongs;
  /** Folder of the playlist file, if known. Relative paths begin there. */
  readonly folder?: string;
}

/** Entries handled before the event loop gets its turn: a few milliseconds of work. */
const ITEMS_PER_TURN = 64;

export async function* inTurns<T>(items: Iterable<T>): AsyncGenerator<T> {
  let done = 0;
  for (const item of items) {
    yield item;
    if (++done % ITEMS_PER_TURN === 0) await setImmediate();
  }
}

/** The most searches that one call makes for entries that have an artist. Such a search only finds the rare song whose
 *  files are tagged differently, and an import with thousands of missing songs must not pay for a search each. */
const EXTRA_SEARCHES_MAX = 100;

const ABSOLUTE = /^(?:[\\/]|[a-z]:)/i;

interface Wanted {
  readonly entry: PlaylistEntry;
  /** The entry with an absolute path, if the folder of the playlist is known. */
  readonly whole: PlaylistEntry;
  /** The song at exactly that path, or else the one with the entry's id. */
  readonly here: KnownSong | undefined;
}

/** @returns a match for each entry, in their order */
export async function matchEntries(
  entries: readonly PlaylistEntry[],
  { songs, folder = '' }: MatchOptions,
): Promise<Match[]> {
  const files = new PathEnds();
  const sheets = new PathEnds();
  const guesses = new PathGuesses();
  const wanted: Wanted[] = [];
  for await (const entry of inTurns(entries)) {
    const isRelative = entry.path !== undefined && !ABSOLUTE.test(entry.path);
    const whole = isRelative ? { ...entry, path: `${folder}/${entry.path}` } : entry;
    const inFile = fileEntryOf(whole);
    // Most playlists come from this machine, so their paths are right. Nothing else has to be searched then.
    const atPath = inFile.path === undefined ? undefined : songIn(await songs.at(normalize(inFile.path)), inFile);
    const here = atPath ?? (entry.songId && songs.withId(entry.songId));

    wanted.push({ entry, whole, here });
    if (inFile.path === undefined || here !== undefined) continue;
    files.want(inFile.path);
    if (isSheetPath(inFile.path)) sheets.want(inFile.path);
    guesses.add(inFile.path);
  }
  if (files.isWanted) for await (const some of songs.paths()) for (const path of some) files.add(path);
  if (sheets.isWanted) for await (const path of inTurns(await songs.sheets())) sheets.add(path);

  const matches: Match[] = [];
  let extraSearches = 0;
  const byTags = async (meaning: Meaning): Promise<KnownSong | undefined> =>
    byName(meaning, songs) ??
    (meaning.artist === '' || extraSearches++ < EXTRA_SEARCHES_MAX ? bySearch(meaning, songs) : undefined);
  const findTagged = async (entry: PlaylistEntry, whole: PlaylistEntry): Promise<KnownSong | undefined> => {
    const file = await amongFiles({ entry, whole }, { files, sheets, guesses, songs });
    if (file) return file;

    // The path of a cue track would only lead to the track that its album is named after.
    const { path: _path, ...tags } = whole;
    const meaning = meaningOf((await isCueTrack(whole, { files, songs })) ? tags : whole, guesses);
    const found = (await byTags(meaning)) ?? bySize(meaning, songs);
    return found ?? similarAmong(meaning.entry, meaning, meaning.artist ? songs.withMainTitle(meaning) : []);
  };
  // This is for an entry with placeholders such as "[Unknown Artist]". `real` is that entry without them.
  const findUntagged = async (entry: PlaylistEntry, real: PlaylistEntry): Promise<KnownSong | undefined> => {
    const meaning = meaningOf(real, guesses);
    const sized = bySize(meaning, songs);
    if (sized) return sized;
    const file = await amongFiles({ entry: real, whole: real }, { files, sheets, guesses, songs });
    if (file && (hasSizeOf(real, file) || hasLengthOf(real, file))) return file;
    if (isNameless(meaning)) return real.artist ? findTagged(entry, entry) : undefined;
    // Some files really have "[unknown]" in their tags.
    return (await findTagged(entry, entry)) ?? byTags(meaning);
  };
  for await (const { entry, whole, here } of inTurns(wanted)) {
    const real = withoutPlaceholders(whole);
    const found = here ?? (await (real ? findUntagged(whole, real) : findTagged(entry, whole)));
    matches.push({ entry, song: found?.song });
  }
  return matches;
}

interface Paths {
  readonly files: PathEnds;
  readonly sheets: PathEnds;
  readonly guesses: PathGuesses;
  readonly songs: KnownSongs;
}

/** Whether an entry's path names a cue track, or it has a title and leads to a file that a sheet divides. */
async function isCueTrack({ path, title }: PlaylistEntry, among: Pick<Paths, 'files' | 'songs'>): Promise<boolean> {
  if (path === undefined) return false;
  if (endsInTrack(path)) return true;
  const [alike] = title === undefined ? [] : among.files.alike(path).paths;
  return alike !== undefined && Boolean((await among.songs.at(alike))?.tracks?.length);
}

/** Finds the song among the files on this disk whose paths end like the entry's. A file of the entry's size wins. */
async function amongFiles(
  wanted: Omit<Wanted, 'here'>,
  { files, sheets, guesses, songs }: Paths,
): Promise<KnownSong | undefined> {
  const written = fileEntryOf(wanted.entry);
  const entry = fileEntryOf(wanted.whole);
  if (entry.path === undefined) return undefined;

  // A sheet that isn't here may be named after its audio file.
  const alikeSheets = isSheetPath(entry.path) ? sheets.alike(entry.path) : undefined;
  const { paths, isNameAlone } = alikeSheets?.paths.length ? alikeSheets : files.alike(entry.path);
  const fitsFolders = (song: KnownSong): boolean =>
    isSameArtist(certainArtist(entry, guesses), song.artist) &&
    !isGenericNamesake(meaningOf(entry, guesses).entry, song);
  const known: KnownSong[] = [];
  for (const path of paths) {
    const song = songIn(await songs.at(path), entry);
    if (song && hasSizeOf(entry, song)) return song;
    if (song === undefined || isOtherSong(entry, song)) continue;
    if (isNameAlone ? fitsFolders(song) : !namesOtherArtist(meaningOf(written, guesses), song, path)) known.push(song);
  }
  return nearest(entry, known);
}

/** Whether a file with the right name holds another song, for example from another album. One difference alone may be a
 *  corrected tag, or a wrong length in the playlist. */
function isOtherSong(entry: PlaylistEntry, song: KnownSong): boolean {
  const differs = [
    entry.title !== undefined && !isSameTitle(entry.title, song.title),
    entry.artist !== undefined && !isSameArtist(entry.artist, song.artist),
    !hasLengthOf(entry, song),
  ];
  return differs.filter(Boolean).length > 1;
}

/** The artist of an entry, or an empty text when it is not certain. A single folder may be named after anything, but
 *  two folders are an artist and an album. */
function certainArtist({ artist, path = '' }: PlaylistEntry, guesses: PathGuesses): string {
  const guess = guesses.of(path);
  return artist ?? (guess.album === '' ? '' : guess.artist);
}

const hasSizeOf = ({ sizeBytes }: PlaylistEntry, song: KnownSong): boolean =>
  Boolean(sizeBytes) && sizeBytes === song.sizeBytes;

/** The only song with the entry's size and name. At a constant bitrate, unrelated songs may share a size. The length
 *  must agree only for a vague name, because servers misjudge the lengths of some old MP3 files. */
function bySize(meaning: Meaning, songs: KnownSongs): KnownSong | undefined {
  const { entry, title } = meaning;
  if (!entry.sizeBytes) return undefined;
  const names = plainName(title) + plainName(partsOf(entry.path ?? '').at(-1) ?? '');
  const fitting = songs
    .sized(entry.sizeBytes)
    .filter((song) => names.includes(plainName(song.title)) && (hasLengthOf(entry, song) || !isNameless(meaning)));
  return new Set(fitting.map(({ song }) => song)).size === 1 ? fitting[0] : undefined;
}

/** Looks up each likely pair of artist and title, and prefers songs whose explicit or clean mark fits the entry's. */
function byName(meaning: Meaning, songs: KnownSongs): KnownSong | undefined {
  for (const reading of readingsOf(meaning)) {
    const { entry } = meaning;
    const all = songs.titled(reading);
    const fitting = entry.advisory && all.filter(({ advisory = entry.advisory }) => advisory === entry.advisory);
    const found = (fitting && recordingAmong(entry, reading, fitting)) ?? recordingAmong(entry, reading, all);
    if (found) return found;
  }
  return undefined;
}

/** Searches for songs that `byName` misses. Some songs or entries have no artist, and a song's files may have different
 *  tags. */
async function bySearch({ entry, artist, title }: Meaning, songs: KnownSongs): Promise<KnownSong | undefined> {
  if (title === '') return undefined;
  // A search that finds nothing never waits for the disk. Many of them in a row would block the event loop.
  await setImmediate();
  const found = await songs.search(`${withoutGuests(artist)} ${withoutGuests(title)}`);
  const alike = found.filter(
    (song) =>
      isSameTitle(title, song.title) &&
      isSameArtist(artist, song.artist) &&
      recordingAmong(entry, { artist, title }, [song]),
  );
  // Without an artist the title has to be unique: songs of several artists would leave a choice.
  return new Set(alike.map((song) => plainName(song.artist))).size === 1
    ? recordingAmong(entry, { artist, title }, alike)
    : undefined;
}
