// Wraps text at spaces. Links and commands stay on one line, however long, so that people can copy them.
import { program } from '../program.ts';
import { widthOf } from './text.ts';

const COLOR = /\x1b\[[\d;]*m/g;
const OURS = String.raw`(?:${program.replaceAll(/[^\w\s]/g, '\\$&')}|\S*spotify-peer(?:\.\w+)?)`;
const TOOLS = String.raw`(?:sudo|mpv(?= -)|npm|docker|cmd|brew|winget|systemctl|journalctl|loginctl|[GS]et-\w+)`;
/** A command follows a colon or an indent. The colon at the start of an error message doesn't count. */
const START = `(?<=: |  )(?<!^spotify-peer: )(?:${COLOR.source})*`;
const UNBREAKABLE = [
  String.raw`${START}${OURS} (?:'[^']*'|"[^"]*"|\\.|(?![;,.] | \().)*\S*`,
  `(?:${START}${TOOLS} |(?<=run: )).+`,
  String.raw`(?<quote>['"\x60])(?:${OURS}|${TOOLS}) .*?\k<quote>\S*`,
  '[^ ]+',
];
const WORD = new RegExp(`( *)(${UNBREAKABLE.join('|')})`, 'g');
const withoutColors = (text: string): string => text.replaceAll(COLOR, '');
const visibleWidth = (text: string): number => widthOf(withoutColors(text));

function wrapLine(line: string, columns: number): string {
  const plain = withoutColors(line);
  // A line that moves the cursor belongs to a live display, which counts its own rows.
  if (widthOf(plain) <= columns || /\p{Cc}/u.test(plain)) return line;
  // Further rows line up with the text after a label, an indent or a bullet.
  const indent = widthOf(/^(.* {2})?([!+-] )?/.exec(plain.slice(0, columns * 0.6))?.[0] ?? '');
  const rows: string[] = [];
  let row = '';
  for (const [, gap, word = ''] of line.matchAll(WORD)) {
    if (visibleWidth(row) <= indent || visibleWidth(row + gap + word) <= columns) row += gap + word;
    else {
      rows.push(row);
      row = ' '.repeat(indent + visibleWidth(word) <= columns ? indent : 0) + word;
    }
  }
  return [...rows, row].join('\n');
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
