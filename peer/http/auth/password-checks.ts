// The queue of passwords to check. A check takes 32 MiB and a tenth of a second on purpose, so few run at a time.
// Addresses with no running check come first, so that someone who is guessing can't keep others waiting for long.
import { HTTP_PASSWORD_CHECKS_MAX } from '../../../lib/limits.ts';

interface Waiting {
  readonly address: string;
  readonly start: () => void;
}

export class PasswordChecks {
  /** An address for each running check. */
  readonly #running: string[] = [];
  readonly #waiting: Waiting[] = [];

  async run<T>(address: string, check: () => Promise<T>): Promise<T> {
    await new Promise<void>((start) => {
      this.#waiting.push({ address, start });
      this.#startNext();
    });
    try {
      return await check();
    } finally {
      this.#running.splice(this.#running.indexOf(address), 1);
      this.#startNext();
    }
  }

  #startNext(): void {
    if (this.#running.length >= HTTP_PASSWORD_CHECKS_MAX) return;
    const fair = this.#waiting.findIndex(({ address }) => !this.#running.includes(address));
    const [next] = this.#waiting.splice(Math.max(0, fair), 1);
    if (next === undefined) return;
    this.#running.push(next.address);
    next.start();
  }
}
