// When this computer's files were last verified, and how far the current pass has come.
//
//     verification   'progress' -> [[time, files skipped] or null, [kind, path or payload, files skipped] or null,
//                                   time of the first scan, until the first pass has finished]
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { codeOf } from '../../lib/errors.ts';
import type { PayloadId } from '../../lib/ids.ts';
import { VALUE_BYTES_MAX } from '../../lib/limits.ts';
import type { WallClock } from '../../lib/time.ts';
import { type Database, type Section, section, written } from '../../storage/database.ts';
import type { Item } from './stored-audio.ts';

const KEY = 'progress';
const check = checker('BAD_FILE');

/** `skipped` counts the files that could not be compared with their hashes. */
export interface Progress {
  readonly finished?: { readonly atMs: WallClock; readonly skipped: number } | undefined;
  readonly current?: { readonly last: Item; readonly skipped: number } | undefined;
  /** A time at which this computer had no originals yet. So scans have hashed all of them since then. */
  readonly firstScanAtMs?: WallClock;
}

export class ProgressStore {
  readonly #database: Database;
  readonly #rows: Section;

  constructor(database: Database) {
    this.#database = database;
    this.#rows = section(database, 'verification');
  }

  /** A damaged row counts as no row, so everything is verified again. */
  async load(): Promise<Progress> {
    const row = await this.#rows.get(KEY);
    try {
      return row ? decodeProgress(row) : {};
    } catch (error) {
      if (codeOf(error) === 'BAD_FILE') return {};
      throw error;
    }
  }

  /** Not synced: after a power cut, a few files are verified twice. */
  save({ finished, current, firstScanAtMs }: Progress): Promise<void> {
    const row = encode([
      finished ? [finished.atMs, finished.skipped] : null,
      current ? [...encodeItem(current.last), current.skipped] : null,
      ...(firstScanAtMs === undefined ? [] : [firstScanAtMs]),
    ]);
    return written(this.#database, () => this.#rows.put(KEY, row));
  }
}

export const decodeRow = (row: Uint8Array): unknown => decode(row, { bytesMax: 4 * VALUE_BYTES_MAX, code: 'BAD_FILE' });

function decodeProgress(row: Uint8Array): Progress {
  const [finished, current, firstScanAtMs] = check.list(decodeRow(row), 2);
  return {
    finished: finished === null ? undefined : decodeFinished(check.list(finished, 2)),
    current: current === null ? undefined : decodeCurrent(check.list(current, 3)),
    ...(firstScanAtMs !== undefined && { firstScanAtMs: check.count(firstScanAtMs) }),
  };
}

const decodeFinished = ([atMs, skipped]: readonly unknown[]): Progress['finished'] => ({
  atMs: check.count(atMs),
  skipped: check.count(skipped),
});

function decodeCurrent([kind, value, skipped]: readonly unknown[]): Progress['current'] {
  return { last: decodeItem([kind, value]), skipped: check.count(skipped) };
}

export const encodeItem = (item: Item): string[] => [item.kind, item.kind === 'original' ? item.path : item.payload];

export function decodeItem([kind, value]: readonly unknown[]): Item {
  const name = check.text(value, VALUE_BYTES_MAX);
  return kind === 'copy' ? { kind, payload: name as PayloadId } : { kind: 'original', path: name };
}
