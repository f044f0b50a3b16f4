// The loudness that any computer has measured, by `measurementId`. A measurement that is withdrawn stays, because it
// is still true.
import type { SongId } from '../../../lib/ids.ts';
import {
  decodeMeasurement,
  type Measurement,
  MEASUREMENT_BYTES,
  parseLoudnessKey,
} from '../../../lib/music/measured-loudness.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Archive } from '../snapshot/archive.ts';
import { cellOf, Cells, ID_CELLS } from './cells.ts';
import { RowIndex } from './row-index.ts';

const MEASUREMENT_CELLS = MEASUREMENT_BYTES / 4;

export class LoudnessTable {
  /** Increases with each new measurement. */
  version = 0;
  readonly #cells = new Cells(ID_CELLS + MEASUREMENT_CELLS);
  /** The id is in a row's first cells. An index skips rows whose key is 0, so a first cell of 0 gets the key 1. */
  readonly #byId = new RowIndex((row) => this.#cells.get(row, 0) || 1);

  get isEmpty(): boolean {
    return this.#cells.end === 1;
  }

  has(id: SongId): boolean {
    return this.#rowOf(id) !== undefined;
  }

  get(id: SongId): Measurement | undefined {
    const row = this.#rowOf(id);
    if (row === undefined) return undefined;
    const cells = new Uint32Array(MEASUREMENT_CELLS);
    for (let i = 0; i < MEASUREMENT_CELLS; i++) cells[i] = this.#cells.get(row, ID_CELLS, i);
    return new Uint8Array(cells.buffer);
  }

  /** If two computers have measured a song, all keep the same result, and never one without blocks. */
  set({ key, value }: Pick<Operation, 'key' | 'value'>): void {
    const id = parseLoudnessKey(key);
    const measurement = value && decodeMeasurement(value);
    if (!id || !measurement) return;

    const known = this.get(id);
    if (known && Buffer.compare(known, measurement) >= 0) return;

    const row = this.#rowOf(id) ?? this.#add(id);
    const cells = new Uint32Array(new Uint8Array(measurement).buffer);
    for (const [i, cell] of cells.entries()) this.#cells.set(row, ID_CELLS + i, cell);
    this.version += 1;
  }

  persist(archive: Archive): void {
    this.#cells.persist(archive);
    this.#byId.persist(archive);
  }

  #add(id: SongId): number {
    const row = this.#cells.addRow();
    this.#cells.setId(row, 0, id);
    this.#byId.add(row);
    return row;
  }

  #rowOf(id: SongId): number | undefined {
    return this.#byId.rowsWith(cellOf(id) || 1).find((row) => this.#cells.hasId(row, 0, id));
  }
}
