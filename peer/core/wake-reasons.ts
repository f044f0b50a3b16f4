// Keeps the house at the active pace, at which it notices a failed computer quickly (lib/pace.ts), while someone would
// notice a slow failover. Merely reading data is never a reason.
//
// Three more reasons are reported where they arise: transfers between computers (session/sharing.ts), an alarm that is
// about to ring (features/alarms/ringer.ts), and the pages of House (http/routes/house.ts).
import type { Task } from '../../lib/async/task.ts';
import type { Tasks } from '../../lib/async/tasks.ts';
import type { WakeReason } from '../../lib/pace.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { PlaybackGuard } from '../streaming/playback-guard.ts';
import type { Session } from './session/session.ts';

/** How often a lasting reason is checked and renewed. No timer runs without one. */
const RENEW_MS: Millis = 1_000;
/** Apps read longer recordings in parts, and sampling an audiobook must not keep the house active for hours. */
const BUFFERED_MS_MAX: Millis = 10 * 60_000;

export interface WakeReasonsOptions {
  readonly isDemo: boolean;
  /** Whether music is playing on a device or in an app that is connected to this computer. */
  readonly hasListeners: () => Promise<boolean>;
  readonly guard: PlaybackGuard;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly onError: (error: unknown) => void;
}

export class WakeReasons {
  readonly #options: WakeReasonsOptions;
  readonly #renewal: Task;
  #members: Session['members'] | undefined;
  /** When the songs that music apps have fetched will be over. */
  #bufferedUntil: Millis = -Infinity;

  constructor(options: WakeReasonsOptions) {
    const { guard, tasks, onError } = options;
    this.#options = options;
    this.#renewal = tasks.add('wake reasons', { mayHang: true, onError }, (signal) => this.#renew(signal));
    guard.onChange((isStreaming) => isStreaming && this.streaming());
    if (options.isDemo) this.check();
  }

  subscribeTo({ members, replica }: Session): void {
    this.#members = members;
    replica.onUserWrite(() => members.wake('edit'));
  }

  /** Call this when playback may have started. */
  check(): void {
    this.#renewal.runWithin(0);
  }

  /** Call this when audio goes out to a player.
   *  @param bufferedMs how long it may play from its buffer; some music apps never report that they are playing */
  streaming(bufferedMs: Millis = 0): void {
    const until = this.#options.clock.now() + Math.min(bufferedMs, BUFFERED_MS_MAX);
    this.#bufferedUntil = Math.max(this.#bufferedUntil, until);
    this.#members?.wake('streaming');
    this.#renewal.runWithin(RENEW_MS);
  }

  async #renew(signal: AbortSignal): Promise<void> {
    const reason = await this.#lastingReason();
    if (reason === undefined || signal.aborted) return;
    this.#members?.wake(reason);
    this.#renewal.runWithin(RENEW_MS);
  }

  async #lastingReason(): Promise<WakeReason | undefined> {
    const { isDemo, guard, clock, hasListeners } = this.#options;
    if (isDemo) return 'demo';
    if (guard.isPlaying || clock.now() < this.#bufferedUntil) return 'streaming';
    return (await hasListeners()) ? 'playing' : undefined;
  }
}
