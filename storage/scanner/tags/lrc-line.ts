// One line of LRC: '[01:02.50]' in front gives its time, and in enhanced LRC '<01:02.90>' gives the time of a word.

/** A word or syllable. The texts of a line's words, joined without a separator, are the text of the line. */
export interface LyricsWord {
  readonly startMs: number;
  /** Present if the file says when the word ends. */
  readonly endMs?: number;
  readonly text: string;
}

export interface LrcLine {
  /** A chorus may have several times. Empty if the line has none. */
  readonly startsMs: readonly number[];
  readonly text: string;
  /** Timed for the first of `startsMs`. Empty if the line has no word timing. */
  readonly words: readonly LyricsWord[];
}

/** Hours need a fraction after the seconds, because '[01:02:50]' is how some programs write '[01:02.50]'. */
const TIME = String.raw` ?-?(?:\d{1,2}:\d{1,2}:\d{1,2}[.,]\d{1,6}|\d{1,3}:\d{1,2}(?:[.,:]\d{1,6})?) ?`;
const LINE_TIMES = new RegExp(String.raw`^(?:\s*\[${TIME}\])+`);
const ANY_TIME = new RegExp(TIME, 'g');
const WORD_TIME = new RegExp(`<(${TIME})>`);
/** Some programs put the times of words in square brackets too. In a line without a time, those are ordinary text. */
const WORD_TIME_IN_TIMED_LINE = new RegExp(String.raw`[<[](${TIME})[>\]]`);
/** Who sings: 'v1:' and 'v2:' in a duet, or male, female and both in Walaoke's notation. */
const VOICE = /^(?:[vV]\d{1,4}:|[MFD]:(?=[\s<]))/;
const BACKING_VOCALS = /\[bg:([^[\]]*)\]$/i;

function timeOf(written: string): number {
  if (written.includes('-')) return 0;
  const parts = written.trim().split(/[:.,]/);
  const fraction = parts.length > 2 ? parts.pop() : '';
  const seconds = parts.reduce((sum, part) => sum * 60 + Number(part), 0);
  return seconds * 1_000 + Math.round(Number(`0.${fraction}0`) * 1_000);
}

/** The text from one time to the next. */
export type TimedText = Pick<LyricsWord, 'startMs' | 'text'>;

/** A piece without text ends the word before it. */
export function wordsOf(pieces: readonly TimedText[]): LyricsWord[] {
  const words: { startMs: number; endMs?: number; text: string }[] = [];
  for (const { startMs, text } of pieces) {
    const last = words.at(-1);
    const timeMs = Math.max(startMs, last?.endMs ?? last?.startMs ?? 0);
    // A space on either side of a time belongs to the word before it.
    if (last && /^\s/.test(text) && !/\s$/.test(last.text)) last.text += ' ';
    if (text.trim() !== '') words.push({ startMs: timeMs, text: text.trimStart() });
    else if (last) last.endMs ??= timeMs;
  }

  const last = words.at(-1);
  if (last) last.text = last.text.trimEnd();
  return words;
}

export function parseLrcLine(line: string): LrcLine {
  const [times = ''] = LINE_TIMES.exec(line) ?? [];
  const startsMs = (times.match(ANY_TIME) ?? []).map(timeOf);
  const rest = line.slice(times.length).trim();
  if (startsMs.length === 0 && !WORD_TIME.test(rest)) return { startsMs, text: rest, words: [] };

  const sung = rest.replace(VOICE, '').replace(BACKING_VOCALS, ' $1').trim();
  const [lead = '', ...timesAndTexts] = sung.split(startsMs.length > 0 ? WORD_TIME_IN_TIMED_LINE : WORD_TIME);
  const pieces = timesAndTexts.flatMap((time, i) =>
    i % 2 === 0 ? [{ startMs: timeOf(time), text: timesAndTexts[i + 1] ?? '' }] : [],
  );

  const startMs = startsMs[0] ?? pieces[0]?.startMs ?? 0;
  const words = wordsOf([{ startMs, text: lead }, ...pieces]);

  // A time after the last word only ends the line.
  const hasWordTiming = pieces.some(({ text }) => text.trim() !== '');
  return {
    startsMs: startsMs.length > 0 ? startsMs : [startMs],
    text: words.map(({ text }) => text).join(''),
    words: hasWordTiming ? words : [],
  };
}
