// A delta that arrives in parts, kept on disk until it is complete so that an interrupted transfer can resume. A delta
// holds the operations of one origin (the peer that wrote them) that this replica lacks. Heads are positions in the
// origin's log, and a vector is a set of heads.
//
// The file is a series of records, each [length 4, CRC-32 4, type 1, CBOR]:
//   start        [network or null, base]
//   run, more    [operation, …]; a `run` record begins a series that is sorted by key, and `more` continues it
//   checkpoint   [number of operations, heads reached, the sender's heads], each added to the earlier checkpoints
// Whatever follows the last intact checkpoint is ignored and overwritten.
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { idToBytes, type NetworkId, type PeerId } from '../../lib/ids.ts';
import { OPERATIONS_PER_FRAME, VECTOR_BYTES_MAX } from '../../lib/limits.ts';
import { fromTuple, type Operation, toTuple } from '../../lib/protocol/operation.ts';
import {
  ahead,
  EMPTY_VECTOR,
  joined,
  type Vector,
  vectorFromTuples,
  vectorToTuples,
} from '../../lib/protocol/vector.ts';
import { makeFolder, syncFolder } from '../files/durable.ts';
import { type FileHandle, open } from '../gate/fs.ts';

const START = 0;
const RUN = 1;
const MORE = 2;
const CHECKPOINT = 3;
const HEADER_BYTES = 8;
const RECORD_BYTES_MAX = 2 * VECTOR_BYTES_MAX;
const check = checker('BAD_FILE');

/** How far a transfer has come. None of it is claimed by the replica's heads until the whole delta is merged. */
export interface Download {
  readonly network: NetworkId | null;
  /** The receiver's vector when the transfer began. */
  readonly base: Vector;
  /** The positions in the origin's log that need not be requested again, including `base`. */
  readonly reached: Vector;
  /** The sender's vector at the latest part. */
  readonly target: Vector;
}

/** The intact contents of a file. */
export interface SavedDownload extends Download {
  readonly operations: number;
  readonly bytes: number;
  /** The position of each sorted run. */
  readonly runs: readonly number[];
}

interface FileRecord {
  readonly type: number;
  readonly body: Buffer;
  readonly end: number;
}

function recordOf(type: number, value: unknown): Buffer {
  const record = Buffer.concat([Buffer.alloc(HEADER_BYTES), Uint8Array.of(type), encode(value)]);
  record.writeUInt32BE(record.byteLength - HEADER_BYTES);
  record.writeUInt32BE(crc32(record.subarray(HEADER_BYTES)), 4);
  return record;
}

/** @returns undefined at the end of the file, or if the record is damaged */
async function readRecord(file: FileHandle, position: number): Promise<FileRecord | undefined> {
  const header = Buffer.alloc(HEADER_BYTES);
  await file.read(header, 0, HEADER_BYTES, position);
  const length = header.readUInt32BE();
  if (length === 0 || length > RECORD_BYTES_MAX) return undefined;

  const content = Buffer.alloc(length);
  const { bytesRead } = await file.read(content, 0, length, position + HEADER_BYTES);
  if (bytesRead < length || crc32(content) !== header.readUInt32BE(4)) return undefined;
  return { type: content.readUInt8(), body: content.subarray(1), end: position + HEADER_BYTES + length };
}

const listIn = ({ body }: FileRecord): unknown[] =>
  check.list(decode(body, { bytesMax: RECORD_BYTES_MAX, code: 'BAD_FILE' }));

/** @returns undefined if there is no file, or no intact checkpoint in it */
export async function readDownload(path: string): Promise<SavedDownload | undefined> {
  await using file = await open(path).catch((error: unknown) => {
    if (codeOf(error) !== 'ENOENT') throw error;
    return undefined;
  });
  if (!file) return undefined;

  const start = await readRecord(file, 0);
  if (start?.type !== START) return undefined;
  const [id, tuples] = listIn(start);
  const base = vectorFromTuples(tuples);
  const network = id === null ? null : check.id<NetworkId>(id);

  const runs: number[] = [];
  let saved: SavedDownload | undefined;
  for (let position = start.end; ;) {
    const record = await readRecord(file, position);
    if (!record) return saved;
    if (record.type === RUN) runs.push(position);
    position = record.end;
    if (record.type !== CHECKPOINT) continue;

    const [operations, reached, target] = listIn(record);
    saved = {
      network,
      base,
      reached: joined(saved?.reached ?? base, vectorFromTuples(reached)),
      target: joined(saved?.target ?? EMPTY_VECTOR, vectorFromTuples(target)),
      operations: (saved?.operations ?? 0) + check.count(operations),
      bytes: position,
      runs: [...runs],
    };
  }
}

export const byKey = (a: Operation, b: Operation): number => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0);

/** Adds operations and a checkpoint, and syncs them. Without `before`, it replaces any existing file. */
export async function appendDownload(
  path: string,
  before: SavedDownload | undefined,
  download: Download,
  operations: readonly Operation[],
): Promise<SavedDownload> {
  const { network, base, reached, target } = download;
  const records = before ? [] : [recordOf(START, [network && idToBytes(network), vectorToTuples(base)])];

  const position = before?.bytes ?? 0;
  const runs = [...(before?.runs ?? [])];
  if (operations.length > 0) runs.push(position + (records[0]?.byteLength ?? 0));

  const sorted = [...operations].sort(byKey);
  for (let i = 0; i < sorted.length; i += OPERATIONS_PER_FRAME)
    records.push(recordOf(i === 0 ? RUN : MORE, sorted.slice(i, i + OPERATIONS_PER_FRAME).map(toTuple)));

  const moved = [ahead(reached, before?.reached ?? base), ahead(target, before?.target ?? EMPTY_VECTOR)];
  records.push(recordOf(CHECKPOINT, [operations.length, ...moved.map(vectorToTuples)]));
  const bytes = Buffer.concat(records);

  await makeFolder(dirname(path));
  const file = await open(path, 'a', 0o600);
  try {
    await file.truncate(position);
    await file.appendFile(bytes);
    await file.sync();
  } finally {
    await file.close();
  }
  if (!before) for (const folder of [dirname(path), dirname(dirname(path))]) await syncFolder(folder);

  const total = (before?.operations ?? 0) + operations.length;
  return { network, base, reached, target, operations: total, bytes: position + bytes.byteLength, runs };
}

/** Merges the sorted runs of a file, holding one record of each in memory. The order is the same every time.
 *  @throws PeerError BAD_FILE */
export async function* inKeyOrder(path: string, origin: PeerId, saved: SavedDownload): AsyncGenerator<Operation[]> {
  await using file = await open(path);
  let runs = saved.runs.map((position) => ({ position, type: RUN, waiting: [] as Operation[] }));
  for (;;) {
    for (const run of runs) {
      if (run.waiting.length > 0) continue;
      const record = await readRecord(file, run.position);
      if (!record) throw new PeerError('BAD_FILE', 'a temporarily stored delta is damaged');
      if (record.type === run.type) run.waiting = listIn(record).map((tuple) => fromTuple(origin, tuple));
      Object.assign(run, { position: record.end, type: MORE });
    }

    runs = runs.filter(({ waiting }) => waiting.length > 0);
    if (runs.length === 0) return;

    // No unread record holds a key below the least of the last keys in memory.
    const bound = runs.map(({ waiting }) => (waiting.at(-1) as Operation).key).reduce((a, b) => (a < b ? a : b));
    const ready = runs.flatMap(({ waiting }) => {
      const beyond = waiting.findIndex(({ key }) => key > bound);
      return waiting.splice(0, beyond < 0 ? waiting.length : beyond);
    });
    yield ready.sort(byKey);
  }
}
