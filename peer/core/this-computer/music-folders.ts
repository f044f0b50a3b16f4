// Adds and removes this computer's music folders while it is running.
import { resolve } from 'node:path';
import type { FolderJson, ListingJson, LostSongsJson } from '../../../lib/api/computer.ts';
import { PeerError } from '../../../lib/errors.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import { FILE_PROBLEMS_MAX, UNREADABLE_FOLDERS_SHOWN_MAX } from '../../../lib/limits.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { containsFolder } from '../../../storage/gate/contains-folder.ts';
import { lookUpRealPath, NO_ANSWER, unlessStalled } from '../../../storage/gate/look-up.ts';
import { isBelow } from '../../../storage/scanner/folders/folder-look.ts';
import type { Problem } from '../../../storage/scanner/folders/folder.ts';
import { causeOf } from '../../../storage/scanner/folders/unreadable-folders.ts';
import { isSharedWith } from '../../../storage/scanner/folders/is-shared.ts';
import type { IgnoreNotice } from './ignore-notices.ts';
import type { OwnMusic } from './local-music.ts';
import type { Settings } from '../settings/settings.ts';
import { browse, fullPath, readFolder, realPathOf } from './folder-browser.ts';

export interface MusicFoldersOptions {
  /** The folders that this run started with. */
  readonly paths: readonly string[];
  readonly dataFolder: string;
  readonly defaultFolder: () => Promise<string | undefined>;
  readonly settings: Pick<Settings, 'changeStart' | 'start'>;
  readonly music: Pick<
    OwnMusic,
    | 'excludedFolders'
    | 'foldersInBackups'
    | 'folderWarnings'
    | 'giveUp'
    | 'ignoreNotices'
    | 'lostPlaces'
    | 'reportScan'
    | 'roots'
    | 'setFolders'
    | 'sharedAs'
  >;
  readonly marks: {
    describe(folder: string, musicFolders: readonly string[]): Pick<FolderJson, 'isShown' | 'libraries'>;
    musicFoldersChanged(): Promise<void>;
  };
  readonly onChange: () => void;
}

interface Folder {
  readonly path: string;
  readonly realPath: string;
}

function ownProblem(folder: string, warnings: readonly Problem[]): Pick<FolderJson, 'problem' | 'problemCause'> {
  const reason = warnings.find(({ path }) => path === folder || isBelow(folder, path))?.reason;
  return reason === undefined ? { problem: null } : { problem: reason, problemCause: causeOf(reason) };
}

function unreadableJson(subfolders: readonly Problem[]): Pick<FolderJson, 'moreUnreadable' | 'unreadable'> {
  if (subfolders.length === 0) return {};
  const unreadable = subfolders
    .slice(0, UNREADABLE_FOLDERS_SHOWN_MAX)
    .map(({ path, reason }) => ({ path, label: displayPath(path), reason, cause: causeOf(reason) }));
  return { unreadable, moreUnreadable: subfolders.length - unreadable.length };
}

const ignoreFilesJson = (notices: readonly IgnoreNotice[]): Pick<FolderJson, 'ignoreFiles'> =>
  notices.length === 0 ? {} : { ignoreFiles: notices.map(({ path, songs }) => ({ label: displayPath(path), songs })) };

const sharedByParent = (subject: string, parent: string): PeerError =>
  new PeerError('BAD_USAGE', `${subject} shared as part of ${parent}; to stop that, remove that folder`, {
    reason: 'sharedByParent',
    values: { parent },
  });

export class MusicFolders {
  readonly #options: MusicFoldersOptions;
  #paths: readonly string[];
  #defaultFolder: Promise<string | undefined> | undefined;
  readonly #queue = new SerialQueue();

  constructor(options: MusicFoldersOptions) {
    this.#options = options;
    this.#paths = options.paths;
  }

  get paths(): readonly string[] {
    return this.#paths;
  }

  resolved(): Promise<Folder[]> {
    return this.#resolve(this.#paths);
  }

  async list(): Promise<FolderJson[]> {
    const { folderWarnings, excludedFolders, ignoreNotices, foldersInBackups } = this.#options.music;
    const folders = await this.#resolve(this.#paths);
    const innermostFirst = folders.map(({ realPath }) => realPath).sort((a, b) => b.length - a.length);
    const parentOf = (path: string): string | undefined => innermostFirst.find((folder) => isBelow(path, folder));
    const subfolders = folderWarnings.filter(({ path }) => !innermostFirst.includes(path));
    const leftOut = excludedFolders.slice(0, FILE_PROBLEMS_MAX).map(({ path, reason }) => ({
      parent: parentOf(path),
      json: { path, label: displayPath(path), reason },
    }));
    return folders.map(({ path, realPath }) => ({
      path,
      label: displayPath(path),
      ...this.#options.marks.describe(realPath, innermostFirst),
      ...ownProblem(realPath, folderWarnings),
      ...unreadableJson(subfolders.filter((subfolder) => parentOf(subfolder.path) === realPath)),
      leftOut: leftOut.filter(({ parent }) => parent === realPath).map(({ json }) => json),
      ...(foldersInBackups.has(realPath) && { isInBackup: true }),
      ...ignoreFilesJson(ignoreNotices.filter(({ path }) => parentOf(path) === realPath)),
    }));
  }

  async browse(typed: string | undefined): Promise<ListingJson> {
    // On Windows, finding the Music folder takes a PowerShell.
    this.#defaultFolder ??= this.#options.defaultFolder();
    const music = await unlessStalled(this.#defaultFolder);
    return browse(typed, { music: music === NO_ANSWER ? undefined : music });
  }

  /** @throws PeerError BAD_USAGE, EXISTS, NOT_FOUND */
  async add(typed: string): Promise<FolderJson[]> {
    const path = fullPath(typed);
    await readFolder(path);
    await this.checkOutsideData(path);

    const realPath = await realPathOf(path);
    await this.#queue.run(async () => {
      const parent = await this.#sharedAbove(realPath);
      if (parent) throw new PeerError('EXISTS', `${displayPath(path)} is already shared as part of ${parent}`);
      await this.#save(realPath, { isShared: true });
    });
    const looked = this.rescan();
    // The report only fails if the peer is stopping, or if the rescan has failed, which the next line tells the caller.
    looked.then(() => this.#options.music.reportScan()).catch(() => undefined);
    await unlessStalled(looked);
    return this.list();
  }

  /** Refuses the data folder and the folders in it, which people delete to reset or uninstall spotify-peer.
   *  @throws PeerError BAD_USAGE */
  async checkOutsideData(path: string): Promise<void> {
    if (!(await containsFolder(this.#options.dataFolder, { inner: path }))) return;
    const message = `spotify-peer keeps its own data in ${displayPath(this.#options.dataFolder)}; choose a folder outside it`;
    throw new PeerError('BAD_USAGE', message, { reason: 'dataFolder' });
  }

  /** Its missing songs stay lost, because its disk may have died.
   *  @throws PeerError BAD_USAGE, NOT_FOUND */
  async remove(typed: string): Promise<FolderJson[]> {
    const [{ path, realPath }] = (await this.#resolve([fullPath(typed)])) as [Folder];
    const sharedAbove = await this.#queue.run(async () => {
      const parent = await this.#sharedAbove(realPath);
      const isListed = (await this.#resolve(this.#paths)).some((folder) => folder.realPath === realPath);
      if (!isListed && parent) throw sharedByParent(`${displayPath(path)} is`, parent);
      if (!isListed)
        throw new PeerError('NOT_FOUND', `${displayPath(path)} is not one of this computer's music folders`);

      await this.#save(realPath, { isShared: false });
      return parent;
    });

    const link = await unlessStalled(this.rescan().then(() => this.#options.music.sharedAs(realPath)));
    if (sharedAbove) throw sharedByParent(`${displayPath(path)} is off the list, but is still`, sharedAbove);
    if (link === undefined || link === NO_ANSWER) return this.list();
    throw new PeerError(
      'BAD_USAGE',
      `${displayPath(path)} is off the list, but a link still shares it as ${displayPath(link)}; delete the link to stop that`,
      { reason: 'sharedByLink', values: { link: displayPath(link) } },
    );
  }

  async lost(): Promise<LostSongsJson[]> {
    const { music } = this.#options;
    const roots = await music.roots();
    return music.lostPlaces().map(({ path, songs }) => {
      const musicFolder = roots.find((root) => root === path || isBelow(path, root));
      return { path, label: displayPath(path), songs, ...(musicFolder && { musicFolder }) };
    });
  }

  /** Moves a folder's lost songs to the trash. The folder stays shared. */
  async trashLost(typed: string): Promise<{ songs: number }> {
    const [{ path, realPath }] = (await this.#resolve([fullPath(typed)])) as [Folder];
    const place = (await this.lost()).find((one) => one.path === path || one.path === realPath);
    if (!place) return { songs: 0 };

    await this.#options.music.giveUp(place.path);
    this.#options.onChange();
    return { songs: place.songs };
  }

  /** Resolves when the changes have been found. Reading the new files takes longer. */
  async rescan(): Promise<void> {
    const paths = this.#paths;
    const folders = await this.#resolve(paths);
    // The list may have changed while a slow disk was being asked.
    if (paths !== this.#paths) return this.rescan();
    await this.#options.music.setFolders(folders.map(({ realPath }) => realPath));
    this.#options.onChange();
  }

  async #save(changed: string, { isShared }: { readonly isShared: boolean }): Promise<void> {
    const added = isShared ? [changed] : [];
    const { settings } = this.#options;
    const kept = async (paths: readonly string[] = []): Promise<string[]> =>
      (await this.#resolve(paths)).filter(({ realPath }) => realPath !== changed).map(({ path }) => path);
    // `folders` is saved even when it is empty, or the next start would go back to the default folder.
    await settings.changeStart({
      folders: await kept(settings.start.folders),
      addedFolders: [...(await kept(settings.start.addedFolders)), ...added],
    });
    this.#paths = [...(await kept(this.#paths)), ...added];
    await this.#options.marks.musicFoldersChanged();
  }

  /** The display path of another music folder that already shares this folder as a subfolder, if there is one. */
  async #sharedAbove(realPath: string): Promise<string | undefined> {
    for (const { path, realPath: root } of await this.#resolve(this.#paths))
      if (root !== realPath && (await isSharedWith(realPath, { root }))) return displayPath(path);
    return undefined;
  }

  /** A link whose disk is unplugged or hangs can't be followed, so its last known target is used. */
  #resolve(paths: readonly string[]): Promise<Folder[]> {
    const { realPaths } = this.#options.settings.start;
    const resolved = paths.map((path) => resolve(expandHome(path)));
    return Promise.all(
      resolved.map(async (path) => ({ path, realPath: (await lookUpRealPath(path)) ?? realPaths?.[path] ?? path })),
    );
  }
}
