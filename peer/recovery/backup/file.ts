// The container of a backup: gzipped JSON Lines, with a header first and a line that counts the records last.
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { setImmediate } from 'node:timers/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { messageOf, PeerError } from '../../../lib/errors.ts';
import { BACKUP_LINE_BYTES_MAX, BACKUP_TEXT_BYTES_MAX } from '../../../lib/limits.ts';
import type { WallClock } from '../../../lib/time.ts';
import { type BackupRecord, parseRecord } from './records.ts';

const FORMAT = 'spotify-peer-backup';
/** New types of records and new fields don't change the version, because readers ignore them. */
const VERSION = 1;
const PIECE_BYTES = 65_536;
const NEWLINE = 0x0a;

export type Header = { readonly type: 'header'; readonly createdAtMs: WallClock };

const refused = (why: string, cause?: unknown): PeerError =>
  new PeerError('BAD_FILE', `${why}, so nothing was restored`, { cause });

export async function encodeBackup(records: AsyncIterable<BackupRecord>, createdAtMs: WallClock): Promise<Buffer> {
  async function* pieces(): AsyncGenerator<string> {
    let text = `${JSON.stringify({ format: FORMAT, version: VERSION, createdAtMs })}\n`;
    let count = 0;
    for await (const record of records) {
      text += `${JSON.stringify(record)}\n`;
      count += 1;
      if (text.length < PIECE_BYTES) continue;
      yield text;
      text = '';
    }
    yield `${text}${JSON.stringify({ type: 'end', records: count })}\n`;
  }
  return pipeline(pieces, createGzip(), buffer);
}

/** Browsers and file managers may have unpacked the file. */
async function* textOf(file: Buffer): AsyncGenerator<Buffer> {
  if (file[0] === 0x1f && file[1] === 0x8b) {
    try {
      yield* Readable.from([file]).pipe(createGunzip({ chunkSize: PIECE_BYTES }));
    } catch (cause) {
      throw refused('this backup is incomplete or damaged', cause);
    }
    return;
  }
  for (let at = 0; at < file.byteLength; at += PIECE_BYTES) {
    yield file.subarray(at, at + PIECE_BYTES);
    await setImmediate();
  }
}

async function* linesOf(file: Buffer): AsyncGenerator<string> {
  let [parts, lineBytes, totalBytes] = [[] as Buffer[], 0, 0];
  for await (const piece of textOf(file)) {
    let start = 0;
    for (let end = piece.indexOf(NEWLINE); end >= 0; end = piece.indexOf(NEWLINE, start)) {
      yield Buffer.concat([...parts, piece.subarray(start, end)]).toString();
      [parts, lineBytes, start] = [[], 0, end + 1];
    }
    parts.push(piece.subarray(start));
    lineBytes += piece.byteLength - start;
    totalBytes += piece.byteLength;
    if (lineBytes > BACKUP_LINE_BYTES_MAX || totalBytes > BACKUP_TEXT_BYTES_MAX)
      throw refused('this file is too large for a backup');
  }
  yield Buffer.concat(parts).toString();
}

function parseJson(line: string): Readonly<Record<string, unknown>> | undefined {
  try {
    return JSON.parse(line) ?? undefined;
  } catch {
    return undefined;
  }
}

function parseHeader(line: string): Header {
  const { format, version, createdAtMs } = parseJson(line) ?? {};
  if (format !== FORMAT || !Number.isSafeInteger(createdAtMs)) throw refused('this file is not a spotify-peer backup');
  if (version !== VERSION) throw refused('this backup needs a newer version of spotify-peer');
  return { type: 'header', createdAtMs: Math.max(0, createdAtMs as number) };
}

/** Yields the header, then the records. Only the end shows that a file is complete, so read it once before acting on it.
 *  @throws PeerError BAD_FILE */
export async function* decodeBackup(file: Buffer): AsyncGenerator<Header | BackupRecord> {
  let [number, count, isComplete] = [0, -1, false];
  for await (const text of linesOf(file)) {
    // Trimming also removes the byte order mark and carriage returns that editors add.
    const line = text.trim();
    number += 1;
    if (line === '') continue;
    if (count < 0) {
      count = 0;
      yield parseHeader(line);
      continue;
    }
    const json = parseJson(line);
    if (json === undefined || isComplete) throw refused(`this backup is incomplete or damaged (line ${number})`);
    if (json['type'] === 'end') {
      isComplete = true;
      if (json['records'] !== count) throw refused('this backup is incomplete or damaged');
      continue;
    }
    count += 1;
    const record = parseLine(json, number);
    if (record) yield record;
  }
  if (!isComplete) throw refused(count < 0 ? 'this file is empty' : 'this backup is incomplete or damaged');
}

function parseLine(json: unknown, number: number): BackupRecord | undefined {
  try {
    return parseRecord(json);
  } catch (cause) {
    throw refused(`line ${number} of this backup is invalid (${messageOf(cause)})`, cause);
  }
}
