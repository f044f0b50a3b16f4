// Converts between a queue's position, which runs on the shared clock, and an output's, which runs on this computer's.
import type { QueueJson } from '../../lib/api/playback.ts';
import * as follower from '../../lib/playback/follower.ts';
import { NORMAL_SPEED } from '../../lib/playback/speed.ts';
import { type Millis, systemClock } from '../../lib/time.ts';
import type { Place } from './output.ts';
import type { Playing } from './speaker-song.ts';

export class SpeakerTiming {
  /** The latency that the output doesn't know about. */
  latencyMs: Millis = 0;
  readonly #sharedNow: () => Millis;
  /** The position and time of the last start or seek. */
  #aim: Place = { seconds: 0, atMs: 0 };

  constructor(sharedNow: () => Millis) {
    this.#sharedNow = sharedNow;
  }

  /** The position that should be heard now. */
  secondsOf(queue: QueueJson): number {
    return queue.song?.isStation ? 0 : Math.max(0, follower.secondsAt(queue, this.#sharedNow() + this.latencyMs));
  }

  /** The position that the output's song should have. It is undefined for a station, and until the queue has caught up
   *  with a song that the output has moved on to. */
  targetOf({ queue, entry }: Playing): number | undefined {
    if (queue.song?.isStation) return undefined;
    const seconds = follower.targetSeconds(queue, entry, this.#sharedNow() + this.latencyMs);
    return seconds && Math.max(0, seconds);
  }

  /** Converts an output's position into one that the queue can store. */
  anchorOf({ seconds, atMs }: Place): follower.Anchor {
    return follower.anchorAt(seconds, this.#sharedNow() - (systemClock.now() - atMs) + this.latencyMs);
  }

  /** Records that the output is about to start or seek. @returns the position that it should go to */
  recordSeek(queue: QueueJson): number {
    this.#aim = { seconds: this.secondsOf(queue), atMs: systemClock.now() };
    return this.#aim.seconds;
  }

  /** Whether the output can't have reached this position by playing on from its last start or seek. */
  isFromBeforeSeek(place: Place, queue: QueueJson, toleranceSeconds: number): boolean {
    const played = place.seconds - this.#aim.seconds;
    const playable = ((place.atMs - this.#aim.atMs) / 1_000) * (queue.speed ?? NORMAL_SPEED);
    return played < -toleranceSeconds || played > playable + toleranceSeconds;
  }
}
