// Takes the answer to "Is this your home network?" from the terminal of `start`, while the peer keeps running.
import { createInterface, type Interface } from 'node:readline';
import { sentenceOf } from '../../lib/errors.ts';
import { outputOf } from '../../lib/launcher/spawn.ts';
import type { Log } from '../../lib/log.ts';
import type { Millis } from '../../lib/time.ts';
import type { TrustedLans } from '../../peer/transport/trusted-lans.ts';
import { NO, YES } from '../confirm.ts';

const PS_TIMEOUT_MS: Millis = 2_000;

/** The system suspends a background job that reads from its terminal, so `start &` must not read. */
async function ownsTerminal(): Promise<boolean> {
  if (!process.stdin.isTTY || !process.stdout.isTTY) return false;
  if (process.platform === 'win32') return true;
  const state = await outputOf('ps', ['-o', 'stat=', '-p', String(process.pid)], PS_TIMEOUT_MS).catch(() => '');
  return state.includes('+');
}

export class HomeAnswers {
  readonly #lans: () => TrustedLans;
  readonly #log: Log;
  #lines: Interface | undefined;

  constructor(lans: () => TrustedLans, log: Log) {
    this.#lans = lans;
    this.#log = log;
  }

  /** Reads the terminal for as long as the question is open. @param invite tells the person that they can type */
  async update(invite: () => void): Promise<void> {
    const mayRead = this.#lans().asksIfHome && (await ownsTerminal());
    this.#stopReading();
    if (!mayRead) return;

    // The terminal stays in line mode, so Ctrl-C and the progress bar work as usual.
    this.#lines = createInterface({ input: process.stdin, terminal: false });
    this.#lines.on('line', (line) => this.#answer(line.trim(), invite));
    // After Ctrl-Z, the job may continue in the background.
    process.once('SIGCONT', this.#stopReading);
    invite();
  }

  readonly #stopReading = (): void => {
    process.off('SIGCONT', this.#stopReading);
    this.#lines?.close();
    this.#lines = undefined;
  };

  #answer(line: string, invite: () => void): void {
    const lans = this.#lans();
    // Someone may have answered in the web app a moment ago.
    if (!lans.asksIfHome) return;
    if (!YES.test(line) && !NO.test(line)) return invite();

    lans
      .decide(YES.test(line) ? 'confirmed' : 'refused')
      .catch((error: unknown) => this.#log('trouble', { what: 'cannot save your answer', why: sentenceOf(error) }));
  }
}
