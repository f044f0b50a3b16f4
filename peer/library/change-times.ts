// The time at which a list last changed, which music apps compare to decide whether to load it again. Nothing records
// when a song was removed or moved, so each computer notes when it first sees the list with new contents.
import { createHash } from 'node:crypto';
import { inTurns, type Steps } from '../../lib/async/in-turns.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { OperationStore } from '../../storage/operation-store.ts';

type Store = Pick<OperationStore, 'saveSummary' | 'summary'>;

interface Version {
  readonly digest: string;
  readonly changedAt: WallClock;
}

/** Up to this much is added to a recorded time, depending on the contents. Otherwise an app that moves to another
 *  computer could be given the time that it already has, for a list that has lost a song since. */
const SPREAD_MS: Millis = 1_000;

const HASHED_PER_STEP = 1024 * 1024;

function* digestOf(parts: readonly (string | Buffer)[]): Steps<string> {
  const hash = createHash('sha256');
  let hashed = 0;
  for (const part of parts) {
    hash.update(part);
    if ((hashed += part.length) < HASHED_PER_STEP) continue;
    hashed = 0;
    yield;
  }
  return hash.digest('hex').slice(0, 32);
}

export class ChangeTimes {
  readonly #store: Store;
  readonly #wall: () => WallClock;
  readonly #versions = new Map<string, Version>();

  constructor(store: Store, wall: () => WallClock) {
    this.#store = store;
    this.#wall = wall;
  }

  /** Returns a time that grows whenever the contents differ from those of the previous call, even across restarts.
   *  @param recordedAt the latest change whose time is known, if any */
  async of(list: string, contents: string | readonly Buffer[], recordedAt?: WallClock): Promise<WallClock> {
    const name = `changed/${list}`;
    const digest = await inTurns(digestOf([contents].flat()));
    const saved = this.#versions.has(name) ? undefined : await this.#load(name);
    const before = this.#versions.get(name) ?? saved;
    if (before?.digest === digest) {
      this.#versions.set(name, before);
      return before.changedAt;
    }

    const previous = before?.changedAt ?? 0;
    const changedAt =
      recordedAt !== undefined && recordedAt > previous
        ? recordedAt + (Number.parseInt(digest.slice(0, 8), 16) % SPREAD_MS)
        : Math.max(this.#wall(), previous + 1);

    this.#versions.set(name, { digest, changedAt });
    // A full disk must not stop apps from reading their lists.
    await this.#store.saveSummary(name, Buffer.from(`${digest} ${changedAt}`)).catch(() => undefined);
    return changedAt;
  }

  async #load(name: string): Promise<Version | undefined> {
    const bytes = await this.#store.summary(name);
    const [, digest, time] = /^(\w+) (\d+)$/.exec(Buffer.from(bytes ?? []).toString()) ?? [];
    return digest === undefined ? undefined : { digest, changedAt: Number(time) };
  }
}
