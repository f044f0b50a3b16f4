// A backup disk as the source of a restore. It needs no database, and only reads the disk.
//
// `planDiskRestore` checks the request and chooses the house, which is one of the libraries on the disk. DiskRestore
// then lists that house's files for a RestoreJob, each with the function that writes it.
import { isAbsolute, posix, resolve } from 'node:path';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import { foldedPath } from '../../../storage/backup-disk/backup-index.ts';
import { DiskAway } from '../../../storage/disks/away.ts';
import { isReachable } from '../../../storage/files/durable.ts';
import { realpath, statfs } from '../../../storage/gate/fs.ts';
import { isPresent, probe } from '../../../storage/gate/presence.ts';
import { withPaths } from '../destinations.ts';
import { payloadIn } from './backup-copies.ts';
import { type DiskFile, type DiskSidecar, fromAny } from './disk-file.ts';
import { extrasToRestore, type PlacedExtra } from './extras.ts';
import { countDeleted, filesOf, pathsFor, withoutRepeatedShelf } from './house-files.ts';
import { chooseHouse, type DiskHouse } from './houses.ts';
import type { Need } from '../need.ts';
import { rememberDates } from './restored-dates.ts';
import { libraryOfCache, rememberRestored } from './restored-libraries.ts';
import { noteRestore } from './notes.ts';
import { earlierVersions } from './versions.ts';
import { NamedFolder } from '../named-folder.ts';
import { PartialNotes } from '../partial-notes.ts';
import { Problems } from '../problems.ts';
import { type FileResult, type RestoreFile, type RestoreSource, totalsOf } from '../restore-job.ts';
import { sidecarsBeside } from '../sidecars.ts';
import type { Place } from '../target-folder.ts';
import {
  ignoresCase,
  isSharedIn,
  isWithin,
  nearestExisting,
  withTypedFolders,
  writableFolder,
} from '../writable-folder.ts';

const needsAll: Need = () => 'missing';

/** A preview must answer within seconds, so it can't read a whole disk that has lost its index. Beyond this,
 *  all unlisted songs count as missing, and the offer's dialog may count more songs than its card. */
const PREVIEW_READ_BYTES_MAX = 250e6;

export interface DiskRequest {
  readonly from: string;
  readonly to: string;
  readonly house?: string | undefined;
  readonly withDeleted?: boolean | undefined;
}

export interface DiskPlan {
  readonly house: DiskHouse;
  readonly from: string;
  /** The real paths of the disk and of the target. */
  readonly disk: string;
  readonly root: string;
  readonly to: string;
  readonly isShared: boolean;
  readonly withDeleted: boolean;
}

/** @throws PeerError BAD_USAGE, NOT_FOUND, UNREADABLE */
export const planDiskRestore = (request: DiskRequest, musicFolders: readonly string[]): Promise<DiskPlan> =>
  withTypedFolders([request.from, request.to], () => makePlan(request, musicFolders));

async function findAndCheckHouse(request: DiskRequest): Promise<DiskHouse> {
  const from = expandHome(request.from);
  if (!isAbsolute(from)) throw new PeerError('BAD_USAGE', `'${from}' is not a full path`);
  const house = await chooseHouse(resolve(from), request.house);
  // A pulled disk is only recognised if it was probed while it worked.
  await probe(resolve(from)).catch(() => undefined);
  if (await isWithin(await nearestExisting(resolve(expandHome(request.to))), [from, ...house.folders]))
    throw new PeerError('BAD_USAGE', `a restore never writes to the backup disk; choose a folder outside ${from}`, {
      reason: 'insideBackup',
    });
  return house;
}

async function makePlan(request: DiskRequest, musicFolders: readonly string[]): Promise<DiskPlan> {
  const from = expandHome(request.from);
  const house = await findAndCheckHouse(request);
  const to = await writableFolder(request.to);
  const [disk, root, isShared] = await Promise.all([realpath(from), realpath(to), isSharedIn(to, musicFolders)]);
  return { house, from, disk, root, to, isShared, withDeleted: request.withDeleted === true };
}

const isUnlistedSong = ({ isSong, unlistedAt }: DiskFile): boolean => isSong && unlistedAt !== undefined;

/** Whether a song that the index doesn't list turns out not to be needed. Only reading its audio can tell. */
async function isUnneededByAudio(file: DiskFile, need: Need, signal: AbortSignal): Promise<boolean> {
  if (need === needsAll || !file.isSong || file.unlistedAt === undefined) return false;
  const song = await payloadIn(file.unlistedAt, signal);
  return song !== undefined && need({ song }) !== 'missing';
}

async function withoutUnneededByAudio(files: DiskFile[], need: Need): Promise<DiskFile[]> {
  if (totalsOf(files.filter(isUnlistedSong)).bytes > PREVIEW_READ_BYTES_MAX) return files;
  const { signal } = new AbortController();
  const rest: DiskFile[] = [];
  for (const file of files) if (!(await isUnneededByAudio(file, need, signal))) rest.push(file);
  return rest;
}

/** The files that a restore would write. @throws PeerError BAD_USAGE, NOT_FOUND, UNREADABLE */
export async function previewDiskRestore(request: DiskRequest, need: Need = needsAll): Promise<DiskFile[]> {
  const house = await withTypedFolders([request.from, request.to], () => findAndCheckHouse(request));
  return withTypedFolders([request.from, ...house.folders], async () => {
    const all = await filesOf(house);
    const { withDeleted = false } = request;
    const missing = all.filter((file) => !file.origins && (withDeleted || !file.isDeleted) && need(file) === 'missing');
    const extras = extrasToRestore(all, { withDeleted, need, pathOf: ({ name }) => name });
    const missingExtras = extras.flatMap(({ file, presentSong }) => (presentSong ? [] : file));
    return withoutUnneededByAudio([...missing, ...missingExtras], need);
  });
}

/** Moves a sidecar along with its song: to the new name if it is named after the song, or else to the new folder. */
function besideSong(sidecar: string, song: { readonly from: string; readonly to: string }): string {
  const stemOf = (path: string): string => path.replace(/[^.]*$/, '');
  const folderOf = (path: string): string => `${posix.dirname(path)}/`;
  const startOf = [stemOf, folderOf].find((each) => sidecar.startsWith(each(song.from)));
  return startOf ? posix.normalize(startOf(song.to) + sidecar.slice(startOf(song.from).length)) : sidecar;
}

/** The place of a restored file, or why it has none. `isChanged` means that it may be ruined on the backup disk. */
type Written = (Place & { readonly isChanged: boolean }) | 'unreadable' | 'unwritable';

const versionOf = ({ song, name }: DiskFile): string => `${song} ${name}`;

export class DiskRestore implements RestoreSource {
  readonly summary: RestoreSource['summary'] & { unverified: number };
  readonly folders: readonly string[];
  readonly problems = new Problems();
  /** The deleted songs that were left out, and of which there is no current version. */
  skippedDeleted = 0;
  readonly #plan: DiskPlan;
  readonly #dataFolder: string;
  readonly #need: Need;
  readonly #target: NamedFolder;
  readonly #sidecarsTried = new Set<string>();
  /** The files of which the disk also has a later version. */
  #earlier = new Set<DiskFile>();
  /** The earlier versions that leave their name to a later one, even if that can't be restored now. */
  #numbered = new Set<DiskSidecar>();
  /** A second listing of the disk, which is only made if a deleted file can't be read. */
  #stillListed: Promise<Set<string>> | undefined;

  /** @param data the data folder of the installation that carries on with this library */
  constructor(plan: DiskPlan, data: string, need: Need = needsAll) {
    this.#plan = plan;
    this.#dataFolder = data;
    this.#need = need;
    this.#target = new NamedFolder(plan.root, this.problems, { forbidden: plan.disk, notes: new PartialNotes(data) });
    this.summary = { to: plan.to, shared: plan.isShared, songs: 0, bytes: 0, unverified: 0 };
    this.folders = [plan.from, ...plan.house.folders, plan.root];
  }

  /** Lists the files in the order of their restore. It also records the disk and its dates added in the data folder. */
  async list(signal: AbortSignal): Promise<RestoreFile[][]> {
    const { house, root, withDeleted } = this.#plan;
    const libraries = [...(house.root ? [house.id] : []), ...house.folders.map(libraryOfCache)];
    // If this fails, the disk is still recognised by its songs.
    await rememberRestored(this.#dataFolder, libraries).catch(() => undefined);
    await noteRestore(this.#dataFolder, { ...this.#plan, house: house.id }).catch(() => undefined);

    const all = await this.#files(signal);
    const dates = all.flatMap(({ dateAdded }) => (dateAdded?.[1] ? [dateAdded] : []));
    // The songs matter more than their dates.
    await rememberDates(this.#dataFolder, dates).catch(() => undefined);

    const pathOf = pathsFor(all, (await ignoresCase(root)) ? foldedPath : undefined);
    if (!withDeleted) this.skippedDeleted = countDeleted(all);

    const files = all.filter(({ origins }) => !origins);
    const kept = files.filter(({ isDeleted }) => !isDeleted);
    const deleted = files.filter(({ isDeleted }) => isDeleted && withDeleted);
    this.#earlier = earlierVersions(files);
    // A deleted file never displaces one that the disk still keeps, even if it is the later version.
    this.#numbered = new Set([...earlierVersions(kept), ...deleted.filter((file) => this.#earlier.has(file))]);

    // A song that isn't needed counts for nothing in the progress, but may still lack its sidecars.
    const toRestore = (file: DiskFile): RestoreFile =>
      this.#need(file) === 'missing'
        ? {
            song: file.song,
            bytes: file.bytes,
            isSong: file.isSong,
            restore: () => this.#restore(file, pathOf(file), signal),
          }
        : {
            song: file.song,
            bytes: 0,
            isSong: false,
            restore: () => this.#restoreOnlySidecars(file, pathOf(file), signal),
          };
    const songs = [...this.#inGroups(kept), ...this.#inGroups(deleted)].map((group) => group.map(toRestore));

    const extras = extrasToRestore(all, { withDeleted, need: this.#need, pathOf });
    const toRestoreExtra = (extra: PlacedExtra): RestoreFile => ({
      song: extra.file.song,
      bytes: extra.presentSong ? 0 : extra.file.bytes,
      isSong: false,
      restore: () => this.#restoreExtra(extra, signal),
    });
    const inGroups = (isDeleted: boolean): RestoreFile[] =>
      extras.filter(({ file }) => file.isDeleted === isDeleted).map(toRestoreExtra);

    // The app offers the rest of an interrupted restore for as long as songs are missing, so the extras come before
    // them, unless space is short.
    const current = inGroups(false);
    const { bavail, bsize } = await statfs(root);
    const fits = totalsOf([...current, ...songs.flat()]).bytes < bavail * bsize;
    return [...(fits ? [current, ...songs] : [...songs, current]), inGroups(true)];
  }

  /** An album that the library has only gets its extras if it is in the target, and keeps the ones that it has. */
  async #restoreExtra({ file, path, presentSong }: PlacedExtra, signal: AbortSignal): Promise<FileResult> {
    const isWanted =
      !presentSong ||
      ((await this.#target.find(presentSong.path, presentSong.bytes)) && (await this.#target.isFree(path)));
    return isWanted ? this.#restore(file, path, signal) : 'skipped';
  }

  async #files(signal: AbortSignal): Promise<DiskFile[]> {
    const { house, root } = this.#plan;
    return (await filesOf(house, signal)).map((file) => withoutRepeatedShelf(file, root));
  }

  /** The first file to ask for a name gets it, so files in the index come before unlisted ones. Earlier versions come
   *  last, because their numbers must not take the name of a song that is called `Name (2)`. */
  #inGroups(files: readonly DiskFile[]): DiskFile[][] {
    const latest = files.filter((file) => !this.#numbered.has(file));
    return [
      latest.filter(({ unlistedAt }) => !unlistedAt),
      latest.filter(({ unlistedAt }) => unlistedAt),
      files.filter((file) => this.#numbered.has(file)),
    ];
  }

  /** An interrupted restore may have written a song, but not yet its sidecars. */
  async #restoreOnlySidecars(file: DiskFile, wanted: string, signal: AbortSignal): Promise<FileResult> {
    const path = await this.#target.find(wanted, file.bytes, { isNumbered: this.#numbered.has(file) });
    if (path && this.#need(file) === 'present') await this.#restoreSidecars(file, path, signal);
    return 'skipped';
  }

  async #restore(file: DiskFile, path: string, signal: AbortSignal): Promise<FileResult> {
    if (await isUnneededByAudio(file, this.#need, signal)) return this.#restoreOnlySidecars(file, path, signal);

    const place = await this.#write(file, path, signal);
    if (place === 'unwritable') return 'missing';
    // A deleted file may just have expired. Returning a function postpones that check to the end of the restore.
    if (place === 'unreadable')
      return file.isDeleted ? () => this.#reportUnlessExpired(file, path, signal) : this.#reportDamaged(path);

    if (this.#earlier.has(file)) this.problems.add(place.path, 'earlier');
    await this.#restoreSidecars(file, place.path, signal);

    // A file whose contents have changed on the disk is written all the same, but doesn't count as restored.
    if (place.isChanged) return 'missing';
    return place.exists ? 'existing' : 'restored';
  }

  /** A full disk may drop an expired song during the restore, which is no damage. */
  async #reportUnlessExpired(file: DiskFile, path: string, signal: AbortSignal): Promise<FileResult> {
    this.#stillListed ??= this.#files(signal).then((files) => new Set(files.map(versionOf)));
    if (!(await this.#stillListed).has(versionOf(file))) return 'skipped';
    return this.#reportDamaged(path);
  }

  #reportDamaged(path: string): FileResult {
    this.problems.add(path, 'damaged');
    return 'missing';
  }

  async #restoreSidecars(song: DiskFile, songPath: string, signal: AbortSignal): Promise<void> {
    for (const sidecar of song.sidecars?.() ?? []) {
      const path = besideSong(sidecar.name, { from: song.name, to: songPath });
      if (this.#sidecarsTried.has(path)) continue;
      this.#sidecarsTried.add(path);
      if (!(await this.#target.isFree(path))) continue;
      if ((await this.#write(sidecar, path, signal)) === 'unreadable') this.#reportDamaged(path);
    }

    if (!song.companions) return;
    // A cue sheet names its song, so it only follows to another folder, and not to another name.
    const to = posix.join(posix.dirname(songPath), posix.basename(song.name));
    const name = song.names[0] && withPaths(song.names[0], (path) => besideSong(path, { from: song.name, to }));
    const { facts, read } = song.companions;
    await this.#target.putSidecars(sidecarsBeside(songPath, { ...(await facts()), name }, read), 'damaged');
  }

  /** Writes a file from the first of its copies that can be read, unless the target has it already. */
  async #write(file: DiskSidecar, path: string, signal: AbortSignal): Promise<Written> {
    const { copies, changedMs } = file;
    const isNumbered = this.#numbered.has(file);
    try {
      return await fromAny(copies(), async (find) => {
        const { layout, open, doubt } = await find(signal);
        const copied = await this.#target.findCopied(path, layout);
        const place = copied ?? (await this.#target.put(path, layout, { open, changedMs, isNumbered }));
        if (!place) return 'unwritable';

        if (doubt) {
          this.summary.unverified += 1;
          this.problems.add(place.path, doubt);
        }
        return { ...place, isChanged: doubt === 'changed' };
      });
    } catch (error) {
      if (codeOf(error) !== 'SONG_UNAVAILABLE') throw error;

      // No copy could be read. That only means damage if the disk is still there.
      const { house, disk } = this.#plan;
      const source = house.root ?? house.folders[0] ?? disk;
      if (!(await isReachable(source)) || !(await isPresent(source))) throw new DiskAway(disk);
      return 'unreadable';
    }
  }
}
