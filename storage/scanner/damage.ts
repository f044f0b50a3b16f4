// Tells damage from an edit when a known file no longer has the bytes of its scan. A damaged file keeps its
// description, so the song goes on playing from its copies until a person repairs the file or accepts the change.
import { codeOf } from '../../lib/errors.ts';
import { HASH_BYTES } from '../../lib/music/content.ts';
import type { FileDescription } from '../../lib/music/song.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { ctimeChange, lacksCtime, looksUntouched } from '../files/file-times.ts';
import { stat } from '../gate/fs.ts';
import { isDiskToBlame } from '../files/read-failure.ts';
import { isFileError } from '../files/read-hashes.ts';
import { compareWithScan, isTruncated, type Original } from '../files/verify-original.ts';
import { isAlike } from './folders/file-index.ts';
import type { FileStore, KnownFile } from './known-file.ts';

export interface Rescan {
  /** The stored record of the song. `after` is the result of the new scan. */
  readonly before: Original;
  readonly after: KnownFile;
  /** The chunk hashes of `after`; null if it is not a song, or its audio was not read again. */
  readonly manifest: Uint8Array | null;
  readonly store: Pick<FileStore, 'manifestOf'>;
}

/** Lets a comparison read at full speed. */
const unpaced = (): void => undefined;

/** @returns the record to keep instead of the new scan; undefined if the scan counts */
export async function recordToKeep(rescan: Rescan): Promise<KnownFile | undefined> {
  const { before, after } = rescan;
  try {
    const isDamaged = await isDamage(rescan);
    if (await isOutdated(rescan)) return before;
    if (!isDamaged) return undefined;
  } catch (error) {
    if (codeOf(error) === 'ENOENT' || (await isDiskToBlame(before.path, error))) return before;
    // A file that can't be read a second time is not trusted either.
    if (!isFileError(error)) throw error;
  }
  const { sizeBytes, mtimeMs, ctimeMs, inode, disk, sheetStamp, companionStamp, readAs } = after;
  const stamps = { sizeBytes, mtimeMs, ctimeMs, inode, disk, sheetStamp, companionStamp, readAs };
  return { ...before, ...stamps, sidecars: { ...before.sidecars, ...after.sidecars }, isDamaged: true };
}

/** Whether the file has changed again, or was repaired, since this scan. The next scan decides then. */
async function isOutdated({ before, after }: Rescan): Promise<boolean> {
  if (after.description?.file === before.description.file) return false;
  const { size, mtimeMs, ctimeMs, ino } = await stat(pathOnDisk(before.path));
  // A repair keeps the size and time. Its good bytes must not vouch for a scan of the damaged ones.
  if (looksUntouched(before, after) && ctimeMs !== after.ctimeMs) return true;
  return !isAlike(after, { sizeBytes: size, mtimeMs }) || (ino === before.inode && ino !== after.inode);
}

async function isDamage({ before, after, manifest, store }: Rescan): Promise<boolean> {
  const good = before.description;
  const found = after.description;
  const wasDamaged = before.isDamaged === true;
  // The same id proves a repair only if the audio was really read again.
  if (found?.file === good.file) return wasDamaged && manifest === null;

  const hasSameAudio = found?.song === good.song;
  // A change under the same size and mtime suggests damage, unless a tag editor has kept both.
  if (looksUntouched(before, after)) {
    const mayBeRetagged =
      hasSameAudio && !wasDamaged && (ctimeChange(before, after) !== 0 || (await lacksCtime(before.path, after)));
    if (mayBeRetagged && !(before.readAs === after.readAs && isGarbled(good, found))) return false;
    // A new release may find other boundaries in the same bytes, so different ids are no proof.
    const { isPrefixIntact, isAudioIntact, areEdgesIntact } = await compareWithScan(before, unpaced);
    const isOtherFile = after.inode !== before.inode && !isPrefixIntact && !isAudioIntact && found !== null;
    return !(isAudioIntact && areEdgesIntact) && (wasDamaged || !isOtherFile);
  }
  if (hasSameAudio) return wasDamaged && isGarbled(good, found);

  // A file that has no duration and is shorter than its former leading tags counts as truncated. That can't be
  // verified, because those tags have a single hash.
  if (!found?.durationMs && after.sizeBytes < good.prefixBytes) return true;
  const oldManifest = await store.manifestOf(good.payload);
  if (!oldManifest) return false;
  if (await isTruncated(before, oldManifest, unpaced)) return true;
  // Retagging or touching a damaged file doesn't make its audio good.
  return wasDamaged && (!found || found.payloadBytes === good.payloadBytes || sharesChunk(oldManifest, manifest));
}

const formatOf = ({ codec, durationMs, details }: FileDescription): string =>
  [codec, durationMs, details.samplesPerSecond, details.channels, details.bitsPerSample].join();

const hasBrokenText = ({ tags }: FileDescription): boolean => JSON.stringify(tags).includes('\ufffd');

/** Whether a header has changed in a way that no tag editor would cause. Renaming a damaged file changes its ctime
 *  too. Descriptions are only comparable if the same release has read them. */
const isGarbled = (good: FileDescription, found: FileDescription): boolean =>
  formatOf(found) !== formatOf(good) || (hasBrokenText(found) && !hasBrokenText(good));

function sharesChunk(a: Uint8Array, b: Uint8Array | null): boolean {
  for (let at = 0; b && at < Math.min(a.byteLength, b.byteLength); at += HASH_BYTES) {
    if (Buffer.compare(a.subarray(at, at + HASH_BYTES), b.subarray(at, at + HASH_BYTES)) === 0) return true;
  }
  return false;
}
