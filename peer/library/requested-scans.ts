// Scans that music apps ask for. An app sees one library, so every online computer checks its folders. Each computer
// limits its own rate, because some apps ask whenever they sync.
//
// `scan` true to request a scan, or false only to ask -> whether the responder is scanning, or waiting to. Since 0.5.
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Members } from '../members/members.ts';
import type { Handler } from '../transport/stream/connection.ts';

/** The pause after a scan. All requests that arrive until it ends share the next one. */
export const SCAN_PAUSE_MS: Millis = 60_000;
const SCAN_METHOD = 'scan';
const ANSWER_MS: Millis = 2_000;

export interface RequestedScansOptions {
  /** Resolves when the changes have been found. */
  readonly rescan: () => Promise<void>;
  readonly isReadingFiles: () => boolean;
  readonly members: () => Promise<Pick<Members, 'ask' | 'online'>>;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly onError: (error: unknown) => void;
}

export class RequestedScans {
  readonly #options: RequestedScansOptions;
  /** The computers that were asked from here, until they have finished. */
  readonly #scanning = new Set<PeerId>();
  readonly #task: Task;
  #pausedUntil: Millis = -Infinity;
  #isUnderWay = false;
  #isRequested = false;

  constructor(options: RequestedScansOptions) {
    this.#options = options;
    const { tasks, onError } = options;
    this.#task = tasks.add('requested scan', { mayHang: true, onError }, () => this.#scan());
  }

  async start(): Promise<void> {
    this.#request();
    await this.#ask((await this.#options.members()).online(), { start: true });
  }

  /** A scan that is waiting for its turn counts, so that apps don't refresh too early. */
  async isScanning(): Promise<boolean> {
    if (!this.#isScanningHere) await this.#ask(this.#scanning, { start: false });
    return this.#isScanningHere || this.#scanning.size > 0;
  }

  handlers(): ReadonlyMap<string, Handler> {
    const answer: Handler = async (start) => {
      if (start === true) this.#request();
      return { kind: 'value', value: this.#isScanningHere };
    };
    return new Map([[SCAN_METHOD, answer]]);
  }

  get #isScanningHere(): boolean {
    return this.#isRequested || this.#isUnderWay || this.#options.isReadingFiles();
  }

  #request(): void {
    this.#isRequested = true;
    if (!this.#isUnderWay) this.#task.request(this.#pausedUntil - this.#options.clock.now());
  }

  async #scan(): Promise<void> {
    const { rescan, clock } = this.#options;
    this.#isRequested = false;
    this.#isUnderWay = true;
    try {
      await rescan();
    } finally {
      this.#isUnderWay = false;
      this.#pausedUntil = clock.now() + SCAN_PAUSE_MS;
      if (this.#isRequested) this.#request();
    }
  }

  async #ask(peers: Iterable<PeerId>, { start }: { readonly start: boolean }): Promise<void> {
    const members = await this.#options.members();
    const answers = [...peers].map(async (peer) => {
      // Releases before 0.5 refuse this request.
      const isScanning = await members.ask(peer, SCAN_METHOD, start, ANSWER_MS).catch(() => false);
      if (isScanning === true) this.#scanning.add(peer);
      else this.#scanning.delete(peer);
    });
    await Promise.all(answers);
  }
}
