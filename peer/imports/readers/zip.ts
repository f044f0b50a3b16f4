// Lists the files of a ZIP archive that may be exports. Nothing is unpacked to the disk.
import { open } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import yauzl, { type Entry, type ZipFile } from 'yauzl';
import { PeerError } from '../../../lib/errors.ts';
import {
  IMPORT_ITEM_CHARACTERS_MAX,
  IMPORT_UNPACKED_BYTES_MAX,
  IMPORT_ZIP_FILES_MAX,
  IMPORT_ZIP_RATIO_MAX,
} from '../../../lib/limits.ts';
import { tidy } from '../../../lib/music/playlist-syntax.ts';
import type { ExportFile } from './records.ts';
import { errorInFile, type Source } from './source.ts';

const TEXT_FILE = /\.(?:json|jsonl|ndjson|csv|tsv|txt|log|xml|m3u8?|pls|xspf|wpl|zpl)$/i;

export async function isZip(path: string): Promise<boolean> {
  const file = await open(path);
  try {
    const { buffer } = await file.read(Buffer.alloc(4), 0, 4, 0);
    return buffer.toString('latin1') === 'PK\x03\x04';
  } finally {
    await file.close();
  }
}

/** The announced sizes can be trusted, because yauzl stops a file that grows beyond its size. */
async function entriesOf(zip: ZipFile): Promise<Entry[]> {
  if (zip.entryCount > IMPORT_ZIP_FILES_MAX)
    throw new PeerError('TOO_LARGE', `it has more than ${IMPORT_ZIP_FILES_MAX.toLocaleString('en')} files`);
  const entries: Entry[] = [];
  for await (const entry of zip.eachEntry())
    if (TEXT_FILE.test(entry.fileName) && entry.fileName.split('/')[0] !== '__MACOSX') entries.push(entry);
  if (entries.some((entry) => entry.isEncrypted()))
    throw new PeerError('UNSUPPORTED', 'it is protected by a password; unpack it and import the files');
  const bytes = entries.reduce((sum, entry) => sum + entry.uncompressedSize, 0);
  const plausibleBytes = Math.max(IMPORT_ITEM_CHARACTERS_MAX, zip.fileSize * IMPORT_ZIP_RATIO_MAX);
  if (bytes > Math.min(plausibleBytes, IMPORT_UNPACKED_BYTES_MAX))
    throw new PeerError('TOO_LARGE', 'it is too large when unpacked; unpack it and import the files you need');
  // ListenBrainz's feedback has to be known before the listens that name its songs.
  const rank = (entry: Entry): number => (/feedback/i.test(entry.fileName) ? 0 : 1);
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
    const zip = (opened = await yauzl.openPromise(path, { autoClose: false }));
    for (const entry of await entriesOf(zip))
      yield { name: tidy(entry.fileName.split('/').at(-1) as string), bytes: () => bytesOf(zip, entry) };
  } catch (error) {
    throw errorInFile(name, error);
  } finally {
    opened?.close();
  }
}
