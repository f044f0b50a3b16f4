// Uses the terminal as a full screen that is repainted. Only changed lines are written, so nothing flickers. The
// terminal is restored on closing, and also on the process's `exit` event, which follows an uncaught error too.
import { emitKeypressEvents } from 'node:readline';
import type { ReadStream, WriteStream } from 'node:tty';
import type { Key } from './view.ts';

/** Alternate screen without cursor, in which long lines do not wrap. */
const ENTER = '\x1b[?1049h\x1b[?25l\x1b[?7l\x1b[2J';
const LEAVE = '\x1b[?7h\x1b[?25h\x1b[?1049l';

export interface TerminalOptions {
  readonly input: ReadStream;
  readonly output: WriteStream;
  readonly press: (key: Key) => void;
  readonly resized: () => void;
}

export class Terminal {
  readonly #options: TerminalOptions;
  #painted: readonly string[] = [];
  readonly #press = (_text: string, key: Key): void => this.#options.press(key);
  readonly #resize = (): void => {
    this.#painted = [];
    this.#options.output.write('\x1b[2J');
    this.#options.resized();
  };
  readonly #leave = (): void => {
    const { input, output } = this.#options;
    output.write(LEAVE);
    if (input.isTTY) input.setRawMode(false);
  };

  constructor(options: TerminalOptions) {
    const { input, output } = options;
    this.#options = options;

    process.once('exit', this.#leave);
    output.write(ENTER);
    output.on('resize', this.#resize);

    if (!input.isTTY) return;
    emitKeypressEvents(input);
    input.setRawMode(true);
    input.on('keypress', this.#press).resume();
  }

  paint(lines: readonly string[]): void {
    const { output } = this.#options;
    // This frame is skipped if earlier output is still waiting, as on a slow remote login.
    if (output.writableLength > 0) return;
    const changed = lines
      .map((line, i) => (line === this.#painted[i] ? '' : `\x1b[${i + 1};1H\x1b[2K${line}`))
      .join('');
    this.#painted = lines;
    if (changed) output.write(changed);
  }

  close(): void {
    const { input, output } = this.#options;
    process.off('exit', this.#leave);
    output.off('resize', this.#resize);
    input.off('keypress', this.#press).pause();
    this.#leave();
  }
}
