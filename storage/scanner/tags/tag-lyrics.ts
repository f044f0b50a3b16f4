// The lyrics in a file's tags, whatever kind of tag they are in.
import { LYRICS_BYTES_MAX } from '../../../lib/limits.ts';
import type { Id3v2 } from './id3v2.ts';
import { id3Lyrics } from './id3-lyrics.ts';
import { type Lyrics, parseLyrics } from './lyrics.ts';
import { SLASHED } from './native-tags.ts';
import type { ParsedTags } from './parse-tags.ts';

/** The names of lyrics tags in Vorbis comments and APE, MP4, Windows Media, and ID3v2 within WAV and AIFF. */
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

/** MP4 and ID3v2 keep tags with free-form names under these prefixes. ffmpeg writes an MP3's lyrics there. */
const FREE_FORM = /^(?:----:com\.apple\.iTunes|TXXX):/;

/** ffmpeg renames a USLT frame after its description and language: 'lyrics-eng', 'lyrics-Verse-XXX'. */
const RENAMED_USLT = /^lyrics-(?:.*-)?([a-z]{3})$/is;

function lyricsOf({ id, value }: { readonly id: string; readonly value: unknown }): Lyrics | undefined {
  const name = id.replace(FREE_FORM, '');
  const named = RENAMED_USLT.exec(name)?.[1];
  if (named === undefined && !LYRICS_TAGS.has(name.toUpperCase())) return undefined;
  if (typeof value === 'string') return parseLyrics(value.slice(0, LYRICS_BYTES_MAX), named);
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
  // The parser cuts the texts of ID3v2.2 and 2.3 at every '/', so the texts as they were written come first.
  const uncut = parsed.id3v2 && SLASHED.has(parsed.id3v2.type) ? parsed.id3v2.texts : [];
  const tags = [...uncut, ...Object.values(native).flat()];
  return bestLyrics([...id3Lyrics(lyricsFrames), ...tags.flatMap((tag) => lyricsOf(tag) ?? [])]);
}
