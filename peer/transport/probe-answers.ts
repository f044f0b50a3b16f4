// Answers the probes with which `doctor` tests the path between two computers. A probe's return address may be forged,
// so answers are limited in size and rate. This class sends nothing itself: the caller sends what it returns.
import { LRUCache } from 'lru-cache';
import type { PeerId } from '../../lib/ids.ts';
import { PROBES_ALOUD_PER_SECOND_MAX, PROBES_PER_SECOND_MAX } from '../../lib/limits.ts';
import { type Probe, PROBE_PADDING_MIN, type Probed } from '../../lib/protocol/probe-messages.ts';
import type { Millis } from '../../lib/time.ts';

/** The runs of `doctor` whose probes are counted. Several people may be looking for the same fault at once. */
const RUNS_MAX = 32;
const NOTHING = new Uint8Array();

export class ProbeAnswers {
  /** The number of probes that came by multicast, by sender and run. */
  readonly #heard = new LRUCache<string, number>({ max: RUNS_MAX });
  #second = 0;
  #answers = 0;
  #aloud = 0;

  /** @returns undefined if the probe has too little padding, or a limit on answers per second has been reached */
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

  /** Counts an answer, and says whether the limits allow it. @param isAloud whether it goes to a multicast group */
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
