// The sounds of this machine's songs, beside its file list. The network's table has the same numbers, but a new
// network key drops them there. They stay when a file goes: its disk may only be unplugged, and a row has 120 bytes.
import type { SongId } from '../../lib/ids.ts';
import { decodeSound, encodeSound, type Sound } from '../../lib/music/audio-features.ts';
import { type Database, type Section, section, written } from '../database.ts';

/** Row of a song that has nothing to be described. */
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

  /** Not synced: what a power cut takes is described again. */
  async put(song: SongId, sound: Sound | null): Promise<void> {
    const row = sound === null ? SILENT : encodeSound(sound);
    await written(this.#database, () => this.#rows.put(song, row));
  }
}
