// Keeps playlists the same as their folders on this computer, each time the scanner has finished its work.
import { setImmediate } from 'node:timers/promises';
import type { Task } from '../../../../lib/async/task.ts';
import { codeOf } from '../../../../lib/errors.ts';
import type { PlaylistId, SongId } from '../../../../lib/ids.ts';
import type { FileProblem } from '../../../../lib/user-data/file-problems.ts';
import { foldersAround } from '../../../../storage/files/folders-around.ts';
import { isWithin } from '../../../../storage/scanner/folders/folder-look.ts';
import type { People } from '../../../user-data/user-data.ts';
import { type ReadFolder, readFolder, scannedFolders, type ScannedMusic } from './folders.ts';
import { DELAY_MS, type FollowerOptions } from './follower.ts';
import { lacksSongsOf, movedFile } from './moved-file.ts';

/** Other requests get a turn after this many paths have been hashed. */
const HASHES_AT_ONCE = 1_000;

export interface FolderFollowerOptions extends Omit<FollowerOptions, 'match'> {
  readonly music: ScannedMusic;
  readonly pathsOf: (song: SongId) => Promise<readonly string[]>;
}

export class FolderFollower {
  readonly task: Task;
  readonly #options: FolderFollowerOptions;
  /** Holds the folders that the last search found, by their readers, which are hashes of their paths. */
  #paths: Map<string, string> | undefined;
  /** Holds the state of each playlist that has been compared since the scanner's last change. */
  #compared = new Map<PlaylistId, { readonly revision: object; readonly isOrphaned: boolean }>();

  constructor(options: FolderFollowerOptions) {
    this.#options = options;
    const { tasks, onError } = options;
    this.task = tasks.add('followed folders', { delayMs: DELAY_MS, mayHang: true, onError }, (signal) =>
      this.#update(signal),
    );
  }

  scanChanged(): void {
    this.#compared = new Map();
    this.task.request();
  }

  pathOf(reader: string): string | undefined {
    return this.#paths?.get(reader);
  }

  async search(): Promise<ReadonlyMap<string, string>> {
    const { music, files } = this.#options;
    const paths = new Map<string, string>();
    for (const path of await scannedFolders(music)) {
      paths.set(files.readerOf(path), path);
      if (paths.size % HASHES_AT_ONCE === 0) await setImmediate();
    }
    this.#paths = paths;
    return paths;
  }

  async #update(signal: AbortSignal): Promise<void> {
    const { music, isUpToDate } = this.#options;
    const people = await this.#options.people();
    const { following } = people.playlists;
    const ids = following.all().filter((id) => following.isFolder(id));
    if (ids.length === 0) return;

    await music.scanSettled();
    if (!(await isUpToDate()) || music.hasChangesToScan) return this.task.request();
    await people.settled();

    const self = this.#options.self();
    const compared = this.#compared;
    const before = this.#paths;
    let searched = before ? undefined : await this.search();

    for (const id of ids) {
      const revision = people.playlists.revisionOf(id);
      const status = following.statusOn(id, self);
      const isOrphaned = following.isOrphaned(id);
      const last = compared.get(id);
      const isSame = last?.revision === revision && last.isOrphaned === isOrphaned;
      if (isSame && (status?.problem || !following.problemOf(id))) continue;

      let path = await this.#knownPath(people, id);
      if (path === undefined && (status || !following.isFollowed(id))) {
        searched ??= await this.search();
        path = (await this.#knownPath(people, id)) ?? (await this.#movedPath(people, id, before));
      }

      let found = path === undefined ? 'missing' : await this.#read(path);
      if (signal.aborted || compared !== this.#compared || music.hasChangesToScan) {
        // The folders that have appeared must still count as new in the next attempt.
        if (searched === this.#paths) this.#paths = before;
        return this.task.request();
      }

      if (typeof found !== 'string' && found.isPartial && (await lacksSongsOf(people, id, found.songs)))
        found = 'unreadable';
      if (typeof found !== 'string') await following.update(id, found);
      await people.settled();

      const reader = typeof found === 'string' ? status?.reader : found.source.reader;
      if (reader) await following.report(id, self, { reader, problem: typeof found === 'string' ? found : null });
      compared.set(id, { revision, isOrphaned });
    }
  }

  async #knownPath({ playlists }: People, id: PlaylistId): Promise<string | undefined> {
    const [path] = playlists.following.sourcesOf(id).flatMap(({ reader }) => this.pathOf(reader) ?? []);
    return path !== undefined && (await this.#options.music.files.hasFilesIn(path)) ? path : undefined;
  }

  async #read(path: string): Promise<ReadFolder | FileProblem> {
    const { music, files } = this.#options;
    if (isWithin(path, new Set(music.folderProblems.map((problem) => problem.path)))) return 'missing';
    return readFolder(path, music, files).catch((error) => (codeOf(error) === 'TOO_LARGE' ? 'tooLarge' : 'missing'));
  }

  /** Finds a playlist's folder after a move: by the folder's identity, or else as a copy with the same songs. Albums
   *  have the same songs as a mix, so a copy only counts if it is new, or if no computer has the original. */
  async #movedPath(people: People, id: PlaylistId, before?: Map<string, string>): Promise<string | undefined> {
    const { playlists } = people;
    const sources = playlists.following.sourcesOf(id);
    const songs = (await playlists.items(id)).map(({ track }) => track);

    const copies = [];
    for (const path of await foldersAround(songs, this.#options.pathsOf)) {
      const file = this.pathOf(this.#options.files.readerOf(path)) ? await this.#read(path) : 'missing';
      if (typeof file === 'string') continue;
      const { reader, place, content } = file.source;
      if (place !== null && sources.some((source) => source.place === place)) return path;

      const isCopy = playlists.following.isFollowed(id)
        ? before?.has(reader) === false
        : playlists.following.acceptsCopy(id) && content === sources[0]?.content;
      if (isCopy) copies.push({ file, songs: file.songs });
    }

    const namesakes = copies.filter(({ file }) => file.name === playlists.find(id)?.name);
    return (await movedFile(people, id, namesakes)) ?? movedFile(people, id, copies);
  }
}
