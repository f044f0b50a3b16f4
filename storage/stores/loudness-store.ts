// The loudness that this computer has measured. The network's table has it too, but a new network key drops it there,
// and measuring a large library again would take days.
import type { SongId } from '../../lib/ids.ts';
import { decodeMeasurement, encodeMeasurement, type Measurement } from '../../lib/music/measured-loudness.ts';
import { type Database, type Section, section, written } from '../database.ts';

export class LoudnessStore {
  readonly #database: Database;
  readonly #rows: Section;

  constructor(database: Database) {
    this.#database = database;
    this.#rows = section(database, 'loudness');
  }

  async get(id: SongId): Promise<Measurement | undefined> {
    const row = await this.#rows.get(id);
    return row && decodeMeasurement(row);
  }

  /** The write isn't synced, because a song can be measured again after a power cut. */
  async put(id: SongId, measurement: Measurement): Promise<void> {
    await written(this.#database, () => this.#rows.put(id, encodeMeasurement(measurement)));
  }
}
