// Recognises a file that was scanned while a download or rip had stalled, and has grown since.
import { CHUNK_BYTES } from '../../lib/limits.ts';
import { payloadIdOf, sha256 } from '../../lib/music/content.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { isFileError, manifestOfPart } from '../files/read-hashes.ts';
import type { Original } from '../files/verify-original.ts';
import { type FileHandle, open } from '../gate/fs.ts';
import { readAt } from '../open-files.ts';

/** Whether a file is longer than before, and begins with all of its earlier audio. False if it can't be read. */
export async function hasGrown({ before, after }: Readonly<Record<'before' | 'after', Original>>): Promise<boolean> {
  const old = before.description;
  const current = after.description;
  const isLonger = after.sizeBytes > before.sizeBytes || current.payloadBytes > old.payloadBytes;
  if (!isLonger || current.song === old.song) return false;
  // New tags move the audio, so it is sought at its new and its old offset. The old one is for a file that ended within
  // its tags: all of it counted as audio, and those bytes haven't moved.
  const positions = new Set([current.prefixBytes, old.prefixBytes]);
  let handle: FileHandle | undefined;
  try {
    handle = await open(pathOnDisk(after.path), 'r');
    for (const position of positions) if (await hasPayloadAt(handle, position, before)) return true;
  } catch (error) {
    if (!isFileError(error)) throw error;
  } finally {
    await handle?.close();
  }
  return false;
}

/** Whether the earlier scan's audio is at this position. It is hashed again, because the last chunk of the earlier
 *  scan was only partly filled, so the two scans' hashes can't be compared. */
async function hasPayloadAt(handle: FileHandle, position: number, earlier: Original): Promise<boolean> {
  const { description, blankFrame = new Uint8Array() } = earlier;
  const firstBytes = Math.min(CHUNK_BYTES, description.payloadBytes);
  const first = await readAt(handle, position, firstBytes);
  const firstHash = sha256(Buffer.concat([blankFrame, first.subarray(blankFrame.byteLength)]));
  const rest = { position: position + firstBytes, bytes: description.payloadBytes - firstBytes };
  const otherHashes = await manifestOfPart(handle, rest, () => undefined);
  return payloadIdOf(Buffer.concat([firstHash, otherHashes])) === description.payload;
}
