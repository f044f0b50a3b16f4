// Lets a library follow its folder when that is renamed or moved.
//   1. A library is *unchecked* at the start, and after any change to its files.
//   2. While an unchecked library's folder is gone, the announcer keeps its registers. Its songs therefore never appear
//      in Music on the way, and a restart still knows which they are.
//   3. When the scan has ended, the library moves to the folder that moved-library.ts finds, or loses its songs.
import { basename } from 'node:path';
import type { Task } from '../../../../lib/async/task.ts';
import { LIBRARY_FILES, LIBRARY_FILES_KEY } from '../../../../lib/protocol/folder-registers.ts';
import type { Clock, Millis } from '../../../../lib/time.ts';
import type { FileStore } from '../../../../storage/file-store.ts';
import { lookUpFolder, NO_ANSWER, unlessStalled } from '../../../../storage/gate/look-up.ts';
import type { Session } from '../../session/session.ts';
import type { LibraryMark } from '../../settings/settings-format.ts';
import type { Settings } from '../../settings/settings.ts';
import type { OwnMusic } from '../local-music.ts';
import { isAtOrBelow, libraryPrefixOf, nearest } from './directory-registers.ts';
import { counterpartsOf, type ListedSong, movedLibrary } from './moved-library.ts';
import { RecentMoves } from './recent-moves.ts';

/** The two ends of a move may be found by different looks. */
const DELAY_MS: Millis = 1_000;
const RETRY_MS: Millis = 30_000;

export interface LibraryFollowerOptions {
  readonly settings: Pick<Settings, 'marks' | 'token'>;
  readonly files: Pick<FileStore, 'onChange' | 'pathsOfSong' | 'songsIn'>;
  readonly music: Pick<
    OwnMusic,
    'hasChangesToScan' | 'onFileChange' | 'onLook' | 'roots' | 'scanning' | 'scanSettled' | 'sharedAs'
  >;
  readonly clock: Pick<Clock, 'now'>;
  /** Saves the new paths of libraries, by their old ones, and announces their songs there. */
  readonly move: (moves: ReadonlyMap<string, string>) => Promise<void>;
  /** Is called when libraries are no longer unchecked. */
  readonly onChecked: (paths: readonly string[]) => Promise<void>;
}

const withoutCase = (path: string): string => path.normalize().toLowerCase();

export class LibraryFollower {
  readonly #options: LibraryFollowerOptions;
  readonly #recent: RecentMoves;
  /** The paths of the unchecked libraries. */
  readonly #unchecked: Set<string>;
  /** The libraries whose songs had all left when the last run stopped. Nothing is known about where those went. */
  #interrupted: Promise<Set<string>> | undefined;
  #changes = 0;
  #task: Task | undefined;

  constructor(options: LibraryFollowerOptions) {
    const { files, music, clock } = options;
    this.#options = options;
    this.#recent = new RecentMoves(clock);
    this.#unchecked = new Set(this.#paths);

    files.onChange((payloads, changed) => {
      this.#changes += 1;
      // Links that lead to known songs come and go without a change to any audio.
      if (payloads.length === 0 && this.#marks.length > 0) for (const path of changed) this.#recent.addArrival(path);
      for (const path of this.#paths) if (changed.some((one) => isAtOrBelow(one, path))) this.#unchecked.add(path);
      this.#request();
    });
    music.onFileChange((change, isNewSong) => {
      if (this.#marks.length > 0) this.#recent.add(change, isNewSong, this.#paths);
    });
    // Deleting a folder that is empty by now changes no file.
    music.onLook(() => {
      if (this.#paths.some((path) => this.#recent.departuresFrom(path))) this.#request();
    });
  }

  subscribeTo(session: Session): void {
    const onError = session.trouble("cannot check whether the libraries' folders have moved");
    this.#task = session.tasks.add(
      'library folders',
      { delayMs: DELAY_MS, retryMs: RETRY_MS, mayHang: true, onError },
      (signal) => this.#check(session, signal),
    );
    this.#interrupted ??= this.#withoutSongs().catch(() => new Set());
    this.#request();
  }

  isUnchecked(path: string): boolean {
    return this.#unchecked.has(path);
  }

  /** Whether a library's folder may be on its way to another path. */
  async mayBeMoving(path: string): Promise<boolean> {
    return this.#unchecked.has(path) && (await unlessStalled(this.#isGone(path), () => true)) !== false;
  }

  get #marks(): readonly LibraryMark[] {
    return this.#options.settings.marks.libraries ?? [];
  }

  get #paths(): string[] {
    return this.#marks.map(({ path }) => path);
  }

  #request(): void {
    if (this.#marks.length > 0) this.#task?.request();
  }

  async #withoutSongs(): Promise<Set<string>> {
    const empty = new Set<string>();
    for (const path of this.#paths) if (!(await hasSongsIn(path, this.#options.files))) empty.add(path);
    return empty;
  }

  async #isGone(path: string): Promise<boolean> {
    const folder = await lookUpFolder(path, { isPatient: true });
    if (folder === undefined || folder === NO_ANSWER) return folder === undefined;

    // Windows and macOS still find a folder after the case of its name has changed.
    const found = (await this.#options.music.sharedAs(path)) ?? path;
    return found !== path && withoutCase(found) === withoutCase(path);
  }

  async #check(session: Session, signal: AbortSignal): Promise<void> {
    const { music, move, onChecked } = this.#options;
    await music.scanSettled();
    if (music.hasChangesToScan) return this.#task?.request();
    if (music.scanning()) return this.#task?.runWithin(RETRY_MS);

    const changes = this.#changes;
    const isOvertaken = (): boolean => changes !== this.#changes || music.hasChangesToScan;
    const moves = await this.#findMoves(session);
    if (signal.aborted) return;
    if (isOvertaken()) return this.#task?.request();

    if (moves.size > 0) await move(moves);
    for (const path of moves.keys()) this.#recent.forget(path);
    if (isOvertaken()) return this.#task?.request();

    const checked = this.#paths.filter((path) => this.#unchecked.has(path) || this.#recent.departuresFrom(path));
    this.#unchecked.clear();
    this.#recent.newSongs.clear();
    this.#interrupted = Promise.resolve(new Set());
    await onChecked(checked);
  }

  async #findMoves(session: Session): Promise<Map<string, string>> {
    const { files, music, settings } = this.#options;
    const moves = new Map<string, string>();
    const innermostFirst = this.#paths.sort((a, b) => b.length - a.length);
    const hasDepartures = (folder: string): boolean =>
      innermostFirst.some((path) => isAtOrBelow(path, folder) && this.#recent.departuresFrom(path));

    for (const path of innermostFirst) {
      // The songs on an unplugged disk stay known, so none of them has left.
      const mayHaveLeft = hasDepartures(path) || (this.#unchecked.has(path) && !(await hasSongsIn(path, files)));
      if (!mayHaveLeft || !(await this.#isGone(path))) continue;

      const roots = await music.roots();
      const taken = [...innermostFirst, ...moves.values()];
      const wasInterrupted = (await this.#interrupted)?.has(path) === true;
      // A library may consist of copies. Deleting it must not make a library of the folder that has the originals.
      const isDestination = (folder: string): boolean =>
        wasInterrupted || this.#recent.destinations.has(folder) || basename(folder) === basename(path);

      const found = await movedLibrary(path, await this.#songsBelow(path, session), {
        files,
        secret: settings.token,
        isNewSong: (song) => this.#recent.newSongs.has(song),
        isEligible: (folder) =>
          nearest(roots, folder) !== undefined && !taken.includes(folder) && isDestination(folder),
      });
      if (found !== undefined) moves.set(path, found);
    }
    return moves;
  }

  /** The songs that were in a library's folder, including those of the libraries inside it. */
  async #songsBelow(folder: string, { store, replica }: Session): Promise<ListedSong[]> {
    const { files, settings } = this.#options;
    const search = { files, secret: settings.token };
    const inside = this.#marks.filter(({ path }) => isAtOrBelow(path, folder));
    const listed: ListedSong[] = [];

    for await (const operations of store.registers(LIBRARY_FILES_KEY.prefix({}))) {
      for (const { origin, key, value } of operations) {
        if (origin !== replica.self || !value) continue;
        const register = LIBRARY_FILES.decode(value);
        if (!inside.some(({ name }) => name === register.name)) continue;

        const prefix = LIBRARY_FILES_KEY.prefix({ directory: LIBRARY_FILES_KEY.parse(key)!.directory });
        const songs = register.files.map(({ song }) => ({ song, prefix }));
        const namesakes = this.#marks.filter((mark) => mark.name === register.name && !inside.includes(mark));
        if (!(await wereInAny(namesakes, songs, search))) listed.push(...songs);
      }
    }

    for (const { path } of inside) {
      for (const [song, directory] of this.#recent.departuresFrom(path) ?? [])
        listed.push({ song, prefix: libraryPrefixOf(directory, search) });
    }
    return listed;
  }
}

export async function hasSongsIn(folder: string, files: Pick<FileStore, 'songsIn'>): Promise<boolean> {
  return (await files.songsIn(folder, { isDeep: true }).next()).done !== true;
}

/** Whether the songs of one directory belong to one of these folders, which may have moved too. */
async function wereInAny(
  marks: readonly LibraryMark[],
  songs: readonly ListedSong[],
  search: Parameters<typeof counterpartsOf>[2],
): Promise<boolean> {
  for (const song of songs)
    for (const { path } of marks) if ((await counterpartsOf(path, song, search)).length > 0) return true;
  return false;
}
