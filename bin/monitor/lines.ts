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

/** Writes a line for each datagram. Elections, hand-overs and losses have their own, which begin with a star.
 *  @param copies whether datagrams that came twice get two lines, as on machines with several interfaces */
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

/** Output that a slow reader has not taken yet. */
const WAITING_BYTES_MAX = 4 * 1024 * 1024;

/** Text that is written at once. */
const PORTION_CHARACTERS = 64 * 1024;

/** Writes lines, some at a time, and leaves some out where their reader is too slow. */
export class LineWriter {
  readonly #output: Pick<Writable, 'write' | 'writableLength'>;
  readonly #toLines: ToLines;
  /** All datagrams that no line tells of. */
  missedInAll = 0;
  #missed = 0;
  #text = '';

  constructor(output: Pick<Writable, 'write' | 'writableLength'>, toLines: ToLines) {
    this.#output = output;
    this.#toLines = toLines;
  }

  /** The next line tells of them. */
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
