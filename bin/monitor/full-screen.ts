// Runs the monitor in full screen: repaints it several times a second, and handles keys until the user quits.
import type { Millis, WallClock } from '../../lib/time.ts';
import { colorsFor } from '../output/table.ts';
import type { TrafficLog } from './traffic-log.ts';
import { screenLines } from './screen.ts';
import { Terminal } from './terminal.ts';
import type { Key, View } from './view.ts';

const PAINT_EVERY_MS: Millis = 250;
/** The rate of datagrams is averaged over this many samples, one for each timed repaint. */
const SAMPLES = 8;

export interface FullScreenOptions {
  readonly heard: TrafficLog;
  readonly view: View;
  readonly title: () => string;
  /** Text at the right of the title. */
  readonly status: (datagramsPerSecond: number) => string;
  readonly now: () => WallClock;
}

/** True for a terminal that can place its cursor. */
export const supportsFullScreen = (env: NodeJS.ProcessEnv = process.env): boolean =>
  process.stdout.isTTY === true && env['TERM'] !== 'dumb';

export class FullScreen {
  readonly #end = Promise.withResolvers<void>();
  /** Settles when the person quits, or the process is told to end. */
  readonly quit: Promise<void> = this.#end.promise;
  readonly #options: FullScreenOptions;
  readonly #terminal: Terminal;
  readonly #timer: NodeJS.Timeout;
  readonly #colors = colorsFor(process.stdout);
  #samples: { readonly at: Millis; readonly count: number }[] = [];

  constructor(options: FullScreenOptions) {
    this.#options = options;
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => this.#end.resolve());
    this.#terminal = new Terminal({
      input: process.stdin,
      output: process.stdout,
      press: (key) => this.#press(key),
      resized: () => this.#paint(),
    });
    this.#timer = setInterval(() => this.#sample(), PAINT_EVERY_MS);
    this.#paint();
  }

  close(): void {
    clearInterval(this.#timer);
    this.#terminal.close();
  }

  #press(key: Key): void {
    const { view } = this.#options;
    const isQuit = (key.ctrl && key.name === 'c') || (!view.isTyping && key.name === 'q');
    if (isQuit) this.#end.resolve();
    else if (view.press(key, (process.stdout.rows || 24) >> 1)) this.#paint();
  }

  #sample(): void {
    this.#samples = [...this.#samples.slice(1 - SAMPLES), { at: performance.now(), count: this.#options.heard.count }];
    this.#paint();
  }

  #paint(): void {
    const { heard, view, title, status, now } = this.#options;
    const first = this.#samples[0];
    const last = this.#samples.at(-1);
    const rate = first && last && last.at > first.at ? ((last.count - first.count) / (last.at - first.at)) * 1_000 : 0;
    // Some consoles do not know their size.
    const look = { width: process.stdout.columns || 80, height: process.stdout.rows || 24, colors: this.#colors };
    this.#terminal.paint(
      screenLines(heard, view, {
        ...look,
        now: now(),
        title: title(),
        status: status(Math.round(rate)),
      }),
    );
  }
}
