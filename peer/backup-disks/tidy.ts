// Carries out what deletions.ts and tidy-plan.ts decide. Nothing else removes a backup's songs or sidecars.
import { randomHalfId, type SongId } from '../../lib/ids.ts';
import { PREFIX_BYTES_MAX } from '../../lib/limits.ts';
import type { WallClock } from '../../lib/time.ts';
import type { BackupIndex } from '../../storage/backup-disk/backup-index.ts';
import type { IndexedSong, IndexEntry } from '../../storage/backup-disk/entry.ts';
import { OLD_TAGS } from '../../storage/backup-disk/layout.ts';
import type { Staged } from '../../storage/backup-disk/writer.ts';
import { open } from '../../storage/gate/fs.ts';
import type { Library } from '../../storage/library/library.ts';
import { readAt } from '../../storage/open-files.ts';
import type { Trash } from '../copies/trash/trash.ts';
import { Nesting } from '../recovery/nesting.ts';
import { DeletionJudge, liveFilesOf, longerSongsOf, newStates } from './deletions.ts';
import type { Workbench } from './placer.ts';
import * as plan from './tidy-plan.ts';

const FILES_PER_STEP = 128;

export class Tidier {
  readonly #bench: Workbench;
  readonly #index: BackupIndex;
  readonly #trash: Pick<Trash, 'isEmptied' | 'worthOf'>;
  /** The songs that were on the disk before this catch-up, against which a mass deletion is measured. */
  readonly #earlierSongs: Set<SongId>;

  constructor(bench: Workbench, trash: Pick<Trash, 'isEmptied' | 'worthOf'>) {
    this.#bench = bench;
    this.#index = bench.backup.index;
    this.#trash = trash;
    this.#earlierSongs = new Set(this.#index.songs.map(({ song }) => song));
  }

  async run(library: Library): Promise<void> {
    const { backup, writer } = this.#bench;
    const longerSongs = (entry: IndexedSong): SongId[] => longerSongsOf(entry, library);
    // A song that an unfinished file grew into isn't new to the disk, so it counts among the earlier songs.
    for (const song of this.#index.songs.flatMap(longerSongs)) this.#earlierSongs.add(song);

    const nesting = await Nesting.on(backup.root);
    const judge = new DeletionJudge({ index: this.#index, library, trash: this.#trash, nesting });
    const verdicts = new Map(this.#index.songs.map((entry) => [entry, judge.verdictOn(entry)]));

    const emptied = [...verdicts.keys()].filter((entry) => verdicts.get(entry) === 'emptied');
    await this.#removeSongs(emptied);
    for (const entry of emptied) verdicts.delete(entry);

    const changed = newStates(verdicts, this.#now, (song) => this.#earlierSongs.has(song));
    await backup.save(changed.filter(({ key }) => this.#index.entries.has(key)));
    await backup.save([...plan.sidecarStates(this.#index, this.#now), ...plan.replacedDamage(this.#index, this.#now)]);

    await this.moveFiles();
    await this.#inSteps(plan.successions(this.#index), (some) => this.#dropAudio(some));
    await this.#inSteps(plan.outgrown(this.#index, longerSongs), (some) => this.#dropAudio(some));
    await writer.remove(plan.duplicateSidecars(this.#index));
  }

  /** Moves files to the folders that their states call for, and to names that have become free. */
  async moveFiles(): Promise<void> {
    const { backup, writer } = this.#bench;
    // A retagged file moves out of Music before its successor takes its name, so the two are never being moved at once.
    await this.#inSteps(plan.misplaced(this.#index, this.#now), (some) => writer.move(some));

    const renamed: IndexEntry[] = [];
    for (const entry of plan.unnumbered(this.#index)) if (!(await backup.statOf(entry.path))) renamed.push(entry);
    await this.#inSteps(renamed, (some) => writer.move(some));
  }

  /** Call this after `run`, which takes the files that must stay out of Deleted. */
  async freeSpace(neededBytes: number, library: Library): Promise<void> {
    const expired = plan.expiredSongs(this.#index, {
      neededBytes,
      nowMs: this.#now,
      isInLibrary: (song) => liveFilesOf(song, library).length > 0,
      isInTrash: (payload) => this.#trash.worthOf(payload) === 'trash',
    });
    await this.#removeSongs(expired);
    await this.#bench.writer.remove(plan.expiredSidecars(this.#index, this.#now));
    await this.#bench.writer.remove(plan.expiredExtras(this.#index, this.#now));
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
    await this.#inSteps(plan.tagsWithoutAudio(this.#index), remove);
    await this.#inSteps(plan.sidecarsLeftBy(this.#index, songs), remove);
  }

  /** Reads each successor back, and if it is intact, removes the file that it replaces. Earlier tags are saved
   *  first. */
  async #dropAudio(successions: readonly plan.Succession[]): Promise<void> {
    const { backup, writer } = this.#bench;
    const successors = new Set(successions.map(({ successor }) => successor));
    await backup.inspect([...successors], { isThorough: true });

    const redundant: IndexedSong[] = [];
    const staged: Staged[] = [];
    for (const { entry, successor } of successions) {
      const kept = plan.partToKeep(this.#index, { entry, successor });
      if (kept === 'all') continue;
      const key = randomHalfId();
      const tags = { ...entry, key, path: `${OLD_TAGS}/${key.slice(0, 2)}/${key}`, sidecars: [] };
      try {
        if (kept === 'tags') staged.push(await writer.stage(tags, () => this.#tagsOf(entry)));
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
    await using file = await open(this.#bench.backup.pathOf(path));
    yield await readAt(file, 0, Math.min(prefixBytes, PREFIX_BYTES_MAX));
    yield await readAt(file, prefixBytes + payloadBytes, Math.min(suffixBytes, PREFIX_BYTES_MAX));
  }
}
