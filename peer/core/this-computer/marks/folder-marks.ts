// This computer's marks: which of its music folders are shown, and which folders inside them are libraries.
import { join } from 'node:path';
import type { FolderJson } from '../../../../lib/api/computer.ts';
import { SerialQueue } from '../../../../lib/async/serial-queue.ts';
import type { Task } from '../../../../lib/async/task.ts';
import { PeerError } from '../../../../lib/errors.ts';
import { LIBRARY_NAME_CHARACTERS_MAX } from '../../../../lib/limits.ts';
import { isNamedLibrary, libraryIdOf } from '../../../../lib/music/libraries.ts';
import { displayPath } from '../../../../lib/system/path-bytes.ts';
import { type Clock, type Millis, sleep } from '../../../../lib/time.ts';
import { typedName, visibleForm } from '../../../../lib/typed-names.ts';
import type { FileStore } from '../../../../storage/file-store.ts';
import { lookUpFolder, lookUpRealPath } from '../../../../storage/gate/look-up.ts';
import type { Session } from '../../session/session.ts';
import type { LibraryMark, MarkSettings } from '../../settings/settings-format.ts';
import type { Settings } from '../../settings/settings.ts';
import { fullPath, readFolder } from '../folder-browser.ts';
import { FolderAnnouncer } from './announcer.ts';
import { audienceOf, isSameAudience } from './audience.ts';
import { isAtOrBelow, type Marks, nearest } from './directory-registers.ts';

const NAMES_DELAY_MS: Millis = 1_000;
const NAMES_RETRY_MS: Millis = 30_000;
/** How long a computer that is leaving waits for its house to learn that its folders are hidden. */
const TELLING_MS: Millis = 10_000;
const POLL_MS: Millis = 50;

export interface FolderMarksOptions {
  readonly settings: Pick<Settings, 'areOneHouse' | 'marks' | 'saveMarks' | 'token'>;
  readonly files: Pick<FileStore, 'onChange' | 'revision' | 'songsIn'>;
  readonly musicFolders: () => Promise<readonly { readonly path: string; readonly realPath: string }[]>;
  readonly session: () => Promise<Session>;
  readonly clock: Clock;
  readonly onChange: () => void;
}

function libraryName(typed: string): string {
  const name = typedName(typed, { what: "the library's name", charactersMax: LIBRARY_NAME_CHARACTERS_MAX });
  if (visibleForm(name) === '')
    throw new PeerError('BAD_USAGE', "the library's name is empty", { reason: 'invalidName' });
  if (isNamedLibrary(libraryIdOf(visibleForm(name)))) return name;
  throw new PeerError('BAD_USAGE', `${name} is a built-in library; choose another name`, { reason: 'builtInLibrary' });
}

export class FolderMarks {
  readonly #options: FolderMarksOptions;
  readonly #queue = new SerialQueue();
  readonly #namesQueue = new SerialQueue();
  #announcer: FolderAnnouncer | undefined;
  #namesTask: Task | undefined;

  constructor(options: FolderMarksOptions) {
    this.#options = options;
    options.files.onChange((_, paths) => {
      this.#announcer?.filesChanged(paths);
      const isChanged = (library: LibraryMark): boolean => paths.some((path) => isAtOrBelow(path, library.path));
      if (options.settings.marks.libraries?.some(isChanged)) this.#namesTask?.request();
    });
  }

  subscribeTo(session: Session): void {
    const onError = session.trouble("cannot record the libraries' names");
    const options = { delayMs: NAMES_DELAY_MS, retryMs: NAMES_RETRY_MS, onError };
    this.#namesTask = session.tasks.add('library names', options, () => this.#recordLibraryNames(session));

    const marks = async (): Promise<Marks> => {
      const settled = await this.#queue.run(() => this.#settle(session));
      // Hiding names must not wait for the user data to load.
      this.#recordLibraryNames(session).catch(onError);
      return settled;
    };
    const announcer = new FolderAnnouncer({ ...this.#options, session, marks });
    this.#announcer = announcer;
    // The registers of a forgotten computer count again once it has answered, so its names have to be gone by then.
    session.ownRegisters.beforeReturning = () => announcer.update();
  }

  /** @param musicFolders the real paths of all music folders, of which `folder` is one */
  describe(folder: string, musicFolders: readonly string[]): Pick<FolderJson, 'isShown' | 'libraries'> {
    const { shown = [], libraries = [] } = this.#options.settings.marks;
    const inside = libraries
      .filter(({ path }) => nearest(musicFolders, path) === folder)
      .map(({ path, name }) => ({ path, label: displayPath(path), name }));
    return { ...(shown.includes(folder) && { isShown: true }), ...(inside.length > 0 && { libraries: inside }) };
  }

  /** @throws PeerError BAD_USAGE, NOT_FOUND */
  async setShown(typed: string, isShown: boolean): Promise<void> {
    const { path, musicFolder } = await this.#locate(typed);
    if (path !== musicFolder) {
      const advice = `only a whole music folder can be shown or hidden, and this is part of ${displayPath(musicFolder)}`;
      throw new PeerError('BAD_USAGE', advice);
    }

    await this.#change(async ({ shown = [] }, session) => ({
      shown: [...shown.filter((other) => other !== path), ...(isShown ? [path] : [])],
      shownTo: await audienceOf(session),
    }));
  }

  /** @param typedLibrary null to make it an ordinary folder again, which works even if the folder is gone
   *  @throws PeerError BAD_USAGE, NOT_FOUND */
  async setLibrary(typed: string, typedLibrary: string | null): Promise<void> {
    const name = typedLibrary === null ? null : libraryName(typedLibrary);
    const isMarked = (path: string): boolean =>
      this.#options.settings.marks.libraries?.some((library) => library.path === path) === true;
    const path = isMarked(fullPath(typed)) ? fullPath(typed) : (await this.#locate(typed)).path;

    if (name !== null) await readFolder(path);
    else if (!isMarked(path)) throw new PeerError('NOT_FOUND', `${displayPath(path)} is not a library`);

    await this.#change(({ libraries = [] }) => ({
      libraries: [...libraries.filter((other) => other.path !== path), ...(name === null ? [] : [{ path, name }])],
    }));
  }

  /** Hides all folders ahead of a change of house, while the house that saw their names can still be told. */
  async hideAll(): Promise<void> {
    if (!this.#options.settings.marks.shown?.length) return;
    await this.#change(() => ({ shown: [] }));

    // The withdrawal only has to reach one online computer, which replicates it to the others.
    const { members, replica } = await this.#options.session();
    const isWaiting = (): boolean => {
      const online = [...members.online()];
      return online.length > 0 && !online.some((peer) => replica.isInSync(peer));
    };
    members.wake('edit');
    for (let waitedMs = 0; waitedMs < TELLING_MS && isWaiting(); waitedMs += POLL_MS)
      await sleep(this.#options.clock, POLL_MS);
  }

  /** Call this when a music folder has been added or removed. The announcer logs a failure, and tries again. */
  async musicFoldersChanged(): Promise<void> {
    if (Object.keys(this.#options.settings.marks).length > 0) await this.#announcer?.update().catch(() => undefined);
  }

  async #change(edit: (marks: MarkSettings, session: Session) => MarkSettings | Promise<MarkSettings>): Promise<void> {
    const { settings, onChange } = this.#options;
    const session = await this.#options.session();
    await this.#queue.run(async () => {
      // Showing one folder must not renew the lapsed consent for others.
      await this.#settle(session);
      await this.#save({ ...settings.marks, ...(await edit(settings.marks, session)) });
    });

    await this.#announcer?.update();
    await this.#recordLibraryNames(session);
    onChange();
  }

  /** The names are user data, so that backups have them. */
  #recordLibraryNames({ people }: Session): Promise<void> {
    return this.#namesQueue.run(async () => {
      const present: string[] = [];
      const lost: string[] = [];
      for (const { path, name } of this.#options.settings.marks.libraries ?? [])
        ((await this.#isLost(path)) ? lost : present).push(name);
      await people.libraryNames.setOwn(present, lost);
    });
  }

  /** Whether a folder was renamed, moved or deleted. The songs on an unplugged disk stay known, so it isn't lost. */
  async #isLost(folder: string): Promise<boolean> {
    const { done } = await this.#options.files.songsIn(folder, { isDeep: true }).next();
    return done === true && (await lookUpFolder(folder)) === undefined;
  }

  /** Drops the marks that no longer count, and returns the others. */
  async #settle(session: Session): Promise<Marks> {
    const { settings, onChange } = this.#options;
    const { shownTo, ...stored } = settings.marks;
    const secret = settings.token;
    if (!stored.shown && !stored.libraries) return { musicFolders: [], shown: [], libraries: [], secret };

    const musicFolders = (await this.#options.musicFolders()).map(({ realPath }) => realPath);
    const audience = await audienceOf(session);
    const mayShow = shownTo && isSameAudience(shownTo, audience, { isOpen: session.network.open, settings });
    const shown = (stored.shown ?? []).filter((path) => mayShow && musicFolders.includes(path));
    const libraries = (stored.libraries ?? []).filter(({ path }) => nearest(musicFolders, path) !== undefined);

    if (await this.#save({ shown, shownTo: audience, libraries })) onChange();
    return { musicFolders, shown, libraries, secret };
  }

  /** @returns whether anything has changed */
  async #save({ shown = [], shownTo, libraries = [] }: MarkSettings): Promise<boolean> {
    const { settings } = this.#options;
    const marks = { ...(shown.length > 0 && { shown, shownTo }), ...(libraries.length > 0 && { libraries }) };
    if (JSON.stringify(marks) === JSON.stringify(settings.marks)) return false;
    await settings.saveMarks(marks);
    return true;
  }

  /** Finds the path under which the scanner records a folder's files. That is its real path, except behind a link that
   *  leads out of the music folders. @throws PeerError BAD_USAGE, NOT_FOUND */
  async #locate(typed: string): Promise<{ path: string; musicFolder: string }> {
    const asTyped = fullPath(typed);
    const folders = await this.#options.musicFolders();
    const realPaths = folders.map(({ realPath }) => realPath);
    const inRealFolders = folders
      .filter(({ path }) => isAtOrBelow(asTyped, path))
      .map(({ path, realPath }) => (asTyped === path ? realPath : join(realPath, asTyped.slice(path.length))));

    for (const path of [(await lookUpRealPath(asTyped)) ?? asTyped, ...inRealFolders, asTyped]) {
      const musicFolder = nearest(realPaths, path);
      if (musicFolder !== undefined) return { path, musicFolder };
    }
    throw new PeerError('NOT_FOUND', `${displayPath(asTyped)} is not in any of this computer's music folders`, {
      reason: 'notInMusicFolder',
    });
  }
}
