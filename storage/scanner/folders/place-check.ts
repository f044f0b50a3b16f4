// Notices places that go or return: music folders and the disks inside them. Neither a pulled disk nor a hung share
// sends an event.
import type { Clock, Millis } from '../../../lib/time.ts';
import type { FolderTree } from './folder-tree.ts';

/** Together with a gate's deadline, this stays well under a minute. */
const CHECK_EVERY_MS: Millis = 15_000;
/** Half of what a computer that is leaving waits for (peer/copies/departure.ts). */
const ANSWER_MS: Millis = 1_000;
/** The time for which an answer of `isAnyMissing` is reused. */
const VALID_MS: Millis = 3_000;

export interface PlaceCheckOptions {
  readonly tree: () => Pick<FolderTree, 'places' | 'needsLook' | 'isRootMissing'> | undefined;
  readonly lookAt: (place: string) => void;
  readonly clock: Pick<Clock, 'now'>;
}

export class PlaceCheck {
  readonly #options: PlaceCheckOptions;
  readonly #timer = setInterval(() => this.run(), CHECK_EVERY_MS).unref();
  readonly #checking = new Set<string>();
  #answer: { readonly isMissing: Promise<boolean | undefined>; validUntil: Millis } | undefined;

  constructor(options: PlaceCheckOptions) {
    this.#options = options;
  }

  /** Checks each place on its own, so that one that hangs delays no other. */
  run(): void {
    const tree = this.#options.tree();
    if (!tree) return;
    for (const place of tree.places()) {
      if (this.#checking.has(place)) continue;
      this.#checking.add(place);
      void tree.needsLook(place).then((isNeeded) => {
        this.#checking.delete(place);
        if (isNeeded) this.#options.lookAt(place);
      });
    }
  }

  /** The answer of `FolderTree.isRootMissing`, at most a few seconds old. A folder that doesn't answer in time
   *  counts as missing, because nobody may rely on it. */
  isAnyMissing(): Promise<boolean | undefined> {
    const { tree, lookAt, clock } = this.#options;
    const now = clock.now();
    if (!this.#answer || now >= this.#answer.validUntil) {
      const answer = { isMissing: Promise.resolve(tree()?.isRootMissing(lookAt)), validUntil: Infinity };
      void answer.isMissing.then(() => (answer.validUntil = now + VALID_MS));
      this.#answer = answer;
    }
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<true>((resolve) => (timer = setTimeout(() => resolve(true), ANSWER_MS)));
    return Promise.race([this.#answer.isMissing, late]).finally(() => clearTimeout(timer));
  }

  close(): void {
    clearInterval(this.#timer);
  }
}
