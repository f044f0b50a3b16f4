// Loads the sounds (audio features) of all songs. They are saved as a summary (user-data/summaries.ts), so that a start
// only decodes the registers that were written since.
//
// The summary is a checksum, the ids of all songs, and then their numbers in this computer's byte order.
import { createHash } from 'node:crypto';
import { setImmediate } from 'node:timers/promises';
import { PeerError } from '../../lib/errors.ts';
import type { SongId } from '../../lib/ids.ts';
import { parseSoundKey, SOUND_NUMBERS, SOUND_PREFIX } from '../../lib/music/audio-features.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import type { Summaries } from '../user-data/summaries.ts';
import type { Sounds } from './sounds.ts';

/** Needs a new name when the format, or the version of the audio features, changes. */
const SUMMARY = 'sounds-1';
const CHECKSUM_BYTES = 32;
const ID_BYTES = 16;
const SONG_BYTES = ID_BYTES + 2 * SOUND_NUMBERS;
/** With more new sounds than this, one long read is quicker than many short ones. */
const MANY = 2_000;
/** Some 3 ms of work. */
const SONGS_PER_TURN = 2_048;

export interface SavedSoundsOptions {
  readonly sounds: Sounds;
  readonly store: Pick<OperationStore, 'registers'>;
  readonly summaries: Pick<Summaries, 'read' | 'save'>;
}

const checksumOf = (bytes: Uint8Array): Buffer => createHash('sha256').update(bytes).digest();
const isWithdrawal = ({ key, value }: Operation): boolean => value === null && parseSoundKey(key) !== undefined;

export class SavedSounds {
  readonly #options: SavedSoundsOptions;
  #loading: Promise<void> | undefined;
  #isLoaded = false;
  /** Whether a sound's register has been deleted, which stops the saving. Such a sound stays in memory, and if it were
   *  saved too, nobody would ever publish it again. */
  #hasWithdrawn = false;
  /** Operations of any kind that the next start would have to look through. */
  #unsaved = 0;

  constructor(options: SavedSoundsOptions) {
    this.#options = options;
  }

  /** Loads them on the first call. */
  load(): Promise<void> {
    return (this.#loading ??= this.#load());
  }

  /** Call this when registers have changed. @returns whether any sound was new */
  refresh(changed: readonly Operation[]): boolean {
    this.#unsaved += changed.length;
    this.#hasWithdrawn ||= changed.some(isWithdrawal);
    return this.#options.sounds.refresh(changed);
  }

  async close(): Promise<void> {
    await this.#loading?.catch(() => undefined);
    await this.#saveIfBehind();
  }

  async #load(): Promise<void> {
    const { sounds, store } = this.#options;
    if (!(await this.#restore())) {
      for await (const operations of store.registers(SOUND_PREFIX)) sounds.refresh(operations);
      this.#unsaved += sounds.size;
    }
    this.#isLoaded = true;
    await this.#saveIfBehind();
  }

  /** @returns false if all registers have to be read */
  async #restore(): Promise<boolean> {
    const { sounds, store, summaries } = this.#options;
    const summary = await summaries.read(SUMMARY).catch((error: unknown) => {
      if (error instanceof PeerError) return undefined;
      throw error;
    });
    if (!summary) return false;
    const bytes = Buffer.from(summary.bytes.buffer, summary.bytes.byteOffset, summary.bytes.length);
    const body = bytes.subarray(CHECKSUM_BYTES);
    if (!checksumOf(body).equals(bytes.subarray(0, CHECKSUM_BYTES))) return false;

    const keys: string[] = [];
    for await (const some of summary.since) {
      this.#unsaved += some.length;
      if (keys.push(...some.filter((key) => parseSoundKey(key))) > MANY) return false;
    }
    const newer: Operation[] = [];
    for (const key of keys) for await (const operations of store.registers(`${key}\0`)) newer.push(...operations);
    if (newer.some(isWithdrawal)) return false;

    const count = body.length / SONG_BYTES;
    const numbers = new Int16Array(new Uint8Array(body.subarray(count * ID_BYTES)).buffer);
    for (let row = 0; row < count; row++) {
      const song = body.toString('hex', row * ID_BYTES, (row + 1) * ID_BYTES) as SongId;
      sounds.put(song, numbers.subarray(row * SOUND_NUMBERS, (row + 1) * SOUND_NUMBERS));
      if ((row + 1) % SONGS_PER_TURN === 0) await setImmediate();
    }
    sounds.refresh(newer);
    return true;
  }

  async #saveIfBehind(): Promise<void> {
    const { sounds, summaries } = this.#options;
    if (!this.#isLoaded || this.#hasWithdrawn || sounds.size === 0 || this.#unsaved < MANY) return;
    this.#unsaved = 0;
    await summaries.save(SUMMARY, () => {
      const { songs, numbers } = sounds.all;
      const features = new Uint8Array(numbers.buffer, numbers.byteOffset, numbers.byteLength);
      const body = Buffer.concat([Buffer.from(songs.join(''), 'hex'), features]);
      return Buffer.concat([checksumOf(body), body]);
    });
  }
}
