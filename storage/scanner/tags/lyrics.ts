// Parses lyrics from plain text or from LRC, which has a time such as '[01:02.50]' in front of each line.
import { LYRICS_BYTES_MAX, LYRICS_REPEATS_MAX, TAG_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { type LrcLine, type LyricsWord, parseLrcLine } from './lrc-line.ts';
import { cleanText } from './clean-text.ts';

export interface LyricsLine {
  /** When the line is sung; null in lyrics without times. */
  readonly startMs: number | null;
  readonly text: string;
  /** Present if the words or syllables have times of their own. */
  readonly words?: LyricsWord[];
}

export interface Lyrics {
  /** Whether every line has a time. */
  readonly synced: boolean;
  /** In the order in which they are sung. */
  readonly lines: LyricsLine[];
  /** As the tag or file names it: 'eng', 'de'. */
  readonly language?: string;
}

/** Headers that describe the file. Other words in brackets are sung, or name a part: '[Chorus: all]'. */
const HEADER_NAMES =
  'ti|ar|al|au|lr|by|re|ve|tool|id|la|lang|language|length|offset|#|' +
  'title|artist|album|author|encoding|total|hash|sign|qq|kana|key|url|version';
/** A value may contain brackets, and a line may hold several headers. */
const HEADER = new RegExp(String.raw`^\[\s*(${HEADER_NAMES})\s*:((?:[^[\]]|\[[^[\]]*\])*|.*)\]\s*`, 'i');
/** Programs invent further headers. They can be told from lyrics only above the first line with a time. */
const UNKNOWN_HEADER = /^\[[\w -]+:.*\]$/;

/** Moves a line's words in time, but not to before the start of the song. */
const shifted = (words: readonly LyricsWord[], byMs: number): LyricsWord[] =>
  words.map(({ startMs, endMs, text }) => ({
    startMs: Math.max(0, startMs + byMs),
    ...(endMs !== undefined && { endMs: Math.max(0, endMs + byMs) }),
    text,
  }));

function timedLines(lines: readonly LrcLine[], offsetMs: number): LyricsLine[] {
  const timed: (LyricsLine & { readonly startMs: number })[] = [];
  let lastMs: number | undefined;
  for (const { startsMs, text, words } of lines) {
    const isUntimed = startsMs.length === 0;
    if (isUntimed && (text === '' || (lastMs === undefined && UNKNOWN_HEADER.test(text)))) continue;
    const keepsWords = words.length > 0 && text.length <= TAG_CHARACTERS_MAX && startsMs.length <= LYRICS_REPEATS_MAX;
    // A line without a time belongs to the one before it: a translation, or the rest of a long line.
    for (const startMs of isUntimed ? [lastMs ?? 0] : startsMs) {
      timed.push({
        // A positive offset shows the lines earlier.
        startMs: Math.max(0, startMs - offsetMs),
        text: text.slice(0, TAG_CHARACTERS_MAX),
        ...(keepsWords && { words: shifted(words, startMs - (startsMs[0] ?? 0) - offsetMs) }),
      });
    }
    lastMs = startsMs.at(-1) ?? lastMs;
  }
  return timed.sort((a, b) => a.startMs - b.startMs);
}

const isLanguage = (language: string): boolean =>
  /^[a-z]{2,3}(-\w+)*$/i.test(language) && !/^(xxx|und)$/i.test(language);

/**
 * @param language the language that the tag with this text names. A header in the text overrides it.
 * @returns undefined if no line has any text
 */
export function parseLyrics(text: string, language = ''): Lyrics | undefined {
  const lines: LrcLine[] = [];
  let offsetMs = 0;
  let named = language;
  for (const written of text.split(/\r\n|[\r\n\u2028\u2029]/)) {
    // Text that was copied from a web page has non-breaking spaces.
    let line = cleanText(written.replaceAll('\u00a0', ' '), LYRICS_BYTES_MAX);
    const hasHeader = HEADER.test(line);
    for (let header = HEADER.exec(line); header !== null; header = HEADER.exec(line)) {
      const [whole, name = '', value = ''] = header;
      if (/^offset$/i.test(name)) offsetMs = Number.parseInt(value.trim().slice(0, 9), 10) || 0;
      if (/^la/i.test(name)) named = value.trim();
      line = line.slice(whole.length);
    }
    if (!hasHeader || line !== '') lines.push(parseLrcLine(line));
  }
  const synced = lines.some(({ startsMs }) => startsMs.length > 0);
  const shown = synced
    ? timedLines(lines, offsetMs)
    : withoutEmptyEnds(lines.map((line) => line.text)).map((line) => ({ startMs: null, text: line }));
  if (shown.every((line) => line.text === '')) return undefined;
  return { synced, lines: shown, ...(isLanguage(named) && { language: named.toLowerCase() }) };
}

function withoutEmptyEnds(lines: readonly string[]): readonly string[] {
  const isSung = (line: string): boolean => line !== '';
  return lines.slice(lines.findIndex(isSung), lines.findLastIndex(isSung) + 1);
}
