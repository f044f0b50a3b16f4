// Decides whether this computer should start driving a network speaker that has music to play. Renderers accept commands
// from anyone, so the computers keep out of each other's way: a working driver stays, the others step in one after
// another, and nobody interrupts a song from a computer that it merely can't reach.
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { RendererStatus } from './renderer.ts';

/** Another computer's report that it sees the speaker. */
export interface Sighting {
  readonly peer: PeerId;
  readonly isDriving: boolean;
}

/** The computer that serves the speaker's current URL. `stopped` means that its process is known to have ended. */
export type Server = 'self' | 'online' | 'stopped' | 'unknown';

/** The time that each computer gets before the next one steps in. It outlasts a cached list of devices. */
const TURN_MS: Millis = 2_000;
/** A computer that is too busy to answer may be starting to drive, and two must not step in at once. */
const BUSY_TURN_MS: Millis = 6_000;
/** If a driver was seen this recently and has gone since, the song on the speaker counts as left behind by it. A
 *  computer that dies silently takes seconds to detect. */
const WITNESSED_MS: Millis = 15_000;
/** A song from an unreachable computer counts as abandoned when it hasn't advanced for this long. */
const ABANDONED_MS: Millis = 3_000;

/** Whether a URL is one of those that spotify-peer hands to speakers. */
export const isSongUrl = (url: string): boolean => /\/play\/[\da-f]{48}/.test(url);

export class DriverChoice {
  readonly #self: PeerId;
  #driver: { readonly peer: PeerId; readonly seenAt: Millis } | undefined;
  /** The time of each computer's latest sighting of the speaker. */
  readonly #seenAt = new Map<PeerId, Millis>();
  /** The time since which the speaker has had no driver, as far as this computer knows. */
  #vacantSince: Millis | undefined;
  #hasDriverGone = false;
  /** The speaker's latest URL and position, and the time at which they last changed. */
  #progress: { readonly mark: string; readonly at: Millis } | undefined;

  constructor(self: PeerId) {
    this.#self = self;
  }

  /** Whether this computer would continue the song of a driver that has gone. */
  get isTakeover(): boolean {
    return this.#hasDriverGone;
  }

  /** @param others the other online computers that said that they see the speaker
   *  @param isOnline a driver that is slow to answer is still the driver */
  isOwnTurn(others: readonly Sighting[], isOnline: (peer: PeerId) => boolean, now: Millis): boolean {
    for (const { peer } of others) this.#seenAt.set(peer, now);
    const driving = others.find(({ isDriving }) => isDriving);
    if (driving) this.#driver = { peer: driving.peer, seenAt: now };

    const last = this.#driver && now - this.#driver.seenAt < WITNESSED_MS ? this.#driver.peer : undefined;
    const isMissing = last !== undefined && !others.some(({ peer }) => peer === last);
    if (driving || (isMissing && isOnline(last))) {
      this.#vacantSince = undefined;
      return false;
    }

    this.#hasDriverGone = isMissing;
    this.#vacantSince ??= now;

    // Computers step in by the order of their ids, so this one waits a turn for each lower id that may still do so.
    const turnMs = ([peer, seenAt]: readonly [PeerId, Millis]): Millis => {
      if (peer > this.#self) return 0;
      if (seenAt === now) return TURN_MS;
      return now - seenAt < WITNESSED_MS && isOnline(peer) ? BUSY_TURN_MS : 0;
    };
    return now - this.#vacantSince >= [...this.#seenAt].reduce((sum, seen) => sum + turnMs(seen), 0);
  }

  /** Call this after stepping in at the same moment as another computer. */
  restartTurns(): void {
    this.#vacantSince = undefined;
  }

  /** Call this when it is this computer's turn. `leave` means that another app has taken the speaker meanwhile. */
  decide({ state, url, seconds }: RendererStatus, now: Millis, server: Server = 'unknown'): 'drive' | 'wait' | 'leave' {
    const isSounding = state === 'playing' || state === 'loading';
    if (!isSongUrl(url)) return this.#driver && isSounding && url !== '' ? 'leave' : 'drive';
    // A speaker that recovers from a hang plays on with a song that nobody drives any more.
    if (server === 'self') return 'drive';

    // A driver can be killed before anyone has seen it drive.
    this.#hasDriverGone ||= server === 'stopped';
    // If an online computer serves the song, it has just taken over.
    if (this.#hasDriverGone && server !== 'online') return 'drive';

    // A device without positions can't be seen to stall, but it stops in the end.
    const mark = `${url} ${seconds || now}`;
    if (isSounding && mark !== this.#progress?.mark) this.#progress = { mark, at: now };
    return this.#progress && now - this.#progress.at < ABANDONED_MS ? 'wait' : 'drive';
  }
}
