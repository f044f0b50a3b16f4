// Decides whether an unknown backup is this library's.
import { basename, join } from 'node:path';
import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import type { PayloadId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import { isInMusic } from '../../storage/backup-disk/entry.ts';
import { IndexFile } from '../../storage/backup-disk/index-file.ts';
import { ignoreMissing, MUSIC, readWriter } from '../../storage/backup-disk/layout.ts';
import type { StoredLayout } from '../../storage/cache/stored-copies.ts';
import { ignoreUnlessAway } from '../../storage/disks/away.ts';
import { readVerified } from '../../storage/files/read-verified.ts';
import { lstat, readdir } from '../../storage/gate/fs.ts';
import { isAudioName, isSkippedName } from '../../storage/scanner/folders/folder.ts';
import { pathsIn } from '../recovery/disk/backup-paths.ts';
import { restoredLibraries } from '../recovery/disk/restored-libraries.ts';
import type { FinderOptions } from './finder-options.ts';

/** A person is waiting for the answer, so only this many songs are read. */
const SAMPLE_SONGS = 20;

/** The ids that mark a backup as this library's: those of the house's disks, and of the backups that this computer was
 *  restored from. */
export async function libraryIds({ known, machine }: FinderOptions): Promise<string[]> {
  return [...known.all.map(({ library }) => library), ...(await restoredLibraries(machine.caches.data))];
}

/** Whether the library has over half of these songs. */
export async function hasMostOf(payloads: readonly PayloadId[], { catalog }: FinderOptions): Promise<boolean> {
  await catalog.complete();
  const { holders } = await catalog.library();
  const isHere = (payload: PayloadId): boolean =>
    holders.audiosOf(payload).some((song) => holders.filesOf(song).length > 0);
  return 2 * payloads.filter(isHere).length > payloads.length;
}

/** Whether the library has over half of a backup's songs. A backup that was never used counts as a match. */
export async function hasMostSongsOf(root: string, options: FinderOptions): Promise<boolean> {
  const entries = await new IndexFile(root).read();
  const listed = entries.flatMap((entry) => (entry.kind === 'song' && isInMusic(entry) ? entry.payload : []));
  if (entries.length > 0) return hasMostOf(listed, options);
  if ((await readdir(join(root, MUSIC)).catch(ignoreMissing))?.length) return hasMostFilesOf(root, options);
  return !(await readWriter(root));
}

/** Without an index, a sample of the songs is compared with the library's files of the same size. */
async function hasMostFilesOf(root: string, { catalog }: FinderOptions): Promise<boolean> {
  const paths: string[] = [];
  for await (const path of pathsIn(root, `${MUSIC}/`))
    if (isAudioName(path) && !isSkippedName(basename(path))) paths.push(join(root, path));
  const sample = paths.filter((_, at) => at % Math.ceil(paths.length / SAMPLE_SONGS) === 0);
  await catalog.complete();
  const files = [...(await catalog.library()).encodings(() => true)].flatMap((song) => song.files);
  let matches = 0;
  for (const path of sample) {
    const { size } = await lstat(pathOnDisk(path));
    const layouts = files.flatMap(({ description }) => (sizeOf(description) === size ? description : []));
    if (await isOneOf(path, layouts)) matches += 1;
  }
  return 2 * matches > sample.length;
}

async function isOneOf(path: string, layouts: readonly StoredLayout[]): Promise<boolean> {
  for (const layout of layouts) {
    const { prefixBytes, payloadBytes } = layout;
    const pieces = readVerified(
      { prefix: [path, 0], audio: [path, prefixBytes], suffix: [path, prefixBytes + payloadBytes] },
      layout,
    );
    if (await finished(Readable.from(pieces).resume()).then(() => true, ignoreUnlessAway)) return true;
  }
  return false;
}
