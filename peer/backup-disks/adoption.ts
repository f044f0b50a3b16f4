// Rebuilds a backup's index from the files on the disk, after the index was lost. Each entry that the index lacks
// "adopts" one file that has its contents: the file is listed where it is, and catch-up.ts then moves it into place.
// Duplicates and unknown songs are taken for a person's own files, and stay unlisted.
import { join, posix } from 'node:path';
import { groupBy } from '../../lib/collections/group-by.ts';
import { type FileId, randomHalfId } from '../../lib/ids.ts';
import { PICTURE_BYTES_MAX } from '../../lib/limits.ts';
import { artistPictureId, companionsOf, coverId, lyricsId } from '../../lib/music/sidecars.ts';
import { sizeOf } from '../../lib/music/song.ts';
import { type IndexedFile, type IndexedSong, isBackupPath } from '../../storage/backup-disk/entry.ts';
import { DELETED, OURS } from '../../storage/backup-disk/layout.ts';
import { fileIdIn } from '../../storage/backup-disk/song-hashes.ts';
import type { Staged } from '../../storage/backup-disk/writer.ts';
import { ignoreUnlessAway } from '../../storage/disks/away.ts';
import { readSmallFile } from '../../storage/files/read-verified.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { pathsIn, SIDECAR, TOP_FOLDER } from '../recovery/disk/backup-paths.ts';
import { repeatedStepIn } from '../recovery/nesting.ts';
import { inMusic, pathKey } from './disk-paths.ts';
import { MISSING, type Placement, type Workbench } from './placer.ts';

const FILES_PER_COMMIT = 128;

/** A song's file that isn't where the song belongs. */
interface Stray {
  readonly path: string;
  readonly file: FileId;
  readonly birthMs: number;
}

type Folder = readonly [Stray, ...Stray[]];

const isInDeleted = (path: string): boolean => path.startsWith(`${DELETED}/`);

export class Adoption {
  readonly #bench: Workbench;
  readonly #catalog: Pick<Catalog, 'holdingsOf' | 'library'>;
  /** The key of the index entry that each placement has got. */
  readonly #adopted = new Map<Placement, string>();
  readonly #staged: Staged[] = [];
  /** The paths of unlisted sidecars, by their content and folder. */
  readonly #sidecars = new Map<string, { path: string; key?: string }>();
  /** The placements that had no index entry when the run began, by their file's id. */
  #missing = new Map<FileId, Placement[]>();

  constructor(bench: Workbench, catalog: Pick<Catalog, 'holdingsOf' | 'library'>) {
    this.#bench = bench;
    this.#catalog = catalog;
  }

  /** Takes the whole library's placements, and returns them with the index entries that they have adopted. */
  async run(placements: readonly Placement[]): Promise<Placement[]> {
    const { backup, writer, signal } = this.#bench;
    const live = placements.filter(({ existing }) => !existing);
    this.#missing = groupBy([...live, ...(await this.#deletedSongs())], ({ layout }) => layout.file);

    const paths: string[] = [];
    for await (const path of pathsIn(backup.root)) {
      signal.throwIfAborted();
      if (backup.index.at(path) || path.startsWith(OURS) || !isBackupPath(path)) continue;
      if (SIDECAR.test(path)) await this.#readSidecar(path);
      else paths.push(path);
    }

    // Files that are at their expected paths are adopted first. The others have to be identified by their contents.
    const byPath = groupBy(paths.length > 0 ? live : [], ({ name }) => pathKey(inMusic(name)));
    const elsewhere: string[] = [];
    for (const path of paths) if (!(await this.#adopt(path, byPath.get(pathKey(path))))) elsewhere.push(path);

    for (const folder of this.#likeliestFirst(await this.#identify(elsewhere))) {
      // One duplicate shows that a person made the folder, so its other songs stay too.
      if (!isInDeleted(folder[0].path) && folder.some(({ file }) => this.#waitingFor(file).length === 0)) continue;
      for (const { path, file } of folder) await this.#adopt(path, this.#waitingFor(file));
    }

    await writer.commit(this.#staged);
    return placements.map((placement) => {
      const existing = backup.index.entries.get(this.#adopted.get(placement) ?? '');
      return existing?.kind === 'song' ? { ...placement, existing } : placement;
    });
  }

  #waitingFor(file: FileId): Placement[] {
    return this.#missing.get(file)?.filter((placement) => !this.#adopted.has(placement)) ?? [];
  }

  /** Placements for the deleted files that the index lacks, which may be in the disk's Deleted folder. */
  async #deletedSongs(): Promise<Placement[]> {
    const { holders } = await this.#catalog.library();
    const songs = new Map<FileId, Placement>();
    for (const song of holders.deletedAudios())
      for (const layout of holders.deletedFilesOf(song)) {
        const isLive = holders.filesOf(song).some(({ description }) => description.file === layout.file);
        if (!isLive && this.#bench.backup.index.songsWith(layout.file).length === 0)
          songs.set(layout.file, { song, layout, name: '', names: [], isDeleted: true });
      }
    return [...songs.values()];
  }

  async #readSidecar(path: string): Promise<void> {
    const bytes = await readSmallFile(join(this.#bench.backup.root, path), PICTURE_BYTES_MAX).catch(ignoreUnlessAway);
    if (!bytes) return;
    const sidecar = { path };
    for (const idOf of [coverId, lyricsId, artistPictureId])
      this.#sidecars.set(`${idOf(bytes)} ${posix.dirname(path)}`, sidecar);
  }

  /** Finds the files that are known songs. A file is only read if it has the size of one, and is hashed once for each
   *  position at which a song of that size has its audio. */
  async #identify(paths: readonly string[]): Promise<Stray[]> {
    const { backup, signal } = this.#bench;
    const layouts = [...backup.index.songs, ...[...this.#missing.values()].flat().map(({ layout }) => layout)];
    const known = new Set(layouts.map(({ file }) => file));
    const shapes = new Map(layouts.map((one) => [`${one.prefixBytes} ${one.payloadBytes} ${one.suffixBytes}`, one]));
    const bySize = groupBy([...shapes.values()], sizeOf);

    const strays: Stray[] = [];
    for (const path of paths) {
      signal.throwIfAborted();
      const { size = 0, birthtimeMs = 0 } = (await backup.statOf(path)) ?? {};
      for (const layout of bySize.get(size) ?? []) {
        const hashes = await backup.hashAs(path, layout);
        const file = hashes && fileIdIn(hashes, layout.payload);
        if (file && known.has(file)) strays.push({ path, file, birthMs: birthtimeMs });
      }
    }
    return strays;
  }

  /** Groups the strays by folder, and sorts the folders by how likely each is to be a renamed album rather than a
   *  person's own selection. A renamed album is one whole album, keeps most of its folder and file names, and was
   *  created earlier. */
  #likeliestFirst(strays: readonly Stray[]): Folder[] {
    const nameOf = ({ file }: Stray): string => this.#missing.get(file)?.[0]?.name ?? '';
    const keptNames = (stray: Stray): string[] =>
      stray.path.split('/').filter((part) => `/${inMusic(nameOf(stray))}/`.includes(`/${part}/`));
    return [...groupBy(strays, ({ path }) => posix.dirname(path)).values()]
      .map((folder) => ({
        folder,
        albums: isInDeleted(folder[0].path) ? 0 : new Set(folder.map((stray) => posix.dirname(nameOf(stray)))).size,
        kept: folder.flatMap(keptNames).length,
      }))
      .sort((a, b) => a.albums - b.albums || b.kept - a.kept || a.folder[0].birthMs - b.folder[0].birthMs)
      .map(({ folder }) => folder);
  }

  /** Gives a file to the first of these songs that has its contents, and no file yet. */
  async #adopt(path: string, candidates: readonly Placement[] = []): Promise<boolean> {
    const { backup, writer, signal } = this.#bench;
    signal.throwIfAborted();
    for (const placement of candidates.filter((one) => !this.#adopted.has(one))) {
      const { song, name, names, isDeleted } = placement;
      const facts = this.#factsOf(path);
      // Emptying the trash would remove the file, which may be a person's copy, or one that release 0.6 nested.
      if (isDeleted && (!isInDeleted(path) || repeatedStepIn(facts.name))) continue;

      const { file, payload, prefixBytes, payloadBytes, suffixBytes } = placement.layout;
      const layout = { kind: 'song', file, payload, prefixBytes, payloadBytes, suffixBytes } as const;
      const hashes = await backup.hash(path, layout);
      if (!hashes) continue;

      const naming = pathKey(path) === pathKey(inMusic(name)) ? { name, names } : { names: [] };
      // Only the placer knows whether the song has more sidecars than the adopted ones.
      const sidecars = [...(await this.#adoptSidecars(placement, posix.dirname(path))), MISSING];
      const entry: IndexedSong = { ...facts, ...layout, ...naming, song, sidecars, hashesAt: 0 };

      this.#adopted.set(placement, entry.key);
      this.#staged.push({ entry, hashes, temporary: undefined });
      if (this.#staged.length >= FILES_PER_COMMIT) await writer.commit(this.#staged.splice(0));
      return true;
    }
    return false;
  }

  async #adoptSidecars({ song }: Placement, folder: string): Promise<string[]> {
    const holdings = await this.#catalog.holdingsOf(song);
    return [...new Set(holdings.flatMap(({ description }) => companionsOf(description.details)))].flatMap((content) => {
      const sidecar = this.#sidecars.get(`${content} ${folder}`);
      if (sidecar && !sidecar.key) {
        const entry = { ...this.#factsOf(sidecar.path), kind: 'sidecar', content } as const;
        this.#staged.push({ entry, hashes: Buffer.alloc(0), temporary: undefined });
        sidecar.key = entry.key;
      }
      return sidecar?.key ?? [];
    });
  }

  #factsOf(path: string): IndexedFile {
    const facts = { key: randomHalfId(), path, name: path.replace(TOP_FOLDER, ''), bytes: 0, mtimeMs: 0 };
    if (!isInDeleted(path)) return { ...facts, state: 'current' };
    // A deleted file's path normally begins with Deleted/DATE/, which says when it was moved there.
    const dayMs = Date.parse(/^\w+\/(2\d{3}-\d\d-\d\d)\//.exec(path)?.[1] ?? '');
    return { ...facts, state: 'deleted', sinceMs: dayMs || Math.round(this.#bench.clock.wall()) };
  }
}
