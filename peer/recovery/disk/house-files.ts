// Lists the files of one house (one library) on a disk, and chooses their paths in a restore. An old disk has folders
// of copies, a new one has ordinary files and an index, and a half-converted one has both.
import { basename, join, posix } from 'node:path';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { type IndexedSong, isInMusic } from '../../../storage/backup-disk/entry.ts';
import type { FileName } from '../../../storage/cache/file-name.ts';
import { readStoredCompanion, readStoredFile, type StoredLayout } from '../../../storage/cache/stored-copies.ts';
import { unavailable } from '../../../storage/files/read-verified.ts';
import { areLikeShelves } from '../../../storage/library/spoken/shelves.ts';
import { AlbumFolders } from '../album-folders.ts';
import { withFolder, withPaths } from '../destinations.ts';
import { DiskContents, type DiskSong, pathFromTagsOf } from '../disk-contents.ts';
import { sidecarFactsOf } from '../sidecars.ts';
import { hasContentsOf } from '../target-folder.ts';
import { type CompanionKinds, sidecarsAmong } from '../unlabelled-copy.ts';
import { BackupContents } from './backup-contents.ts';
import { type DiskFile, type FindCopy, fromAny } from './disk-file.ts';
import type { DiskHouse } from './houses.ts';

interface CachedFile extends DiskFile {
  readonly layout: StoredLayout | undefined;
}

/** Leaves out the rest of a description, which would otherwise stay in memory for every song. */
const layoutOnly = ({ file, payload, prefixBytes, payloadBytes, suffixBytes }: StoredLayout): StoredLayout => ({
  file,
  payload,
  prefixBytes,
  payloadBytes,
  suffixBytes,
});

/** Returns a file to restore for each of a copy's paths.
 *  @param kinds keeps a damaged cover from being read again for each song */
async function filesOfCopy(song: DiskSong, kinds: CompanionKinds): Promise<CachedFile[]> {
  const { id, caches, companions, bytes, isDeleted } = song;
  const [whole, ...cueTracks] = song.descriptions;
  const layout = song.layout && layoutOnly(song.layout);
  const labelled = whole && sidecarFactsOf({ planned: whole, cueTracks });
  const changedMs = whole?.details.changedMs ?? 0;

  const copies = (): FindCopy[] =>
    layout
      ? caches.map((cache) => async (signal) => ({ layout, open: () => readStoredFile(cache, layout, signal) }))
      : [];

  const read = (companion: string): Promise<Uint8Array> =>
    fromAny(caches, async (cache) => {
      if (kinds.get(join(cache, companion)) === 'damaged') throw unavailable();
      return readStoredCompanion(cache, companion).catch((error: unknown) => {
        kinds.set(join(cache, companion), 'damaged');
        throw error;
      });
    });

  const byPath: Map<string, FileName[]> = groupBy(song.names.map(withFolder), ({ path }) => path);
  if (byPath.size === 0) byPath.set(await pathFromTagsOf(song), []);

  const common = { song: id, layout, bytes, isSong: true, isDeleted, copies };
  const facts = async () => labelled ?? sidecarsAmong(caches[0], companions, kinds);
  return [...byPath].map(([name, names]) => ({
    ...common,
    name,
    names,
    changedMs: names[0]?.changedMs ?? changedMs,
    dateAdded: whole && [whole.file, whole.details.addedMs],
    companions: { facts, read },
  }));
}

/** The paths of a copy that have yet to be converted into ordinary files. If the index says that the file has moved or
 *  gone since, the index is right and none are returned.
 *  @param versions the entries of the index with the copy's audio */
function unconverted(song: DiskSong, files: readonly CachedFile[], versions: readonly IndexedSong[]): CachedFile[] {
  const twins = versions.filter(({ file }) => file === song.file);
  if (twins.some((twin) => !isInMusic(twin) || !files.some(({ name }) => name === twin.name))) return [];
  const replacements = song.isDeleted || song.names.length === 0 ? twins : versions.filter(isInMusic);
  const done = replacements.flatMap(({ name, names }) => [name, ...names.map((each) => withFolder(each).path)]);
  return files.filter(({ name }) => !done.includes(name));
}

function inOrder(files: readonly DiskFile[]): DiskFile[] {
  const keyOf = ({ names, name, song }: DiskFile): string => `${names[0]?.computer} ${name} ${song}`;
  return files.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

/** The order is the same in every run, so that albums get the same numbers. @throws DiskAway, PeerError UNREADABLE */
export async function filesOf(house: DiskHouse, signal?: AbortSignal): Promise<DiskFile[]> {
  const backup = house.root === undefined ? undefined : await BackupContents.of(house.root);

  const cached: CachedFile[] = [];
  const spares = new Map<string, DiskFile | undefined>();
  const kinds: CompanionKinds = new Map();
  const contents = await DiskContents.of(house);
  await contents.each(async (song) => {
    signal?.throwIfAborted();
    const files = await filesOfCopy(song, kinds);
    spares.set(song.file, files[0]);
    cached.push(...unconverted(song, files, backup?.songsWith(song.payload) ?? []));
  });

  const indexed = backup?.songs((file) => spares.get(file)?.copies() ?? []) ?? [];
  const layouts = new Map(cached.map(({ name, layout }) => [name, layout]));
  const unlisted: DiskFile[] = [];
  for await (const file of backup?.unlisted() ?? []) {
    signal?.throwIfAborted();
    // A conversion may have been interrupted between writing a song and listing it.
    const layout = layouts.get(file.name);
    const isCached = layout && (await hasContentsOf(file.unlistedAt, layout).catch(() => false));
    if (!isCached) unlisted.push(file);
  }

  return [indexed, cached, backup?.extras() ?? [], unlisted].flatMap(inOrder);
}

/** Keeps the books of a music folder called Audiobooks from going into Audiobooks/Audiobooks. */
export function withoutRepeatedShelf(file: DiskFile, root: string): DiskFile {
  const shelf = (file.names[0] ?? file.origins?.[0])?.folder ?? '';
  if (!areLikeShelves(shelf, basename(root))) return file;

  const below = (path: string): string => (path.startsWith(`${shelf}/`) ? path.slice(shelf.length + 1) : path);
  return {
    ...file,
    name: below(file.name),
    names: file.names.map((name) => withPaths(name, below)),
    sidecars: () => (file.sidecars?.() ?? []).map((sidecar) => ({ ...sidecar, name: below(sidecar.name) })),
  };
}

/** Numbers the folders of different albums that want the same one. Deleted songs never displace current ones. */
export function pathsFor(
  files: readonly DiskFile[],
  keyOf = (folder: string): string => folder,
): (file: DiskFile) => string {
  const albums = new AlbumFolders(keyOf);
  const named = files.filter(({ names }) => names.length > 0);
  for (const file of named) if (file.isInPlace) albums.add(file, posix.dirname(file.name));
  const rest = named.filter(({ isInPlace }) => !isInPlace);
  const folders = albums.assign(rest.sort((a, b) => Number(a.isDeleted) - Number(b.isDeleted)));
  return (file) => posix.join(folders.get(file) ?? posix.dirname(file.name), posix.basename(file.name));
}

/** Counts the deleted songs of which there is no current version. */
export function countDeleted(files: readonly DiskFile[]): number {
  const songs = groupBy(files, ({ song }) => song);
  return [...songs.values()].filter((versions) => versions.every((file) => file.isSong && file.isDeleted)).length;
}
