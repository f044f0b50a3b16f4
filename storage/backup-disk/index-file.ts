// Reads and writes the two copies of a backup's index. Each is a journal with one line for each change:
//
//     <CRC-32 of the rest> <number of the change> <key> <entry as JSON, or null for a removal>
//
// The copies are merged line by line, so an entry is only lost if it is damaged in both.
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { BACKUP_INDEX_BYTES_MAX } from '../../lib/limits.ts';
import { ignoreUnlessAway, readFromDisk } from '../disks/away.ts';
import { appendToFile, saveFile, syncFolder } from '../files/durable.ts';
import { blocksOf, lstat } from '../gate/fs.ts';
import { type IndexedExtra, type IndexEntry, parseEntry } from './entry.ts';
import { FILE_MODE, OURS } from './layout.ts';

const HEAD = /^([0-9a-f]{8}) (\d{1,15}) (\w{1,32}) /;
const HEAD_BYTES_MAX = 64;
const CHECKSUM_BYTES = 9;
const NEWLINE = 0x0a;
const BLANKS = Buffer.from(' \t\r');
/** Each line that isn't valid counts as this many extra bytes of junk, because a short line takes as long to read as
 *  that many bytes of a long one. */
const LINE_COST_BYTES = 128;
const LINES_PER_WRITE = 512;

/** `index` lists the songs and their sidecars. */
type IndexName = 'index' | 'extras';

const copiesOf = (root: string, name: IndexName): string[] =>
  [1, 2].map((copy) => join(root, OURS, `${name}-${copy}.txt`));

export type IndexChange = readonly [key: string, entry: IndexEntry | null];

/** Skips empty lines, cuts overlong ones short, and gives up after too much junk. @returns whether all were valid */
async function eachLine(path: string, take: (line: Buffer) => boolean): Promise<boolean> {
  const stats = await lstat(path);
  if (!stats.isFile() || stats.size > BACKUP_INDEX_BYTES_MAX.file) return false;

  let isIntact = true;
  let junkBytes = 0;

  // An editor or a file transfer may have changed the line endings.
  const visitTrimmed = (line: Buffer): void => {
    const end = line.findLastIndex((byte) => !BLANKS.includes(byte)) + 1;
    const isValid = end > 0 && take(line.subarray(0, end));
    isIntact &&= isValid || end === 0;
    // A valid line also makes up for the line breaks and the empty line around it.
    junkBytes += isValid ? -(end + 2 * LINE_COST_BYTES) : LINE_COST_BYTES;
  };

  let rest = Buffer.alloc(0);
  for await (const block of blocksOf(path)) {
    junkBytes += block.byteLength;
    if (junkBytes > BACKUP_INDEX_BYTES_MAX.junk) return false;
    rest = Buffer.concat([rest.byteLength > BACKUP_INDEX_BYTES_MAX.line ? rest.subarray(0, 1) : rest, block]);
    for (let end = rest.indexOf(NEWLINE); end >= 0; end = rest.indexOf(NEWLINE)) {
      visitTrimmed(rest.subarray(0, end));
      rest = rest.subarray(end + 1);
    }
  }

  visitTrimmed(rest);
  return isIntact;
}

/** A text that changes whenever the index does. */
export async function indexStamp(root: string): Promise<string> {
  const copies = await Promise.all(copiesOf(root, 'index').map((path) => lstat(path).catch(ignoreUnlessAway)));
  return copies.map((stats) => `${stats?.size} ${stats?.mtimeMs}`).join();
}

function entryIn(json: string): IndexEntry | undefined {
  try {
    return parseEntry(JSON.parse(json));
  } catch {
    return undefined;
  }
}

export class IndexFile {
  /** Whether `read` found both copies missing, empty or damaged. */
  isLost = true;
  readonly #paths: readonly string[];
  #lastNumber = 0;
  #lines = 0;
  #isDamaged = false;

  constructor(root: string, name: IndexName = 'index') {
    this.#paths = copiesOf(root, name);
  }

  /** Empty if the backup has no index. @throws DiskAway */
  async read(): Promise<IndexEntry[]> {
    const latest = new Map<string, { number: number; entry: IndexEntry | undefined }>();
    const lengths = new Set<number>();

    const take = (line: Buffer): boolean => {
      const [head = '', checksum = '', digits, key = ''] = HEAD.exec(line.toString('latin1', 0, HEAD_BYTES_MAX)) ?? [];
      if (Number.parseInt(checksum, 16) !== crc32(line.subarray(CHECKSUM_BYTES))) return false;
      const number = Number(digits);
      this.#lines += 1;
      this.#lastNumber = Math.max(this.#lastNumber, number);
      if (number > (latest.get(key)?.number ?? 0))
        latest.set(key, { number, entry: entryIn(line.toString('utf8', head.length)) });
      return true;
    };

    for (const path of this.#paths) {
      this.#lines = 0;
      const isIntact = await readFromDisk(path, () => eachLine(path, take)).catch(ignoreUnlessAway);
      this.#isDamaged ||= isIntact === false;
      if (isIntact && this.#lines > 0) this.isLost = false;
      lengths.add(this.#lines);
    }

    this.#isDamaged ||= lengths.size > 1;
    return [...latest].flatMap(([key, { entry }]) => (entry?.key === key ? entry : []));
  }

  /** Resolves when both copies have the changes on the disk. */
  async append(changes: readonly IndexChange[]): Promise<void> {
    if (changes.length === 0) return;

    // The leading line break ends any half-written line that a power cut has left.
    const text = `\n${this.#textOf(changes)}`;
    for (const path of this.#paths) {
      await appendToFile(path, text);
      if (this.#lines === 0) await syncFolder(dirname(path));
    }
    this.#lines += changes.length;
  }

  /** Writes both copies again if one is damaged, or if most of their lines are outdated. */
  async compact(entries: ReadonlyMap<string, IndexEntry>): Promise<void> {
    if (!this.#isDamaged && this.#lines <= 1.5 * entries.size + LINES_PER_WRITE) return;
    for (const path of this.#paths) await saveFile(path, this.#blocksOf([...entries]), { mode: FILE_MODE });
    this.#lines = entries.size;
    this.#isDamaged = false;
  }

  *#blocksOf(changes: readonly IndexChange[]): Generator<string> {
    for (let at = 0; at < changes.length; at += LINES_PER_WRITE)
      yield this.#textOf(changes.slice(at, at + LINES_PER_WRITE), this.#lastNumber);
  }

  #textOf(changes: readonly IndexChange[], number?: number): string {
    const lines = changes.map(([key, entry]) => `${number ?? ++this.#lastNumber} ${key} ${JSON.stringify(entry)}`);
    return lines.map((line) => `${crc32(line).toString(16).padStart(8, '0')} ${line}\n`).join('');
  }
}

/** Reads the index of the extras. Release 0.10 doesn't know it, and may have listed one of its files as a cover.
 *  @param listed the entries of the main index, which win @throws DiskAway */
export async function readExtras(file: IndexFile, listed: readonly IndexEntry[]): Promise<IndexedExtra[]> {
  const extras = (await file.read()).filter((entry) => entry.kind === 'extra');
  const taken = new Set(extras.length > 0 ? listed.map(({ path }) => path) : []);
  return extras.filter(({ path }) => !taken.has(path));
}
