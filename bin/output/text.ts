// Texts in a terminal: measured, cut to fit, and cleaned of escape sequences. Titles and names come from files of other
// machines, so an escape sequence in them may be an attack.
import { printable } from '../../lib/text/printable.ts';
import { quotePowerShell } from '../../lib/system/powershell.ts';
import { roughDuration } from '../../lib/text/rough-duration.ts';

/** Finds whole characters. The first text makes it, because that takes 10 ms. */
let segmenter: Intl.Segmenter | undefined;
function segmentsOf(text: string): Iterable<Intl.SegmentData> {
  segmenter ??= new Intl.Segmenter(undefined, { granularity: 'grapheme' });
  return segmenter.segment(text);
}
/** Characters that take two columns: emoji, and those that Unicode's EastAsianWidth calls wide or fullwidth. Scripts in
 *  which no music is titled are left out. */
const WIDE =
  /^[\u1100-\u115f\u2e80-\u303e\u3041-\u33ff\u3400-\u4dbf\u4e00-\ua4cf\ua960-\ua97f\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff01-\uff60\uffe0-\uffe6\u{1f200}-\u{1f2ff}\u{20000}-\u{3fffd}]|^\p{Emoji_Presentation}|\ufe0f/u;
const ZERO = /^[\p{Mn}\p{Me}\p{Cf}]+$/u;

export { printable };

const widthOfSegment = (segment: string): number => (ZERO.test(segment) ? 0 : WIDE.test(segment) ? 2 : 1);

/** Each character of such a text takes one column. Most texts are so, and need no segmenter. */
const isAscii = (text: string): boolean => /^[ -~]*$/.test(text);

/** Columns that a text takes, which has no escape sequences. */
export function widthOf(text: string): number {
  if (isAscii(text)) return text.length;
  let width = 0;
  for (const { segment } of segmentsOf(text)) width += widthOfSegment(segment);
  return width;
}

/** Makes a text exactly `columns` wide. A long one is cut between characters and ends with an ellipsis. */
export function fit(text: string, columns: number, align: 'left' | 'right' = 'left'): string {
  const clean = printable(text);
  const width = widthOf(clean);
  if (width <= columns) {
    const space = ' '.repeat(columns - width);
    return align === 'left' ? clean + space : space + clean;
  }
  if (isAscii(clean)) return columns <= 0 ? '' : `${clean.slice(0, columns - 1)}…`;
  let kept = '';
  let used = 0;
  for (const { segment } of segmentsOf(clean)) {
    const next = widthOfSegment(segment);
    if (used + next > columns - 1) break;
    kept += segment;
    used += next;
  }
  return columns <= 0 ? '' : `${kept}…${' '.repeat(columns - 1 - used)}`;
}

/** Age of something: '12 s', '5 min', '3 h', '2 d'. */
export function formatAge(ms: number): string {
  const seconds = Math.max(0, Math.round(ms / 1000));
  if (seconds < 100) return `${seconds} s`;
  if (seconds < 6_000) return `${Math.round(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.round(seconds / 3600)} h` : `${Math.round(seconds / 86_400)} d`;
}

/** Duration of something: '0.4 ms', '61 ms', '1.3 s', '12 s', '5 min'. */
export function formatSpan(ms: number): string {
  if (ms < 9.95) return `${Number(ms.toFixed(1))} ms`;
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  return ms < 9_950 ? `${Number((ms / 1000).toFixed(1))} s` : formatAge(ms);
}

/** Continues a line about progress. */
export const timeLeft = ({ secondsLeft }: { readonly secondsLeft?: number | undefined }): string =>
  secondsLeft === undefined ? '' : `, about ${roughDuration(secondsLeft)} left`;

export { formatBytes } from '../../lib/text/bytes-text.ts';

/** One word of a command line, as a shell takes it. */
export function quoted(text: string, platform = process.platform): string {
  if (/^[\w.-]+$/.test(text)) return text;
  if (platform !== 'win32') return `'${text.replaceAll("'", "'\\''")}'`;
  // Command Prompt only knows double quotes, within which these characters would still be special.
  return /["$%`\u201c-\u201e]/.test(text) ? quotePowerShell(text) : `"${text.replace(/\\+$/, '$&$&')}"`;
}

export const plural = (count: number, one: string, many = `${one}s`): string =>
  `${count.toLocaleString('en')} ${count === 1 ? one : many}`;
