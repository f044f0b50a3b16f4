// The order in which others get chunks from here. Each machine has a few at a time on their way, so that one in the garden, whose line
// takes nothing, holds up nobody else. Listeners come first, then who reads ahead. Copies wait until nobody listens.
import { PeerError } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import { UPLOADS_AT_ONCE } from '../../lib/limits.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { URGENCIES, type Urgency } from './requests.ts';

/** So long after the last chunk for a listener copies go on: a player takes one every second or so. */
export const LISTENED_MS: Millis = 250;

interface Upload {
  readonly peer: PeerId;
  readonly urgency: Urgency;
  readonly begin: () => void;
}

export class UploadQueue {
  readonly #clock: Clock;
  readonly #waiting = new Set<Upload>();
  readonly #sending = new Map<PeerId, number>();
  #listenedAt: Millis = Number.NEGATIVE_INFINITY;
  #callOff: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Waits for its turn. @returns to be called once the chunk is with the kernel, or will not be sent @throws PeerError CANCELLED */
  enter(peer: PeerId, urgency: Urgency, signal: AbortSignal): Promise<() => void> {
    return new Promise((resolve, reject) => {
      let hasLeft = false;
      const leave = (): void => {
        signal.removeEventListener('abort', cancel);
        if (hasLeft) return;
        hasLeft = true;
        if (!this.#waiting.delete(upload)) this.#count(peer, -1);
        this.#start();
      };
      // A chunk whose turn has come gives its place back too: the disk that it waits for may never answer.
      const cancel = (): void => {
        leave();
        reject(new PeerError('CANCELLED', 'the request is no longer needed'));
      };
      const upload: Upload = { peer, urgency, begin: () => resolve(leave) };
      if (urgency !== 'background') this.#listenedAt = this.#clock.now();
      this.#waiting.add(upload);
      signal.addEventListener('abort', cancel, { once: true });
      if (signal.aborted) cancel();
      else this.#start();
    });
  }

  #count(peer: PeerId, change: number): void {
    const sending = (this.#sending.get(peer) ?? 0) + change;
    if (sending > 0) this.#sending.set(peer, sending);
    else this.#sending.delete(peer);
  }

  #start(): void {
    this.#callOff?.();
    this.#callOff = undefined;
    const restMs = this.#listenedAt + LISTENED_MS - this.#clock.now();
    for (const urgency of URGENCIES) {
      if (urgency === 'background' && restMs > 0) break;
      for (const upload of this.#waiting) {
        if (upload.urgency !== urgency || (this.#sending.get(upload.peer) ?? 0) >= UPLOADS_AT_ONCE) continue;
        this.#waiting.delete(upload);
        this.#count(upload.peer, 1);
        upload.begin();
      }
    }
    if (restMs > 0 && this.#waiting.size > 0) this.#callOff = this.#clock.after(restMs, () => this.#start());
  }
}
