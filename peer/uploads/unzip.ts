// Unpacks an uploaded ZIP as a stream. Every entry becomes a plain file, even if it is marked as a link.
import { isUtf8 } from 'node:buffer';
import { dirname, join } from 'node:path';
import yauzl, { type Entry, type ZipFile } from 'yauzl';
import {
  UPLOAD_FILE_BYTES_MAX,
  UPLOAD_FILES_MAX,
  UPLOAD_PATH_CHARACTERS_MAX,
  UPLOAD_ZIP_RATIO_MAX,
} from '../../lib/api/upload-limits.ts';
import { PeerError } from '../../lib/errors.ts';
import { mkdir, open, rm, writeFile } from '../../storage/gate/fs.ts';
import { bytesOf } from '../imports/readers/zip.ts';
import { isSystemFile, stagedPaths, withSlashes } from './names.ts';
import { ZipReader } from './zip-reader.ts';

/** A small archive may expand by any factor, as silence does. */
const HARMLESS_BYTES = 16 * 2 ** 20;
const UTF8_FLAG = 0x800;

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

/** macOS writes UTF-8 names without setting the flag for them. */
function nameOf({ fileNameRaw, extraFields }: Entry): string {
  const name = yauzl.getFileNameLowLevel(isUtf8(fileNameRaw) ? UTF8_FLAG : 0, fileNameRaw, extraFields, false);
  return withSlashes(name).slice(-UPLOAD_PATH_CHARACTERS_MAX);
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
    const entries: Entry[] = [];
    for await (const entry of zip.eachEntry())
      if (!nameOf(entry).endsWith('/') && !isSystemFile(nameOf(entry))) entries.push(entry);
    if (entries.length > filesMax) throw tooLarge('has too many files');
    if (entries.some((entry) => entry.isEncrypted()))
      throw new PeerError('BAD_ZIP', `${archive.path} is protected by a password; unpack it and upload the files`);
    // The declared sizes can be trusted, because yauzl stops an entry that grows beyond its size.
    const sizes = entries.map((entry) => entry.uncompressedSize);
    const unpacked = sizes.reduce((sum, bytes) => sum + bytes, 0);
    if (unpacked > Math.max(HARMLESS_BYTES, zip.fileSize * UPLOAD_ZIP_RATIO_MAX)) throw tooLarge('expands too far');
    if (sizes.some((bytes) => bytes > UPLOAD_FILE_BYTES_MAX)) throw tooLarge('has a file of more than 4 GB');
    await rm(to, { recursive: true, force: true });
    await reserve({ packed: zip.fileSize, unpacked });
    await mkdir(to);
    const paths = stagedPaths(entries.map(nameOf)).map((path) => join(to, path));
    for (const folder of new Set(paths.map(dirname))) await mkdir(folder);
    const files: StagedFile[] = [];
    for (const [i, entry] of entries.entries()) {
      const staged = paths[i] as string;
      await writeFile(staged, untilAborted(bytesOf(zip, entry), signal), { flag: 'wx' });
      files.push({ path: `${archive.path}/${nameOf(entry)}`, staged });
    }
    return files;
  } catch (cause) {
    if (cause instanceof PeerError || (cause as NodeJS.ErrnoException).syscall) throw cause;
    throw new PeerError('BAD_ZIP', `cannot unpack ${archive.path}; download it again, or unpack it yourself`, {
      cause,
    });
  } finally {
    zip?.close();
    await file.close();
  }
}
