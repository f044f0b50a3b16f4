// Describes how the songs of this machine sound, while it has nothing else to do. Of several machines that hold a song,
// one describes it for all: each song has its own order of machines, and the first one that is here begins.
import { availableParallelism } from 'node:os';
import { codeOf } from '../../lib/errors.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import { mix } from '../../lib/mix.ts';
import { encodeSound, type Sound, soundKey } from '../../lib/music/audio-features.ts';
import type { Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { FileStore } from '../../storage/file-store.ts';
import type { SoundStore } from '../../storage/sound-store.ts';
import type { SoundFile, SoundReader } from '../../storage/sound/sound-reader.ts';
import type { Change } from '../replication/transaction.ts';
import type { IdleDetector } from './idle.ts';
import type { Sounds } from './sounds.ts';

export interface AudioAnalysisOptions {
  readonly self: PeerId;
  readonly files: Pick<FileStore, 'all'>;
  readonly catalog: Pick<Catalog, 'songs'>;
  readonly store: Pick<SoundStore, 'get' | 'put'>;
  /** Songs that any machine has described already. */
  readonly sounds: Sounds;
  /** Resolves when `sounds` is complete. */
  readonly loaded?: () => Promise<void>;
  readonly isOnline: (peer: PeerId) => boolean;
  readonly write: (changes: readonly Change[]) => Promise<unknown>;
  readonly idle: IdleDetector;
  readonly makeReader: () => Pick<SoundReader, 'describe' | 'close'>;
  readonly onError: (error: unknown) => void;
  /** Work began, went on for a while, or ended. */
  readonly onProgress: () => void;
  /** Tests are quicker. */
  readonly delayMs?: Millis;
  readonly patienceMs?: Millis;
}

/** A machine that has just started, or found songs, has other work. */
const DELAY_MS: Millis = 60_000;
/** Time without any new sound after which a machine also describes songs that are the turn of others. These may be
 *  of an earlier version, on battery, or without a decoder. */
const PATIENCE_MS: Millis = 10 * 60_000;
const LOOK_AGAIN_MS: Millis = 30_000;
/** Pages that show the progress ask for everything anew. */
const TOLD_MS: Millis = 10_000;
/** More would be in each other's way on the disk. */
const READERS_MAX = 2;
/** Songs of one look through the files. */
const SONGS_AT_ONCE = 1_000;
const WRITTEN_AT_ONCE = 256;

interface Undescribed extends SoundFile {
  readonly song: SongId;
}

export class AudioAnalysis {
  readonly #options: AudioAnalysisOptions;
  readonly #stop = new AbortController();
  /** Songs that this machine has no decoder for. Somebody may install ffmpeg before the next start. */
  readonly #unsupported = new Set<SongId>();
  /** Songs whose files could not be read. They are tried again the next time. */
  readonly #unreadable = new Set<SongId>();
  #timer: NodeJS.Timeout | undefined;
  #work: Promise<void> | undefined;
  #progressAt = performance.now();

  constructor(options: AudioAnalysisOptions) {
    this.#options = options;
  }

  /** Whether songs are being described here. */
  get isWorking(): boolean {
    return this.#work !== undefined;
  }

  /** Number of songs that ffmpeg could decode, if it were installed here. */
  get unsupported(): number {
    return this.#unsupported.size;
  }

  /** There may be something to describe: songs came, or a machine went. */
  look(afterMs: Millis = this.#options.delayMs ?? DELAY_MS): void {
    clearTimeout(this.#timer);
    if (this.#stop.signal.aborted) return;
    this.#timer = setTimeout(() => this.#begin(), afterMs).unref();
  }

  /** Somebody described a song. */
  progressed(): void {
    this.#progressAt = performance.now();
  }

  async stop(): Promise<void> {
    clearTimeout(this.#timer);
    this.#stop.abort();
    await this.#work;
  }

  #begin(): void {
    if (this.#work) return this.look();
    this.#unreadable.clear();
    const { onError, onProgress } = this.#options;
    const timer = setInterval(onProgress, TOLD_MS).unref();
    this.#work = this.#describeAll()
      .catch(onError)
      .finally(() => {
        clearInterval(timer);
        this.#work = undefined;
        onProgress();
      });
  }

  async #describeAll(): Promise<void> {
    const { makeReader, delayMs = LOOK_AGAIN_MS } = this.#options;
    await this.#options.loaded?.();
    const readers = Array.from({ length: Math.min(READERS_MAX, availableParallelism()) }, makeReader);
    const closed = (): Promise<unknown> => Promise.all(readers.map((reader) => reader.close()));
    this.#stop.signal.addEventListener('abort', closed, { once: true });
    try {
      for (;;) {
        const { mine, others } = await this.#find();
        if (others) this.look(delayMs);
        if (mine.length === 0) return;
        await Promise.all(readers.map((reader) => this.#describe(mine, reader)));
        if (this.#stop.signal.aborted) return;
      }
    } finally {
      this.#stop.signal.removeEventListener('abort', closed);
      await closed();
    }
  }

  /** Songs of this machine without a sound: some that are its turn, and whether others are left. */
  async #find(): Promise<{ readonly mine: Undescribed[]; readonly others: boolean }> {
    const { files, store, sounds } = this.#options;
    const mine = new Map<SongId, Undescribed>();
    const stored: Change[] = [];
    let others = false;
    for await (const { path, description } of files.all()) {
      if (this.#stop.signal.aborted || mine.size === SONGS_AT_ONCE) break;
      if (!description || sounds.has(description.song) || mine.has(description.song)) continue;
      if (this.#unsupported.has(description.song) || this.#unreadable.has(description.song)) continue;
      const { song, codec, suffix, durationMs, prefixBytes, payloadBytes, suffixBytes } = description;
      const known = await store.get(song);
      if (known === null) continue;
      if (known) stored.push(soundChange(song, known));
      else if (await this.#isMyTurn(song))
        mine.set(song, { song, path, codec, suffix, durationMs, prefixBytes, payloadBytes, suffixBytes });
      else others = true;
      if (stored.length === WRITTEN_AT_ONCE) await this.#options.write(stored.splice(0));
    }
    if (stored.length > 0) await this.#options.write(stored);
    return { mine: [...mine.values()], others };
  }

  async #isMyTurn(song: SongId): Promise<boolean> {
    const { catalog, self, isOnline, patienceMs = PATIENCE_MS } = this.#options;
    if (performance.now() - this.#progressAt > patienceMs) return true;
    const [known] = await catalog.songs([song]);
    const here = (known?.owners ?? []).filter((peer) => peer === self || isOnline(peer));
    return here.every((peer) => peer === self || turnOf(self, song) < turnOf(peer, song));
  }

  async #describe(songs: Undescribed[], reader: Pick<SoundReader, 'describe'>): Promise<void> {
    const { idle, sounds, store, write, onError } = this.#options;
    const { signal } = this.#stop;
    for (let file = songs.shift(); file !== undefined; file = songs.shift()) {
      await idle.here(signal);
      if (signal.aborted) return;
      // a machine that came meanwhile may be the first one now
      if (sounds.has(file.song) || !(await this.#isMyTurn(file.song))) continue;
      try {
        const answer = await reader.describe(file);
        if (answer.kind === 'unsupported') this.#unsupported.add(file.song);
        else await store.put(file.song, answer.kind === 'described' ? answer.sound : null);
        if (answer.kind === 'described') await write([soundChange(file.song, answer.sound)]);
      } catch (error) {
        this.#unreadable.add(file.song);
        if (!signal.aborted && codeOf(error) === undefined) onError(error);
      }
    }
  }
}

const soundChange = (song: SongId, sound: Sound): Change => ({ key: soundKey(song), value: encodeSound(sound) });

/** Place of a machine in the order of a song. */
const turnOf = (peer: PeerId, song: SongId): number =>
  mix(Number.parseInt(peer.slice(0, 8), 16) ^ Number.parseInt(song.slice(0, 8), 16));
