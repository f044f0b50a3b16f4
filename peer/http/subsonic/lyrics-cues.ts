// Word timing in the form of version 2 of OpenSubsonic's `songLyrics` extension.
import type { LyricsJson } from '../../../lib/api/artwork.ts';
import type { Content } from './response.ts';

type Words = NonNullable<LyricsJson['lines'][number]['words']>;

/** @param lineEndMs when the next line starts, or the song ends */
function cuesOf(words: Words, lineEndMs: number) {
  // The specification wants an end on all cues of a line or on none.
  const hasEnds = words.some(({ endMs }) => endMs !== undefined);
  let bytes = 0;
  return words.map(({ startMs, endMs, text }, index) => {
    const byteStart = bytes;
    bytes += Buffer.byteLength(text);
    const end = hasEnds ? Math.max(startMs, endMs ?? words[index + 1]?.startMs ?? lineEndMs) : undefined;
    return { start: startMs, end, byteStart, byteEnd: bytes - 1, value: text };
  });
}

/** @returns undefined if no line has word timing */
export function cueLinesOf({ lines }: LyricsJson, durationMs: number): Content[] | undefined {
  const cueLines = lines.flatMap(({ text, words }, index) => {
    if (words === undefined) return [];

    const lineEndMs = lines[index + 1]?.startMs ?? durationMs;
    const cue = cuesOf(words, lineEndMs);
    // The specification makes a line's end optional, but Chora drops the lyrics without it.
    const end = cue.at(-1)?.end ?? Math.max(cue.at(-1)?.start ?? 0, lineEndMs);
    return [{ index, start: cue[0]?.start, end, value: text, cue }];
  });
  return cueLines.length > 0 ? cueLines : undefined;
}
