// One look at the music folders: what is there now against what is known. It decides nothing by events, so a look is right
// whatever was missed before it. Songs in folders that cannot be read are kept, and missing-files.ts judges those that aren't there.
import { dirname, join, relative, resolve, sep } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { codeOf } from '../../../lib/errors.ts';
import { FILES_MAX, FOLDER_DEPTH_MAX } from '../../../lib/limits.ts';
import { hasBackupName, MUSIC } from '../../disks/backup-root.ts';
import { gateOf } from '../../gate/gates.ts';
import { isDeadMount, isDiskFault, probe } from '../../gate/presence.ts';
import { type GuestFiles, withArtistFiles, withInherited } from './artist-files.ts';
import { hiddenMusicIn } from './dot-folders.ts';
import { type FileIndex, hasOtherCompanions, hasOtherSheets, isAlike, isOnNewDisk, isUnchanged, NO_COMPANIONS, type Renamed } from './file-index.ts';
import { deviceOf, DISK_AWAY, identityOf, isAudioName, isSkippedName, isUnresponsive, reasonOf, ROOT_AWAY } from './folder.ts';
import type { Listing, Place, Problem, SeenFile, SeenFolder, StatOf } from './folder.ts';
import type { KnownFolders } from './known-folders.ts';
import type { FolderGates } from './folder-gates.ts';
import { areSameRules, type IgnoreFile, ignorerOf, type IgnoreRules, problemsOf, readIgnoreFiles, rulesWith } from './ignore-rules.ts';
import { ignoredBy, withoutIgnored } from './ignored.ts';
import { isBelow, isWithin } from './is-below.ts';
import { FolderLister } from './folder-lister.ts';
import { type Exclusion, exclusionOf, type LeftOut, stampOf } from './left-out.ts';
import type { KnownMounts } from './known-mounts.ts';
import { ListAhead, SIBLINGS_AHEAD } from './list-ahead.ts';
import { outermostOf, PERMISSION_DENIED } from './unreadable-folders.ts';

export type { Problem } from './folder.ts';

export interface LookProblem extends Problem {
  /** The fault is a folder's, so people are told of it through `unreadableFolders`, if at all. */
  readonly isOfFolder?: boolean;
}

export interface Findings {
  /** The files in the folders that were listed. Where a whole folder is as it was, a few stand for all. */
  readonly present: ReadonlyMap<string, SeenFile>;
  /** New, or different from what is known. */
  readonly changed: readonly SeenFile[];
  /** Unchanged, but in a mount or link that wasn't recorded with them. */
  readonly onNewDisks: readonly SeenFile[];
  /** Known, under another path. */
  readonly renamed: readonly Renamed[];
  /** Known, and no more there. */
  readonly missing: readonly string[];
  /** The links in the folders that were listed that lead nowhere. */
  readonly deadLinks: ReadonlySet<string>;
  readonly foldersGone: readonly string[];
  /** Music folders, and folders below them with known songs, that cannot be read now. Their songs are kept. */
  readonly rootProblems: readonly Problem[];
  /** Links that dangle, other folders that may not be listed. */
  readonly problems: readonly LookProblem[];
  /** Every folder to warn of, with or without known songs, also where this look did not list. */
  readonly unreadableFolders: readonly Problem[];
  /** Everything that is left out, also in folders that this look did not list. */
  readonly leftOut: readonly LeftOut[];
  readonly guestFiles?: GuestFiles;
}

export interface FolderLookOptions {
  readonly roots: readonly string[];
  readonly nested?: readonly string[];
  readonly index: FileIndex;
  readonly folders: KnownFolders;
  readonly stat: StatOf;
  readonly mounts: KnownMounts;
  /** Folders to look at, without those below that are known; undefined looks at all. */
  readonly asked: ReadonlySet<string> | undefined;
  readonly skipsPlaceholders?: boolean;
  readonly kept?: readonly string[];
  readonly gates?: FolderGates;
  readonly closing?: AbortSignal;
  onFolder(folder: FoundFolder): unknown;
}

export interface FoundFolder {
  readonly path: string;
  readonly device: string;
  /** A music folder, a link or a mount point: a recursive watch on a folder above it would not cover it. */
  readonly isTreeTop: boolean;
  readonly isLink?: boolean;
}

export const ONLINE_ONLY = 'is stored only in the cloud';

export { isBelow, isWithin };

/** The music folders, and the disks with known files that are mounted or linked inside them. */
export function placesOf({ roots, index, folders }: Pick<FolderLookOptions, 'roots' | 'index' | 'folders'>): string[] {
  // A link can't be unplugged by itself if it stays on its disk, or if it was removed and its songs are lost.
  const mayBeUnplugged = (link: string): boolean =>
    folders.get(link) ? !folders.isOnDeviceOfParent(link) : !index.lost.counts.has(link);
  const disks = index.disks().filter((disk) => !disk.endsWith(sep) || mayBeUnplugged(resolve(disk))).map((disk) => resolve(disk));
  return [...new Set([...roots, ...disks.filter((disk) => roots.some((root) => isBelow(disk, root)))])];
}

/** The mount or link that a folder's files are in. A folder on another device than the one around it is where a disk is mounted,
 *  but only the system's list reveals a bind mount from the same disk. */
function diskOf(folder: SeenFolder, parent: Place, mounts: KnownMounts): string {
  if (folder.link) return folder.path + sep;
  return deviceOf(folder.identity) === deviceOf(parent.identity) && !mounts.has(folder.path) ? parent.disk : folder.path;
}

const isEmpty = ({ files, folders, deadLinks, unreadable, leftOut }: Listing): boolean =>
  files.length + folders.length + deadLinks.length + unreadable.length + leftOut.length === 0;

/** The listing of a folder that is left out. One without audio or subfolders is not worth a mention. */
function withoutContent(path: string, listing: Listing, exclusion: Exclusion | undefined): Listing {
  const leftOut: LeftOut[] = exclusion === undefined || isEmpty(listing) ? [] : [{ kind: 'folder', path, ...exclusion }];
  const nothing = { files: [], folders: [], artistFiles: [], unscanned: [], playlists: [], loneSheets: [], deadLinks: [], unreadable: [] };
  return { ...listing, ...nothing, leftOut };
}

/** The listing of a folder that is too deep. It is still walked, because a song that was moved into it wasn't deleted. */
function tooDeep(path: string, listing: Listing, { isLast }: { readonly isLast: boolean }): Listing {
  const reason = `is left out because it is more than ${FOLDER_DEPTH_MAX} folders deep`;
  const leftOut: LeftOut[] = listing.files.length > 0 || isLast ? [{ kind: 'folder', path, reason, stamps: listing.files.map(stampOf) }] : [];
  return { ...withoutContent(path, listing, undefined), folders: isLast ? [] : listing.folders, leftOut };
}

/** Ends the walk in a loop that the file system's numbers don't reveal. */
const WALK_DEPTH_MAX = 4 * FOLDER_DEPTH_MAX;

interface Contents {
  readonly listing: Listing;
  readonly ignoreFiles: readonly IgnoreFile[];
}

/** A folder's listing without what is left out. */
interface Sifted {
  readonly listing: Listing;
  readonly isExcluded: boolean;
  readonly rules: IgnoreRules;
}

interface Visit {
  /** The folder around it is new or back again, and so is everything in it. */
  readonly isParentNew: boolean;
  readonly isAsked: boolean;
  readonly isTreeTop: boolean;
  readonly isLink?: boolean;
}

interface Subfolder {
  readonly folder: SeenFolder;
  readonly parent: Place;
  readonly visit: Pick<Visit, 'isParentNew' | 'isAsked'>;
}

export class FolderLook {
  readonly #options: FolderLookOptions;
  readonly #folders: KnownFolders;
  readonly #lister: FolderLister;
  readonly #ahead: ListAhead;
  readonly #isFull: boolean;

  readonly #files = new Map<string, SeenFile>();
  #fileCount = 0;
  readonly #deadLinks = new Set<string>();
  readonly #listed = new Set<string>();
  /** Folders that hold exactly their known files. */
  readonly #unchanged = new Set<string>();
  /** Folders that are no more there. What is below them is not named. */
  readonly #lost = new Set<string>();
  /** Files and folders that cannot be read now. What is known of them and below them stays. */
  readonly #unreadable = new Set<string>();
  /** The folders among them with known songs, and the music folders, with the reason. */
  readonly #missing = new Map<string, string>();
  /** Music folders and disks that failed as a whole. Nothing more is asked of them, or said about their contents. */
  readonly #away = new Set<string>();
  /** The folders to warn of that are not in `#missing`, with the reason. */
  readonly #refused = new Map<string, string>();
  readonly #problems: LookProblem[] = [];
  /** New links are followed last, so that a folder is found under its real path, or the one that its songs have. */
  readonly #newLinks: Subfolder[] = [];

  constructor(options: FolderLookOptions) {
    this.#options = options;
    this.#folders = options.folders;
    this.#lister = new FolderLister(options.stat, { gates: options.gates });
    const watch = ({ path, identity }: Place): unknown => options.onFolder({ path, device: deviceOf(identity), isTreeTop: false, isLink: false });
    this.#ahead = new ListAhead({ lister: this.#lister, folders: options.folders, mounts: options.mounts, watch });
    this.#isFull = options.asked === undefined;
  }

  async run(): Promise<Findings> {
    const { roots, asked = [], kept = [] } = this.#options;
    for (const folder of kept) this.#unreadable.add(folder);
    const wasMissing = [...this.#folders.missing.keys()];
    const silent = new Set(wasMissing.filter((path) => isUnresponsive(this.#folders.missing.get(path))));
    const isPrompt = (root: string): boolean => !silent.has(root) && gateOf(root)?.presence !== 'slow';
    // All at once, so that several hung shares cost one deadline together.
    if (this.#isFull) await Promise.all(placesOf(this.#options).map((place) => this.#probe(place)));
    try {
      for (const root of this.#isFull ? roots : roots.filter(isPrompt)) await this.#visitRoot(root, this.#isFull);
      // Parents come first, because they decide whether their subfolders are left out.
      for (const folder of [...asked].sort()) if (!isWithin(dirname(folder), silent)) await this.#visitAsked(folder);
      for (const link of this.#newLinks) await this.#visitSubfolder(link);
    } finally {
      this.#lister.close();
    }
    this.#options.closing?.throwIfAborted();
    this.#findDeletedWhileAway(wasMissing);
    await this.#findUnpluggedMeanwhile();
    this.#keepMissing();
    this.#keepRefused();
    const foldersGone = this.#forgetFolders(wasMissing);
    const guestFiles = this.#folders.guestFiles();
    const files = this.#compareFiles(guestFiles);
    const rootProblems = [...this.#missing].map(([path, reason]) => ({ path, reason }));
    const problems = this.#problems.filter(({ path }) => !isWithin(dirname(path), this.#away));
    const leftOut = this.#folders.leftOut();
    const unreadableFolders = outermostOf(new Map([...this.#refused, ...this.#missing]));
    return { ...files, present: this.#files, deadLinks: this.#deadLinks, foldersGone, rootProblems, problems, unreadableFolders, leftOut, ...(guestFiles && { guestFiles }) };
  }

  // --- what is there

  async #probe(place: string): Promise<void> {
    if (isWithin(place, this.#away)) return;
    await probe(place).catch((error: unknown) => isDiskFault(error) && this.#failPlace(place, reasonOf(error)));
  }

  #failPlace(path: string, reason: string): void {
    this.#fail({ path, reason });
    this.#away.add(path);
  }

  /** The music folder or disk that a folder is on. */
  #topOf({ path, disk }: Place): string {
    return disk === '' ? (this.#options.roots.find((root) => isBelow(path, root)) ?? path) : resolve(disk);
  }

  async #visitRoot(root: string, isAsked: boolean): Promise<void> {
    if (this.#away.has(root)) return;
    let identity: string;
    try {
      identity = identityOf(await this.#options.stat(root));
    } catch (error) {
      return this.#failPlace(root, reasonOf(error));
    }
    await this.#visit({ path: root, identity, disk: '' }, { isParentNew: false, isAsked, isTreeTop: true });
  }

  /** Visits the folder, or the nearest one around it that is what it was: that one tells what became of the folder. */
  async #visitAsked(folder: string): Promise<void> {
    const root = this.#options.roots.find((each) => each === folder || isBelow(folder, each));
    if (root === undefined || isWithin(folder, this.#unreadable) || isWithin(folder, this.#lost)) return;
    let path = folder;
    while (path !== root && !(await this.#folders.isUnchanged(path))) path = dirname(path);
    const known = this.#folders.get(path);
    if (path === root || known === undefined) await this.#visitRoot(root, true);
    else await this.#visit(known, { isParentNew: false, isAsked: true, isTreeTop: false });
  }

  /** Lists a folder that is new or back again, or asked for, and the same below it. */
  async #visit(place: Place, { isParentNew, isAsked, isTreeTop, isLink = false }: Visit): Promise<void> {
    const { path, identity } = place;
    // A disk that is mounted again has lost all its watches. It may have other numbers, or the same.
    const wasUnreadable = this.#folders.missing.has(path) || this.#folders.refused.has(path);
    const isNew = isParentNew || wasUnreadable || this.#folders.get(path)?.identity !== identity;
    if (!(isNew || isAsked) || this.#listed.has(path)) return;
    this.#options.closing?.throwIfAborted();
    if (isWithin(path, this.#away)) return;
    this.#listed.add(path);
    if (this.#ahead.enter(path, { isNew })) await this.#options.onFolder({ path, device: deviceOf(identity), isTreeTop, isLink });
    const contents = await this.#list(place);
    if (contents === undefined) return;
    if (isLink && contents.listing.folders.length > 0) await this.#options.mounts.addLink(path);
    const { isExcluded, rules, listing: sifted } = await this.#sift(path, contents);
    const hasSwitched = isExcluded !== this.#folders.isExcluded(path) || !areSameRules(rules, this.#folders.rulesIn(path));
    const listing = await this.#withWaysToNested(path, sifted);
    const artistFiles = withInherited(listing.artistFiles, this.#folders.artistFilesOf(dirname(path)));
    const hasOtherPictures = !this.#isFull && !isDeepStrictEqual(artistFiles, this.#folders.artistFilesOf(path));
    const guestFiles = listing.files.length + listing.folders.length === 0 ? listing.artistFiles : [];
    this.#folders.add(place, { files: listing.files, isEmpty: isEmpty(contents.listing), isExcluded, rules, leftOut: listing.leftOut, unscanned: listing.unscanned, playlists: listing.playlists, artistFiles, guestFiles });
    if (await this.#deniesEntry(path, listing)) this.#warnOf({ path, reason: PERMISSION_DENIED });
    this.#takeIn(path, { ...listing, files: withArtistFiles(listing.files, artistFiles) });
    this.#problems.push(...listing.loneSheets);
    const below = { isParentNew: isNew || hasSwitched, isAsked: this.#isFull || hasOtherPictures };
    const isDeep = rules.length === 0 && !this.#options.nested?.length;
    for (const [i, folder] of listing.folders.entries()) {
      if (this.#isFull && i % SIBLINGS_AHEAD === 0 && !isWithin(path, this.#away)) await this.#ahead.list(place, listing.folders.slice(i, i + SIBLINGS_AHEAD), { isDeep });
      const subfolder = { folder, parent: place, visit: below };
      if (folder.link && !this.#options.index.isPopulated(folder.path)) this.#newLinks.push(subfolder);
      else await this.#visitSubfolder(subfolder);
    }
  }

  async #visitSubfolder({ folder, parent, visit }: Subfolder): Promise<void> {
    const { path, identity, link } = folder;
    const owner = await this.#otherOwnerOf(folder);
    if (owner !== undefined) {
      // A link may have replaced a folder of the same name.
      if (this.#folders.get(path) && !this.#listed.has(path)) this.#lost.add(path);
      return this.#folders.addSecondName({ ...folder, owner });
    }

    const disk = diskOf(folder, parent, this.#options.mounts);
    if (disk === path) this.#options.gates?.add(disk);
    // A disk has to be seen connected once for its pulling to be recognised.
    if (disk !== parent.disk && !this.#folders.get(path)) await this.#probe(path);
    await this.#visit({ path, identity, disk }, { ...visit, isLink: link, isTreeTop: disk !== parent.disk });
  }

  async #sift(path: string, { listing, ignoreFiles }: Contents): Promise<Sifted> {
    const { roots, nested = [], gates } = this.#options;
    const isNamed = roots.includes(path) || nested.includes(path);
    const inherited = isNamed ? [] : this.#folders.rulesIn(dirname(path));
    const ignorer = isNamed ? undefined : ignorerOf(path, ignoreFiles, inherited);
    const isOnlyAWay = nested.length > 0 && (this.#folders.isExcluded(dirname(path)) || isSkippedName(path));
    if (!isNamed && (listing.exclusion !== undefined || isOnlyAWay || ignorer)) {
      // People are pointed at a backup's Music folder, so that its deleted songs stay out.
      if (hasBackupName(path)) {
        const exclusion = nested.includes(join(path, MUSIC)) ? undefined : { reason: 'is left out because it is part of a backup' };
        return { isExcluded: true, rules: [], listing: withoutContent(join(path, MUSIC), listing, exclusion) };
      }
      const exclusion = listing.exclusion ?? (ignorer && ignoredBy(ignorer, path));
      return { isExcluded: true, rules: [], listing: withoutContent(path, listing, exclusion) };
    }
    this.#problems.push(...problemsOf(ignoreFiles));
    const rules = rulesWith(ignoreFiles, inherited);
    const tops = [...roots, ...nested].filter((top) => isBelow(path, top));
    const depth = isNamed ? 0 : Math.min(...tops.map((top) => path.slice(top.length).split(sep).filter(Boolean).length));
    if (depth > FOLDER_DEPTH_MAX) return { isExcluded: false, rules, listing: tooDeep(path, listing, { isLast: depth >= WALK_DEPTH_MAX }) };
    const rest = withoutIgnored(path, listing, rules);
    const hidden = await hiddenMusicIn(path, listing.hidden, { nested, gates });
    return { isExcluded: false, rules, listing: { ...rest, leftOut: [...rest.leftOut, ...hidden] } };
  }

  /** Adds the subfolders that lead to a folder that is shared by name. */
  async #withWaysToNested(folder: string, listing: Listing): Promise<Listing> {
    const { nested = [], stat } = this.#options;
    const ways = nested.filter((path) => isBelow(path, folder)).map((path) => join(folder, relative(folder, path).split(sep)[0] as string));
    if (ways.length === 0) return listing;
    const [folders, unreadable] = [[...listing.folders], [...listing.unreadable]];
    for (const path of ways) {
      if ([...folders, ...unreadable].some((listed) => listed.path === path)) continue;
      try {
        folders.push({ path, identity: identityOf(await stat(path)), link: false });
      } catch (error) {
        if (codeOf(error) !== 'ENOENT') unreadable.push({ path, reason: reasonOf(error) });
      }
    }
    return { ...listing, folders, unreadable };
  }

  /** @returns undefined when what the folder holds cannot be known now */
  async #list(place: Place): Promise<Contents | undefined> {
    const { path } = place;
    const isRoot = this.#options.roots.includes(path);
    try {
      const listing = await this.#lister.list(place);
      const contents = { listing, ignoreFiles: await readIgnoreFiles(path, listing.ignoreFiles) };
      if (!isEmpty(listing) || !this.#options.index.isPopulated(path)) return contents;
      if (await isDeadMount(this.#topOf(place))) this.#failPlace(this.#topOf(place), isRoot ? ROOT_AWAY : DISK_AWAY);
      else return contents;
    } catch (error) {
      // The folder may have gone since the one around it was listed.
      if (codeOf(error) === 'ENOENT' && !isRoot) this.#lost.add(path);
      else this.#fail({ path, reason: reasonOf(error) });
      if (isDiskFault(error)) await this.#probe(this.#topOf(place));
    }
    return undefined;
  }

  /** Whether a folder can be listed but nothing in it can be opened, as after `chmod 644`. */
  async #deniesEntry(path: string, { unreadable }: Listing): Promise<boolean> {
    if (!unreadable.some(({ reason }) => reason === PERMISSION_DENIED)) return false;
    return this.#options.stat(`${path}${sep}.`).then(() => false, () => true);
  }

  #takeIn(path: string, { files, folders, deadLinks, unreadable, leftOut }: Listing): void {
    for (const file of leftOut) if (file.kind === 'stub') this.#unreadable.add(file.path);
    const samples = this.#samplesIfUnchanged(path, files);
    if (samples) {
      this.#unchanged.add(path);
      this.#fileCount += files.length - samples.length;
    }
    for (const file of samples ?? files) {
      if (file.isPlaceholder && this.#options.skipsPlaceholders) this.#skipPlaceholder(file);
      else if (this.#fileCount++ < FILES_MAX) this.#files.set(file.path, file);
    }
    for (const problem of unreadable) this.#fail(problem);
    // A link to a folder may lead to a disk that is away, and keeps its songs. evidence.ts judges a link to one song.
    for (const link of deadLinks) this.#deadLinks.add(link.path);
    for (const problem of deadLinks) if (this.#options.index.isPopulated(problem.path)) this.#fail(problem); else this.#problems.push(problem);
    const there = new Set(folders.map((folder) => folder.path));
    for (const known of this.#folders.childrenOf(path)) if (!there.has(known)) this.#lost.add(known);
  }

  /**
   * Spares a look from holding a whole library in memory.
   * @returns a witness for evidence.ts, and the songs whose guests' pictures are only known at the end; undefined if
   *   anything in the folder differs from the index
   */
  #samplesIfUnchanged(folder: string, files: readonly SeenFile[]): SeenFile[] | undefined {
    const { index } = this.#options;
    if (files.length === 0 || files.length !== index.countIn(folder) || this.#fileCount + files.length > FILES_MAX) return undefined;

    const samples: SeenFile[] = [];
    for (const file of files) {
      const known = index.getIn(folder, file.path);
      if (!known || known.lostFrom !== undefined || known.inode !== file.inode || file.isPlaceholder) return undefined;
      if (!isUnchanged(known, file) || hasOtherSheets(known, file) || hasOtherCompanions(known, file) || isOnNewDisk(known, file)) return undefined;
      if (samples.length === 0 || known.guestStamp !== undefined) samples.push(file);
    }
    return samples;
  }

  /** Opening a placeholder would download it. A song that was shared before stays in the library without being read again. */
  #skipPlaceholder(file: SeenFile): void {
    if (isAlike(this.#options.index.get(file.path), file)) this.#unreadable.add(file.path);
    else this.#problems.push({ path: file.path, reason: ONLINE_ONLY });
  }

  /** The other path under which a folder was found, if that is still there: a loop, or the same folder linked twice. */
  async #otherOwnerOf({ path, identity }: SeenFolder): Promise<string | undefined> {
    const owner = this.#folders.ownerOf(identity);
    if (owner === undefined || owner === path || isWithin(owner, this.#lost)) return undefined;
    // A music folder is listed even if a link to it came first. Its subfolders then stay with the link.
    const cameFirst = this.#options.roots.includes(owner) && this.#folders.get(path)?.identity === identity && !this.#folders.isExcluded(path);
    return !cameFirst && (await this.#folders.isUnchanged(owner)) ? owner : undefined;
  }

  #fail({ path, reason }: Problem): void {
    if (this.#away.has(path)) return;
    this.#unreadable.add(path);
    if (this.#options.index.isPopulated(path) || this.#options.roots.includes(path)) return void this.#missing.set(path, reason);
    const isFolder = this.#listed.has(path) || !isAudioName(path);
    if (isFolder) this.#warnOf({ path, reason });
    this.#problems.push({ path, reason, ...((isFolder || this.#refused.has(dirname(path))) && { isOfFolder: true }) });
  }

  /** Records an unreadable folder, unless it would be left out anyway. */
  #warnOf({ path, reason }: Problem): void {
    const { roots, nested = [] } = this.#options;
    const isWanted = [...roots, ...nested].some((named) => named === path || isBelow(named, path));
    const isLeftOut = exclusionOf(path, []) ?? ignorerOf(path, [], this.#folders.rulesIn(dirname(path)));
    if (isWanted || !isLeftOut) this.#refused.set(path, reason);
  }

  // --- what it means

  /** A folder that is back has been listed in full. If it was missing at the start, only the index knows what it held. */
  #findDeletedWhileAway(wasMissing: readonly string[]): void {
    const returned = wasMissing.filter((path) => this.#listed.has(path) && !this.#unreadable.has(path));
    for (const folder of this.#options.index.folders(returned)) if (!this.#listed.has(folder)) this.#lost.add(folder);
  }

  /** If a disk is unplugged during a look, everything that is listed afterwards seems to have been deleted. */
  async #findUnpluggedMeanwhile(): Promise<void> {
    const { stat } = this.#options;
    const listed = [...this.#listed];
    for (const path of placesOf(this.#options)) {
      const known = this.#folders.get(path);
      if (!known || this.#unreadable.has(path) || !listed.some((each) => each === path || isBelow(each, path))) continue;
      // A bind mount leaves a folder on the same device behind.
      const isSame = (identity: string): boolean =>
        this.#folders.isOnDeviceOfParent(path) ? identity === known.identity : deviceOf(identity) === deviceOf(known.identity);
      const reason = await stat(path).then(
        (stats) => (isSame(identityOf(stats)) ? undefined : DISK_AWAY),
        reasonOf,
      );
      if (reason === undefined) await this.#probe(path);
      else this.#failPlace(path, reason);
    }
  }

  /** A look at some folders says nothing of what is missing elsewhere. */
  #keepMissing(): void {
    for (const [path, reason] of this.#folders.missing) {
      if (!this.#listed.has(path) && !isWithin(path, this.#unreadable) && !this.#isGone(path)) this.#missing.set(path, reason);
    }
    for (const path of this.#missing.keys()) if (path !== dirname(path) && isWithin(dirname(path), this.#away)) this.#missing.delete(path);
    this.#folders.missing = this.#missing;
  }

  /** Keeps the warnings for folders that this look did not try again. */
  #keepRefused(): void {
    for (const [path, reason] of this.#folders.refused) {
      const wasTried = this.#listed.has(path) || this.#listed.has(dirname(path));
      if (!wasTried && !this.#refused.has(path) && !this.#isGone(path)) this.#refused.set(path, reason);
    }
    this.#folders.refused = this.#refused;
  }

  #compareFiles(guestFiles: GuestFiles | undefined): Pick<Findings, 'changed' | 'onNewDisks' | 'renamed' | 'missing'> {
    const { index } = this.#options;
    const gone = (this.#isFull ? index.folders() : [...new Set([...this.#listed, ...index.folders([...this.#lost])])])
      .filter((folder) => this.#isGone(folder) || (this.#listed.has(folder) && !isWithin(folder, this.#unreadable)))
      .filter((folder) => !this.#unchanged.has(folder))
      .flatMap((folder) => index.filesIn(folder).filter((path) => !this.#files.has(path) && !this.#unreadable.has(path)));
    const absent = new Set(gone);
    const isOffDisk = (disk: string): boolean => this.#missing.has(disk) || this.#folders.isEmpty(disk) || !this.#folders.get(disk);
    const missingDisks = index.disks().filter((disk) => !disk.endsWith(sep) && isOffDisk(disk));
    const changed: SeenFile[] = [];
    const onNewDisks: SeenFile[] = [];
    const moved: Renamed[] = [];
    for (const file of this.#files.values()) {
      const known = index.get(file.path);
      const hasOtherGuests =
        known?.guestStamp !== undefined && known.guestStamp !== (guestFiles?.stamp ?? NO_COMPANIONS);
      const hasOtherSidecars = hasOtherSheets(known, file) || hasOtherCompanions(known, file) || hasOtherGuests;
      if (isUnchanged(known, file) && !hasOtherSidecars) {
        if (isOnNewDisk(known, file)) onNewDisks.push(file);
        continue;
      }
      const from = known === undefined ? this.#findOn(missingDisks, file) : undefined;
      if (from === undefined) changed.push(file);
      else moved.push({ from, file });
      if (from !== undefined) absent.delete(from);
    }
    const found = index.matchRenames(changed, [...absent]);
    return { changed: found.changed, onNewDisks, missing: found.gone, renamed: [...moved, ...found.renamed] };
  }

  /**
   * Finds the known path of a file whose disk is mounted under another name now. Desktops name the folder of a stick after its
   * label, and add a number where that name is taken.
   */
  #findOn(missingDisks: readonly string[], file: SeenFile): string | undefined {
    if (file.disk === '') return undefined;
    return missingDisks.map((disk) => join(disk, relative(file.disk, file.path))).find((path) => isAlike(this.#options.index.get(path), file));
  }

  #forgetFolders(wasMissing: readonly string[]): string[] {
    const known = this.#folders.paths(this.#isFull ? undefined : [...this.#lost]);
    const gone = [...new Set([...known, ...wasMissing])].filter((folder) => this.#isGone(folder));
    for (const folder of gone) this.#folders.delete(folder);
    return gone;
  }

  /** Whether a folder is no more there, or is another one's second name. A full look has listed every folder that there is. */
  #isGone(path: string): boolean {
    return !isWithin(path, this.#unreadable) && (isWithin(path, this.#lost) || (this.#isFull && !this.#listed.has(path)));
  }
}
