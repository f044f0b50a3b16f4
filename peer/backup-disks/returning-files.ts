// Notices a music folder inside a backup that nobody has announced, because its mount hides the backup's id. Each file
// that is placed then returns as an original with a longer name.
import type { SongId } from '../../lib/ids.ts';
import type { IndexedSong } from '../../storage/backup-disk/entry.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import { withFolder } from '../recovery/destinations.ts';
import type { Placement, Workbench } from './placer.ts';

/** Twice is ordinary: Apple's Music app keeps its songs in Music/Music. */
const REPEATS = 3;

/** Whether an original is where this file of the backup is, and its name has gained the same prefix yet again. */
export function hasReturned(placed: Pick<IndexedSong, 'name' | 'path'>, original: FileName): boolean {
  const name = withFolder(original).path;
  if (!name.endsWith(`/${placed.name}`)) return false;
  const isSamePlace = `/${placed.path}`.endsWith(`/${original.path}`) || original.path.endsWith(`/${placed.path}`);
  return isSamePlace && name.startsWith(name.slice(0, -placed.name.length).repeat(REPEATS));
}

/** @returns the songs whose files keep returning, each with the name that it returned under */
export function returningAmong(
  placements: readonly Placement[],
  { index }: Workbench['backup'],
): Map<SongId, FileName> {
  const returning = new Map<SongId, FileName>();
  for (const { song, layout, names } of placements) {
    const original = names.find((name) => index.songsWith(layout.file).some((placed) => hasReturned(placed, name)));
    if (original) returning.set(song, original);
  }
  return returning;
}

/** Marks the files from these names' folders. Their computer will report them as deleted when it stops sharing them. */
export function markedAsShared(songs: readonly IndexedSong[], returned: Iterable<FileName>): IndexedSong[] {
  const folders = new Set([...returned].map(({ folderId }) => folderId));
  return songs.flatMap((entry) => {
    const sharedFolder = entry.names.find(({ folderId }) => folders.has(folderId))?.folderId;
    return sharedFolder && sharedFolder !== entry.sharedFolder ? { ...entry, sharedFolder } : [];
  });
}
