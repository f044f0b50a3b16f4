// Wraps text at spaces. Links, and commands passed to `keepWhole`, stay on one line so that people can copy them.
import { widthOf } from './text.ts';

const COLOR = /\x1b\[[\d;]*m/g;
/** Stands for a command's spaces while a line is wrapped. No line with a control character gets that far. */
const GLUE = '\0';
/** Several times the examples of all help. A peer that runs for months forgets its oldest advice. */
const COMMANDS_MAX = 2_000;

/** The commands that this process has made, oldest first. */
export let knownCommands = new Set<string>();

/** For a second copy of this module, whose output the first copy wraps. */
export const shareKnownCommands = (shared: Set<string>): void => void (knownCommands = shared);

/** Makes sure that a command is never broken across lines, and returns it. */
export function keepWhole(command: string): string {
  knownCommands.delete(command);
  knownCommands.add(command);
  if (knownCommands.size > COMMANDS_MAX) knownCommands.delete(knownCommands.values().next().value as string);
  return command;
}

/** Longer commands go first, because one may begin with another. */
const glueCommands = (line: string): string =>
  [...knownCommands]
    .filter((command) => line.includes(command))
    .sort((a, b) => b.length - a.length)
    .reduce((text, command) => text.replaceAll(command, () => command.replaceAll(' ', GLUE)), line);

/** The start of a line up to its last double space, and a bullet after that: "music  " or "  ! ". */
const LABEL = /^(.* {2})?([!+-] )?/;
/** A label must end within this share of the width, so that the rows that line up after it have room for text. */
const LABEL_SHARE_MAX = 0.6;

const withoutColors = (text: string): string => text.replaceAll(COLOR, '');
const visibleWidth = (text: string): number => widthOf(withoutColors(text));

function wrapLine(line: string, columns: number): string {
  const plain = withoutColors(line);
  // A line that moves the cursor belongs to a live display, which counts its own rows.
  if (widthOf(plain) <= columns || /\p{Cc}/u.test(plain)) return line;
  // Further rows line up with the text after a label, an indent or a bullet.
  const indent = widthOf(LABEL.exec(plain.slice(0, columns * LABEL_SHARE_MAX))?.[0] ?? '');
  const rows: string[] = [];
  let row = '';
  for (const [, gap, word = ''] of glueCommands(line).matchAll(/( *)([^ ]+)/g)) {
    if (visibleWidth(row) <= indent || visibleWidth(row + gap + word) <= columns) row += gap + word;
    else {
      rows.push(row);
      row = ' '.repeat(indent + visibleWidth(word) <= columns ? indent : 0) + word;
    }
  }
  return [...rows, row].join('\n').replaceAll(GLUE, ' ');
}

export const wrap = (text: string, columns: number): string =>
  text.replaceAll(/[^\n]+/g, (line) => wrapLine(line, columns));

/** Wraps all whole lines that are written to a terminal. Data that must stay exact is written as a Buffer. */
export function wrapOutput(stream: NodeJS.WriteStream): void {
  if (!stream.columns) return;
  const write = stream.write.bind(stream);
  stream.write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
    const isText = typeof chunk === 'string' && chunk.endsWith('\n');
    return write(isText ? wrap(chunk, stream.columns) : chunk, ...(rest as []));
  };
}
