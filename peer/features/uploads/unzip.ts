// Unpacks an uploaded ZIP as a stream. Every entry becomes a plain file, even if it is marked as a link.
import { dirname, join } from 'node:path';
import yauzl, { type ZipFile } from 'yauzl';
import {
  UPLOAD_FILE_BYTES_MAX,
  UPLOAD_FILES_MAX,
  UPLOAD_PATH_CHARACTERS_MAX,
  UPLOAD_ZIP_RATIO_MAX,
} from '../../../lib/api/upload-limits.ts';
import { PeerError, syscallOf } from '../../../lib/errors.ts';
import { mkdir, open, rm, writeFile } from '../../../storage/gate/fs.ts';
import { bytesOf, compressionProblemOf, namedEntriesOf } from '../imports/readers/zip.ts';
import { isSystemFile, stagedPaths } from './names.ts';
import { ZipReader } from './zip-reader.ts';

/** A small archive may expand by any factor, as silence does. */
const HARMLESS_BYTES = 16 * 2 ** 20;
/** The offset of the compression method in the header before each entry. */
const METHOD_AT = 8;

export interface StagedFile {
  /** The path that the uploader sent. */
  readonly path: string;
  /** On this disk. */
  readonly staged: string;
  /** On the uploader's device. */
  readonly modifiedMs?: number | undefined;
}

export interface UnzipOptions {
  readonly to: string;
  readonly filesMax: number;
  /** Throws if there is no room for the archive's contents. */
  readonly reserve: (sizes: { readonly packed: number; readonly unpacked: number }) => Promise<void>;
  readonly signal: AbortSignal;
}

export const isArchive = ({ path }: StagedFile): boolean => /\.zip$/i.test(path) && !isSystemFile(path);

function checkCompression({ path }: StagedFile, method: number): void {
  const problem = compressionProblemOf(method);
  if (problem) throw new PeerError('BAD_ZIP', `${path} ${problem}; unpack it and upload the files`);
}

/** Refuses an archive by its first entry, before gigabytes are sent in vain. @throws PeerError BAD_ZIP */
export function checkArchiveStart(archive: StagedFile, start: Uint8Array): void {
  const header = Buffer.from(start.subarray(0, METHOD_AT + 2));
  if (header.length < METHOD_AT + 2 || header.toString('latin1', 0, 4) !== 'PK\x03\x04') return;
  // Encryption may replace the method, and has its own message.
  const isEncrypted = header.readUInt16LE(METHOD_AT - 2) & 1;
  if (!isEncrypted) checkCompression(archive, header.readUInt16LE(METHOD_AT));
}

async function* untilAborted(pieces: AsyncIterable<Buffer>, signal: AbortSignal): AsyncGenerator<Buffer> {
  for await (const piece of pieces) {
    signal.throwIfAborted();
    yield piece;
  }
}

/** @throws PeerError BAD_ZIP, ZIP_TOO_LARGE, and the errors of the disk */
export async function unzip(
  archive: StagedFile,
  { to, filesMax, reserve, signal }: UnzipOptions,
): Promise<StagedFile[]> {
  const tooLarge = (why: string): PeerError =>
    new PeerError('ZIP_TOO_LARGE', `${archive.path} ${why}; unpack it and upload the music in it`);

  const file = await open(archive.staged);
  let zip: ZipFile | undefined;
  try {
    zip = await yauzl.fromRandomAccessReaderPromise(new ZipReader(file), (await file.stat()).size, {
      autoClose: false,
      decodeStrings: false,
    });

    // Folders and system files are entries too.
    if (zip.entryCount > 4 * UPLOAD_FILES_MAX) throw tooLarge('has too many files');
    const entries = (await namedEntriesOf(zip))
      .map(({ path, entry }) => ({ path: path.slice(-UPLOAD_PATH_CHARACTERS_MAX), entry }))
      .filter(({ path }) => !path.endsWith('/') && !isSystemFile(path));
    if (entries.length > filesMax) throw tooLarge('has too many files');

    if (entries.some(({ entry }) => entry.isEncrypted()))
      throw new PeerError('BAD_ZIP', `${archive.path} is protected by a password; unpack it and upload the files`);
    for (const { entry } of entries) checkCompression(archive, entry.compressionMethod);

    // The declared sizes can be trusted, because yauzl stops an entry that grows beyond its size.
    const sizes = entries.map(({ entry }) => entry.uncompressedSize);
    const unpacked = sizes.reduce((sum, bytes) => sum + bytes, 0);
    if (unpacked > Math.max(HARMLESS_BYTES, zip.fileSize * UPLOAD_ZIP_RATIO_MAX)) throw tooLarge('expands too far');
    if (sizes.some((bytes) => bytes > UPLOAD_FILE_BYTES_MAX)) throw tooLarge('has a file of more than 4 GB');

    await rm(to, { recursive: true, force: true });
    await reserve({ packed: zip.fileSize, unpacked });
    await mkdir(to);
    const paths = stagedPaths(entries.map(({ path }) => path)).map((path) => join(to, path));
    for (const folder of new Set(paths.map(dirname))) await mkdir(folder);

    const files: StagedFile[] = [];
    for (const [i, { path, entry }] of entries.entries()) {
      const staged = paths[i] as string;
      await writeFile(staged, untilAborted(bytesOf(zip, entry), signal), { flag: 'wx' });
      files.push({ path: `${archive.path}/${path}`, staged });
    }
    return files;
  } catch (cause) {
    if (cause instanceof PeerError || syscallOf(cause)) throw cause;
    throw new PeerError('BAD_ZIP', `cannot unpack ${archive.path}; download it again, or unpack it yourself`, {
      cause,
    });
  } finally {
    zip?.close();
    await file.close();
  }
}
