// Fetches what the copier (copier.ts) decides on: the whole payload into the cache, then what surrounds it in one file, so that
// the song plays here and the file can be given when its owner is gone for ever.
import type { Background } from '../../lib/async/background.ts';
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import type { PayloadId, PeerId, SongId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { ChunkCache } from '../../storage/cache/chunk-cache.ts';
import type { Song, SongFile } from '../../storage/library/song-view.ts';
import type { CompanionReader } from '../sharing/companion-reader.ts';
import type { EdgeReader } from '../sharing/edge-reader.ts';
import type { PayloadReader } from '../sharing/payload-reader.ts';
import { Driver } from '../../lib/driver.ts';
import type { Reach } from '../sharing/reach.ts';
import type { Sources } from '../sharing/sources.ts';
import { Copier, type CopierEffect, type CopierInput, type Job, type Why } from './copier.ts';

/** What was fetched is told as if it still were for so long: the register that says so may be on its way, and whoever sees neither
 *  would ask somebody else for the same. */
const LATELY_MS: Millis = 10_000;

/** A shorter queue means that there was little to hand out, so asking for more would be in vain. */
const REFILLED_MIN = 16;

/** Another try would not help. */
const FINAL: ReadonlySet<string | undefined> = new Set(['NOT_FOUND', 'TOO_LARGE']);

export interface CopyingOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly background: Background;
  readonly cache: Pick<ChunkCache, 'complete' | 'filesOf' | 'fits' | 'has' | 'hold' | 'keepEdges' | 'takes'>;
  readonly catalog: Pick<Catalog, 'encoding'>;
  readonly sources: Pick<Sources, 'reaches' | 'want'>;
  readonly payloads: Pick<PayloadReader, 'cacheOwn' | 'fill'>;
  readonly edges: Pick<EdgeReader, 'read'>;
  readonly companions: Pick<CompanionReader, 'bring'>;
  readonly songOf: (payload: PayloadId) => SongId;
  readonly note: (song: Song) => void;
  readonly isFavourite: (song: SongId) => boolean;
  /** The computers from which a song may be downloaded. */
  readonly reachOf: (song: Song, payload: PayloadId) => Reach;
  /** Called when a download has ended and no other is under way. */
  readonly onIdle: () => void;
  readonly onGaveUp: (job: Job, why: string) => void;
}

export class Copying {
  readonly #options: CopyingOptions;
  readonly #driver: Driver<Copier, 'next', CopierInput, CopierEffect>;
  #stop = new AbortController();
  readonly #running = new Set<Promise<void>>();
  #refill: { readonly why: Why; readonly atJobs: number; readonly ask: () => void } | undefined;
  #why = '';
  /** Whether `background` keeps the next download from starting. */
  #isHeld = false;
  /** Of those that have failed and are tried again. */
  readonly #reasons = new Map<PayloadId, string>();
  readonly #lately = new Map<PayloadId, Millis>();

  constructor(options: CopyingOptions) {
    this.#options = options;
    this.#driver = new Driver(
      { state: new Copier(), step: (state, input) => state.step(input) },
      { clock: options.clock, carryOut: (effect) => this.#carryOut(effect), expired: (timer) => ({ kind: 'expired', timer }) },
    );
  }

  want(job: Job): void {
    this.#driver.feed({ kind: 'wanted', job });
  }

  /** Calls `ask` once, when half of the songs that are queued for others now have been copied. */
  whenLow(ask: () => void): void {
    const { state } = this.#driver;
    const why = state.count('leaving') >= REFILLED_MIN ? 'leaving' : 'copy';
    this.#refill = state.count(why) >= REFILLED_MIN ? { why, atJobs: state.count(why) / 2, ask } : undefined;
  }

  #refillIfLow(): void {
    const refill = this.#refill;
    if (!refill || this.#driver.state.count(refill.why) > refill.atJobs) return;
    this.#refill = undefined;
    refill.ask();
  }

  /** Whether it is being downloaded or saved. */
  isActive(payload: PayloadId): boolean {
    return this.#driver.state.isActive(payload);
  }

  unwant(payload: PayloadId): void {
    this.#driver.feed({ kind: 'unwanted', payload });
  }

  /** Music is read for somebody, or no more. */
  playing(playing: boolean): void {
    this.#driver.feed({ kind: 'playing', playing });
  }

  /** Under way or waiting. */
  get jobs(): readonly Job[] {
    return this.#driver.state.jobs;
  }

  /** Whether a song is being copied, or is queued with nothing in its way. */
  get isWorking(): boolean {
    const { state } = this.#driver;
    return !this.#isHeld && this.jobs.some(({ payload }) => !state.waits(payload) && !state.waitsForMusic(payload));
  }

  /** Is music read here for so long that nothing is copied? */
  get busy(): boolean {
    return this.#driver.state.isBusy(this.#options.clock.now());
  }

  /** Likewise, or fetched a moment ago. */
  get payloads(): readonly PayloadId[] {
    const now = this.#options.clock.now();
    for (const [payload, at] of this.#lately) if (at + LATELY_MS < now) this.#lately.delete(payload);
    // a pin may wait for its holder for ever, and is no copy until then
    const underWay = this.jobs.filter(({ payload, why }) => why !== 'pin' || !this.#driver.state.waits(payload));
    // The latest come first, because an answer only has room for the start of this list.
    return [...new Set([...underWay.map(({ payload }) => payload), ...[...this.#lately.keys()].reverse()])];
  }

  takes(payload: PayloadId, why: 'copy' | 'leaving'): boolean {
    return this.#driver.state.takes(payload, why, this.#options.clock.now());
  }

  isFull(why: 'copy' | 'leaving'): boolean {
    return this.#driver.state.isFull(why);
  }

  /** Songs that are still taken for others. */
  get slots(): number {
    return this.#driver.state.slots;
  }

  forgetRefusals(): void {
    this.#driver.state.forgetRefusals();
  }

  /** Whether it is being fetched or is queued. */
  has(payload: PayloadId): boolean {
    return this.#driver.state.has(payload);
  }

  /** Is it under way, and was not tried in vain? */
  comes(payload: PayloadId): boolean {
    return this.#driver.state.has(payload) && !this.#driver.state.waits(payload);
  }

  /** Why this has not come yet, if anything keeps it. */
  reasonOf(payload: PayloadId): string | undefined {
    const { state } = this.#driver;
    if (state.waitsForMusic(payload)) return 'music is playing; it will be copied during pauses';
    return state.waits(payload) ? this.#reasons.get(payload) : undefined;
  }

  async stop(): Promise<void> {
    this.#driver.stop();
    this.#stop.abort();
    await Promise.all(this.#running);
  }

  #carryOut(effect: Exclude<CopierEffect, { readonly kind: 'arm' }>): void {
    switch (effect.kind) {
      case 'fetch': {
        const running = this.#fetch(effect.job).finally(() => {
          this.#running.delete(running);
          if (this.#driver.state.isIdle) this.#options.onIdle();
        });
        this.#running.add(running);
        return;
      }
      case 'callOff':
        return this.#stop.abort();
      case 'gaveUp':
        return this.#options.onGaveUp(effect.job, this.#why);
    }
  }

  async #fetch(job: Job): Promise<void> {
    const { clock } = this.#options;
    const { payload } = job;
    this.#stop = new AbortController();
    const { signal } = this.#stop;
    const bring = (): Promise<void> => {
      this.#isHeld = false;
      return this.#bring(job, signal);
    };
    try {
      this.#isHeld = true;
      await this.#options.background.run('copies', bring, signal);
      this.#lately.set(payload, clock.now());
      this.#reasons.delete(payload);
      this.#driver.feed({ kind: 'fetched', payload });
      this.#refillIfLow();
    } catch (error) {
      if (signal.aborted) return this.#driver.feed({ kind: 'stopped', payload });
      this.#why = messageOf(error);
      for (const known of this.#reasons.keys()) if (!this.#driver.state.has(known)) this.#reasons.delete(known);
      this.#reasons.set(payload, this.#why);
      this.#driver.feed({
        kind: 'failed',
        payload,
        final: FINAL.has(codeOf(error)),
        blameless: codeOf(error) === 'DISK_FULL',
      });
    }
  }

  async #bring(job: Job, signal: AbortSignal): Promise<void> {
    const { self, cache, catalog, sources, payloads, edges, companions, songOf, note, isFavourite } = this.#options;
    const { payload } = job;
    const song = await catalog.encoding(job.song ?? songOf(payload));
    if (!song) throw new PeerError('NOT_FOUND', 'no computer has this song any more');
    // its own file has come meanwhile
    const isOwn = song.owners.includes(self);
    const isSpare = job.why === 'spare' || (job.why === 'heal' && cache.filesOf(payload).length > 0);
    if (isOwn && !isSpare) return;
    const reach = this.#options.reachOf(song, payload);
    const reaches = (peer: PeerId): boolean => sources.reaches(peer, reach);
    const file = chooseFile(song, job, reaches);
    if (!file) throw new PeerError('NOT_FOUND', 'no file of this song contains this audio any more');
    const { description } = file;
    // whoever waits for one in vain blocks all behind it
    const holders = [...song.files.filter((one) => one.description.payload === payload).flatMap(({ providers }) => providers), ...(song.copies.get(payload) ?? []).map(({ peer }) => peer)];
    if (!holders.some(reaches)) throw new PeerError('SONG_UNAVAILABLE', 'no computer that has it is online');
    if (!cache.takes) throw new PeerError('DISK_FULL', 'the folder for copies is not writable right now');
    const evict = job.why === 'pin' ? 'wanted' : job.why === 'spare' ? 'redundantTrash' : isFavourite(song.id) ? 'ordinary' : 'trash';
    if (!cache.has(payload) && job.why !== 'pin' && !cache.fits(sizeOf(description), evict, payload)) throw new PeerError('TOO_LARGE', 'not enough space for copies');
    note(song);
    const release = sources.want(song, { lingers: false });
    // whole, it is not to go before it has what surrounds it
    const letGo = cache.hold(payload);
    try {
      const fill = { payload, payloadBytes: description.payloadBytes, isCopy: true, evict, reach, signal } as const;
      if (!isOwn && song.copiers.includes(self) && !cache.complete(payload)) await payloads.cacheOwn(fill).catch(() => false);
      const whole = cache.complete(payload) || (await (isOwn ? payloads.cacheOwn(fill) : payloads.fill(fill)));
      if (!whole && !cache.takes) throw new PeerError('DISK_FULL', 'the folder for copies is not writable right now');
      if (!whole) throw new PeerError('SONG_UNAVAILABLE', 'no computer could send the whole song, or the space for copies is full');
      if (cache.filesOf(payload).includes(description.file)) return;
      // Before the edges, with which the copy counts: its machine may be switched off then.
      await companions.bring(description, signal, reach);
      const prefix = await edges.read(description, 'prefix', { signal, reach });
      const suffix = await edges.read(description, 'suffix', { signal, reach });
      const saved = cache.keepEdges(payload, description.file, { prefix, suffix });
      this.#driver.feed({ kind: 'received', payload });
      if (await saved) return;
      if (cache.has(payload)) throw new PeerError('DISK_FULL', 'not enough space for a copy of its tags');
      throw new PeerError('SONG_UNAVAILABLE', 'the song was removed while it was being copied');
    } finally {
      letGo();
      release();
    }
  }
}

/** The one asked for; else one whose holder can be asked. */
function chooseFile({ files }: Song, { payload, file }: Job, reaches: (peer: PeerId) => boolean): SongFile | undefined {
  const some = files.filter(({ description }) => description.payload === payload);
  return (
    some.find(({ description }) => description.file === file) ??
    some.find(({ providers }) => providers.some(reaches)) ??
    some[0]
  );
}
