// Keeps playlists the same as their files in this computer's music folders. It reads a file again whenever the scanner
// has looked at its folder. A file that can't be read changes no songs, and is reported.
import { dirname } from 'node:path';
import type { Task } from '../../../../lib/async/task.ts';
import type { Tasks } from '../../../../lib/async/tasks.ts';
import type { PeerId, PlaylistId, SongId } from '../../../../lib/ids.ts';
import { type Clock, type Millis, sleep } from '../../../../lib/time.ts';
import type { FileProblem } from '../../../../lib/user-data/file-problems.ts';
import { isWithin } from '../../../../storage/scanner/folders/folder-look.ts';
import { type PlaylistEntry, resolvedIn } from '../../../user-data/playlists/files/entries.ts';
import type { FileSource } from '../../../user-data/playlists/follow-records.ts';
import type { People } from '../../../user-data/user-data.ts';
import { nameHash } from './file-ref.ts';
import { type FollowableFiles, problemFrom, type ReadFile } from './files.ts';
import { type Candidate, hasSameBytes, isExactCopy, movedFile } from './moved-file.ts';

export const DELAY_MS: Millis = 200;
/** A changed file counts once it has stayed the same for this long, because its writer may not have finished. */
const SETTLE_MS: Millis = 1_000;

export interface FollowerOptions {
  readonly self: () => PeerId;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly files: FollowableFiles;
  readonly people: () => Promise<People>;
  /** Whether the changes of the other computers have arrived. They may have detached a playlist from its file. */
  readonly isUpToDate: () => Promise<boolean>;
  readonly match: (entries: readonly PlaylistEntry[]) => Promise<readonly (SongId | undefined)[]>;
  readonly onError: (error: unknown) => void;
}

/** The state in which a playlist was last compared with its file. */
interface Compared {
  readonly revision: object;
  readonly content: string;
  readonly lacksSongs: boolean;
}

/** The folders that the scanner has looked at since the previous update. */
type ScannedFolders = Set<string> | 'all';

export class Follower {
  readonly #options: FollowerOptions;
  readonly #task: Task;
  /** The last complete version of each followed file. */
  #read = new Map<string, ReadFile>();
  #compared = new Map<PlaylistId, Compared>();
  /** The file of each playlist; undefined if it was searched for and isn't here. */
  #paths = new Map<PlaylistId, string | undefined>();
  /** The playlists that, in the previous search, would have accepted an exact copy in place of their file. */
  #acceptingCopy: ReadonlySet<PlaylistId> = new Set();
  #problems = new Map<string, FileProblem | null>();
  /** The files at the time of the previous update. */
  #listed: ReadonlySet<string> | undefined;
  #scanned: ScannedFolders = 'all';
  #hasLibraryChanged = false;

  constructor(options: FollowerOptions) {
    this.#options = options;
    const { tasks, onError } = options;
    this.#task = tasks.add('followed playlists', { delayMs: DELAY_MS, mayHang: true, onError }, (signal) =>
      this.#update(signal),
    );
  }

  /** @param folders undefined for all music folders */
  foldersChanged(folders: Iterable<string> | undefined): void {
    if (folders === undefined) this.#scanned = 'all';
    else if (this.#scanned !== 'all') for (const folder of folders) this.#scanned.add(folder);
    this.check();
  }

  libraryChanged(): void {
    this.#hasLibraryChanged = true;
    this.check();
  }

  check(): void {
    this.#task.request();
  }

  /** Never rejects. */
  checkNow(): Promise<void> {
    return this.#task.runNow();
  }

  /** Finds each playlist's file, reads the files that may have changed, updates their playlists, and then reports
   *  problems to the other computers. */
  async #update(signal: AbortSignal): Promise<void> {
    const people = await this.#options.people();
    const { following } = people.playlists;
    const followsNoFile = following.all().every((id) => following.isFolder(id));
    // Nothing is tracked meanwhile, so the next followed file starts with a full search.
    if (followsNoFile) {
      this.#scanned = 'all';
      this.#listed = undefined;
      return;
    }
    if (!(await this.#options.isUpToDate())) return this.check();

    const scanned = this.#scanned;
    this.#scanned = new Set();
    await people.settled();

    const self = this.#options.self();
    await this.#findFiles(people, scanned);
    await this.#findMovedFiles(people, self);

    const sourcesBefore = new Map(Array.from(this.#paths.keys(), (id) => [id, following.sourcesOf(id)]));
    await this.#readFiles(people, scanned, signal);
    await this.#updatePlaylists(people, sourcesBefore, signal);
    if (!signal.aborted) await this.#report(people, self);
  }

  /** Fills `#paths`. A file whose path is unknown is recognised by its name and folder, or as an exact copy. */
  async #findFiles(people: People, scanned: ScannedFolders): Promise<void> {
    const { following } = people.playlists;
    const { files } = this.#options;

    if (scanned === 'all' || scanned.size > 0) await files.search();

    const ids = following.all().filter((id) => !following.isFolder(id));
    const before = this.#paths;
    const shared = new Set(files.paths);
    const knownPathOf = (id: PlaylistId): string | undefined =>
      following.sourcesOf(id).flatMap(({ reader }) => files.pathOf(reader) ?? [])[0] ??
      [before.get(id)].find((path) => path !== undefined && shared.has(path));

    const lacking = ids.filter((id) => knownPathOf(id) === undefined);
    const acceptingCopy = new Set(lacking.filter((id) => following.acceptsCopy(id)));
    // Reading candidates is costly. A playlist that is new to the search is sought everywhere, and the others only in
    // folders that were just scanned.
    const isAnyNew = lacking.some((id) => !before.has(id) || (acceptingCopy.has(id) && !this.#acceptingCopy.has(id)));
    const shouldSearch = lacking.length > 0 && (isAnyNew || scanned === 'all' || scanned.size > 0);

    const paths = new Map(ids.map((id) => [id, knownPathOf(id)]));
    const sought = shouldSearch ? ids.filter((id) => paths.get(id) === undefined) : [];
    const names = new Set(sought.flatMap((id) => following.sourcesOf(id).map(({ name }) => name)));
    const isCandidate = (path: string): boolean =>
      (isAnyNew || scanned === 'all' || scanned.has(dirname(path))) && names.has(nameHash(path));

    // Candidates are indexed by both hashes: `place` finds the original, and `content` finds copies.
    const byHash = new Map<string | null, ReadFile[]>();
    for (const path of names.size > 0 ? files.paths.filter(isCandidate) : []) {
      const file = await files.tryRead(path);
      if (!file) continue;
      for (const hash of [file.source.place, file.source.content])
        if (hash) byHash.set(hash, [...(byHash.get(hash) ?? []), file]);
    }

    for (const id of sought) {
      const sources = following.sourcesOf(id);
      const [original] = sources.flatMap(({ place }) => byHash.get(place) ?? []);
      // A copy must be of the latest version, or the playlist would lose songs.
      const copies = acceptingCopy.has(id) ? byHash.get(sources[0]?.content ?? null) : undefined;
      paths.set(id, original?.path ?? (await this.#exactCopy(people, id, copies ?? [])));
    }

    this.#paths = paths;
    this.#acceptingCopy = acceptingCopy;
  }

  async #exactCopy(people: People, id: PlaylistId, copies: readonly ReadFile[]): Promise<string | undefined> {
    for (const file of copies) {
      const songs = await this.#options.match(file.entries.map((entry) => resolvedIn(dirname(file.path), entry)));
      if (isExactCopy(people, id, { file, songs })) return file.path;
    }
    return undefined;
  }

  /** Only a file that has just appeared can be a moved one. An older copy, such as a backup, is a different file. */
  async #findMovedFiles(people: People, self: PeerId): Promise<void> {
    const { files, match } = this.#options;
    const { following } = people.playlists;
    const listed = this.#listed;
    this.#listed = new Set(files.paths);
    // After a start every file looks new, so only an exact copy counts, and only if the original can't be offline.
    if (!listed && files.isAnyFolderAway) return;

    // A file is lost if this computer had it before. Only one that has just vanished may also have been edited.
    const lost = [...this.#paths].flatMap(([id, path]) => {
      const status = path === undefined && following.statusOn(id, self);
      if (!status) return [];
      const isNewlyLost = status.problem !== 'missing';
      return listed || isNewlyLost ? { id, mayBeEdited: listed && isNewlyLost, candidates: [] as Candidate[] } : [];
    });
    if (lost.length === 0) return;

    const taken = new Set(this.#paths.values());
    for (const path of files.paths.filter((one) => !listed?.has(one) && !taken.has(one))) {
      const file = await files.tryRead(path);
      if (!file) continue;
      // A file with the same bytes as a lost one is not offered to other playlists as an edited copy.
      const owners = lost.filter(({ id }) => hasSameBytes(people, id, file));
      const seekers = owners.length > 0 ? owners : lost.filter(({ mayBeEdited }) => mayBeEdited);
      if (seekers.length === 0) continue;
      const songs = await match(file.entries.map((entry) => resolvedIn(dirname(path), entry)));
      for (const { candidates } of seekers) candidates.push({ file, songs });
    }

    for (const { id, candidates } of lost) this.#paths.set(id, await movedFile(people, id, candidates));
  }

  /** Records whether this computer can read each file. A computer that never had a file reports nothing about it. */
  async #report(people: People, self: PeerId): Promise<void> {
    const { following } = people.playlists;
    await people.settled();
    for (const [id, path] of this.#paths) {
      const problem = path === undefined ? 'missing' : (this.#problems.get(path) ?? null);
      const isRead = path !== undefined && this.#read.has(path);
      const reader = isRead ? this.#options.files.readerOf(path) : following.statusOn(id, self)?.reader;
      if (reader && (isRead || problem)) await following.report(id, self, { reader, problem });
    }
  }

  /** Fills `#read` and `#problems`. A file that is still being written is left for another update. */
  async #readFiles({ playlists: { following } }: People, scanned: ScannedFolders, signal: AbortSignal): Promise<void> {
    const { clock, files } = this.#options;
    const read = new Map<string, ReadFile>();
    const changed = new Map<string, ReadFile>();
    this.#problems.clear();

    const tryRead = (path: string): Promise<ReadFile | undefined> =>
      files.read(path).catch((error: unknown) => void this.#problems.set(path, problemFrom(error)));

    for (const [id, path] of this.#paths) {
      if (path === undefined || read.has(path) || changed.has(path)) continue;
      const cached = this.#read.get(path);
      // A cached version is stale if the file has been read since, by a command that started to follow it.
      const isCurrent = cached && scanned !== 'all' && !isWithin(path, scanned) && !following.isNews(id, cached.source);
      const file = isCurrent ? cached : await tryRead(path);
      if (!file) continue;
      if (following.isNews(id, file.source)) changed.set(path, file);
      else read.set(path, file);
    }

    if (changed.size > 0) await sleep(clock, SETTLE_MS, signal);
    for (const [path, { source, mtimeMs }] of changed) {
      const file = await tryRead(path);
      const hasSettled = file?.source.content === source.content && file.mtimeMs === mtimeMs;
      if (hasSettled) read.set(path, file);
      else if (file) this.foldersChanged([dirname(path)]);
    }

    this.#read = read;
  }

  /** Matches the entries of all files in one batch, and skips playlists for which nothing has changed. */
  async #updatePlaylists(
    { playlists }: People,
    sourcesBefore: ReadonlyMap<PlaylistId, readonly FileSource[]>,
    signal: AbortSignal,
  ): Promise<void> {
    const { following } = playlists;
    const hasLibraryChanged = this.#hasLibraryChanged;
    this.#hasLibraryChanged = false;

    const compared = new Map<PlaylistId, Compared>();
    const due = [...this.#paths].flatMap(([id, path]) => {
      const file = path === undefined ? undefined : this.#read.get(path);
      if (!file) return [];

      const last = this.#compared.get(id);
      const revision = playlists.revisionOf(id);
      const isSame = last?.revision === revision && last.content === file.source.content;
      const mayGainSongs = last?.lacksSongs && hasLibraryChanged;
      if (isSame && !mayGainSongs) {
        compared.set(id, last);
        return [];
      }

      // Computers may match an entry differently, so an unchanged file only gains songs.
      const present = following.isNews(id, file.source) ? [] : following.songsOf(id, file.entries);
      return { id, file, revision, present };
    });

    const wanted = due.flatMap(({ file: { entries, path }, present }) =>
      entries.filter((_, i) => !present[i]).map((entry) => resolvedIn(dirname(path), entry)),
    );
    const startedAt = performance.now();
    const found = (wanted.length === 0 ? [] : await this.#options.match(wanted)).values();
    this.#task.restAfter(performance.now() - startedAt);

    for (const { id, file, revision, present } of due) {
      if (signal.aborted) return;
      const songs = file.entries.map((_, i) => (present[i] ? undefined : found.next().value));
      await following.update(id, { ...file, songs }, sourcesBefore.get(id));
      const lacksSongs = songs.some((song, i) => !song && !present[i]);
      compared.set(id, { revision, content: file.source.content, lacksSongs });
    }

    this.#compared = compared;
  }
}
