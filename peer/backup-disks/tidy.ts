// Carries out what deletions.ts decides, after new files have been written. Nothing else removes a backup's files.
import { randomHalfId, type SongId } from '../../lib/ids.ts';
import { PREFIX_BYTES_MAX, TRASH_KEPT_MS } from '../../lib/limits.ts';
import type { WallClock } from '../../lib/time.ts';
import type { BackupIndex } from '../../storage/backup-disk/backup-index.ts';
import {
  type IndexedSidecar,
  type IndexedSong,
  type IndexEntry,
  isInMusic,
  isTagsOnly,
} from '../../storage/backup-disk/entry.ts';
import { DELETED, MUSIC, OLD_TAGS } from '../../storage/backup-disk/layout.ts';
import type { Staged } from '../../storage/backup-disk/writer.ts';
import { open } from '../../storage/gate/fs.ts';
import type { Library } from '../../storage/library/library.ts';
import { readAt } from '../../storage/open-files.ts';
import type { Trash } from '../copies/trash/trash.ts';
import { judgeOf, liveFilesOf, newStates } from './deletions.ts';
import type { Workbench } from './placer.ts';

const FILES_PER_STEP = 128;

export class Tidier {
  readonly #bench: Workbench;
  readonly #index: BackupIndex;
  readonly #trash: Pick<Trash, 'isEmptied' | 'worthOf'>;
  readonly #earlierSongs: ReadonlySet<SongId>;

  constructor(bench: Workbench, trash: Pick<Trash, 'isEmptied' | 'worthOf'>) {
    this.#bench = bench;
    this.#index = bench.backup.index;
    this.#trash = trash;
    this.#earlierSongs = new Set(this.#index.songs.map(({ song }) => song));
  }

  async run(library: Library): Promise<void> {
    const { backup, writer } = this.#bench;
    const judge = judgeOf(this.#index, library, this.#trash);
    const verdicts = new Map(this.#index.songs.map((entry) => [entry, judge(entry)]));
    const emptied = [...verdicts.keys()].filter((entry) => verdicts.get(entry) === 'emptied');
    await this.#removeSongs(emptied);
    for (const entry of emptied) verdicts.delete(entry);
    const changed = newStates(verdicts, this.#now, (song) => this.#earlierSongs.has(song));
    await backup.save(changed.filter(({ key }) => this.#index.entries.has(key)));
    await backup.save([...this.#sidecarStates(), ...this.#replacedDamage()]);
    // A retagged file leaves before its successor takes its name, so one of them is always at rest.
    await this.#inSteps(this.#misplaced(), (some) => writer.move(some));
    await this.#inSteps(await this.#unnumbered(), (some) => writer.move(some));
    await this.#inSteps(
      this.#index.songs.filter((entry) => this.#successorOf(entry)),
      (some) => this.#dropAudio(some),
    );
    await writer.remove(
      this.#unusedSidecars().filter(({ content }) => this.#index.sidecarsWith(content).some(isInMusic)),
    );
  }

  /** Removes files that were deleted over 30 days ago, the oldest first, until this much is freed. */
  async freeSpace(neededBytes: number, library: Library): Promise<void> {
    const isExpired = (entry: IndexEntry): boolean =>
      !isInMusic(entry) && this.#now - (entry.sinceMs ?? this.#now) >= TRASH_KEPT_MS;
    const isNeeded = ({ song }: IndexedSong): boolean =>
      liveFilesOf(song, library).length > 0 && !this.#index.songsWith(song).some(isInMusic);
    // The trash counts its days without trusting the clock.
    const expired = this.#index.songs.filter(
      (entry) => isExpired(entry) && !isNeeded(entry) && this.#trash.worthOf(entry.payload) !== 'trash',
    );
    const chosen: IndexedSong[] = [];
    let freedBytes = 0;
    for (const entry of expired.sort((a, b) => (a.sinceMs ?? 0) - (b.sinceMs ?? 0))) {
      if (freedBytes >= neededBytes) break;
      chosen.push(entry);
      freedBytes += entry.bytes;
    }
    await this.#removeSongs(chosen);
    await this.#bench.writer.remove(this.#unusedSidecars().filter(isExpired));
  }

  get #now(): WallClock {
    return Math.round(this.#bench.clock.wall());
  }

  async #inSteps<T>(all: readonly T[], step: (some: T[]) => Promise<void>): Promise<void> {
    for (let at = 0; at < all.length; at += FILES_PER_STEP) await step(all.slice(at, at + FILES_PER_STEP));
  }

  /** Their sidecars and earlier tags go too, unless another song needs them. */
  async #removeSongs(songs: readonly IndexedSong[]): Promise<void> {
    if (songs.length === 0) return;
    const remove = (some: IndexEntry[]): Promise<void> => this.#bench.writer.remove(some);
    await this.#inSteps(songs, remove);
    await this.#inSteps(
      this.#index.songs.filter(({ payload }) => this.#index.songsWith(payload).length === 0),
      remove,
    );
    const theirs = new Set(songs.flatMap(({ sidecars }) => sidecars));
    await this.#inSteps(
      this.#unusedSidecars().filter(({ key }) => theirs.has(key)),
      remove,
    );
  }

  #sidecarsOf(isWanted: (song: IndexedSong) => boolean): Set<string> {
    const entries = [...this.#index.entries.values()];
    return new Set(entries.flatMap((entry) => (entry.kind === 'song' && isWanted(entry) ? entry.sidecars : [])));
  }

  #unusedSidecars(): IndexedSidecar[] {
    const used = this.#sidecarsOf(() => true);
    return this.#index.sidecars.filter(({ key }) => !used.has(key));
  }

  /** A sidecar stays with the music for as long as one of its songs does. */
  #sidecarStates(): IndexedSidecar[] {
    const used = this.#sidecarsOf(
      (song) => isInMusic(song) && (!song.fault || this.#index.songsWith(song.song).length === 0),
    );
    return this.#index.sidecars
      .filter((entry) => isInMusic(entry) !== used.has(entry.key))
      .map((entry) => ({ ...entry, state: used.has(entry.key) ? 'current' : 'deleted', sinceMs: this.#now }));
  }

  /** Damage may be an edit that kept the size and time, so such a file only makes way. It is never removed. */
  #replacedDamage(): IndexEntry[] {
    const replacementsOf = (entry: IndexEntry): IndexEntry[] =>
      entry.kind === 'song' ? this.#index.songsWith(entry.song) : this.#index.sidecarsWith(entry.content);
    return [...this.#index.entries.values()]
      .filter((entry) => entry.fault === 'damaged' && isInMusic(entry) && replacementsOf(entry).length > 0)
      .map((entry) => ({ ...entry, state: 'retagged', sinceMs: this.#now }));
  }

  /** The files that belong in the other one of Music and Deleted, with their paths there. */
  #misplaced(): IndexEntry[] {
    const today = new Date(this.#now).toISOString().slice(0, 10);
    return [...this.#index.entries.values()].flatMap((entry) => {
      if (entry.fault === 'edited' || isTagsOnly(entry) || isInMusic(entry) === entry.path.startsWith(MUSIC)) return [];
      const parts = (entry.wantedPath ?? entry.path).split('/');
      const rest = parts.slice(parts[0] === MUSIC ? 1 : 2);
      return { ...entry, path: [...(isInMusic(entry) ? [MUSIC] : [DELETED, today]), ...rest].join('/') };
    });
  }

  /** The files whose own names have become free. */
  async #unnumbered(): Promise<IndexEntry[]> {
    const entries: IndexEntry[] = [];
    for (const entry of this.#index.entries.values()) {
      const path = entry.fault || !isInMusic(entry) ? undefined : entry.wantedPath;
      if (path && !this.#index.at(path) && !(await this.#bench.backup.statOf(path))) entries.push({ ...entry, path });
    }
    return entries;
  }

  /** The current file that makes this one's audio redundant. */
  #successorOf(entry: IndexedSong): IndexedSong | undefined {
    if (isInMusic(entry)) return undefined;
    const others = this.#index
      .songsWith(entry.payload)
      .filter((one) => isInMusic(one) && one.payload === entry.payload);
    const same = others.find(({ file }) => file === entry.file);
    return same || isTagsOnly(entry)
      ? same
      : others.find(({ name }) => entry.state === 'retagged' || name === entry.name);
  }

  async #dropAudio(entries: readonly IndexedSong[]): Promise<void> {
    const { backup, writer } = this.#bench;
    await backup.inspect(
      entries.flatMap((entry) => this.#successorOf(entry) ?? []),
      { isThorough: true },
    );
    const redundant: IndexedSong[] = [];
    const staged: Staged[] = [];
    for (const entry of entries) {
      const successor = this.#successorOf(entry);
      if (!successor) continue;
      const key = randomHalfId();
      const tags = { ...entry, key, path: `${OLD_TAGS}/${key.slice(0, 2)}/${key}`, sidecars: [] };
      try {
        if (successor.file !== entry.file && entry.bytes > entry.payloadBytes)
          staged.push(await writer.stage(tags, () => this.#tagsOf(entry)));
        redundant.push(entry);
      } catch {
        // The whole file stays if its tags can't be saved.
        await backup.inspect([entry], { isThorough: true });
      }
    }
    await writer.commit(staged);
    await writer.remove(redundant);
  }

  async *#tagsOf({ path, prefixBytes, payloadBytes, suffixBytes }: IndexedSong): AsyncGenerator<Uint8Array> {
    const file = await open(this.#bench.backup.pathOf(path));
    try {
      yield await readAt(file, 0, Math.min(prefixBytes, PREFIX_BYTES_MAX));
      yield await readAt(file, prefixBytes + payloadBytes, Math.min(suffixBytes, PREFIX_BYTES_MAX));
    } finally {
      await file.close();
    }
  }
}
