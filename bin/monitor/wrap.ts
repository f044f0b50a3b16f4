// Breaks a text into lines of a terminal, between words where there are some.
import { fit, printable, widthOf } from '../output/text.ts';

/** @returns at most `most` lines; the last one ends with an ellipsis if the text goes on */
export function wrap(
  text: string,
  { width, most }: { readonly width: number; readonly most: number },
): readonly string[] {
  const lines: string[] = [];
  let line = '';
  const words = printable(text).split(' ');
  for (const [i, word] of words.entries()) {
    const longer = line === '' ? word : `${line} ${word}`;
    if (widthOf(longer) <= width) {
      line = longer;
      continue;
    }
    const isLast = lines.length === most - 1;
    if (line === '' || isLast) return [...lines, fit([line, ...words.slice(i)].join(' ').trimStart(), width)];
    lines.push(line);
    if (widthOf(word) > width) return [...lines, fit(words.slice(i).join(' '), width)];
    line = word;
  }
  return [...lines, line];
}
