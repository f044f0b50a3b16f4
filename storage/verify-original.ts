// Compares a file in a music folder with the hashes from its scan. Unlike local-files.ts, this never reports the file
// to the scanner, which would take damaged bytes for a new version of the song.
import type { Stats } from 'node:fs';
import { open, stat } from 'node:fs/promises';
import { payloadIdOf } from '../lib/music/content.ts';
import type { FileDescription } from '../lib/music/song.ts';
import { pathOnDisk } from '../lib/path-bytes.ts';
import { hashOfPart, isFileError, manifestOfPart, type Pace } from './read-hashes.ts';
import { isPlaceholderFile } from './scanner/folders/folder.ts';
import type { KnownFile } from './scanner/known-files.ts';

/** `changed`: the file was edited since its scan. `online-only`: reading it would download it from a cloud drive. */
export type OriginalVerdict = 'intact' | 'damaged' | 'changed' | 'unreadable' | 'online-only';

export type Original = KnownFile & { readonly description: FileDescription };

export const isOriginal = (file: KnownFile | undefined): file is Original => Boolean(file?.description);

/** @throws whatever `pace` throws */
export async function verifyOriginal(
  file: Original,
  pace: Pace,
  platform = process.platform,
): Promise<OriginalVerdict> {
  const path = pathOnDisk(file.path);
  const isEdited = ({ size, mtimeMs }: Stats): boolean =>
    size !== file.sizeBytes || Math.trunc(mtimeMs) !== Math.trunc(file.mtimeMs);
  try {
    const before = await stat(path);
    if (isEdited(before)) return 'changed';
    if ((platform === 'win32' || platform === 'darwin') && isPlaceholderFile(before)) return 'online-only';
    const { isAudioIntact, areEdgesIntact } = await compare(file, pace);
    if (isAudioIntact && areEdgesIntact) return 'intact';
    const after = await stat(path);
    // Some tag editors keep a file's size and time. The scanner notices that by the ctime, and reads the tags again.
    const isRetagged = isAudioIntact && file.ctimeMs > 0 && after.ctimeMs > file.ctimeMs;
    return isEdited(after) || isRetagged ? 'changed' : 'damaged';
  } catch (error) {
    if (isFileError(error)) return 'unreadable';
    throw error;
  }
}

async function compare(
  { path, description }: Original,
  pace: Pace,
): Promise<{ readonly isAudioIntact: boolean; readonly areEdgesIntact: boolean }> {
  const { prefixBytes, payloadBytes, suffixBytes } = description;
  const handle = await open(pathOnDisk(path), 'r');
  try {
    const prefixHash = await hashOfPart(handle, { position: 0, bytes: prefixBytes }, pace);
    const manifest = await manifestOfPart(handle, { position: prefixBytes, bytes: payloadBytes }, pace);
    const suffixHash = await hashOfPart(handle, { position: prefixBytes + payloadBytes, bytes: suffixBytes }, pace);
    return {
      isAudioIntact: payloadIdOf(manifest) === description.payload,
      areEdgesIntact: prefixHash.equals(description.prefixHash) && suffixHash.equals(description.suffixHash),
    };
  } finally {
    await handle.close();
  }
}
