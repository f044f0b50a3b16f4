// Tells damage from an edit. A scan is compared with the earlier record of its path, and new audio also with the songs
// that it resembles, because it may be a moved or copied file. A damaged file gets the description of the good one, so
// the song goes on playing from its copies until a person repairs the file or accepts the change.
//
// Damage that no check has found yet still passes for an edit if the file:
// - moves to another computer;
// - is a bad copy that can't be read as a song, or whose good file was renamed after the copying (or retagged, if the
//   copy kept its creation time);
// - is retagged or copied under another name, and has two chunks or fewer, is damaged in half of its chunks or only in
//   digital silence, or no longer has its audio's length;
// - is both retagged and moved, and is a WMA file, a fragmented MP4 or an Ogg file with a new cover;
// - is a Matroska file that a tagger rewrites.
// A damaged header may also pass for new tags if the file is renamed, copied or gets other permissions.
import { basename } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import type { PayloadId } from '../../lib/ids.ts';
import { CHUNK_BYTES } from '../../lib/limits.ts';
import { chunkHashes, fillsHole, sharesChunk, sharesMostChunks } from '../../lib/music/chunk-hashes.ts';
import { type FileDescription, sizeOf } from '../../lib/music/song.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { Millis } from '../../lib/time.ts';
import { ctimeChange, lacksCtime, looksUntouched } from '../files/file-times.ts';
import { open, stat } from '../gate/fs.ts';
import { isDiskToBlame } from '../files/read-failure.ts';
import { isFileError, manifestOfPart } from '../files/read-hashes.ts';
import { compareWithScan, isOriginal, isTruncated, type Original, verifyOriginal } from '../files/verify-original.ts';
import { isAlike } from './folders/file-index.ts';
import type { FileStore, KnownFile } from './known-file.ts';

export interface Scan {
  /** The stored record of the path. `after` is the result of the new scan. */
  readonly before: KnownFile | undefined;
  readonly after: KnownFile;
  /** The chunk hashes of `after`; null if it is not a song, or its audio was not read again. */
  readonly manifest: Uint8Array | null;
  readonly store: Pick<FileStore, 'manifestOf' | 'resembling'>;
}

type Rescan = Omit<Scan, 'store'> & { readonly before: Original; readonly store: Pick<FileStore, 'manifestOf'> };

/** A file that is written to again within this time may be a download that had stalled. */
const DOWNLOAD_PAUSE_MS_MAX: Millis = 24 * 3_600_000;
/** The size at which tag editors start a new page. */
const OGG_PAGE_BYTES = 4_096;

/** Lets a comparison read at full speed. */
const unpaced = (): void => undefined;

/** @returns the record to keep instead of the new scan; undefined if the scan counts */
export async function recordToKeep(scan: Scan): Promise<KnownFile | undefined> {
  const { before, after } = scan;
  const kept = isOriginal(before) ? await judgeInPlace({ ...scan, before }) : undefined;
  if (kept) return kept;

  const hasSameAudio = isOriginal(before) && before.description.song === after.description?.song;
  const source = hasSameAudio ? undefined : await findSource(scan);
  return source && asDamaged(source, after);
}

/** The record says what the good file held, and where and when the damaged one was found. */
function asDamaged(good: Original, found: KnownFile): KnownFile {
  const { path, sizeBytes, mtimeMs, ctimeMs, inode, disk, sheetStamp, companionStamp, readAs } = found;
  const stamps = { sizeBytes, mtimeMs, ctimeMs, inode, disk, sheetStamp, companionStamp, readAs };

  const { description, cue, audioHash, blankFrame, guestStamp, remarks } = good;
  const audio = {
    description,
    ...(cue && { cue }),
    ...(audioHash && { audioHash }),
    ...(blankFrame && { blankFrame }),
  };
  const pictures = { ...(guestStamp !== undefined && { guestStamp }), ...(remarks && { remarks }) };
  const sidecars = { ...good.sidecars, ...found.sidecars };
  return { path, ...stamps, ...audio, ...pictures, sidecars, problem: null, isDamaged: true };
}

async function judgeInPlace(rescan: Rescan): Promise<KnownFile | undefined> {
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
  return asDamaged(before, after);
}

/** Finds the song of which a file is a damaged copy. That song's own file must be gone or spoilt too: beside an intact
 *  one, similar audio is another version, such as a clean edit or a second rip. */
async function findSource(scan: Scan): Promise<Original | undefined> {
  const { after, manifest, store } = scan;
  const similar = (await store.resembling(after, manifest)).filter(isOriginal);
  // Audio that is known as it is can't be a damaged form of something else.
  const known = similar.filter(({ description }) => description.song === after.description?.song);
  const suspects = known.length > 0 ? known.filter(({ isDamaged }) => isDamaged) : similar;

  for (const before of suspects) {
    // A new file at the path of a deleted one is a replacement, unless it is the damaged file that was put back.
    const isPutBack = !scan.before && before.isDamaged && looksUntouched(before, after);
    if ((before.path === after.path && !isPutBack) || !(await isDamagedCopy({ ...scan, before }))) continue;
    if ((await verifyOriginal(before, unpaced)) !== 'intact') return before;
  }
  return undefined;
}

/** A copy that went wrong passes for another version while its source is intact, so it is judged again when that goes.
 *  @param gone the paths that are about to be forgotten, with that of `source`
 *  @returns the stored record of each damaged copy, and the record to keep instead */
export async function damagedCopiesOf(
  source: Original,
  gone: ReadonlySet<string>,
  store: FileStore,
): Promise<[stored: KnownFile, kept: KnownFile][]> {
  const { song, payload } = source.description;
  const sourceManifest = await store.manifestOf(payload);
  const paths = (await store.resembling(source, sourceManifest))
    .map(({ path }) => path)
    .filter((path) => !gone.has(path) && basename(path) === basename(source.path));
  if (paths.length === 0 || (await store.pathsOfSong(song)).some((path) => !gone.has(path))) return [];

  // The copy's audio is known by now, which must not vouch for it.
  const sourceOnly = { manifestOf: async (id: PayloadId) => (id === payload ? sourceManifest : null) };
  const copies: [KnownFile, KnownFile][] = [];
  for (const after of (await store.getMany([...new Set(paths)])).filter(isOriginal)) {
    // Similarity goes both ways, and deleting a bad copy must not turn the older file into damage.
    if (!cameLater(after, source) || after.isDamaged || after.lostFrom !== undefined) continue;
    const manifest = await store.manifestOf(after.description.payload);
    if (await isDamagedCopy({ before: source, after, manifest, store: sourceOnly }))
      copies.push([after, asDamaged(source, after)]);
  }
  return copies;
}

/** Goes by the date added, which a file keeps when it is retagged or moved. A copy can have the same date, because some
 *  systems copy the creation time or have none. The ctime decides then, unless one of the two has been retagged. */
function cameLater(file: Original, other: Original): boolean {
  const laterByMs = file.description.details.addedMs - other.description.details.addedMs;
  if (laterByMs !== 0) return laterByMs > 0;

  const hasSameTags = Buffer.compare(file.description.prefixHash, other.description.prefixHash) === 0;
  return hasSameTags && file.ctimeMs > other.ctimeMs;
}

/** A file that has kept its name, or the size of a damaged file, is judged as if it had stayed in place. */
async function isDamagedCopy({ before, ...scan }: Rescan): Promise<boolean> {
  const { path, sizeBytes } = scan.after;
  const isSameFile = basename(before.path) === basename(path) || (before.isDamaged && before.sizeBytes === sizeBytes);
  const rescan = { ...scan, before: { ...before, path } };
  try {
    return await (isSameFile ? isDamage(rescan) : isSpoiltAudio(rescan));
  } catch (error) {
    if (isFileError(error)) return false;
    throw error;
  }
}

/** Whether the file has changed again, or was repaired, since this scan. The next scan decides then. */
async function isOutdated({ before, after }: Rescan): Promise<boolean> {
  if (after.description?.file === before.description.file) return false;
  const { size, mtimeMs, ctimeMs, ino } = await stat(pathOnDisk(before.path));
  // A repair keeps the size and time. Its good bytes must not vouch for a scan of the damaged ones.
  if (looksUntouched(before, after) && ctimeMs !== after.ctimeMs) return true;
  return !isAlike(after, { sizeBytes: size, mtimeMs }) || (ino === before.inode && ino !== after.inode);
}

async function isDamage(rescan: Rescan): Promise<boolean> {
  const { before, after, manifest, store } = rescan;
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
    if (isAudioIntact && areEdgesIntact) return false;
    const isOtherFile = after.inode !== before.inode && !isPrefixIntact && !isAudioIntact && found !== null;
    return wasDamaged || !isOtherFile || isSpoiltAudio(rescan);
  }
  if (hasSameAudio) return wasDamaged && isGarbled(withFormatAsReadNow(good, found), found);

  // A file that has no duration and is shorter than its former leading tags counts as truncated. That can't be
  // verified, because those tags have a single hash.
  if (!found?.durationMs && after.sizeBytes < good.prefixBytes) return true;
  const oldManifest = await store.manifestOf(good.payload);
  if (!oldManifest) return false;
  if (await isTruncated(before, oldManifest, unpaced)) return true;

  // Retagging or touching a damaged file doesn't make its audio good.
  const versions = { earlier: chunkHashes(oldManifest), later: manifest ? chunkHashes(manifest) : [] };
  if (wasDamaged && (!found || found.payloadBytes === good.payloadBytes || sharesChunk(versions))) return true;
  return isSpoiltAudio(rescan);
}

/** Whether the audio has kept its length and most of its chunks, whatever the file's name, tags and times are. Edits
 *  such as mp3gain or re-encoding change the length or nearly every chunk. */
async function isSpoiltAudio({ before, after, manifest, store }: Rescan): Promise<boolean> {
  const good = before.description;
  const found = after.description;
  if (!found || !manifest || found.song === good.song || isStillBeingWritten(before, after)) return false;
  // Without an earlier hash of the audio alone, a changed chunk may be nothing but new tags.
  if (after.audioHash && (!before.audioHash || found.durationMs !== good.durationMs)) return false;
  if (!after.audioHash && found.payloadBytes !== good.payloadBytes) return false;

  // Audio that this computer has had before was put here on purpose.
  const oldManifest = await store.manifestOf(good.payload);
  if (!oldManifest || (await store.manifestOf(found.payload))) return false;
  if (mayBeRenumbered(good, found)) return true;

  const later = found.payloadBytes === good.payloadBytes ? chunkHashes(manifest) : await hashesFromEnd(after, good);
  const versions = { earlier: chunkHashes(oldManifest), later };
  // Torrent clients create a file at its full size, and replace its zeros piece by piece.
  return sharesMostChunks(versions) && !fillsHole(versions, good.payloadBytes);
}

/** An encoder fills in the first frame last, and a download's last pieces may be too small to show as holes. */
function isStillBeingWritten(before: Original, { description, inode, mtimeMs, blankFrame }: KnownFile): boolean {
  if (before.blankFrame && !blankFrame) return true;
  const pauseMs = mtimeMs - before.mtimeMs;
  const hasSameTags =
    description !== null &&
    sizeOf(description) === before.sizeBytes &&
    Buffer.compare(description.prefixHash, before.description.prefixHash) === 0 &&
    Buffer.compare(description.suffixHash, before.description.suffixHash) === 0;
  return hasSameTags && inode === before.inode && pauseMs > 0 && pauseMs < DOWNLOAD_PAUSE_MS_MAX;
}

/** Hashes a file whose payload includes its tags in the chunks of its earlier scan. The tags come first, so the audio
 *  has kept its distance from the end. */
async function hashesFromEnd({ path, sizeBytes }: KnownFile, { payloadBytes }: FileDescription): Promise<string[]> {
  const cutChunks = Math.ceil(Math.max(0, payloadBytes - sizeBytes) / CHUNK_BYTES);
  const bytes = Math.max(0, payloadBytes - cutChunks * CHUNK_BYTES);
  await using handle = await open(pathOnDisk(path), 'r');
  const hashes = chunkHashes(await manifestOfPart(handle, { position: sizeBytes - bytes, bytes }, unpaced));
  return [...Array.from({ length: cutChunks }, () => ''), ...hashes];
}

/** Tags that take more or fewer pages renumber the rest of an Ogg file, which changes every chunk. Only the exact length
 *  is left to go by then. */
const mayBeRenumbered = (good: FileDescription, found: FileDescription): boolean =>
  ['ogg', 'oga', 'opus'].includes(good.suffix) &&
  formatOf(found) === formatOf(good) &&
  found.prefixBytes !== good.prefixBytes &&
  Math.max(found.prefixBytes, good.prefixBytes) > OGG_PAGE_BYTES;

const formatOf = ({ codec, durationMs, details }: FileDescription): string =>
  [codec, durationMs, details.samplesPerSecond, details.channels, details.bitsPerSample].join();

const hasBrokenText = ({ tags }: FileDescription): boolean => JSON.stringify(tags).includes('\ufffd');

/** Whether a header has changed in a way that no tag editor would cause. Renaming a damaged file changes its ctime
 *  too. Descriptions are only comparable if the same release has read them. */
const isGarbled = (good: FileDescription, found: FileDescription): boolean =>
  formatOf(found) !== formatOf(good) || (hasBrokenText(found) && !hasBrokenText(good));

/** A damaged file keeps its description through an upgrade, and releases up to 0.9 misread some formats. They knew no
 *  sample rate, channels or bit depth of WMA, often took defaults for those of MP4, and called MP3 in MP4 AAC. */
function withFormatAsReadNow(good: FileDescription, found: FileDescription): FileDescription {
  if (good.suffix !== 'm4a' && good.suffix !== 'wma') return good;

  const { samplesPerSecond, channels, bitsPerSample } = found.details;
  return {
    ...good,
    codec: good.codec === 'aac' && found.codec === 'mp3' ? found.codec : good.codec,
    durationMs: good.durationMs || found.durationMs,
    details: { ...good.details, samplesPerSecond, channels, bitsPerSample },
  };
}
