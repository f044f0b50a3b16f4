// Compares a file in a music folder with the hashes from its scan.
import type { Stats } from 'node:fs';
import { codeOf, syscallOf } from '../../lib/errors.ts';
import { CHUNK_BYTES } from '../../lib/limits.ts';
import { payloadIdOf } from '../../lib/music/content.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { ctimeChange, lacksCtime, looksUntouched } from './file-times.ts';
import { open, stat } from '../gate/fs.ts';
import { isDiskToBlame } from './read-failure.ts';
import { hashOfPart, isFileError, manifestOfPart, type Pace } from './read-hashes.ts';
import { isPlaceholderFile } from '../scanner/folders/folder.ts';
import type { KnownFile } from '../scanner/known-file.ts';

/** `changed`: the file was edited since its scan. `online-only`: reading it would download it from a cloud drive.
 *  `away`: its whole disk or share hangs or fails. */
export type OriginalVerdict = 'intact' | 'damaged' | 'changed' | 'unreadable' | 'online-only' | 'away';

export type Original = KnownFile & { readonly description: FileDescription };

export const isOriginal = (file: KnownFile | undefined): file is Original => Boolean(file?.description);

export const isReadError = (error: unknown): boolean => codeOf(error) === 'EIO' && syscallOf(error) === 'read';

/** @returns `other-tags` if only reading the tags can tell an edit from damage @throws whatever `pace` throws */
export async function verifyOriginal(
  file: Original,
  pace: Pace,
  platform = process.platform,
): Promise<OriginalVerdict | 'other-tags'> {
  const path = pathOnDisk(file.path);
  const isEdited = ({ size, mtimeMs }: Stats): boolean => !looksUntouched(file, { sizeBytes: size, mtimeMs });

  try {
    const before = await stat(path);
    if (isEdited(before)) return 'changed';
    if ((platform === 'win32' || platform === 'darwin') && isPlaceholderFile(before)) return 'online-only';

    const { isAudioIntact, areEdgesIntact } = await compareWithScan(file, pace).catch((error: unknown) => {
      // A share that reconnects fails once, and a bad sector every time.
      if (isReadError(error)) return compareWithScan(file, pace);
      throw error;
    });
    if (isAudioIntact && areEdgesIntact) return 'intact';

    const after = await stat(path);
    if (isEdited(after)) return 'changed';
    if (!isAudioIntact) return 'damaged';
    if (!file.isDamaged && (await lacksCtime(file.path, after))) return 'other-tags';
    // The scanner notices a new ctime, and reads the tags again.
    return file.ctimeMs > 0 && ctimeChange(file, after) > 0 ? 'changed' : 'damaged';
  } catch (error) {
    if (await isDiskToBlame(file.path, error)) return 'away';
    if (isReadError(error)) return 'damaged';
    if (isFileError(error)) return 'unreadable';
    throw error;
  }
}

export interface Comparison {
  readonly isPrefixIntact: boolean;
  readonly isAudioIntact: boolean;
  /** Whether the bytes before and after the audio, such as the tags, are intact. */
  readonly areEdgesIntact: boolean;
}

/** Reads each part from the position that the scan found it at. @throws the errors of the disk */
export async function compareWithScan({ path, description }: Original, pace: Pace): Promise<Comparison> {
  const { prefixBytes, payloadBytes, suffixBytes } = description;
  await using handle = await open(pathOnDisk(path), 'r');
  const prefixHash = await hashOfPart(handle, { position: 0, bytes: prefixBytes }, pace);
  const manifest = await manifestOfPart(handle, { position: prefixBytes, bytes: payloadBytes }, pace);
  const suffixHash = await hashOfPart(handle, { position: prefixBytes + payloadBytes, bytes: suffixBytes }, pace);
  const isPrefixIntact = prefixHash.equals(description.prefixHash);
  return {
    isPrefixIntact,
    isAudioIntact: payloadIdOf(manifest) === description.payload,
    areEdgesIntact: isPrefixIntact && suffixHash.equals(description.suffixHash),
  };
}

/** Whether a file is empty, or now ends within its audio and is unchanged up to there. The last, partial chunk has no
 *  hash to compare it with. @param manifest the chunk hashes from the scan @throws the errors of the disk */
export async function isTruncated({ path, description }: Original, manifest: Uint8Array, pace: Pace): Promise<boolean> {
  const { prefixBytes, payloadBytes, prefixHash } = description;
  await using handle = await open(pathOnDisk(path), 'r');
  const { size } = await handle.stat();
  if (size === 0) return true;
  if (size < prefixBytes || size >= prefixBytes + payloadBytes) return false;
  if (!(await hashOfPart(handle, { position: 0, bytes: prefixBytes }, pace)).equals(prefixHash)) return false;

  const bytes = Math.floor((size - prefixBytes) / CHUNK_BYTES) * CHUNK_BYTES;
  const hashes = await manifestOfPart(handle, { position: prefixBytes, bytes }, pace);
  return hashes.equals(manifest.subarray(0, hashes.byteLength));
}
