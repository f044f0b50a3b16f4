// Describes how the songs of this machine sound, while it has nothing else to do. Of several machines that hold a song,
// one describes it for all: each song has its own order of machines, and the first one that is here begins.
import { availableParallelism } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { codeOf } from '../../lib/errors.ts';
import type { FileId, PeerId, SongId } from '../../lib/ids.ts';
import { mix } from '../../lib/mix.ts';
import { encodeSound, type Sound, soundKey } from '../../lib/music/audio-features.ts';
import type { Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import type { FileStore } from '../../storage/file-store.ts';
import type { SoundStore } from '../../storage/sound-store.ts';
import type { SoundReader } from '../../storage/sound/sound-reader.ts';
import type { Change } from '../replication/transaction.ts';
import type { IdleDetector } from './idle.ts';
import type { Sounds } from './sounds.ts';

export interface AudioAnalysisOptions {
  readonly self: PeerId;
  readonly files: Pick<FileStore, 'copiesOf'>;
  readonly catalog: Pick<Catalog, 'library'>;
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
/** With more files than this to come back to, the next pass goes through all files instead. */
const DUE_MAX = 4_096;
/** Going through a long list of songs that are the turn of others earns a longer pause. */
const LOOK_AGAIN_MS_PER_SONG: Millis = 5;
const FILES_PER_TURN = 1_024;
const WRITTEN_AT_ONCE = 256;

interface OwnFile {
  readonly audio: SongId;
  readonly file: FileId;
}

/** One pass over the files, which all readers share. */
interface Pass {
  readonly library: Library;
  readonly files: Iterator<OwnFile>;
  /** The songs that the readers are working on. */
  readonly current: Set<SongId>;
  seen: number;
  leftToOthers: number;
}

export class AudioAnalysis {
  readonly #options: AudioAnalysisOptions;
  readonly #stop = new AbortController();
  /** Songs that this machine has no decoder for. Somebody may install ffmpeg before the next start. */
  readonly #unsupported = new Set<SongId>();
  /** The files for the next pass: new ones, unreadable ones, and those that were the turn of others. */
  #due: OwnFile[] | 'all' = 'all';
  /** Sounds that are stored here. If the program ends before they are announced, the next start finds them. */
  readonly #unannounced = new Map<SongId, Sound>();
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

  /** Any song may need describing: this computer has started, or another one went. */
  look(): void {
    this.#due = 'all';
    this.#schedule();
  }

  /** This computer has announced these files. */
  added(files: readonly { readonly song: SongId; readonly file: FileId }[]): void {
    for (const { song, file } of files) this.#remember({ audio: song, file });
    if (files.length > 0) this.#schedule();
  }

  #remember(file: OwnFile): void {
    if (this.#due !== 'all' && this.#due.push(file) > DUE_MAX) this.#due = 'all';
  }

  #schedule(afterMs: Millis = this.#options.delayMs ?? DELAY_MS): void {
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
    if (this.#work) return this.#schedule();
    const { onError, onProgress } = this.#options;
    const timer = setInterval(() => void this.#announce().catch(onError).then(onProgress), TOLD_MS).unref();
    this.#work = this.#describeAll()
      .catch(onError)
      .finally(() => {
        clearInterval(timer);
        this.#work = undefined;
        onProgress();
      });
  }

  async #describeAll(): Promise<void> {
    const { self, catalog, makeReader, delayMs } = this.#options;
    await this.#options.loaded?.();
    const readers = Array.from({ length: Math.min(READERS_MAX, availableParallelism()) }, makeReader);
    const closed = (): Promise<unknown> => Promise.all(readers.map((reader) => reader.close()));
    this.#stop.signal.addEventListener('abort', closed, { once: true });
    try {
      const due = this.#due;
      this.#due = [];
      const library = await catalog.library();
      const files = due === 'all' ? library.holders.filesOn(self) : due.values();
      const pass: Pass = { library, files, current: new Set(), seen: 0, leftToOthers: 0 };
      const results = await Promise.allSettled(readers.map((reader) => this.#workThrough(pass, reader)));
      for (const result of results) if (result.status === 'rejected') throw result.reason;
      await this.#announce();
      const pauseMs = delayMs ?? Math.max(LOOK_AGAIN_MS, pass.leftToOthers * LOOK_AGAIN_MS_PER_SONG);
      if (pass.leftToOthers > 0) this.#schedule(pauseMs);
    } catch (error) {
      this.#due = 'all';
      throw error;
    } finally {
      this.#stop.signal.removeEventListener('abort', closed);
      await closed();
    }
  }

  async #workThrough(pass: Pass, reader: Pick<SoundReader, 'describe'>): Promise<void> {
    for (let next = pass.files.next(); !next.done && !this.#stop.signal.aborted; next = pass.files.next()) {
      if (++pass.seen % FILES_PER_TURN === 0) await setImmediate();
      const { audio } = next.value;
      if (this.#options.sounds.has(audio) || this.#unsupported.has(audio) || pass.current.has(audio)) continue;
      pass.current.add(audio);
      await this.#describe(next.value, pass, reader);
      pass.current.delete(audio);
      if (this.#unannounced.size >= WRITTEN_AT_ONCE) await this.#announce();
    }
  }

  #isMyTurn(song: SongId, library: Library): boolean {
    const { self, isOnline, patienceMs = PATIENCE_MS } = this.#options;
    if (performance.now() - this.#progressAt > patienceMs) return true;
    const owners = library.entry(song)?.holders.owners ?? [];
    return owners.every((peer) => peer === self || !isOnline(peer) || turnOf(self, song) < turnOf(peer, song));
  }

  async #describe(own: OwnFile, pass: Pass, reader: Pick<SoundReader, 'describe'>): Promise<void> {
    const { files, idle, sounds, store, onError } = this.#options;
    const { signal } = this.#stop;
    const song = own.audio;
    const known = await store.get(song);
    if (known) this.#unannounced.set(song, known);
    if (known !== undefined) return;
    if (this.#isMyTurn(song, pass.library)) await idle.here(signal);
    if (signal.aborted || sounds.has(song)) return;
    // A computer that came during the wait may be the first one now.
    if (!this.#isMyTurn(song, pass.library)) {
      pass.leftToOthers += 1;
      return this.#remember(own);
    }
    const [{ path, description } = {}] = await files.copiesOf(own.file);
    if (!path || !description || signal.aborted) return;
    const { codec, suffix, durationMs, prefixBytes, payloadBytes, suffixBytes } = description;
    try {
      const answer = await reader.describe({ path, codec, suffix, durationMs, prefixBytes, payloadBytes, suffixBytes });
      if (answer.kind === 'unsupported') this.#unsupported.add(song);
      else await store.put(song, answer.kind === 'described' ? answer.sound : null);
      if (answer.kind === 'described') this.#unannounced.set(song, answer.sound);
    } catch (error) {
      this.#remember(own);
      if (!signal.aborted && codeOf(error) === undefined) onError(error);
    }
  }

  async #announce(): Promise<void> {
    const changes = [...this.#unannounced].map(([song, sound]) => soundChange(song, sound));
    this.#unannounced.clear();
    if (changes.length === 0) return;
    await this.#options.write(changes).catch((error: unknown) => {
      this.#due = 'all';
      if (codeOf(error) === undefined) throw error;
    });
  }
}

const soundChange = (song: SongId, sound: Sound): Change => ({ key: soundKey(song), value: encodeSound(sound) });

/** Place of a machine in the order of a song. */
const turnOf = (peer: PeerId, song: SongId): number =>
  mix(Number.parseInt(peer.slice(0, 8), 16) ^ Number.parseInt(song.slice(0, 8), 16));
