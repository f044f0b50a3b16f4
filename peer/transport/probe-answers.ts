// Answers to the questions of `doctor`, which measures the way between two machines. A question needs no proof that its
// sender lives, so what an examination can cause here is bounded. Pure: the caller sends what is returned.
import { LRUCache } from 'lru-cache';
import type { PeerId } from '../../lib/ids.ts';
import { PROBES_ALOUD_PER_SECOND_MAX, PROBES_PER_SECOND_MAX } from '../../lib/limits.ts';
import { type Probe, PROBE_PADDING_MIN, type Probed } from '../../lib/protocol/probe-messages.ts';
import type { Millis } from '../../lib/time.ts';

/** Examinations whose probes are counted: several people may look for one fault at once. */
const RUNS_MAX = 32;
const NOTHING = new Uint8Array();

export class ProbeAnswers {
  /** Probes that came by multicast, by examination. */
  readonly #heard = new LRUCache<string, number>({ max: RUNS_MAX });
  #second = 0;
  #answers = 0;
  #aloud = 0;

  /** @returns undefined beyond the number of answers in a second */
  answer(
    sender: PeerId,
    { run, number, answer, padding }: Probe,
    via: 'multicast' | 'unicast',
    now: Millis,
  ): Probed | undefined {
    const name = `${sender}/${run}`;
    const heard = (this.#heard.get(name) ?? 0) + (via === 'multicast' ? 1 : 0);
    this.#heard.set(name, heard);
    if (padding.byteLength < PROBE_PADDING_MIN || !this.#hasLeft(answer !== 'sender', now)) return undefined;
    return {
      kind: 'probed',
      run,
      number,
      answer,
      heard,
      padding: answer === 'sender' && via === 'unicast' ? padding.subarray(PROBE_PADDING_MIN) : NOTHING,
    };
  }

  #hasLeft(isAloud: boolean, now: Millis): boolean {
    const second = Math.floor(now / 1_000);
    if (second !== this.#second) {
      this.#second = second;
      this.#answers = 0;
      this.#aloud = 0;
    }
    this.#answers += 1;
    if (isAloud) this.#aloud += 1;
    return this.#answers <= PROBES_PER_SECOND_MAX && this.#aloud <= PROBES_ALOUD_PER_SECOND_MAX;
  }
}
