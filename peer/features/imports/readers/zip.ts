// Lists the files of a ZIP archive that may be exports. Nothing is unpacked to the disk.
import { open } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import yauzl, { type Entry, type ZipFile } from 'yauzl';
import { PeerError } from '../../../../lib/errors.ts';
import {
  IMPORT_ITEM_CHARACTERS_MAX,
  IMPORT_UNPACKED_BYTES_MAX,
  IMPORT_ZIP_FILES_MAX,
  IMPORT_ZIP_RATIO_MAX,
} from '../../../../lib/limits.ts';
import { tidy } from '../../../../lib/music/playlist-syntax.ts';
import { readZipPaths } from '../../../../lib/text/decode.ts';
import type { ExportFile } from './records.ts';
import { errorInFile, type Source } from './source.ts';

const TEXT_FILE = /\.(?:json|jsonl|ndjson|csv|tsv|txt|log|xml|m3u8?|pls|xspf|wpl|zpl)$/i;
const UTF8_FLAG = 0x800;
const METHODS = { stored: 0, deflate: 8, deflate64: 9 };

export async function isZip(path: string): Promise<boolean> {
  await using file = await open(path);
  const { buffer } = await file.read(Buffer.alloc(4), 0, 4, 0);
  return buffer.toString('latin1') === 'PK\x03\x04';
}

export interface NamedEntry {
  /** With slashes, and otherwise unchecked. */
  readonly path: string;
  readonly entry: Entry;
}

/** The path from Info-ZIP's extra field, or from an entry with the UTF-8 flag. */
function declaredPathOf({ generalPurposeBitFlag, fileNameRaw, extraFields }: Entry): string | undefined {
  const path = yauzl.getFileNameLowLevel(UTF8_FLAG, fileNameRaw, extraFields, true);
  return generalPurposeBitFlag & UTF8_FLAG || path !== String(fileNameRaw) ? path : undefined;
}

/** @param zip opened without `decodeStrings`, because yauzl takes every undeclared encoding for code page 437 */
export async function namedEntriesOf(zip: ZipFile): Promise<NamedEntry[]> {
  const entries: Entry[] = [];
  for await (const entry of zip.eachEntry()) entries.push(entry);

  const undeclared = entries.filter((entry) => declaredPathOf(entry) === undefined);
  const detected = readZipPaths(undeclared.map(({ fileNameRaw }) => fileNameRaw)).values();
  return entries.map((entry) => {
    const path = declaredPathOf(entry) ?? (detected.next().value as string);
    return { path: path.replaceAll('\\', '/'), entry };
  });
}

/** Says why yauzl can't unpack this method, in words that follow the archive's name; undefined if it can. Windows
 *  Explorer uses Deflate64 above 2 GB. */
export function compressionProblemOf(method: number): string | undefined {
  if (method === METHODS.stored || method === METHODS.deflate) return undefined;
  return `uses ${method === METHODS.deflate64 ? 'Deflate64 compression' : 'a compression method'} that isn't supported`;
}

/** Lists the archive's text files, after checking that they can be unpacked within the limits. The announced sizes can
 *  be trusted, because yauzl stops a file that grows beyond its size. */
async function entriesOf(zip: ZipFile): Promise<NamedEntry[]> {
  if (zip.entryCount > IMPORT_ZIP_FILES_MAX)
    throw new PeerError('TOO_LARGE', `it has more than ${IMPORT_ZIP_FILES_MAX.toLocaleString('en')} files`);

  const entries = (await namedEntriesOf(zip)).filter(
    ({ path }) => TEXT_FILE.test(path) && path.split('/')[0] !== '__MACOSX',
  );

  if (entries.some(({ entry }) => entry.isEncrypted()))
    throw new PeerError('UNSUPPORTED', 'it is protected by a password; unpack it and import the files');
  const problem = entries.map(({ entry }) => compressionProblemOf(entry.compressionMethod)).find(Boolean);
  if (problem) throw new PeerError('BAD_FILE', `it ${problem}; unpack it and import the files`);

  const bytes = entries.reduce((sum, { entry }) => sum + entry.uncompressedSize, 0);
  const plausibleBytes = Math.max(IMPORT_ITEM_CHARACTERS_MAX, zip.fileSize * IMPORT_ZIP_RATIO_MAX);
  if (bytes > Math.min(plausibleBytes, IMPORT_UNPACKED_BYTES_MAX))
    throw new PeerError('TOO_LARGE', 'it is too large when unpacked; unpack it and import the files you need');

  // ListenBrainz's feedback has to be known before the listens that name its songs.
  const rank = ({ path }: NamedEntry): number => (/feedback/i.test(path) ? 0 : 1);
  return entries.sort((a, b) => rank(a) - rank(b));
}

export async function* bytesOf(zip: ZipFile, entry: Entry): AsyncGenerator<Buffer> {
  let checksum = 0;
  for await (const chunk of await zip.openReadStreamPromise(entry)) {
    checksum = crc32(chunk as Buffer, checksum);
    yield chunk as Buffer;
  }
  if (checksum !== entry.crc32) throw new Error('its checksum is wrong');
}

/** @throws PeerError BAD_FILE, TOO_LARGE, UNSUPPORTED */
export async function* filesInZip({ path, name }: ExportFile): AsyncGenerator<Source> {
  let opened: ZipFile | undefined;
  try {
    const zip = (opened = await yauzl.openPromise(path, { autoClose: false, decodeStrings: false }));
    for (const { path: inside, entry } of await entriesOf(zip))
      yield { name: tidy(inside.split('/').at(-1) as string), bytes: () => bytesOf(zip, entry) };
  } catch (error) {
    throw errorInFile(name, error);
  } finally {
    opened?.close();
  }
}
