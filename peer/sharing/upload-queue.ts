// Decides the order in which chunks are sent to other computers. Each computer has a limited number in flight, so that
// one with a stalled connection holds up nobody else. Chunks that a listener needs soon come first, then those that are
// read ahead. Copies wait until nobody is listening.
import { PeerError } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import { UPLOADS_AT_ONCE } from '../../lib/limits.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { URGENCIES, type Urgency } from './requests.ts';

/** Copies resume this long after a listener's last request. A player takes a chunk every second or so. */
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
  /** Cancels the timer that lets copies resume. */
  #callOff: (() => void) | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Waits for a chunk's turn.
   *  @returns a function to call once the chunk has been handed to the kernel, or will not be sent
   *  @throws PeerError CANCELLED */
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
      // Cancelling also frees the slot of a chunk whose turn has come, because the disk that it waits for may never
      // answer.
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
