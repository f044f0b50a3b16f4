// Reads LevelDB's tables and logs directly, and skips every block whose checksum is wrong. LevelDB itself can't be used
// for a rescue: it needs an intact list of tables, and both its reads and its `repair` accept altered rows.

export interface Row {
  readonly key: string;
  /** The sequence number decides between rows with the same key: the highest wins. */
  readonly sequence: number;
  /** Null for a deletion. */
  readonly value: Buffer | null;
}

const FOOTER_BYTES = 48;
const LOG_BLOCK_BYTES = 32_768;
const LOG_HEADER_BYTES = 7;
const FRAGMENT = { whole: 1, first: 2, last: 4 };

const CRC32C = Uint32Array.from({ length: 256 }, (_, crc) => {
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0x82f63b78 : 0);
  return crc;
});

/** LevelDB stores a CRC-32C that is rotated and offset. */
function checksumOf(bytes: Buffer): number {
  const crc = ~bytes.reduce((sum, byte) => CRC32C[(sum ^ byte) & 0xff]! ^ (sum >>> 8), -1);
  return (((crc >>> 15) | (crc << 17)) + 0xa282ead8) >>> 0;
}

class Cursor {
  rest: Buffer;

  constructor(bytes: Buffer) {
    this.rest = bytes;
  }

  take(length: number): Buffer {
    const taken = this.rest.subarray(0, length);
    this.rest = this.rest.subarray(length);
    return taken;
  }

  integer(bytes: number): number {
    return this.take(bytes).readUIntLE(0, bytes);
  }

  varint(): number {
    const byte = this.integer(1);
    return byte < 128 ? byte : byte - 128 + 128 * this.varint();
  }
}

function unpackSnappy(input: Cursor): Buffer {
  const output = Buffer.alloc(input.varint());
  for (let at = 0; input.rest.length > 0;) {
    const tag = input.integer(1);
    const kind = tag & 3;
    const size = tag >> 2;
    if (kind === 0) {
      at += input.take(1 + (size < 60 ? size : input.integer(size - 59))).copy(output, at);
      continue;
    }
    const length = kind === 1 ? 4 + (size & 7) : 1 + size;
    const distance = kind === 1 ? 256 * (size >> 3) + input.integer(1) : input.integer(kind === 2 ? 2 : 4);
    for (const end = at + length; at < end; at++) output[at] = output[at - distance]!;
  }
  return output;
}

/** @param handles positions and sizes of blocks, of which the first `skip` are passed over
 *  @returns undefined if the block is damaged */
function blockAt(table: Buffer, handles: Buffer, { skip } = { skip: 0 }): Buffer | undefined {
  try {
    const cursor = new Cursor(handles);
    for (let i = 0; i < 2 * skip; i++) cursor.varint();
    const start = cursor.varint();
    const end = start + cursor.varint();
    if (table.readUInt32LE(end + 1) !== checksumOf(table.subarray(start, end + 1))) return undefined;
    return table[end] ? unpackSnappy(new Cursor(table.subarray(start, end))) : table.subarray(start, end);
  } catch {
    return undefined;
  }
}

function* entriesOf(block: Buffer): Generator<[key: Buffer, value: Buffer]> {
  const restartPoints = block.readUInt32LE(block.length - 4);
  const input = new Cursor(block.subarray(0, -4 * (restartPoints + 1)));
  for (let key = Buffer.alloc(0); input.rest.length > 0;) {
    const sharedBytes = input.varint();
    const ownBytes = input.varint();
    const valueBytes = input.varint();
    key = Buffer.concat([key.subarray(0, sharedBytes), input.take(ownBytes)]);
    yield [key, input.take(valueBytes)];
  }
}

/** A table's data blocks, with undefined for each damaged part. */
export function blocksOfTable(table: Buffer): (Buffer | undefined)[] {
  // The footer has the handle of the metaindex block first, and then that of the index block.
  const index = blockAt(table, table.subarray(-FOOTER_BYTES), { skip: 1 });
  return index ? Array.from(entriesOf(index), ([, handle]) => blockAt(table, handle)) : [undefined];
}

export function* rowsOfTable(table: Buffer): Generator<Row> {
  for (const block of blocksOfTable(table))
    for (const [key, value] of block ? entriesOf(block) : []) {
      // A key ends with one byte that is 0 for a deletion, and seven for the sequence number.
      const end = key.length - 8;
      yield { key: key.toString('utf8', 0, end), sequence: key.readUIntLE(end + 1, 6), value: key[end] ? value : null };
    }
}

function* rowsOfBatch(input: Cursor): Generator<Row> {
  for (let sequence = input.take(12).readUIntLE(0, 6); input.rest.length > 0; sequence++) {
    const hasValue = input.integer(1) !== 0;
    yield { key: input.take(input.varint()).toString(), sequence, value: hasValue ? input.take(input.varint()) : null };
  }
}

export function* rowsOfLog(log: Buffer): Generator<Row> {
  let fragments: Buffer[] | undefined;
  for (let start = 0; start < log.length; start += LOG_BLOCK_BYTES) {
    const input = new Cursor(log.subarray(start, start + LOG_BLOCK_BYTES));
    while (input.rest.length >= LOG_HEADER_BYTES) {
      const checksum = input.integer(4);
      const record = input.take(input.integer(2) + 1);
      const kind = record[0];
      if (checksum !== checksumOf(record)) fragments = undefined;
      else if (kind === FRAGMENT.whole || kind === FRAGMENT.first) fragments = [];
      fragments?.push(record.subarray(1));
      if (fragments && (kind === FRAGMENT.whole || kind === FRAGMENT.last))
        yield* rowsOfBatch(new Cursor(Buffer.concat(fragments)));
    }
  }
}
