// Decides whether this device is away from its computers, and reconnects when one responds again.
// A link that hangs looks like a computer that is busy. So the page uses its downloads early, but requests that need
// a computer only fail once the probes have failed too.
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import { offline } from './offline.ts';

/** Whether any computer is responding. While it is false, only probes use the network. */
export const isConnected = signal(true);

/** Whether the page was marked as away before its probes had finished. */
const isInDoubt = signal(false);

/** Whether the page is away and has stopped waiting for a late response. */
export const isUnreachable = computed(() => !isConnected.value && !isInDoubt.value);

/** How long to wait for a response before probing all computers, and before marking the page as away. */
const PROBE_AFTER_MS = 1_200;
const AWAY_AFTER_MS = 2_500;
const PROBE_TIMEOUT_MS = 7_000;
/** Time for a page that was frozen to receive what arrived meanwhile. */
const THAW_MS = 200;
/** The pause between probes while away, and how it grows. */
const PAUSE_MS = 1_000;
const BACK_OFF = { visible: { factor: 1.01, maxMs: 5_000 }, hidden: { factor: 1.25, maxMs: 60_000 } };
/** An event stream is only silent this long if the device was asleep, and it may be on another network by now. */
const ASLEEP_MS = 30_000;

/** Resolves if any of this network's computers responds. */
type Probe = (signal: AbortSignal) => Promise<unknown>;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** A timeout that lets a page that was frozen handle pending responses first. @returns a function that cancels it */
function setDeadline(expire: () => void, ms: number): () => void {
  let timer = setTimeout(() => (timer = setTimeout(expire, THAW_MS)), ms - THAW_MS);
  return () => clearTimeout(timer);
}

export async function until(condition: ReadonlySignal<boolean>): Promise<void> {
  let stop = (): void => undefined;
  await new Promise<void>((resolve) => (stop = condition.subscribe((isMet) => isMet && resolve())));
  stop();
}

export class Connection {
  readonly #probe: Probe;
  /** For each response that is expected, a function that restarts its timers. */
  readonly #expected = new Set<() => void>();
  /** Counts responses, so that a failed probe is ignored if anything else was answered meanwhile. */
  #responses = 0;
  #heardAt = Date.now();
  #checking: Promise<void> | undefined;
  /**
   * True from a false alarm (a response after the page was marked as away early) until the next quick response, so that
   * a slow link doesn't go offline on each request.
   */
  #isSlow = false;
  #falseAlarmAt = -Infinity;

  constructor(probe: Probe) {
    this.#probe = probe;
  }

  /** The time since a computer last responded. */
  get silentMs(): number {
    return Date.now() - this.#heardAt;
  }

  /** Whether nothing has been heard for so long that the device has probably been asleep. */
  get hasSlept(): boolean {
    return this.silentMs > ASLEEP_MS;
  }

  /** Notes a response from a computer, however late. */
  hear(tookMs = Infinity): void {
    this.#responses += 1;
    this.#heardAt = Date.now();
    this.#checking = undefined;
    if (isInDoubt.peek()) [this.#isSlow, this.#falseAlarmAt] = [true, performance.now()];
    if (tookMs < PROBE_AFTER_MS) this.#isSlow = false;
    for (const restart of this.#expected) restart();
    this.#set('connected');
  }

  /** Watches for silence until the returned function is called. */
  expectResponse(): () => void {
    // Coming back reloads the page's data, which may be the very thing that kept the computer busy.
    const isReload = performance.now() - this.#falseAlarmAt < THAW_MS;
    let cancel = (): void => undefined;
    const restart = (): void => {
      cancel();
      cancel = setDeadline(() => {
        void this.check();
        if (!isReload) cancel = setDeadline(() => this.#leaveEarly(), AWAY_AFTER_MS - PROBE_AFTER_MS);
      }, PROBE_AFTER_MS);
    };
    restart();
    this.#expected.add(restart);
    return () => {
      cancel();
      this.#expected.delete(restart);
    };
  }

  /** Probes all computers, unless that is already happening. */
  check(): Promise<void> {
    const checking = (this.#checking ??= this.#probeAll().then(() => {
      if (this.#checking === checking) this.#checking = undefined;
    }));
    return checking;
  }

  /** Resolves once the page is either connected or unreachable. */
  settled(): Promise<void> {
    return until(computed(() => !isInDoubt.value));
  }

  /** Probes whenever the page is away, and when the browser hints that the network has changed. */
  async watch(): Promise<never> {
    let pauseMs = PAUSE_MS;
    let wake = (): void => undefined;
    const onHint = (): void => {
      pauseMs = PAUSE_MS;
      if (isConnected.peek()) void this.check().then(this.expectResponse());
      else wake();
    };
    for (const type of ['online', 'offline']) addEventListener(type, onHint);
    document.addEventListener('visibilitychange', () => document.hidden || onHint());
    isConnected.subscribe(() => {
      pauseMs = PAUSE_MS;
      wake();
    });
    for (;;) {
      await new Promise<void>((resolve) => {
        wake = resolve;
        if (isConnected.peek()) return;
        // Probes that hang overlap: the old one may be on a slow link, and the new one on a link that has come back.
        void Promise.race([this.#probeAll(), sleep(PAUSE_MS)]).then(() => setTimeout(resolve, pauseMs));
      });
      const { factor, maxMs } = BACK_OFF[document.hidden ? 'hidden' : 'visible'];
      pauseMs = Math.min(pauseMs * factor, maxMs);
    }
  }

  async #probeAll(): Promise<void> {
    const responses = this.#responses;
    const startedAt = performance.now();
    const end = new AbortController();
    const cancel = setDeadline(() => end.abort(), PROBE_TIMEOUT_MS);
    await this.#probe(end.signal).then(
      () => this.hear(performance.now() - startedAt),
      () => responses === this.#responses && this.#set('unreachable'),
    );
    cancel();
    end.abort();
  }

  /** Marks the page as away before the probes have finished, so that it uses its downloads. */
  #leaveEarly(): void {
    // A browser with no stored songs has nothing to fall back on, so it waits for the probes.
    if (isConnected.peek() && !this.#isSlow && offline.audio.size > 0) this.#set('in doubt');
  }

  #set(state: 'connected' | 'in doubt' | 'unreachable'): void {
    batch(() => {
      isInDoubt.value = state === 'in doubt';
      isConnected.value = state === 'connected';
    });
  }
}
