// Checks the files that a person has chosen with Delete file, and describes them for the trash.
import { dirname } from 'node:path';
import type { ChosenFile } from '../../../lib/api/uploads.ts';
import { randomId, type SongId } from '../../../lib/ids.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { ctimeChange, looksUntouched } from '../../../storage/files/file-times.ts';
import { hashOfFile } from '../../../storage/files/read-hashes.ts';
import { isOriginal, isReadError, type Original } from '../../../storage/files/verify-original.ts';
import type { Library } from '../../../storage/library/library.ts';
import { isBelow } from '../../../storage/scanner/folders/is-below.ts';
import { Obstacle } from '../../recovery/outcome.ts';
import { hasContentsOf } from '../../recovery/target-folder.ts';
import { isAnyUnplugged, mountPointOf } from '../../recovery/unplugged-disks.ts';
import { checkWritable } from '../../recovery/writable-folder.ts';
import type { UploadContext } from './context.ts';
import { statsOf } from './disk.ts';
import type { FileDeletion, TrashFile } from './records.ts';

type Music = UploadContext['music'];

/** Checks that these files belong in music folders that are present and writable.
 *  @throws Obstacle, and the system's errors */
async function checkFoldersOf(paths: readonly string[], music: Music): Promise<void> {
  const roots = await music.presentRoots();
  const unreadable = music.unreadableFolders() ?? [];
  for (const [folder, path] of new Map(paths.map((path) => [dirname(path), path]))) {
    const root = roots.find((each) => isBelow(path, each));
    if (root === undefined || unreadable.some((each) => isBelow(path, each))) throw new Obstacle('folder-missing');
    await checkWritable(folder, { root });
  }
}

/** Checks that deleted files can return to their folders. @throws Obstacle, and the system's errors */
export async function checkPlacesOf(files: readonly TrashFile[], { core, music }: UploadContext): Promise<void> {
  const { holders } = await (await core.session()).catalog.library();
  const places = files.map(({ json, audio, mountPoint }) => {
    const record = audio && holders.deletedFilesOf(audio.song).find(({ file }) => file === audio.file);
    return { path: json.storedAs as string, payload: record?.payload, mountPoint };
  });

  if (await isAnyUnplugged(places, music.files)) throw new Obstacle('folder-missing');
  await checkFoldersOf(
    places.map(({ path }) => path),
    music,
  );
}

/** Only a path at which the scanner knows that very file is accepted, so a request can't name anything else. */
async function scannedFileOf({ file: id, path }: ChosenFile, music: Music, library: Library): Promise<Original> {
  const file = await music.files.get(path);
  if (!isOriginal(file) || file.description.file !== id) throw new Obstacle('changed');
  // A book has a cue sheet only for its chapters, and is one song.
  const isOneSong = !file.cue?.tracks.length || library.entry(file.description.song)?.is('image') === false;
  if (!isOneSong) throw new Obstacle('cue-track');
  if (music.foldersInBackups.stillHas(file.path, { isLeftOut: true })) throw new Obstacle('in-backup');
  return file;
}

function failedRead(error: unknown): never {
  throw isReadError(error) ? new Obstacle('failed') : error;
}

/** Hashes the file as it is now, because a damaged one doesn't have the bytes that the scanner knows. */
async function describe(file: Original): Promise<TrashFile> {
  const { path, description } = file;
  const stats = await statsOf(pathOnDisk(path));
  // Deleting a link would free no space, and Put back would turn it into a second file.
  if (stats?.isSymbolicLink()) throw new Obstacle('link');
  if (!stats?.isFile() || !looksUntouched(file, { sizeBytes: stats.size, mtimeMs: stats.mtimeMs }))
    throw new Obstacle('changed');

  // A later ctime may be a tag editor's only trace, but deleting another hard link of the file leaves that too.
  const mayBeEdited = file.ctimeMs > 0 && ctimeChange(file, stats) > 0;
  if (mayBeEdited && !(await hasContentsOf(path, description).catch(failedRead))) throw new Obstacle('changed');
  const sha256 = await hashOfFile(pathOnDisk(path)).catch(failedRead);

  const { title, artist, album, albumArtist } = description.tags;
  return {
    json: { storedAs: path, title, artist },
    audio: { song: description.song, file: description.file, album, albumArtist, tracks: 1 },
    trashId: randomId<SongId>(),
    sha256,
    bytes: stats.size,
    mountPoint: await mountPointOf(dirname(path)),
    changedMs: Math.round(stats.mtimeMs),
  };
}

/** @throws Obstacle if any of the files can't be deleted, and the system's errors */
export async function planDeletion(
  chosen: readonly ChosenFile[],
  { core, music }: UploadContext,
): Promise<FileDeletion> {
  const library = await (await core.session()).catalog.library();
  const files = new Map<string, Original>();
  for (const each of chosen) {
    const file = await scannedFileOf(each, music, library);
    files.set(file.path, file);
  }
  await checkFoldersOf([...files.keys()], music);

  const results: TrashFile[] = [];
  for (const file of files.values()) results.push(await describe(file));
  return { id: randomId<SongId>(), isDeletion: true, results };
}

/** Whether the file is still at its path as it was planned. Its size and time are read last, so that they reveal a
 *  program that wrote to it while it was being hashed. */
export async function isAsPlanned(path: string, { sha256, bytes, changedMs }: TrashFile): Promise<boolean> {
  const onDisk = pathOnDisk(path);
  if (!(await statsOf(onDisk))?.isFile() || (await hashOfFile(onDisk)) !== sha256) return false;
  const stats = await statsOf(onDisk);
  return stats !== undefined && stats.size === bytes && Math.round(stats.mtimeMs) === changedMs;
}
