// Asks LRCLIB for the lyrics of one song. Its server compares the names, and the duration within two seconds.
import { PeerError } from '../../lib/errors.ts';
import { LOOKUP_LYRICS_LINES_MAX, LYRICS_BYTES_MAX } from '../../lib/limits.ts';
import { splitDisc } from '../../lib/music/names.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { isAudiobookGenre } from '../../storage/library/audiobooks.ts';
import { isVague, withoutGuests } from '../../storage/library/names.ts';
import { type Lyrics, parseLyrics } from '../../storage/scanner/tags/lyrics.ts';
import { firstArtist } from '../user-data/playlists/files/artist-names.ts';
import { plainTitle } from '../../lib/music/title-notes.ts';
import type { LookupClient } from './client.ts';

/** LRCLIB refuses longer durations. */
const SECONDS_MAX = 3_600;

/** The requests to try for a song, the most exact first. */
export interface LrclibPaths {
  /** The requests with the tagged title. They also name the song's cache entry, so changing them empties the cache. */
  readonly exact: readonly string[];
  /** The requests without guests and editions, for when the exact ones find nothing. */
  readonly plain: readonly string[];
}

/** @returns undefined if the song's tags don't say what it is */
export function lrclibPaths(file: FileDescription): LrclibPaths | undefined {
  const { tags, details, durationMs } = file;
  // Release 0.1 sends no details, so its titles may be file names.
  if (details.addedMs === 0 && details.changedMs === 0) return undefined;
  const tagged = (field: 'title' | 'artist' | 'album'): string => (details.guessed.includes(field) ? '' : tags[field]);
  const title = tagged('title');
  const artist = tagged('artist');
  const seconds = Math.round(durationMs / 1_000);
  if (title === '' || artist === '' || isVague(file)) return undefined;
  if (seconds < 1 || seconds > SECONDS_MAX || tags.genre.some(isAudiobookGenre)) return undefined;

  const pathOf = (trackName: string, artistName: string, album = ''): string => {
    const query = new URLSearchParams({ track_name: trackName, artist_name: artistName, duration: String(seconds) });
    if (album !== '') query.set('album_name', album);
    return `/api/get?${query}`;
  };
  const mainArtist = withoutGuests(details.artists[0] || artist);
  const { album } = splitDisc(tagged('album'));
  const exact = new Set([pathOf(title, artist, album), pathOf(title, artist), pathOf(title, mainArtist)]);
  const plain = new Set([mainArtist, firstArtist(mainArtist)].map((name) => pathOf(plainTitle(title) || title, name)));
  return { exact: [...exact], plain: [...plain.difference(exact)] };
}

function parseTrack(body: Buffer): Readonly<Record<string, unknown>> {
  try {
    const track = JSON.parse(body.toString()) as Record<string, unknown>;
    if (typeof track['instrumental'] === 'boolean') return track;
  } catch {
    // A captive portal sends its login page with status 200.
  }
  throw new PeerError('INTERNET_FAILED', 'LRCLIB sent an unreadable response');
}

function lyricsIn(text: unknown): Lyrics | undefined {
  const lyrics = typeof text === 'string' ? parseLyrics(text) : undefined;
  return lyrics && lyrics.lines.length <= LOOKUP_LYRICS_LINES_MAX ? lyrics : undefined;
}

/** @returns null if LRCLIB has no lyrics for the song @throws if it couldn't tell */
export async function fetchLyrics(
  client: Pick<LookupClient, 'get'>,
  { exact, plain }: LrclibPaths,
  signal: AbortSignal,
): Promise<Lyrics | null> {
  let found: Lyrics | null = null;
  try {
    for (const path of [...exact, ...plain]) {
      // Another album may have the same lyrics with times, but a plainer name may lack a guest's verse.
      if (found && plain.includes(path)) break;
      const body = await client.get('lrclib', path, { bytesMax: LYRICS_BYTES_MAX, signal });
      if (body === null) continue;
      const { instrumental, syncedLyrics, plainLyrics } = parseTrack(body);
      // A looser request could find the sung version of an instrumental.
      if (instrumental) break;
      const lyrics = lyricsIn(syncedLyrics) ?? lyricsIn(plainLyrics);
      if (lyrics?.synced) return lyrics;
      found ??= lyrics ?? null;
    }
  } catch (error) {
    if (!found) throw error;
  }
  return found;
}
