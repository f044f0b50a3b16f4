// Plain lines for pipes, files and simple terminals, and JSON for programs.
import type { Writable } from 'node:stream';
import { plural, printable } from '../output/text.ts';
import type { NameOf } from './coordination-text.ts';
import { clockText, entryJson, entryText, clusterEventText, senderName } from './entry-text.ts';
import type { Entry } from './traffic-log.ts';
import { isDuplicate } from './rejections.ts';

/** Turns a datagram into lines. @param missed datagrams that the monitor itself lost since the last one */
export type ToLines = (entry: Entry, missed: number) => string;

export const jsonLine: ToLines = (entry, missed) => {
  const facts = entryJson(entry);
  if (missed > 0) facts['missed'] = missed;
  return `${JSON.stringify(facts)}\n`;
};

const PLACE_COLUMNS = 8;
const WHO_COLUMNS = 12;

/** Formats a line for each datagram. Elections, hand-overs and losses get extra lines, which begin with a star.
 *  @param copies whether to show duplicate datagrams, which a computer with several interfaces receives */
export const linesFor =
  (nameOf: NameOf, { copies = false, isTerminal = false } = {}): ToLines =>
  (entry, missed) => {
    if (!copies && missed === 0 && isDuplicate(entry.content)) return '';
    const time = clockText(entry.at);
    const text = entryText(entry, nameOf, isTerminal);
    const lines = [
      ...(missed > 0 ? [`* the monitor fell behind and missed ${plural(missed, 'datagram')}`] : []),
      ...entry.news.map((news) => `* ${clusterEventText(news, nameOf)}`),
      `${entry.place.padEnd(PLACE_COLUMNS)} ${senderName(entry, nameOf).padEnd(WHO_COLUMNS)} ${text}`,
    ];
    return lines.map((line) => `${time} ${printable(line)}\n`).join('');
  };

/** Lines are dropped while more output than this is waiting for a slow reader. */
const WAITING_BYTES_MAX = 4 * 1024 * 1024;

/** A batch of lines is written early once it is longer than this. */
const PORTION_CHARACTERS = 64 * 1024;

/** Writes lines in batches, and drops them while the program that reads the output is too slow. */
export class LineWriter {
  readonly #output: Pick<Writable, 'write' | 'writableLength'>;
  readonly #toLines: ToLines;
  /** The total number of datagrams that were lost or dropped, and so got no line. */
  missedInAll = 0;
  #missed = 0;
  #text = '';

  constructor(output: Pick<Writable, 'write' | 'writableLength'>, toLines: ToLines) {
    this.#output = output;
    this.#toLines = toLines;
  }

  /** Counts lost datagrams, which are reported with the next line. */
  missed(count: number): void {
    this.#missed += count;
    this.missedInAll += count;
  }

  write(entry: Entry): void {
    if (this.#output.writableLength > WAITING_BYTES_MAX) {
      this.missed(1);
      return;
    }
    if (this.#text === '') setImmediate(() => this.#flush());
    this.#text += this.#toLines(entry, this.#missed);
    this.#missed = 0;
    if (this.#text.length > PORTION_CHARACTERS) this.#flush();
  }

  #flush(): void {
    if (this.#text !== '') this.#output.write(this.#text);
    this.#text = '';
  }
}
