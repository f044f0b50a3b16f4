// Reads a folder as if it were a playlist file that lists the scanned songs in it and in its subfolders.
import { basename, dirname } from 'node:path';
import { PeerError } from '../../../../lib/errors.ts';
import { contentId, type SongId } from '../../../../lib/ids.ts';
import { PLAYLIST_ITEMS_MAX } from '../../../../lib/limits.ts';
import { displayPath } from '../../../../lib/system/path-bytes.ts';
import type { FileStore } from '../../../../storage/file-store.ts';
import { foldersUpFrom } from '../../../../storage/files/folders-around.ts';
import { cueTrackId } from '../../../../storage/library/entries.ts';
import { isBelow, isWithin, type Problem } from '../../../../storage/scanner/folders/folder-look.ts';
import type { KnownFile } from '../../../../storage/scanner/known-file.ts';
import { calledBy } from '../../../user-data/playlists/files/entries.ts';
import { ANY_FOLDER } from '../../../user-data/playlists/follow-records.ts';
import { type FollowableFiles, placeOf, type ReadFile } from './files.ts';
import { inNaturalOrder } from './path-order.ts';

export interface ScannedMusic {
  readonly files: FileStore;
  readonly hasChangesToScan: boolean;
  readonly scanning: () => boolean;
  readonly problems: readonly Problem[];
  readonly folderProblems: readonly Problem[];
  roots(): Promise<readonly string[]>;
  scanSettled(): Promise<void>;
  sharedAs(folder: string): Promise<string | undefined>;
}

export interface ReadFolder extends ReadFile {
  readonly songs: readonly SongId[];
}

export const folderName = (path: string): string => displayPath(basename(path) || path);

function songsIn({ description, cue }: KnownFile): SongId[] {
  const song = description?.song;
  if (song === undefined) return [];
  return cue?.tracks.length ? cue.tracks.map((_, i) => cueTrackId(song, i + 1)) : [song];
}

/** Whether a folder may have songs that aren't known, because of a scan or an unreadable path. The scanner remembers
 *  the songs of the folders in `folderProblems`, but not those of other unreadable paths. */
function mayLackSongs(folder: string, { hasChangesToScan, scanning, problems, folderProblems }: ScannedMusic): boolean {
  if (hasChangesToScan || scanning()) return true;

  const unreadable = problems.filter(({ reason }) => reason.startsWith('cannot be read'));
  return unreadable.some((one) => isBelow(one.path, folder) && !folderProblems.includes(one));
}

export async function scannedFolders(music: ScannedMusic): Promise<string[]> {
  const roots = new Set(await music.roots());
  const folders = new Set<string>();
  for await (const paths of music.files.paths())
    for (const folder of new Set([...new Set(paths.map(dirname))].flatMap(foldersUpFrom)))
      if (isWithin(folder, roots)) folders.add(folder);
  return [...folders];
}

/** @throws PeerError NOT_FOUND, TOO_LARGE */
export async function readFolder(path: string, music: ScannedMusic, files: FollowableFiles): Promise<ReadFolder> {
  const name = folderName(path);
  const byPath = new Map<string, SongId[]>();
  let count = 0;
  let mtimeMs = 0;
  for await (const file of music.files.below(path)) {
    const songs = songsIn(file);
    byPath.set(file.path, songs);
    mtimeMs = Math.max(mtimeMs, file.mtimeMs);
    count += songs.length;
    if (count <= PLAYLIST_ITEMS_MAX) continue;
    const most = PLAYLIST_ITEMS_MAX.toLocaleString('en');
    throw new PeerError('TOO_LARGE', `${name} has more than ${most} songs; choose a smaller folder`);
  }

  if (count === 0)
    throw new PeerError('NOT_FOUND', `${name} has no scanned songs; choose a folder inside your music folders`);

  const songs = inNaturalOrder([...byPath.keys()]).flatMap((file) => byPath.get(file) ?? []);
  // Songs stand in for paths, so that nobody can confirm a guessed file name from a hash or an item's id.
  const entries = songs.map((song) => ({ path: song }));
  const bytes = Buffer.from(songs.join());

  const place = await placeOf(path, ANY_FOLDER).catch(() => null);
  const source = { reader: files.readerOf(path), name: ANY_FOLDER, place, content: contentId(ANY_FOLDER, bytes) };
  const isPartial = mayLackSongs(path, music);
  return { path, name, songs, entries, bytes, source, isPartial, streams: 0, mtimeMs, describe: calledBy };
}
