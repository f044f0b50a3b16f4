// Compares songs of the library with a backup, and supplies the files that it lacks.
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { PeerError } from '../../lib/errors.ts';
import type { PeerId, SongId } from '../../lib/ids.ts';
import { type FileDescription, sizeOf } from '../../lib/music/song.ts';
import { pathOnDisk } from '../../lib/system/path-bytes.ts';
import type { BackupIndex } from '../../storage/backup-disk/backup-index.ts';
import { type IndexedSong, isInMusic } from '../../storage/backup-disk/entry.ts';
import type { Pieces } from '../../storage/backup-disk/writer.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import { eachOf } from '../../storage/cache/folder.ts';
import type { FileStore } from '../../storage/file-store.ts';
import { inTurn } from '../../storage/files/in-turn.ts';
import { BLOCK_BYTES_MAX, blocksOf } from '../../storage/gate/fs.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Copies } from '../copies/copies.ts';
import type { FolderMember } from '../recovery/album-folders.ts';
import { withFolder } from '../recovery/destinations.ts';
import { pathText, songPathOf } from '../recovery/file-names.ts';
import { type Readers, type Source, sourceOf } from '../recovery/restore-plan.ts';
import { sidecarFactsOf, sidecarsBeside } from '../recovery/sidecars.ts';
import type { Reach } from '../sharing/reach.ts';
import { liveFilesOf } from './deletions.ts';
import type { KnownNames } from './known-names.ts';
import { hasSidecars, pathsAmong, type Placement, type Supply, type Workbench } from './placer.ts';

export interface LibrarySourceOptions {
  readonly self: PeerId;
  readonly catalog: Catalog;
  readonly names: KnownNames;
  readonly sharing: Readers;
  readonly machine: { readonly files: FileStore; readonly guard: { readonly isPlaying: boolean } };
  readonly copies: Pick<Copies, 'reachFor'>;
}

export interface Differences {
  /** The files that the backup lacks, or whose entries may be out of date. */
  readonly placements: Placement[];
  /** Further entries of a file that now has fewer paths. */
  readonly surplus: IndexedSong[];
}

/** A file of a song. `layout` has the ids and sizes by which a backup stores the file. */
type SongFile = Pick<Placement, 'song' | 'layout'>;

/** A path that a file should have in the backup (`name`), and the computers' records that lead to it (`names`). */
type WantedPath = Omit<FolderMember, 'song'>;

/** Looks up what the computers call a file, given what the backup says they called it. */
type LookUpNames = (namesInBackup: readonly FileName[]) => Promise<FileName[]>;

export class LibrarySource {
  readonly #options: LibrarySourceOptions;

  constructor(options: LibrarySourceOptions) {
    this.#options = options;
  }

  async compare(
    songs: readonly SongId[],
    { backup: { index }, signal }: Pick<Workbench, 'backup' | 'signal'>,
  ): Promise<Differences> {
    const library = await this.#options.catalog.library();
    const namesOf = await this.#options.names.lookUp(songs.length, signal);

    const differences: Differences = { placements: [], surplus: [] };
    await eachOf(songs, async (song) => {
      // The steps below may never yield to the event loop, which would hold up the heartbeats.
      await setImmediate();
      signal.throwIfAborted();

      const holdings = liveFilesOf(song, library);
      const distinctFiles = new Map(holdings.map(({ description }) => [description.file, description]));
      for (const file of distinctFiles.values()) {
        const owners = holdings.filter(({ description }) => description.file === file.file);
        // A file that only forgotten computers have is skipped, unless there is a copy to read it from.
        const hasSource =
          owners.some(({ forgotten }) => !forgotten) || library.holders.copiesOf(file.payload).length > 0;
        if (!hasSource) continue;

        const lookUpNames: LookUpNames = (namesInBackup) => namesOf(file, owners, namesInBackup);
        await this.#compareFile({ song, layout: file }, lookUpNames, index, differences);
      }
    });

    differences.placements.sort((a, b) => (a.name < b.name ? -1 : 1));
    return differences;
  }

  /** Adds the differences of one file. The backup should have one entry for each path that the file has. */
  async #compareFile(
    file: SongFile,
    lookUpNames: LookUpNames,
    index: BackupIndex,
    differences: Differences,
  ): Promise<void> {
    // An entry is in the backup's Music folder, or was put aside when its file was deleted or retagged. The former come
    // first, so that a path reuses one of them if it can.
    const entries = index.songsWith(file.layout.file).sort((a, b) => Number(isInMusic(b)) - Number(isInMusic(a)));

    const wantedPaths = pathsAmong(await lookUpNames(latestNamesIn(entries)));
    if (wantedPaths.length === 0) {
      // No computer's name for the file is known, so its path is made from its tags.
      const source = await this.#sourceOf(file);
      if (!source) return;
      wantedPaths.push({ name: pathText(songPathOf(source.planned, source.cueTracks)), names: [] });
    }

    const entriesAtPaths = wantedPaths.map(({ name }) => entries.find((entry) => entry.name === name));
    const spareEntries = entries.filter((entry) => !entriesAtPaths.includes(entry));
    for (const [i, path] of wantedPaths.entries()) {
      // A spare entry has the same file under another path, as after a rename. Moving it saves copying the file again.
      const existing = entriesAtPaths[i] ?? spareEntries.shift();
      if (existing && isUpToDate(existing, file.song, path, index)) continue;
      differences.placements.push({ ...file, name: path.name, names: path.names, existing });
    }

    // The spare entries outside the Music folder have been put aside already.
    differences.surplus.push(...spareEntries.filter(isInMusic));
  }

  /** Finds the computers that have exactly this file. `sourceOf` serves restores, and takes their plan. It doesn't read
   *  the plan's sizes or list of files, so those are left empty. */
  #sourceOf({ song, layout }: SongFile): Promise<Source | undefined> {
    return sourceOf({ audio: song, file: layout.file, bytes: 0, isExact: true }, { files: [] }, this.#options.catalog);
  }

  /** @throws PeerError SONG_UNAVAILABLE */
  async supply(placement: Placement, signal: AbortSignal): Promise<Supply> {
    const { self, catalog, sharing, machine, copies } = this.#options;
    const source = await this.#sourceOf(placement);
    if (!source) throw new PeerError('SONG_UNAVAILABLE', 'no computer has this song any more');

    const { description: file, providers } = source;
    const holders = catalog.current?.entry(placement.song)?.holders ?? { owners: [], copiers: [] };
    // A backup needs every song, so it may download from as far away as a computer that keeps a full copy.
    const reach = copies.reachFor(holders, { isFull: true });

    const reads: (() => Pieces)[] = (await machine.files.pathsOfFile(file.file)).map(
      ({ path }) =>
        () =>
          readOriginal(path, sizeOf(file), signal),
    );
    // Downloads yield to playback.
    if (providers.some((peer) => peer === self || (!machine.guard.isPlaying && sharing.sources.reaches(peer, reach))))
      reads.push(() => this.#download(file, reach, signal));

    // An existing entry is only moved or updated, so its file isn't read.
    const needsFile = !placement.existing;
    if (needsFile && reads.length === 0) throw new PeerError('SONG_UNAVAILABLE', 'no computer that has it is online');

    const [name] = placement.names.map(withFolder);
    const read = (id: string): Promise<Uint8Array> => sharing.companions.read(id, file, signal, reach);
    return {
      changedMs: (name ?? file.details).changedMs,
      addedMs: file.details.addedMs,
      reads,
      sidecars: sidecarsBeside(placement.name, { ...sidecarFactsOf(source), name }, read),
      release: sharing.sources.use(source),
    };
  }

  async *#download(file: FileDescription, reach: Reach, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    const range = { file, start: 0, end: sizeOf(file), isUncached: true, isBackground: true, reach, signal };
    for await (const piece of this.#options.sharing.files.open(range)) {
      yield piece;
      await reach.pause?.(signal);
    }
  }
}

/** The names that a backup has for a file. Entries that were put aside only count if none is in the Music folder. */
const latestNamesIn = (entries: readonly IndexedSong[]): FileName[] =>
  (entries.some(isInMusic) ? entries.filter(isInMusic) : entries).flatMap(({ names }) => names);

function isUpToDate(entry: IndexedSong, song: SongId, { names }: WantedPath, index: BackupIndex): boolean {
  // A file's names also list its sidecars. If it has no names, only the placer can tell whether its sidecars have
  // changed.
  if (names.length === 0) return false;
  return (
    entry.state === 'current' &&
    entry.song === song &&
    isDeepStrictEqual(entry.names, names) &&
    hasSidecars(entry, index)
  );
}

/** Large reads are much quicker than the chunks that players get. The writer verifies the result. */
export async function* readOriginal(path: string, bytes: number, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  try {
    for await (const block of inTurn(path, bytes, blocksOf(pathOnDisk(path), BLOCK_BYTES_MAX))) {
      signal.throwIfAborted();
      yield block;
    }
  } catch (cause) {
    throw new PeerError('SONG_UNAVAILABLE', 'the original could not be read', { cause });
  }
}
