// Wraps text at spaces. Links and commands stay on one line, however long, so that people can copy them.
import { plainProgram } from '../program.ts';
import { widthOf } from './text.ts';

const COLOR = /\x1b\[[\d;]*m/g;
/** This program's name: as the user started it, or any path to `spotify-peer`, such as `./spotify-peer.cmd`. */
const PROGRAM = String.raw`(?:${plainProgram.replaceAll(/[^\w\s]/g, '\\$&')}|\S*spotify-peer(?:\.\w+)?)`;
/** Other programs that messages suggest, including PowerShell's `Get-…` and `Set-…`. `mpv` only counts before an
 *  option, so that a sentence that starts with its name can still wrap. */
const TOOLS = String.raw`(?:sudo|mpv(?= -)|npm|docker|cmd|brew|winget|systemctl|journalctl|loginctl|[GS]et-\w+)`;
/** A command follows a colon or an indent. The colon at the start of an error message doesn't count. */
const START = `(?<=: |  )(?<!^spotify-peer: )(?:${COLOR.source})*`;

/** A piece of a command's arguments: a quoted string, an escaped character, or any character at which the sentence
 *  doesn't resume. It resumes at `; `, `, `, `. ` or ` (`. */
const ARGUMENT_PIECE = String.raw`(?:'[^']*'|"[^"]*"|\\.|(?![;,.] | \().)`;
/** Matches `spotify-peer status;` in "see: spotify-peer status; then try again". */
const OWN_COMMAND = String.raw`${START}${PROGRAM} ${ARGUMENT_PIECE}*\S*`;
/** A tool's command, or anything after "run: ", takes the rest of the line, as in "with: sudo ufw allow 7700". */
const COMMAND_TO_LINE_END = `(?:${START}${TOOLS} |(?<=run: )).+`;
/** A command in quotes or backticks, with the punctuation after it, as in "Run 'spotify-peer house trust'." */
const QUOTED_COMMAND = String.raw`(?<quote>['"\x60])(?:${PROGRAM}|${TOOLS}) .*?\k<quote>\S*`;
const PLAIN_WORD = '[^ ]+';
/** Captures the spaces before a piece of text that must not be broken, and that piece. */
const WORD = new RegExp(`( *)(${[OWN_COMMAND, COMMAND_TO_LINE_END, QUOTED_COMMAND, PLAIN_WORD].join('|')})`, 'g');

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
