// Puts songs and their sidecars in their places in a backup, for a catch-up or a conversion.
//
// A sidecar is a cover, artist picture, lyrics file or cue sheet beside a song.
import { posix } from 'node:path';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { randomHalfId, type SongId } from '../../lib/ids.ts';
import { sizeOf } from '../../lib/music/song.ts';
import type { Clock } from '../../lib/time.ts';
import type { BackupIndex } from '../../storage/backup-disk/backup-index.ts';
import type { Backup } from '../../storage/backup-disk/backup.ts';
import { type IndexedSidecar, type IndexedSong, isInMusic } from '../../storage/backup-disk/entry.ts';
import { MUSIC } from '../../storage/backup-disk/layout.ts';
import type { BackupWriter, Pieces, Staged } from '../../storage/backup-disk/writer.ts';
import type { FileName } from '../../storage/cache/file-name.ts';
import type { StoredLayout } from '../../storage/cache/stored-copies.ts';
import { AlbumFolders, type FolderMember } from '../recovery/album-folders.ts';
import { withFolder } from '../recovery/destinations.ts';
import { eachAtOnce } from '../recovery/disk-contents.ts';
import type { Sidecar } from '../recovery/sidecars.ts';
import { DiskPaths, inMusic, pathKey } from './disk-paths.ts';

/** A batch shares its syncs of the folders and of the index, and nothing in it counts until all of it is done. */
export const BATCH = { songs: 128, bytes: 128e6 };
const SONGS_AT_ONCE = 4;
/** Stands in for the key of a sidecar that nobody could supply. */
export const MISSING = '';

/** A song as it should be on the disk. */
export interface Placement extends FolderMember {
  readonly song: SongId;
  readonly layout: StoredLayout;
  /** The entry that has this file already, perhaps under another name. */
  readonly existing?: IndexedSong | undefined;
  readonly isDeleted?: boolean;
}

/** The contents of a placement: its times, its bytes and its sidecars. */
export interface Supply {
  readonly changedMs: number;
  readonly addedMs: number;
  /** Ways to read the file, which are tried in turn. */
  readonly reads: readonly (() => Pieces)[];
  readonly sidecars: readonly Sidecar[];
  readonly release?: () => void;
}

/** The different paths among a file's names. Computers that share a folder may each see it at another depth. */
export function pathsAmong(names: readonly FileName[]): Omit<FolderMember, 'song'>[] {
  const paths: { name: string; names: FileName[] }[] = [];
  for (const each of names.toSorted((a, b) => withFolder(a).path.length - withFolder(b).path.length)) {
    const name = withFolder(each).path;
    const isSameFile = (other: (typeof paths)[number]): boolean =>
      other.names.every(({ computer }) => computer !== each.computer) &&
      (other.names[0]?.path === each.path || (other.name.includes('/') && name.endsWith(`/${other.name}`)));
    const same = paths.find((other) => other.name === name) ?? paths.find(isSameFile);
    if (same) same.names.push(each);
    else paths.push({ name, names: [each] });
  }
  return paths;
}

export const bytesToWrite = ({ existing, layout }: Placement): number => (existing ? 0 : sizeOf(layout));

export function* batchesOf<T extends Placement>(placements: readonly T[]): Generator<T[]> {
  const batch: T[] = [];
  let bytes = 0;
  for (const placement of placements) {
    bytes += bytesToWrite(placement);
    if (batch.push(placement) < BATCH.songs && bytes < BATCH.bytes) continue;
    yield batch.splice(0);
    bytes = 0;
  }
  if (batch.length > 0) yield batch;
}

/** Whether every sidecar that a song's entry lists is on the disk, and not known to be damaged or edited. */
export const hasSidecars = ({ sidecars }: IndexedSong, { entries }: BackupIndex): boolean =>
  sidecars.every((key) => entries.has(key) && !entries.get(key)?.fault);

/** The open backup and the tools that one catch-up or conversion works with. */
export interface Workbench {
  readonly backup: Backup;
  readonly writer: BackupWriter;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

interface Batch {
  readonly staged: Staged[];
  readonly moved: IndexedSong[];
  readonly updated: IndexedSong[];
  /** The keys of sidecars, which the songs of an album share. */
  readonly sidecars: Map<string, Promise<string>>;
}

export class Placer<T extends Placement> {
  readonly #bench: Workbench;
  readonly #paths = new DiskPaths();
  readonly #folders: ReadonlyMap<T, string>;
  readonly #supplyOf: (placement: T) => Promise<Supply>;

  /** @param all everything that will be placed, because an album's folder depends on all of its songs */
  constructor(bench: Workbench, all: readonly T[], supplyOf: (placement: T) => Promise<Supply>) {
    this.#bench = bench;
    this.#supplyOf = supplyOf;

    const folders = new AlbumFolders((folder) => pathKey(inMusic(folder)));
    for (const entry of all.length > 0 ? bench.backup.index.songs : []) {
      const path = entry.wantedPath ?? entry.path;
      // A path with the entry's key is the fallback for one that the disk refused, so it isn't an album's folder.
      if (!isInMusic(entry) || !path.startsWith(MUSIC) || path.includes(entry.key)) continue;
      this.#paths.addAlbum(posix.dirname(path));
      folders.add(entry, posix.dirname(path.slice(MUSIC.length + 1)));
    }

    // Songs with people's own file names choose their folders first, then those named after their tags, then deleted
    // ones.
    const rank = ({ names, isDeleted }: T): number => (isDeleted ? 2 : Number(names.length === 0));
    this.#folders = folders.assign(all.toSorted((a, b) => rank(a) - rank(b)));
  }

  /** @returns the songs that failed, with their errors @throws if the whole disk fails */
  async place(placements: readonly T[]): Promise<Map<T, unknown>> {
    const { backup, writer, signal } = this.#bench;
    const batch: Batch = { staged: [], moved: [], updated: [], sidecars: new Map() };
    const failures = new Map<T, unknown>();
    await backup.check();

    const prepare = async (each: T): Promise<void> => {
      if (!signal.aborted) await this.#prepare(each, batch).catch((error: unknown) => failures.set(each, error));
    };
    await eachAtOnce(placements, prepare, SONGS_AT_ONCE);
    signal.throwIfAborted();

    await writer.commit(batch.staged);
    await writer.move(batch.moved);
    await backup.save(batch.updated);
    return failures;
  }

  /** A new version of a file takes over its path, however that is spelt. */
  #pathOf(wanted: string, name: string): string {
    const earlier = this.#bench.backup.index.at(inMusic(wanted));
    return earlier?.name === name ? earlier.path : this.#paths.of(wanted);
  }

  async #prepare(placement: T, batch: Batch): Promise<void> {
    const { song, name, names, layout, existing, isDeleted } = placement;
    const inFolder = (path: string): string =>
      posix.dirname(path) === posix.dirname(name)
        ? posix.join(this.#folders.get(placement) ?? '.', posix.basename(path))
        : path;
    const supply = await this.#supplyOf(placement);

    try {
      const keys: string[] = [];
      for (const sidecar of supply.sidecars) keys.push(await this.#keyOf(sidecar, inFolder(sidecar.stem), batch));
      // An earlier cover is better than none.
      const sidecars = keys.includes(MISSING) ? [...new Set([...keys, ...(existing?.sidecars ?? [])])] : keys;

      const state: IndexedSong['state'] = isDeleted ? 'deleted' : 'current';
      const facts = {
        song,
        name,
        names,
        sidecars,
        state,
        addedMs: existing?.addedMs ?? supply.addedMs,
        sinceMs: isDeleted ? Math.round(this.#bench.clock.wall()) : undefined,
      };

      const path = this.#pathOf(inFolder(name), name);
      if (!existing) {
        const { file, payload, prefixBytes, payloadBytes, suffixBytes } = layout;
        const sizes = { prefixBytes, payloadBytes, suffixBytes, bytes: sizeOf(layout), hashesAt: 0 };
        const entry: IndexedSong = {
          kind: 'song',
          key: randomHalfId(),
          path,
          ...facts,
          file,
          payload,
          ...sizes,
          mtimeMs: supply.changedMs,
        };
        batch.staged.push(await this.#stage(entry, supply.reads));
      } else if (existing.name !== name || !isInMusic(existing)) batch.moved.push({ ...existing, ...facts, path });
      else if (JSON.stringify({ ...existing, ...facts }) !== JSON.stringify(existing))
        batch.updated.push({ ...existing, ...facts });
    } finally {
      supply.release?.();
    }
  }

  async #stage(entry: IndexedSong, [read, ...others]: Supply['reads']): Promise<Staged> {
    if (!read) throw new PeerError('SONG_UNAVAILABLE', 'no computer that has it is online');
    return this.#bench.writer
      .stage(entry, read)
      .catch((error: unknown) =>
        codeOf(error) === 'SONG_UNAVAILABLE' ? this.#stage(entry, others) : Promise.reject(error),
      );
  }

  #keyOf(sidecar: Sidecar, stem: string, batch: Batch): Promise<string> {
    const id = `${sidecar.content} ${stem}`;
    return batch.sidecars.getOrInsertComputed(id, () => this.#stageSidecar(sidecar, stem, batch));
  }

  async #stageSidecar(sidecar: Sidecar, stem: string, batch: Batch): Promise<string> {
    const { backup, writer } = this.#bench;
    const { content, extensions, extensionOf } = sidecar;

    const folder = pathKey(inMusic(posix.dirname(stem)));
    const isThis = ({ key, name, path }: IndexedSidecar): boolean =>
      extensions.some((extension) => name === `${sidecar.stem}.${extension}`) &&
      (pathKey(posix.dirname(path)) === folder || path.includes(key));
    const existing = backup.index.sidecarsWith(content).find(isThis);
    if (existing) return existing.key;

    const bytes = await sidecar.read().catch(() => undefined);
    if (!bytes) return MISSING;

    const extension = extensionOf?.(bytes) ?? extensions[0];
    const name = `${sidecar.stem}.${extension}`;
    const entry: IndexedSidecar = {
      kind: 'sidecar',
      key: randomHalfId(),
      path: this.#pathOf(`${stem}.${extension}`, name),
      name,
      content,
      state: 'current',
      bytes: bytes.byteLength,
      mtimeMs: 0,
    };
    batch.staged.push(await writer.stage(entry, () => [bytes]));
    return entry.key;
  }
}
