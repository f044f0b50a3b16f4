// Measures how fast this computer sends music to each of the others. The House page draws its wires from these rates.
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';

/** A rate is averaged over this time, because a song is sent in pieces with pauses of a second or two between them. */
const SECONDS = 4;

/** The rate at which music is being sent to one computer. */
export interface Sending {
  readonly to: PeerId;
  /** Whether the other computer keeps it as a copy. Otherwise somebody is listening to it. */
  readonly isCopy: boolean;
  readonly bytesPerSecond: number;
}

interface Second {
  readonly second: number;
  readonly bytes: Map<string, number>;
}

export class SentBytes {
  /** The bytes sent in each of the latest seconds that had any, the oldest first. */
  readonly #seconds: Second[] = [];

  add(bytes: number, { to, isCopy }: Pick<Sending, 'isCopy' | 'to'>, now: Millis): void {
    const second = Math.floor(now / 1_000);
    if (this.#seconds.at(-1)?.second !== second) {
      this.#seconds.push({ second, bytes: new Map() });
      if (this.#seconds.length > SECONDS) this.#seconds.shift();
    }
    const latest = (this.#seconds.at(-1) as Second).bytes;
    const key = `${isCopy ? 'copy' : 'song'} ${to}`;
    latest.set(key, (latest.get(key) ?? 0) + bytes);
  }

  at(now: Millis): readonly Sending[] {
    const sums = new Map<string, number>();
    for (const { second, bytes } of this.#seconds) {
      if (second <= Math.floor(now / 1_000) - SECONDS) continue;
      for (const [key, sent] of bytes) sums.set(key, (sums.get(key) ?? 0) + sent);
    }
    return [...sums].map(([key, sum]) => {
      const [what, to] = key.split(' ');
      return { to: to as PeerId, isCopy: what === 'copy', bytesPerSecond: Math.round(sum / SECONDS) };
    });
  }
}
