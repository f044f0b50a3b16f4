// What this machine fetches in the background, and in which order: songs that a person pinned, then what only a machine has
// that leaves, then own copies that became incomplete, then what else the holder of the role `music` asks for,
// then the off-site backup, and last the spares of songs that are on enough computers.
// A pure machine: one song
// at a time, none while music is read for somebody, again after a while where it failed, and not for ever, unless a person pinned it.
// The next song starts while the last ones are still being flushed to disk.
import { LRUCache } from 'lru-cache';
import type { FileId, PayloadId, SongId } from '../../lib/ids.ts';
import { COPIES_QUEUED_MAX, HEALS_QUEUED_MAX } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';

/** In the order in which they are fetched. */
export const WHYS = ['pin', 'leaving', 'heal', 'copy', 'offsite', 'spare'] as const;
export type Why = (typeof WHYS)[number];

export interface Job {
  readonly payload: PayloadId;
  readonly why: Why;
  /** Undefined where only the payload is known: of what was found in the cache. */
  readonly song?: SongId;
  /** The file whose beginning and end are to be kept; undefined is any of the song. */
  readonly file?: FileId;
  /** What it will take of the disk, as far as is known. */
  readonly bytes: number;
}

/** Tries of one song; a provider that restarts is back for the third. */
export const TRIES = 4;
/** Before the next try, doubled each time. */
export const BACKOFF_MS: Millis = 3_000;
/** Of a pin, which is never given up. */
export const BACKOFF_MS_MAX: Millis = 300_000;
/** What was given up is not taken again for so long: somebody else may have more luck. */
export const REFUSED_MS: Millis = 300_000;
const REFUSED_MAX = 1_024;
/** Music that is read for so long on end may go on for hours: what waits for it is for other machines to copy. */
export const BUSY_MS: Millis = 60_000;
/** Downloaded songs that may be waiting for the disk before the next download has to wait too. */
export const SAVING_MAX = 4;

export type CopierInput =
  | { readonly kind: 'wanted'; readonly job: Job; readonly now: Millis }
  /** Nobody wants it fetched any more. */
  | { readonly kind: 'unwanted'; readonly payload: PayloadId; readonly now: Millis }
  /** The download is over, and the song is being flushed to disk. `fetched` or `failed` follows. */
  | { readonly kind: 'received'; readonly payload: PayloadId; readonly now: Millis }
  | { readonly kind: 'fetched'; readonly payload: PayloadId; readonly now: Millis }
  /** `final`: another try would not help. `blameless`: nothing can be written here now, and the song is taken again as soon as somebody asks for it. */
  | { readonly kind: 'failed'; readonly payload: PayloadId; readonly final: boolean; readonly blameless?: boolean; readonly now: Millis }
  /** It was called off. */
  | { readonly kind: 'stopped'; readonly payload: PayloadId; readonly now: Millis }
  /** Whether music is being read for somebody. */
  | { readonly kind: 'playing'; readonly playing: boolean; readonly now: Millis }
  | { readonly kind: 'expired'; readonly timer: 'next'; readonly now: Millis };

export type CopierEffect =
  | { readonly kind: 'fetch'; readonly job: Job }
  /** Call off what is being fetched; `stopped`, or the end that it has reached, is to follow. */
  | { readonly kind: 'callOff' }
  | { readonly kind: 'gaveUp'; readonly job: Job }
  | { readonly kind: 'arm'; readonly timer: 'next'; readonly ms: Millis };

/** As the holder of the role `music` says it. */
const isForOthers = (why: Why): why is 'copy' | 'leaving' => why === 'copy' || why === 'leaving';

interface Queued {
  readonly job: Job;
  readonly failures: number;
  readonly notBefore: Millis;
  /** Nobody wants it any more, and it is being called off. */
  readonly unwanted: boolean;
}

export class Copier {
  /** One for each payload, in the order in which they came. */
  readonly #queue = new Map<PayloadId, Queued>();
  readonly #refused = new LRUCache<PayloadId, Millis>({ max: REFUSED_MAX });
  #fetching: Queued | undefined;
  readonly #saving = new Map<PayloadId, Queued>();
  #calledOff = false;
  /** Since when music is read for somebody. */
  #playing: Millis | undefined;

  /** Everything that is to be fetched, with what is being fetched. */
  get jobs(): readonly Job[] {
    return [...this.#saving.values(), ...(this.#fetching ? [this.#fetching] : []), ...this.#queue.values()].map(({ job }) => job);
  }

  has(payload: PayloadId): boolean {
    return this.isActive(payload) || this.#queue.has(payload);
  }

  /** Whether it is being downloaded or saved. */
  isActive(payload: PayloadId): boolean {
    return this.#fetching?.job.payload === payload || this.#saving.has(payload);
  }

  get isIdle(): boolean {
    return !this.#fetching && this.#saving.size === 0;
  }

  /** Has music been read for somebody for so long that nothing is copied here for a while? */
  isBusy(now: Millis): boolean {
    return this.#playing !== undefined && now - this.#playing >= BUSY_MS;
  }

  /** Does it wait until no music is read for anybody? */
  waitsForMusic(payload: PayloadId): boolean {
    return this.#playing !== undefined && this.#queue.has(payload);
  }

  /** Has it failed, and waits for its next try? */
  waits(payload: PayloadId): boolean {
    return (this.#queue.get(payload)?.failures ?? 0) > 0;
  }

  /** Would it be taken for others? What somebody leaves with has a queue of its own: it is not to wait until there is room in another. */
  takes(payload: PayloadId, why: 'copy' | 'leaving', now: Millis): boolean {
    if (this.isBusy(now)) return false;
    return this.has(payload) || (!this.isFull(why) && !this.#refuses(payload, now));
  }

  /** Songs that were given up may fit now, or their computer is back. */
  forgetRefusals(): void {
    this.#refused.clear();
  }

  /** Was it given up a while ago? */
  #refuses(payload: PayloadId, now: Millis): boolean {
    return (this.#refused.peek(payload) ?? 0) > now;
  }

  /** Songs that are still taken for others, what somebody leaves with not counted. */
  get slots(): number {
    return Math.max(0, COPIES_QUEUED_MAX - this.count('copy'));
  }

  /** Are so many waiting already that no other is taken for now? */
  isFull(why: 'copy' | 'leaving'): boolean {
    return this.count(why) >= COPIES_QUEUED_MAX;
  }

  step(input: CopierInput): CopierEffect[] {
    const { now } = input;
    switch (input.kind) {
      case 'wanted': {
        const isSlow = this.#fetching?.job.why === 'offsite' && !this.#calledOff;
        this.#add(input.job, now);
        if (!isSlow || WHYS.indexOf(input.job.why) >= WHYS.indexOf('offsite') || !this.has(input.job.payload)) return this.#next(now);
        // With its rate limit, a song of the off-site backup could keep the others waiting for many minutes.
        this.#calledOff = true;
        return [{ kind: 'callOff' }];
      }
      case 'unwanted': {
        this.#queue.delete(input.payload);
        const saving = this.#saving.get(input.payload);
        if (saving) this.#saving.set(input.payload, { ...saving, unwanted: true });
        if (this.#fetching?.job.payload !== input.payload) return [];
        this.#fetching = { ...this.#fetching, unwanted: true };
        if (this.#calledOff) return [];
        this.#calledOff = true;
        return [{ kind: 'callOff' }];
      }
      case 'playing':
        // others were asked for these meanwhile
        if (!input.playing && this.isBusy(now)) for (const { job } of [...this.#queue.values()]) if (isForOthers(job.why)) this.#queue.delete(job.payload);
        this.#playing = input.playing ? (this.#playing ?? now) : undefined;
        if (!input.playing || !this.#fetching || this.#calledOff) return this.#next(now);
        this.#calledOff = true;
        return [{ kind: 'callOff' }];
      case 'received': {
        const received = this.#end(input.payload);
        if (received) this.#saving.set(input.payload, received);
        return this.#next(now);
      }
      case 'fetched':
        this.#end(input.payload);
        return this.#next(now);
      case 'stopped': {
        const stopped = this.#end(input.payload);
        // what playing has called off goes on afterwards, before all others
        if (stopped && !stopped.unwanted) {
          const rest = [...this.#queue];
          this.#queue.clear();
          for (const [payload, queued] of [[input.payload, stopped] as const, ...rest]) this.#queue.set(payload, queued);
        }
        return this.#next(now);
      }
      case 'failed': {
        const failed = this.#end(input.payload);
        if (!failed || failed.unwanted) return this.#next(now);
        const failures = failed.failures + 1;
        if (failed.job.why === 'pin' || (!input.final && failures < TRIES)) {
          this.#queue.set(input.payload, { ...failed, failures, notBefore: now + Math.min(BACKOFF_MS_MAX, BACKOFF_MS * 2 ** (failures - 1)) });
          return this.#next(now);
        }
        if (!input.blameless) this.#refused.set(input.payload, now + REFUSED_MS);
        return [{ kind: 'gaveUp', job: failed.job }, ...this.#next(now)];
      }
      case 'expired':
        return this.#next(now);
    }
  }

  #add(job: Job, now: Millis): void {
    const known = this.#queue.get(job.payload);
    // a person's word counts for more than that of a machine, and begins anew; so does what is wanted again because somebody has come who has it
    if (known && WHYS.indexOf(known.job.why) < WHYS.indexOf(job.why)) return;
    if (known?.job.why === job.why) {
      if (known.failures > 0 && !isForOthers(job.why)) this.#queue.set(job.payload, { ...known, failures: 0, notBefore: now });
      return;
    }
    const active = this.#fetching?.job.payload === job.payload ? this.#fetching : this.#saving.get(job.payload);
    if (active) {
      if (!active.unwanted && WHYS.indexOf(job.why) >= WHYS.indexOf(active.job.why)) return;
      const renewed = { ...active, job, unwanted: false, ...(active.unwanted && { failures: 0 }) };
      if (active === this.#fetching) this.#fetching = renewed;
      else this.#saving.set(job.payload, renewed);
      return;
    }
    if (isForOthers(job.why) && !this.takes(job.payload, job.why, now)) return;
    if (job.why === 'heal' && this.count('heal') >= HEALS_QUEUED_MAX) return;
    this.#queue.delete(job.payload);
    this.#queue.set(job.payload, { job, failures: 0, notBefore: now, unwanted: false });
  }

  count(why: Why): number {
    let count = this.#fetching?.job.why === why ? 1 : 0;
    for (const { job } of this.#queue.values()) if (job.why === why) count += 1;
    return count;
  }

  #end(payload: PayloadId): Queued | undefined {
    const saved = this.#saving.get(payload);
    if (this.#saving.delete(payload)) return saved;
    const ended = this.#fetching;
    if (ended?.job.payload !== payload) return undefined;
    this.#fetching = undefined;
    this.#calledOff = false;
    return ended;
  }

  #next(now: Millis): CopierEffect[] {
    if (this.#fetching || this.#saving.size >= SAVING_MAX || this.#playing !== undefined || this.#queue.size === 0) return [];
    let best: Queued | undefined;
    let dueAt = Number.POSITIVE_INFINITY;
    for (const queued of this.#queue.values()) {
      dueAt = Math.min(dueAt, queued.notBefore);
      if (queued.notBefore > now) continue;
      if (!best || (queued.job.why !== best.job.why && WHYS.indexOf(queued.job.why) < WHYS.indexOf(best.job.why))) best = queued;
    }
    if (!best) return [{ kind: 'arm', timer: 'next', ms: dueAt - now }];
    this.#queue.delete(best.job.payload);
    this.#fetching = best;
    return [{ kind: 'fetch', job: best.job }];
  }
}
