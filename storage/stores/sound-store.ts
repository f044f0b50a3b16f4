// Stores the audio features ("sounds") of this computer's songs. The network's replicated data has the same numbers,
// but loses them when the network gets a new key. A row stays when its file disappears, because the disk may only be
// unplugged, and a row takes just 120 bytes.
import type { SongId } from '../../lib/ids.ts';
import { decodeSound, encodeSound, type Sound } from '../../lib/music/audio-features.ts';
import { type Database, type Section, section, written } from '../database.ts';

/** The row of a song that is silent, too short or undecodable. */
const SILENT = new Uint8Array();

export class SoundStore {
  readonly #database: Database;
  readonly #rows: Section;

  constructor(database: Database) {
    this.#database = database;
    this.#rows = section(database, 'sounds');
  }

  /** Null for a song without sound, undefined for one that was not described yet. */
  async get(song: SongId): Promise<Sound | null | undefined> {
    const row = await this.#rows.get(song);
    if (row === undefined) return undefined;
    return row.byteLength === 0 ? null : decodeSound(row);
  }

  /** The write isn't synced, because a song can be analysed again after a power cut. */
  async put(song: SongId, sound: Sound | null): Promise<void> {
    const row = sound === null ? SILENT : encodeSound(sound);
    await written(this.#database, () => this.#rows.put(song, row));
  }
}
