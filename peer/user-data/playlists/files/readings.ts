// Possible artists and titles of an entry, from its texts and its path. Several readings are needed, because programs
// write "Artist - Title", "Title - Artist" or the file's name, and names themselves have hyphens.
import type { Guess } from '../../../../storage/scanner/tags/guess-tags.ts';
import { type Credit, SEPARATOR } from '../../../../lib/music/credit.ts';
import type { PlaylistEntry } from '../../../../lib/music/playlist-entry.ts';
import type { PathGuesses } from './path-guesses.ts';

/** The artist and title that an entry most likely means, with the tags that were guessed from its path. */
export interface Meaning extends Credit {
  /** The entry. If it has no album, the album comes from its path. */
  readonly entry: PlaylistEntry;
  readonly guess: Guess | undefined;
}

/** Hyphens at which a text is divided: enough for any artist and title. */
const HYPHENS_MAX = 4;

/** Artist, title and album of an entry. Missing ones are guessed from its path. */
export function meaningOf(entry: PlaylistEntry, guesses: PathGuesses): Meaning {
  const guess = entry.path === undefined ? undefined : guesses.of(entry.path);
  // Windows Media Player writes the file's name as the title.
  const isFileName =
    entry.title !== undefined && entry.path?.endsWith(entry.title) === true && /\.\w{2,4}$/.test(entry.title);
  const title = (isFileName ? undefined : entry.title) ?? guess?.title ?? '';
  return {
    title,
    artist: entry.artist ?? guess?.artist ?? '',
    entry: { ...entry, album: entry.album ?? guess?.album ?? '' },
    guess,
  };
}

/** Pairs of artist and title to look for, the likeliest first. */
export function readingsOf({ artist, title, guess }: Meaning): readonly Credit[] {
  const readings: Credit[] = [{ artist, title }];
  const parts = [artist, title]
    .join(' - ')
    .split(SEPARATOR)
    .slice(0, HYPHENS_MAX + 1);
  for (let i = 1; i < parts.length; i++) {
    const first = parts.slice(0, i).join(' - ');
    const last = parts.slice(i).join(' - ');
    if (first !== artist) readings.push({ artist: first, title: last });
    readings.push({ artist: last, title: first });
  }
  if (guess !== undefined) readings.push(guess);
  return readings.filter((reading) => reading.artist !== '' && reading.title !== '');
}
