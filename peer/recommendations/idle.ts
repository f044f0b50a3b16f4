// Detects when this machine is idle enough for background work.
import { cpus, platform } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import type { Millis } from '../../lib/time.ts';
import { createBatteryCheck } from '../../lib/system/battery.ts';

/** Reason why work waits. */
export type WaitReason = 'music' | 'busy' | 'battery';

const LOOK_MS: Millis = 5_000;
/** Work waits while other programs use more than this share of all processors. */
const BUSY = 0.5;

export interface IdleDetectorOptions {
  /** Whether somebody hears music of this machine. */
  readonly isPlaying: () => boolean;
  /** Tests replace these three. */
  readonly isOnBattery?: () => Promise<boolean>;
  readonly load?: () => number;
  readonly lookMs?: Millis;
}

export class IdleDetector {
  readonly #options: IdleDetectorOptions;
  readonly #isOnBattery = createBatteryCheck();
  #resting: WaitReason | null = null;
  #lookedAt = -Infinity;

  constructor(options: IdleDetectorOptions) {
    this.#options = options;
  }

  /** The reason that work was last made to wait; null while it may go on. */
  get resting(): WaitReason | null {
    return this.#resting;
  }

  /** Resolves when this machine is idle, or the signal aborts. */
  async here(signal: AbortSignal): Promise<void> {
    const { lookMs = LOOK_MS } = this.#options;
    while (!signal.aborted) {
      // Playback is checked on every call, but the battery and the load only every few seconds.
      if (this.#options.isPlaying()) this.#resting = 'music';
      else if (this.#resting !== null || performance.now() - this.#lookedAt > lookMs)
        this.#resting = await this.#look();
      if (this.#resting === null) return;
      await pause(lookMs, undefined, { signal, ref: false }).catch(() => undefined);
    }
  }

  async #look(): Promise<WaitReason | null> {
    const { isOnBattery = this.#isOnBattery, load = loadOfOthers } = this.#options;
    this.#lookedAt = performance.now();
    if (await isOnBattery()) return 'battery';
    return load() > BUSY ? 'busy' : null;
  }
}

let last = { busy: 0, all: 0 };

/** The share of all processors that other programs used since the last call. Programs at low priority, such as our own
 *  analysis, don't count. Windows and macOS don't report those separately, so there this returns 0, and only our low
 *  priority protects other programs. */
function loadOfOthers(): number {
  if (['win32', 'darwin'].includes(platform())) return 0;
  const now = { busy: 0, all: 0 };
  for (const {
    times: { user, sys, irq, idle, nice },
  } of cpus()) {
    now.busy += user + sys + irq;
    now.all += user + sys + irq + idle + nice;
  }
  const before = last;
  last = now;
  return before.all === 0 || now.all === before.all ? 0 : (now.busy - before.busy) / (now.all - before.all);
}
