// Works out which computers hold each entry of the library, from the files and copies that they have announced. The
// result is stored in the entry's row, and counted for each combination of holders. See `Holders` for their kinds.
import type { PeerId } from '../../lib/ids.ts';
import type { LibrarySong } from './album-artist-genre.ts';
import { playersOf, withOutdatedCopies } from './earlier-files.ts';
import type { Archive } from './snapshot/archive.ts';
import { type Holders, type Holding, isOrphaned, mergeFiles, type Song, withoutUnreadable } from './song-view.ts';
import { cellOf } from './table/cells.ts';
import { COLUMN } from './table/columns.ts';
import type { HeldFile, HolderTable } from './table/holder-table.ts';
import type { SongTable } from './table/song-table.ts';

export type HolderCount = readonly [holders: Holders, songs: number, bytes: number];

/** An audio has further entries if it is on several albums or has a cue sheet. Its main entry is the one whose id is
 *  the audio's id. Counting only that one counts the same files once. */
export const isMainEntry = (entry: LibrarySong): boolean => !entry.is('reissue') && !entry.is('cueTrack');

export class EntryHolders {
  /** Increases whenever the holders of an entry change. */
  version = 0;
  readonly #self: PeerId;
  readonly #table: SongTable;
  readonly #announced: HolderTable;
  /** The number and size of the audios, indexed by the number of their combination of holders. */
  #counts: { songs: number; bytes: number }[] = [];

  constructor(self: PeerId, table: SongTable, announced: HolderTable) {
    this.#self = self;
    this.#table = table;
    this.#announced = announced;
  }

  get counts(): readonly HolderCount[] {
    const { holders } = this.#table.columns;
    return this.#counts.flatMap(({ songs, bytes }, number) =>
      songs > 0 ? [[holders.at(number), songs, bytes] as const] : [],
    );
  }

  /** The files of an entry's audio, and who has them. */
  filesOf(entry: LibrarySong): Song<HeldFile> | undefined {
    const shown = entry.cell(COLUMN.shownFile);
    const shownFirst = (a: HeldFile, b: HeldFile): number =>
      Number(cellOf(b.file) === shown) - Number(cellOf(a.file) === shown);

    const { audio } = entry;
    const current = this.#announced.filesOf(audio);
    // An audio is orphaned if all its owners were forgotten, which means that somebody said they won't return. Any
    // copy then keeps it in the library, even the copy of a file that was since retagged or deleted.
    const deleted = isOrphaned(current) ? this.#announced.deletedFilesOf(audio) : [];
    const files = [...current, ...deleted.map((file) => this.#withoutOwner(file))];

    const context = { self: this.#self, copies: this.#announced.copiesFor(files) };
    const merged = mergeFiles(audio, files, context, shownFirst);
    return merged && this.withUnreadableAndOutdated(merged);
  }

  /** A holding that only counts through its copies. `mergeFiles` ignores the origin of a `forgotten` holding, so this
   *  computer's id is just a placeholder. */
  #withoutOwner(description: HeldFile): Holding<HeldFile> {
    return { origin: this.#self, description, forgotten: true };
  }

  /** Sets apart the owners that can't read their files, and adds the computers whose copies missed a retagging. */
  withUnreadableAndOutdated(song: Song<HeldFile>): Song<HeldFile> {
    const announced = this.#announced;
    const readable = withoutUnreadable(song, announced.unreadable);
    return withOutdatedCopies(readable, announced.deletedFilesOf(song.id), (payload) => announced.copiesOf(payload));
  }

  /** The holders to play from. A damaged file protects nothing, but it is still played when there is no other. */
  playersAmong(holders: Holders): PeerId[] {
    const { owners, copiers, unreadable = [] } = holders;
    const peers = playersOf(holders);
    const hasReadableFile = owners.length + copiers.length > 0;
    if (hasReadableFile) return peers;

    // A computer that reports a missing music folder may not have the file at all.
    const withDamagedFile = unreadable.filter((peer) => !this.#announced.unreadable.folders.has(peer));
    return [...new Set([...peers, ...withDamagedFile])];
  }

  /** Stores the holders of an audio in the rows of its entries. */
  set(entries: readonly LibrarySong[], holders: Holders | undefined): void {
    const { owners = [], copiers = [], unreadable, outdated } = holders ?? {};
    const combination = this.#table.columns.holders.numberOf({
      owners: owners.toSorted(),
      copiers: copiers.toSorted(),
      ...(unreadable && { unreadable: unreadable.toSorted() }),
      ...(outdated && { outdated: outdated.toSorted() }),
    });

    for (const entry of entries.filter((each) => each.exists && each.cell(COLUMN.holders) !== combination)) {
      this.count(entry, -1);
      this.#table.update(entry, 'holders', combination);
      this.count(entry, 1);
      this.version += 1;
    }
  }

  /** Adds an entry to the counts of its holders, or takes it out of them. */
  count(entry: LibrarySong, by: 1 | -1): void {
    const combination = entry.cell(COLUMN.holders);
    if (combination === 0 || !isMainEntry(entry)) return;
    const count = (this.#counts[combination] ??= { songs: 0, bytes: 0 });
    count.songs += by;
    count.bytes += by * entry.sizeBytes;
  }

  /** Saves the counts to a snapshot or loads them from it, depending on the archive. */
  persist(archive: Archive): void {
    this.#counts = archive.value(Array.from(this.#counts, (count) => count ?? { songs: 0, bytes: 0 }));
  }
}
