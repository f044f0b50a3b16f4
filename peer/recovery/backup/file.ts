// The container of a backup: gzipped JSON Lines, with a header first and a line that counts the records last.
// The writer checks each line as the reader does, so it can't finish a file that the reader would refuse.
import { pipeline, Readable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { formatBytes } from '../../../lib/text/bytes-text.ts';
import { codeOf, messageOf, PeerError } from '../../../lib/errors.ts';
import { JsonLimits, type JsonLine, jsonLines } from '../../../lib/text/json-limits.ts';
import { BACKUP_BYTES_MAX, BACKUP_LINE_CHARACTERS_MAX, BACKUP_SERIES_MAX } from '../../../lib/limits.ts';
import * as codec from '../../../lib/records/codecs.ts';
import type { WallClock } from '../../../lib/time.ts';
import { blocksOf } from '../../../storage/gate/fs.ts';
import { defineLine, tagField } from '../../user-data/base/backup-line.ts';
import { profileNamed } from '../../user-data/base/profile.ts';
import { type BackupRecord, parseRecord } from './records.ts';

const FORMAT = 'spotify-peer-backup';
/** New types of records and new fields don't change the version, because readers ignore them. */
const VERSION = 1;
const PIECE_BYTES = 65_536;
const GZIP_START = 0x1f;

/** A backup's path, or its contents. */
export type BackupFile = string | Buffer;

/** A series is the backups that one database writes to a backup disk, in one network. Its name is the hash of the
 *  network's key, and the id of the database. */
export const SERIES_NAME = /^[0-9a-f]{8}-[0-9a-f]{8}$/;

const ACCOUNT = codec.object({
  name: codec.checked((wire) => profileNamed(tagField.decode(wire)).name),
  /** Any other rank is read as the lower one. */
  rank: codec.checked((wire): 'member' | 'owner' => (wire === 'owner' ? wire : 'member')),
});

/** What a backup disk records about a private network, so that it can be set up again. */
const PRIVATE_HOUSE = codec.object({ accounts: codec.list(ACCOUNT) });

const integerField = codec.checked((wire) =>
  Number.isSafeInteger(wire) ? Number(wire) : codec.check.fail('a number'),
);

/** A backup's place among the others on a backup disk. */
const SERIES = codec.object({
  name: codec.text(Infinity),
  /** The series whose latest backup has the highest rank is restored. */
  rank: integerField,
  /** For each series, the number of the latest backup whose data this one includes. */
  includes: codec.checked((wire) => {
    const numbers = Object.values(Object(wire));
    const isValid = wire && numbers.length <= BACKUP_SERIES_MAX && numbers.every(Number.isSafeInteger);
    return isValid ? (wire as Readonly<Record<string, number>>) : codec.check.fail('the included series');
  }),
});

export type PrivateHouse = Readonly<codec.Decoded<typeof PRIVATE_HOUSE>>;
export type Series = Readonly<codec.Decoded<typeof SERIES>>;

const privateHouseField = codec.checked((wire): PrivateHouse | undefined => {
  try {
    return wire === undefined ? undefined : PRIVATE_HOUSE.decode(wire);
  } catch (cause) {
    throw refused("this backup's list of people is invalid", cause);
  }
});

/** The first line. It is the only one without a `type`. */
const HEADER_LINE = codec.object({
  format: codec.oneOf([FORMAT]),
  version: codec.oneOf([VERSION]),
  createdAtMs: codec.checked((wire): WallClock => Math.max(0, integerField.decode(wire))),
  /** Whether it has only one person's data. It is left out otherwise. */
  personal: { encode: (isPersonal: boolean) => isPersonal || undefined, decode: (wire) => Boolean(wire) },
  privateHouse: privateHouseField,
  /** An invalid series counts as none, because the data can be restored without it. */
  series: codec.checked(codec.lenient(SERIES).decode),
});

/** The last line. Any value but the true number of records means that the file is damaged. */
const END_LINE = defineLine('end', { records: codec.unchecked });

export type Header = {
  readonly type: 'header';
  readonly createdAtMs: WallClock;
  readonly isPersonal: boolean;
  readonly privateHouse?: PrivateHouse | undefined;
  readonly series?: Series | undefined;
};

/** Stands for a record whose type a later version has added. */
type Unknown = { readonly type: 'unknown' };

const refused = (why: string, cause?: unknown): PeerError =>
  new PeerError('BAD_FILE', `${why}, so nothing was restored`, { cause, reason: 'badBackup' });

function checkSize(bytes: number): void {
  if (bytes > BACKUP_BYTES_MAX)
    throw new PeerError('TOO_LARGE', `a backup can't be larger than ${formatBytes(BACKUP_BYTES_MAX)} when unpacked`);
}

/** Serialises a record, and checks that the reader would accept it. */
function lineOf(record: BackupRecord): string {
  const line = JSON.stringify(record);
  try {
    new JsonLimits({ charactersMax: BACKUP_LINE_CHARACTERS_MAX }).check(line);
    parseRecord(record);
  } catch (cause) {
    const what = record.type === 'playlist' ? `the playlist "${record.name}"` : `a record of the type ${record.type}`;
    throw new PeerError('BAD_FILE', `${what} could not be restored from a backup (${messageOf(cause)})`, { cause });
  }
  return `${line}\n`;
}

/** The stream fails with a PeerError, BAD_FILE or TOO_LARGE, if the result could not be restored. */
export function encodeBackup(
  records: AsyncIterable<BackupRecord>,
  createdAtMs: WallClock,
  { isPersonal = false, privateHouse, series }: Partial<Pick<Header, 'isPersonal' | 'privateHouse' | 'series'>> = {},
): Readable {
  let bytes = 0;
  const counted = (text: string): Buffer => {
    const piece = Buffer.from(text);
    checkSize((bytes += piece.byteLength));
    return piece;
  };

  async function* pieces(): AsyncGenerator<Buffer> {
    const header = HEADER_LINE.encode({
      format: FORMAT,
      version: VERSION,
      createdAtMs,
      personal: isPersonal,
      privateHouse,
      series,
    });
    let text = `${JSON.stringify(header)}\n`;
    let count = 0;
    for await (const record of records) {
      text += lineOf(record);
      count += 1;
      if (text.length < PIECE_BYTES) continue;
      yield counted(text);
      text = '';
    }

    const end: codec.Decoded<typeof END_LINE> = { type: 'end', records: count };
    yield counted(`${text}${JSON.stringify(end)}\n`);
  }

  // A failure also destroys the returned stream, so the callback has nothing to do.
  return pipeline(Readable.from(pieces(), { highWaterMark: 1 }), createGzip(), () => {});
}

async function* bytesOf(file: BackupFile): AsyncGenerator<Buffer> {
  if (typeof file === 'string') {
    // Streams read ahead, so they need a copy of each block.
    for await (const block of blocksOf(file)) yield* bytesOf(Buffer.from(block));
    return;
  }
  for (let at = 0; at < file.byteLength; at += PIECE_BYTES) {
    yield file.subarray(at, at + PIECE_BYTES);
    await setImmediate();
  }
}

/** Unpacks the file if it is gzipped. A browser or a file manager may have unpacked it already. */
async function unpacked(file: BackupFile): Promise<AsyncIterable<Buffer>> {
  // This loop only peeks at the first byte.
  for await (const [first] of bytesOf(file)) {
    if (first !== GZIP_START) break;
    const packed = Readable.from(bytesOf(file), { highWaterMark: 1 });
    return pipeline(packed, createGunzip({ chunkSize: PIECE_BYTES }), () => {});
  }
  return bytesOf(file);
}

async function* textOf(file: BackupFile): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let bytes = 0;
  for await (const piece of await unpacked(file)) {
    checkSize((bytes += piece.byteLength));
    yield decoder.decode(piece, { stream: true });
  }
}

async function* linesOf(file: BackupFile): AsyncGenerator<JsonLine> {
  try {
    yield* jsonLines(textOf(file), BACKUP_LINE_CHARACTERS_MAX);
  } catch (cause) {
    if (cause instanceof PeerError) throw refused(`this file is not a valid backup (${cause.message})`, cause);
    if (codeOf(cause)?.startsWith('Z_')) throw refused('this backup is incomplete or damaged', cause);
    throw refused(`this file can't be read (${messageOf(cause)})`, cause);
  }
}

function parseJson(line: string): Readonly<Record<string, unknown>> | undefined {
  try {
    return JSON.parse(line) ?? undefined;
  } catch {
    return undefined;
  }
}

function parseHeader(line: string): Header {
  const json = parseJson(line) ?? {};
  // These come first, because the other fields may mean something else in another format or version.
  const isBackup = json['format'] === FORMAT && Number.isSafeInteger(json['createdAtMs']);
  if (!isBackup) throw refused('this file is not a spotify-peer backup');
  if (json['version'] !== VERSION) throw refused('this backup needs a newer version of spotify-peer');
  const { createdAtMs, personal, privateHouse, series } = HEADER_LINE.decode(json);
  return {
    type: 'header',
    createdAtMs,
    isPersonal: personal,
    ...(privateHouse && { privateHouse }),
    ...(series && { series }),
  };
}

/** Yields the header, then the records. Only the end shows that a file is complete, so read it once before acting on it.
 *  @throws PeerError BAD_FILE */
export async function* decodeBackup(file: BackupFile): AsyncGenerator<Header | BackupRecord | Unknown> {
  let hasHeader = false;
  let count = 0;
  let isComplete = false;

  for await (const { number, text: line } of linesOf(file)) {
    if (!hasHeader) {
      hasHeader = true;
      yield parseHeader(line);
      continue;
    }

    const json = parseJson(line);
    if (json === undefined || isComplete) throw refused(`this backup is incomplete or damaged (line ${number})`);
    if (json['type'] === 'end') {
      isComplete = true;
      if (END_LINE.decode(json).records !== count) throw refused('this backup is incomplete or damaged');
      continue;
    }

    count += 1;
    yield parseLine(json, number) ?? { type: 'unknown' };
  }

  if (!hasHeader) throw refused('this file is empty');
  if (!isComplete) throw refused('this backup is incomplete or damaged');
}

/** Reads only the first line, however large the file is. @throws PeerError BAD_FILE */
export async function checkHeader(file: BackupFile): Promise<Header> {
  const records = decodeBackup(file);
  const { value: header } = await records.next();
  await records.return(undefined);
  return header as Header;
}

function parseLine(json: unknown, number: number): BackupRecord | undefined {
  try {
    return parseRecord(json);
  } catch (cause) {
    throw refused(`line ${number} of this backup is invalid (${messageOf(cause)})`, cause);
  }
}
