// This computer's marks: which of its music folders are shown, and which folders inside them are libraries.
import { join } from 'node:path';
import type { FolderJson } from '../../../../lib/api/computer.ts';
import { SerialQueue } from '../../../../lib/async/serial-queue.ts';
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
import { hasSongsIn, LibraryFollower, type LibraryFollowerOptions } from './library-follower.ts';

/** How long a computer that is leaving waits for its house to learn that its folders are hidden. */
const TELLING_MS: Millis = 10_000;
const POLL_MS: Millis = 50;

export interface FolderMarksOptions {
  readonly settings: Pick<Settings, 'areOneHouse' | 'marks' | 'saveMarks' | 'token'>;
  readonly files: Pick<FileStore, 'onChange' | 'pathsOfSong' | 'revision' | 'songsIn'>;
  readonly music: LibraryFollowerOptions['music'];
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
  readonly #follower: LibraryFollower;
  /** The libraries whose folder was gone without a trace when it was last checked, by their paths. */
  readonly #lost = new Set<string>();

  constructor(options: FolderMarksOptions) {
    this.#options = options;
    this.#follower = new LibraryFollower({
      ...options,
      move: (moves) => this.#move(moves),
      onChecked: (paths) => this.#librariesChecked(paths),
    });
    options.files.onChange((_, paths) => this.#announcer?.filesChanged(paths));
    options.music.onFileChange(({ after }) => after && this.#announceLibraryOf(after.path));
  }

  /** A song counts as Music until its library is announced, so that has to come first if someone is limited to Music or
   *  Books. It costs a write for each file, which other houses are spared. */
  async #announceLibraryOf(file: string): Promise<void> {
    if (!this.#options.settings.marks.libraries?.some(({ path }) => isAtOrBelow(file, path))) return;

    const { people } = await this.#options.session();
    await people.settled();
    const limits = people.accounts.all().flatMap(({ profile }) => people.privacy.librariesOf(profile) ?? []);
    if (!limits.every(isNamedLibrary)) await this.#announcer?.flush();
  }

  subscribeTo(session: Session): void {
    const onError = session.trouble("cannot record the libraries' names");
    this.#follower.subscribeTo(session);

    const marks = async (): Promise<Marks> => {
      const settled = await this.#queue.run(() => this.#settle(session));
      // Hiding names must not wait for the user data to load.
      this.#recordLibraryNames(session).catch(onError);
      return settled;
    };
    const mayBeMoving = (path: string): Promise<boolean> => this.#follower.mayBeMoving(path);
    const announcer = new FolderAnnouncer({ ...this.#options, session, marks, mayBeMoving });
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
   *  @param ask whether to refuse a change that would end a library to which someone is limited
   *  @throws PeerError BAD_USAGE, NOT_FOUND */
  async setLibrary(typed: string, typedLibrary: string | null, { ask = false } = {}): Promise<void> {
    const name = typedLibrary === null ? null : libraryName(typedLibrary);
    const isMarked = (path: string): boolean =>
      this.#options.settings.marks.libraries?.some((library) => library.path === path) === true;
    const path = isMarked(fullPath(typed)) ? fullPath(typed) : (await this.#locate(typed)).path;

    if (name !== null) await readFolder(path);
    else if (!isMarked(path)) throw new PeerError('NOT_FOUND', `${displayPath(path)} is not a library`);
    if (ask) await this.#refuseToEndLibrary(path, name);

    this.#lost.delete(path);
    await this.#change(({ libraries = [] }) => ({
      libraries: [...libraries.filter((other) => other.path !== path), ...(name === null ? [] : [{ path, name }])],
    }));
  }

  /** @param newName null if the folder is to be in no library
   *  @throws PeerError BAD_USAGE */
  async #refuseToEndLibrary(path: string, newName: string | null): Promise<void> {
    const { libraries = [] } = this.#options.settings.marks;
    const library = libraries.find((mark) => mark.path === path)?.name;
    if (library === undefined || this.#lost.has(path)) return;

    const id = libraryIdOf(library);
    const others = libraries.filter((mark) => mark.path !== path && !this.#lost.has(mark.path));
    if ([newName, ...others.map(({ name }) => name)].some((name) => name !== null && libraryIdOf(name) === id)) return;

    const { network, people, replica } = await this.#options.session();
    await people.settled();
    if (people.libraryNames.computersWith(library).some((computer) => computer !== replica.self)) return;

    const { accounts, privacy, profiles } = people;
    const listeners = network.open
      ? profiles.all().filter(({ profile }) => !profiles.isUnlisted(profile))
      : accounts.all();
    const limited = listeners.filter(({ profile }) => privacy.librariesOf(profile)?.includes(id));
    if (limited.length === 0) return;

    const names = limited.map(({ name }) => name).join(', ');
    const message = `this ends the library ${library}, and those who are limited to it lose its songs: ${names}`;
    throw new PeerError('BAD_USAGE', message, { reason: 'libraryInUse', values: { library, people: names } });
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

    await this.#announcer?.updateLibraries();
    await this.#recordLibraryNames(session);
    onChange();
  }

  async #move(moves: ReadonlyMap<string, string>): Promise<void> {
    const { settings } = this.#options;
    await this.#queue.run(() => {
      const { libraries = [] } = settings.marks;
      // Someone may have set a library by hand in the meantime.
      const isFree = (path: string): boolean => !libraries.some((library) => library.path === path);
      const moved = ({ path, name }: LibraryMark): LibraryMark => {
        const to = moves.get(path);
        return { path: to !== undefined && isFree(to) ? to : path, name };
      };
      return this.#save({ ...settings.marks, libraries: libraries.map(moved) });
    });

    for (const path of moves.values()) this.#lost.delete(path);
    await this.#announcer?.update();
    this.#options.onChange();
  }

  async #librariesChecked(paths: readonly string[]): Promise<void> {
    const { files, onChange } = this.#options;
    if (paths.length === 0) return;

    for (const path of paths) {
      // The songs on an unplugged disk stay known, so its libraries aren't lost.
      if (!(await hasSongsIn(path, files)) && (await lookUpFolder(path)) === undefined) this.#lost.add(path);
      else this.#lost.delete(path);
    }
    await this.#announcer?.updateLibraries();
    await this.#recordLibraryNames(await this.#options.session());
    onChange();
  }

  /** The names are user data, so that backups have them. */
  #recordLibraryNames({ people }: Session): Promise<void> {
    return this.#namesQueue.run(async () => {
      await people.settled();
      const missing = people.libraryNames.missing();
      const present: string[] = [];
      const lost: string[] = [];
      for (const { path, name } of this.#options.settings.marks.libraries ?? []) {
        // A library that was lost before the start stays so until it has been checked.
        const isLost = this.#lost.has(path) || (this.#follower.isUnchecked(path) && missing.includes(name));
        (isLost ? lost : present).push(name);
      }
      await people.libraryNames.setOwn(present, lost);
    });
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
    const libraries: LibraryMark[] = [];
    for (const library of stored.libraries ?? []) {
      const isShared = nearest(musicFolders, library.path) !== undefined;
      if (isShared || (await this.#mayTurnUp(library.path))) libraries.push(library);
    }

    if (await this.#save({ shown, shownTo: audience, libraries })) onChange();
    return { musicFolders, shown, libraries, secret };
  }

  /** Whether a library of a former music folder may yet be found in another, as when the music folder was renamed. */
  async #mayTurnUp(path: string): Promise<boolean> {
    if (await this.#follower.mayBeMoving(path)) return true;
    return (await hasSongsIn(path, this.#options.files)) && (await lookUpFolder(path)) === undefined;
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
