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
      for (const layout of new Map(holdings.map(({ description }) => [description.file, description])).values()) {
        const owners = holdings.filter(({ description }) => description.file === layout.file);
        // A file that only forgotten computers have is skipped, unless there is a copy to read it from.
        if (owners.some(({ forgotten }) => !forgotten) || library.holders.copiesOf(layout.payload).length > 0)
          await this.#compareFile({ song, layout }, (earlier) => namesOf(layout, owners, earlier), index, differences);
      }
    });

    differences.placements.sort((a, b) => (a.name < b.name ? -1 : 1));
    return differences;
  }

  async #compareFile(
    { song, layout }: Pick<Placement, 'song' | 'layout'>,
    namesOf: (earlier: readonly FileName[]) => Promise<FileName[]>,
    index: BackupIndex,
    { placements, surplus }: Differences,
  ): Promise<void> {
    const entries = index.songsWith(layout.file).sort((a, b) => Number(isInMusic(b)) - Number(isInMusic(a)));
    const earlier = (entries.some(isInMusic) ? entries.filter(isInMusic) : entries).flatMap(({ names }) => names);
    const paths = pathsAmong(await namesOf(earlier));
    if (paths.length === 0) {
      const source = await this.#sourceOf({ song, layout });
      if (!source) return;
      paths.push({ name: pathText(songPathOf(source.planned, source.cueTracks)), names: [] });
    }

    const matches = paths.map(({ name }) => entries.find((entry) => entry.name === name));
    const others = entries.filter((entry) => !matches.includes(entry));
    for (const [i, { name, names }] of paths.entries()) {
      const existing = matches[i] ?? others.shift();
      // A file's names also list its sidecars. If it has no names, only the placer can tell whether its sidecars have
      // changed.
      const isUpToDate =
        existing?.state === 'current' &&
        existing.song === song &&
        names.length > 0 &&
        isDeepStrictEqual(existing.names, names) &&
        hasSidecars(existing, index);
      if (!isUpToDate) placements.push({ song, layout, name, names, existing });
    }

    surplus.push(...others.filter(isInMusic));
  }

  #sourceOf({ song, layout }: Pick<Placement, 'song' | 'layout'>): Promise<Source | undefined> {
    return sourceOf({ audio: song, file: layout.file, bytes: 0, isExact: true }, { files: [] }, this.#options.catalog);
  }

  /** @throws PeerError SONG_UNAVAILABLE */
  async supply(placement: Placement, signal: AbortSignal): Promise<Supply> {
    const { self, catalog, sharing, machine, copies } = this.#options;
    const source = await this.#sourceOf(placement);
    if (!source) throw new PeerError('SONG_UNAVAILABLE', 'no computer has this song any more');

    const { description: file, providers } = source;
    const reach = copies.reachFor(catalog.current?.entry(placement.song)?.holders ?? { owners: [], copiers: [] }, {
      isFull: true,
    });

    const reads: (() => Pieces)[] = (await machine.files.pathsOfFile(file.file)).map(
      ({ path }) =>
        () =>
          readOriginal(path, sizeOf(file), signal),
    );
    // Downloads yield to playback.
    if (providers.some((peer) => peer === self || (!machine.guard.isPlaying && sharing.sources.reaches(peer, reach))))
      reads.push(() => this.#download(file, reach, signal));
    if (reads.length === 0 && !placement.existing)
      throw new PeerError('SONG_UNAVAILABLE', 'no computer that has it is online');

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

/** Large reads are much quicker than the chunks that players get. The writer verifies the result. */
async function* readOriginal(path: string, bytes: number, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  try {
    for await (const block of inTurn(path, bytes, blocksOf(pathOnDisk(path), BLOCK_BYTES_MAX))) {
      signal.throwIfAborted();
      yield block;
    }
  } catch (cause) {
    throw new PeerError('SONG_UNAVAILABLE', 'the original could not be read', { cause });
  }
}
