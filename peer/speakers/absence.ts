// Keeps this computer's speakers from resuming a long recording after a power cut or sleep. For a while, the queue
// still counts as playing, at a position that nobody has heard.
// A renewal is the position that devices store every minute while they play a long recording.
import type { DeviceId } from '../../lib/ids.ts';
import { outlastsShutdown } from '../../lib/playback/alarm-queue.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { HouseQueue, Remote } from '../playback/remote.ts';
import { queueKey } from '../user-data/queues/queues.ts';

/** After a longer gap between two checks, the computer has slept. */
const GAP_MS_MAX: Millis = 10_000;

export interface AbsenceOptions {
  readonly remote: Pick<Remote, 'pauseWhereLastHeard' | 'queues'>;
  /** This computer's own speaker. */
  readonly speaker: DeviceId;
  /** It has to count the time asleep (lib/awake.ts). The wall clock does, but also jumps when it is corrected. */
  readonly clock: Pick<Clock, 'now'>;
  /** Called when the speakers have to look at their queues again. */
  readonly onReturn: () => void;
}

export class Absence {
  readonly #options: AbsenceOptions;
  #checkedAt: Millis | undefined;
  /** The last renewal of each queue that was playing when this computer came back. */
  #renewals: Promise<ReadonlyMap<string, Millis | undefined>> = Promise.resolve(new Map());

  constructor(options: AbsenceOptions) {
    this.#options = options;
  }

  /** Call this at the start, and then every second. */
  check(): void {
    const now = this.#options.clock.now();
    const gapMs = now - (this.#checkedAt ?? -Infinity);
    this.#checkedAt = now;

    // Reading the queues only fails while the peer stops or switches networks.
    if (gapMs > GAP_MS_MAX) this.#renewals = this.#comeBack().catch(() => new Map());
  }

  /** Whether a queue hasn't been renewed since this computer was away. Another room or another driver may be playing
   *  it, and then its next renewal says so. */
  async isOutdated(house: HouseQueue): Promise<boolean> {
    // A request may be the first thing that happens after a sleep.
    if (this.#checkedAt !== undefined) this.check();

    const renewal = (await this.#renewals).get(queueKey(house));
    return renewal !== undefined && renewal === house.queue.sounding?.placeAt;
  }

  /** Pauses the long recordings that were playing on this computer's speaker alone. Alarms are ignored.
   *  @returns the last renewal of the long recordings that were playing anywhere */
  async #comeBack(): Promise<ReadonlyMap<string, Millis | undefined>> {
    const { remote, speaker, onReturn } = this.#options;
    const playing = (await remote.queues()).filter(
      ({ queue, device }) => queue.playing && queue.sounding?.isRenewed && !outlastsShutdown(device),
    );

    // Only this computer could have played these, so there is no renewal to wait for.
    const silenced = playing.filter(({ devices, place }) => place.playing && devices.join() === speaker);
    await Promise.allSettled(silenced.map((house) => remote.pauseWhereLastHeard(house)));

    if (playing.length > 0) onReturn();
    return new Map(playing.map((house) => [queueKey(house), house.queue.sounding?.placeAt]));
  }
}
