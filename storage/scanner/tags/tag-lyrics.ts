// The lyrics in a file's tags, whatever kind of tag they are in.
import { LYRICS_BYTES_MAX } from '../../../lib/limits.ts';
import type { Id3v2 } from './id3v2.ts';
import { id3Lyrics } from './id3-lyrics.ts';
import { type Lyrics, parseLyrics } from './lyrics.ts';
import type { ParsedTags } from './parse-tags.ts';

/** Vorbis comments and APE, MP4, Windows Media, and ID3v2 within WAV and AIFF. */
const LYRICS_TAGS: ReadonlySet<string> = new Set([
  'LYRICS',
  'UNSYNCEDLYRICS',
  'UNSYNCED LYRICS',
  'SYNCEDLYRICS',
  '©LYR',
  'WM/LYRICS',
  'USLT',
  'ULT',
]);

/** MP4 has a tag of this kind for whatever a program calls otherwise. */
const OWN_MP4_TAG = /^----:com\.apple\.iTunes:/;

function lyricsOf(value: unknown): Lyrics | undefined {
  if (typeof value === 'string') return parseLyrics(value.slice(0, LYRICS_BYTES_MAX));
  const { text, language } = (value ?? {}) as { readonly text?: unknown; readonly language?: unknown };
  return typeof text === 'string'
    ? parseLyrics(text.slice(0, LYRICS_BYTES_MAX), typeof language === 'string' ? language : '')
    : undefined;
}

/** Lyrics with times, else the first. */
export const bestLyrics = (lyrics: readonly Lyrics[]): Lyrics | undefined =>
  lyrics.find(({ synced }) => synced) ?? lyrics[0];

export function lyricsInTags(parsed: ParsedTags, id3v2: Id3v2 | undefined): Lyrics | undefined {
  const { native, lyricsFrames = id3v2?.lyrics ?? [] } = parsed;
  const tags = Object.values(native)
    .flat()
    .filter(({ id }) => LYRICS_TAGS.has(id.replace(OWN_MP4_TAG, '').toUpperCase()));
  return bestLyrics([...id3Lyrics(lyricsFrames), ...tags.flatMap(({ value }) => lyricsOf(value) ?? [])]);
}
