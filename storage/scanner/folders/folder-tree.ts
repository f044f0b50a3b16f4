// The music folders and everything below them, as last seen. A look is one scan that compares them with the known
// files. A place is a folder that may go and return, such as a music folder or a disk inside one.
import { basename, dirname, resolve, sep } from 'node:path';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { REFUSED_FOLDERS_CHECKED_MAX } from '../../../lib/limits.ts';
import type { DiskOf } from '../../disks/disk.ts';
import { entriesOf } from '../../gate/entries.ts';
import { mountPoints } from '../../gate/mounts.ts';
import { isDiskFault, probe } from '../../gate/presence.ts';
import type { FoundPaths } from '../../linked-files.ts';
import { ARTWORK_FOLDER } from '../covers/picture-names.ts';
import { DISC } from '../tags/path-words.ts';
import type { FileIndex } from './file-index.ts';
import type { FolderGates } from './folder-gates.ts';
import { type Findings, FolderLook, type FoundFolder, isBelow, isWithin, placesOf } from './folder-look.ts';
import { deviceOf, identityOf, isEmptyOfMusic, reasonOf, type StatOf, statOf } from './folder.ts';
import { KnownFolders } from './known-folders.ts';
import { KnownMounts } from './known-mounts.ts';
import { LookSigns } from './look-signs.ts';
import { type Judgement, MissingFiles } from './missing-files.ts';
import { otherPathsIn } from './other-paths.ts';
import { type PlaylistPaths, playlistPathsIn } from './playlist-paths.ts';
import { outermostOf } from './unreadable-folders.ts';

export interface Look extends Omit<Findings, 'deadLinks' | 'missing' | 'present'>, Judgement {
  /** Whether all folders were listed, which may be more than was asked for. */
  readonly isFull: boolean;
}

export interface FolderTreeOptions {
  readonly roots: readonly string[];
  /** Music folders inside the roots. They are shared even where a rule would leave them out. */
  readonly nested?: readonly string[];
  /** Folders outside the roots whose songs stay. */
  readonly kept?: readonly string[];
  /** The music folders before these. */
  readonly former?: readonly string[];
  readonly signs?: LookSigns;
  readonly gates?: FolderGates;
  readonly closing?: AbortSignal;
  readonly index: FileIndex;
  readonly stat?: StatOf;
  readonly mountPoints?: () => ReadonlySet<string>;
  readonly diskOf?: DiskOf | undefined;
  /** Skips files that seem to be stored only in the cloud. */
  readonly skipsPlaceholders?: boolean;
  /** Called before a new or returning folder is listed, so that a watcher started here misses nothing. */
  onFolder(folder: FoundFolder): unknown;
}

/** Counts the places that are away among the folders that can't be read. */
function lookOf(findings: Findings, judgement: Judgement, { isFull }: Pick<Look, 'isFull'>): Look {
  const { deadLinks: _deadLinks, missing: _missing, present: _present, ...found } = findings;
  const reasons = new Map(judgement.away.map(({ path, reason }) => [path, reason]));
  const unreadable = new Set(found.rootProblems.map(({ path }) => path));
  const away = outermostOf(reasons).filter(({ path }) => !isWithin(path, unreadable));

  const warnings = new Map([...away, ...found.unreadableFolders].map(({ path, reason }) => [path, reason]));
  const rootProblems = [...found.rootProblems, ...away];
  return { ...found, ...judgement, rootProblems, unreadableFolders: outermostOf(warnings), isFull };
}

export class FolderTree {
  readonly #options: FolderTreeOptions;
  readonly #stat: StatOf;
  readonly #folders: KnownFolders;
  readonly #signs: LookSigns;
  readonly #missingFiles: MissingFiles;

  constructor(options: FolderTreeOptions) {
    this.#options = options;
    this.#stat = options.stat ?? statOf;
    this.#folders = new KnownFolders(this.#stat);
    this.#signs = options.signs ?? new LookSigns();
    this.#missingFiles = new MissingFiles({ ...options, folders: this.#folders });
  }

  /**
   * Adds the folders whose songs may take their cover from these: the parent of an artwork folder, and disc folders.
   */
  withCoverUsers(folders: ReadonlySet<string>): Set<string> {
    const albums = new Set([...folders].map((path) => (ARTWORK_FOLDER.test(basename(path)) ? dirname(path) : path)));
    const discs = [...albums]
      .flatMap((album) => this.#options.index.subfoldersOf(album))
      .filter((path) => DISC.test(basename(path)));
    return new Set([...folders, ...albums, ...discs]);
  }

  has(folder: string): boolean {
    return this.#folders.get(folder) !== undefined;
  }

  get unscanned(): ReadonlyMap<string, readonly string[]> {
    return this.#folders.unscanned;
  }

  playlistPaths(): PlaylistPaths {
    return playlistPathsIn(this.#folders, this.#options.roots);
  }

  /** The paths that lead to folders whose files are known by another. Call this once the index has taken in the look. */
  otherPaths({ changed, rootProblems }: Pick<Look, 'changed' | 'rootProblems'>): FoundPaths {
    const { roots, nested = [], kept = [], index } = this.#options;
    const unread = this.#folders.secondNames.size > 0 ? groupBy(changed, ({ path }) => dirname(path)) : undefined;
    const namesIn = (folder: string): string[] => {
      const paths = [...index.filesIn(folder), ...(unread?.get(folder) ?? []).map(({ path }) => path)];
      return [...new Set(paths)].map((path) => basename(path));
    };

    const away = new Set([...kept, ...rootProblems.map(({ path }) => path)]);
    return {
      paths: otherPathsIn({ folders: this.#folders, musicFolders: [...roots, ...nested], namesIn }),
      isUnknown: (path, folder) =>
        isWithin(path, away) || isWithin(folder, away) || (!this.has(folder) && index.isPopulated(folder)),
    };
  }

  get filesOnOtherDisks(): readonly string[] {
    return this.#folders.filesOnOtherDisks();
  }

  /** The path under which the last look found a folder, which may go through a link. */
  foundAs(folder: string): Promise<string | undefined> {
    return this.#stat(folder).then(
      (stats) => this.#folders.ownerOf(identityOf(stats)),
      () => undefined,
    );
  }

  /** @param asked the folders to scan, without their known subfolders; undefined scans everything */
  async look(asked?: ReadonlySet<string>): Promise<Look> {
    const end = this.#signs.begin();
    const part = asked && (await this.#find(asked));
    // A folder that has lost its path may still be there under a second name, and then its songs weren't deleted.
    const isEnough = part && !this.#folders.dropOrphanedNames();
    const ofPart = isEnough && (await this.#missingFiles.judgePart(part, this.#signs.current()));
    if (part && ofPart) {
      end(asked);
      return lookOf(part, ofPart, { isFull: false });
    }

    const all = await this.#find(undefined);
    this.#folders.dropOrphanedNames();
    const ofAll = await this.#missingFiles.judgeAll(all, this.#signs.current());
    end(undefined);

    const foldersGone = [...(part?.foldersGone ?? []).filter((folder) => !this.has(folder)), ...all.foldersGone];
    return lookOf({ ...all, foldersGone }, ofAll, { isFull: true });
  }

  async #find(asked: ReadonlySet<string> | undefined): Promise<Findings> {
    const { gates, roots, index } = this.#options;
    gates?.addMountsIn(roots);
    // A full look first puts the known disks behind gates. A disk whose path ends with a separator is a link.
    const disks = asked ? [] : index.disks().filter((disk) => roots.some((root) => isBelow(disk, root)));
    await Promise.all(
      disks.map(async (disk) => (disk.endsWith(sep) ? gates?.addLink(resolve(disk)) : gates?.add(disk))),
    );
    return new FolderLook({
      ...this.#options,
      stat: this.#stat,
      mounts: new KnownMounts((this.#options.mountPoints ?? mountPoints)()),
      folders: this.#folders,
      asked,
      onFolder: (folder) => {
        if (folder.isTreeTop) this.#missingFiles.addPlace(folder.path, { isLink: folder.isLink === true });
        return this.#options.onFolder(folder);
      },
    }).run();
  }

  /** The music folders, the disks inside them, any other folders that are missing or can't be read, and some dead links. */
  places(): string[] {
    const refused = [...this.#folders.refused.keys()].slice(0, REFUSED_FOLDERS_CHECKED_MAX);
    const away = this.#missingFiles.away.map(({ path }) => path);
    return [
      ...new Set([
        ...this.#disks(),
        ...this.#folders.missing.keys(),
        ...away,
        ...refused,
        ...this.#missingFiles.deadLinks,
      ]),
    ];
  }

  /** Whether a place may have gone or returned since the last look. A readable one isn't listed, so its disk can stay asleep. */
  async needsLook(place: string): Promise<boolean> {
    if (this.#missingFiles.deadLinks.includes(place)) return this.#stat(place).then(Boolean, () => false);

    const isMissing = this.#folders.missing.has(place) || this.#missingFiles.away.some(({ path }) => path === place);
    const refusal = this.#folders.refused.get(place);
    if (!isMissing && refusal !== undefined) return (await this.#whyUnreadable(place)) !== refusal;
    try {
      await probe(place);
      return isMissing || !(await this.#folders.isUnchanged(place));
    } catch (error) {
      return !isMissing || !isDiskFault(error);
    }
  }

  /**
   * Checks only the music folders and the disks mounted below them. This is cheap, and changes no state.
   * @returns whether one is unreadable, or is an empty mount point; undefined if one has changed since the last scan,
   * so that only the next scan can tell
   */
  async isRootMissing(onDifferent?: (place: string) => void): Promise<boolean | undefined> {
    const answers = await Promise.all(
      this.#disks().map(async (place) => {
        const isMissing = await this.#isMissing(place).catch(() => true);
        if (isMissing !== false) onDifferent?.(place);
        return isMissing;
      }),
    );
    return answers.includes(true) || (answers.includes(undefined) ? undefined : false);
  }

  #disks(): string[] {
    return placesOf({ ...this.#options, folders: this.#folders });
  }

  async #whyUnreadable(folder: string): Promise<string | undefined> {
    try {
      await entriesOf(folder);
      await this.#stat(`${folder}${sep}.`);
      return undefined;
    } catch (error) {
      return reasonOf(error);
    }
  }

  async #isMissing(place: string): Promise<boolean | undefined> {
    await probe(place);
    const identity = identityOf(await this.#stat(place));
    const known = this.#folders.get(place)?.identity;
    const isEmptied = (await isEmptyOfMusic(place)) && this.#options.index.isPopulated(place);
    if (isEmptied && (known === undefined || deviceOf(known) !== deviceOf(identity))) return true;
    return isEmptied || known !== identity ? undefined : false;
  }
}
