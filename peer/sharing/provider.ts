// Statistics about one provider, shared by all fetches: its transfer rate, and its rank for the next request.
// A provider is a computer that has the audio of a song.
import { BATCH_CHUNKS_MAX, CHUNK_BYTES } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';

/** The initial estimate in bytes per millisecond: 20 Mbit/s, a modest Wi-Fi. */
const RATE_GUESS = 2_500;
/** The transfer time's worth of chunks to request in advance. A seek has to wait behind them. */
const QUEUE_MS: Millis = 100;
const CHUNKS_MIN = 2;
const CHUNKS_MAX = 16;
/** The transfer time of one batch. A song that starts during a copy may have to wait behind two. */
const BATCH_MS: Millis = 25;
/** Chunks that arrive together are measured together. */
const SAMPLE_MS: Millis = 10;
const SAMPLE_WEIGHT = 0.3;
/** A provider that stops responding is ranked last for this long. The time doubles until it delivers again. */
const DOUBT_MS: Millis = 1_000;
const DOUBT_MS_MAX: Millis = 16_000;
/** Longer than a round trip and a chunk over Wi-Fi. */
export const SILENT_MS: Millis = 75;
/** A chunk that is queued behind others should arrive within this multiple of the silence timeout. */
const STUCK_FACTOR = 10;
/** Other LANs are only used after this long a silence on this LAN, so that a Wi-Fi hiccup costs no mobile data. */
export const NEARBY_SILENT_MS: Millis = 1_000;
/** The time for which other LANs then stand in before the silent computer gets another chance. */
const STAND_IN_MS: Millis = 10_000;
/** A distant computer may be silent this many times longer: its first chunk takes several round trips. */
export const DISTANT_PATIENCE = 8;
/** Replies overtake each other by less than this, unless one of them waits for a disk. */
const OVERTAKEN_MS: Millis = 500;
/** A provider that has sent wrong data is avoided for this long. */
const DISTRUST_MS: Millis = 600_000;

export class Provider {
  /** The number of requests in flight. */
  #inFlight = 0;
  /** The time of its last delivery. */
  heardAt: Millis = 0;
  /** When the newest request that it has delivered was made. */
  #deliveredUpTo: Millis = 0;
  #rate = RATE_GUESS;
  #isMeasured = false;
  #sampleBytes = 0;
  #sampleSince: Millis = 0;
  #sampleMs: Millis = 0;
  #doubtedUntil: Millis = 0;
  #doubtMs = DOUBT_MS;
  #distrustedUntil: Millis = 0;
  #silentUntil: Millis = 0;

  /** Undefined before the first measurement. */
  get bytesPerSecond(): number | undefined {
    return this.#isMeasured ? this.#rate * 1_000 : undefined;
  }

  /** Whether it can take another request now. */
  get hasRoom(): boolean {
    return (
      this.#inFlight < Math.min(CHUNKS_MAX, Math.max(CHUNKS_MIN, Math.ceil((this.#rate * QUEUE_MS) / CHUNK_BYTES)))
    );
  }

  /** The number of consecutive chunks that a copy asks for in one request. */
  get batchChunks(): number {
    return Math.min(BATCH_CHUNKS_MAX, Math.max(1, Math.floor((this.#rate * BATCH_MS) / CHUNK_BYTES)));
  }

  /** The estimated time to deliver one more chunk, so the lowest rank is the best. Providers whose heartbeat is overdue
   *  rank after others, and unresponsive ones last. */
  rankAt(now: Millis, isOverdue = false): number {
    const penalty = (isOverdue ? 1e5 : 0) + (now < this.#doubtedUntil ? 1e6 : 0) + (this.isSilent(now) ? 1e7 : 0);
    return ((this.#inFlight + 1) * CHUNK_BYTES) / this.#rate + penalty;
  }

  /** Whether this nearby computer has been silent for so long that distant ones stand in for it. */
  isSilent(now: Millis): boolean {
    return now < this.#silentUntil;
  }

  /** Call this while a listener's request to this nearby computer is unanswered. */
  stillWaiting(askedAt: Millis, now: Millis): void {
    if (now - Math.max(askedAt, this.heardAt) >= NEARBY_SILENT_MS) this.#silentUntil = now + STAND_IN_MS;
  }

  isDistrusted(now: Millis): boolean {
    return now < this.#distrustedUntil;
  }

  /**
   * Whether a request is overdue: either the provider has delivered nothing for longer than a chunk takes, or this
   * chunk is stuck while others arrive.
   */
  isLate(askedAt: Millis, now: Millis, patience: number): boolean {
    const silentMs = patience * Math.max(SILENT_MS, (2 * CHUNK_BYTES) / this.#rate);
    return now - Math.max(askedAt, this.heardAt) >= silentMs || now - askedAt >= STUCK_FACTOR * silentMs;
  }

  /** Whether it has delivered a request that was made much later. */
  hasPassedOver(askedAt: Millis): boolean {
    return this.#deliveredUpTo - askedAt >= OVERTAKEN_MS;
  }

  delivered(askedAt: Millis): void {
    this.#deliveredUpTo = Math.max(this.#deliveredUpTo, askedAt);
  }

  asked(now: Millis): void {
    // A sample continues after a pause, because a fast link may never be busy for a whole one.
    if (this.#inFlight === 0) this.#sampleSince = now - this.#sampleMs;
    this.#inFlight += 1;
  }

  /** Records the end of a request. @param bytes 0 if nothing arrived */
  answered(bytes: number, now: Millis): void {
    this.#inFlight -= 1;
    if (bytes === 0) return;

    this.heardAt = now;
    this.#doubtedUntil = 0;
    this.#silentUntil = 0;
    this.#doubtMs = DOUBT_MS;

    this.#sampleBytes += bytes;
    this.#sampleMs = now - this.#sampleSince;
    if (this.#sampleMs < SAMPLE_MS) return;

    const rate = this.#sampleBytes / this.#sampleMs;
    this.#rate = this.#isMeasured ? this.#rate + SAMPLE_WEIGHT * (rate - this.#rate) : rate;
    this.#isMeasured = true;
    this.#sampleSince = now;
    this.#sampleBytes = 0;
    this.#sampleMs = 0;
  }

  /** Call this when a request is late. The provider then ranks behind others for a while (see DOUBT_MS). */
  doubt(now: Millis): void {
    if (now < this.#doubtedUntil) return;
    this.#doubtedUntil = now + this.#doubtMs;
    this.#doubtMs = Math.min(DOUBT_MS_MAX, 2 * this.#doubtMs);
  }

  /** Call this when the provider has sent a wrong chunk or manifest. */
  distrust(now: Millis): void {
    this.#distrustedUntil = now + DISTRUST_MS;
  }
}
