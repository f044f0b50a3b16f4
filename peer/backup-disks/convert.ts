// Converts the copies that releases 0.4 and 0.5 kept on a backup disk into ordinary files, in place. A song's old files
// are removed only after the new ones have been read back. Whatever is damaged or doesn't fit stays as it is.
import { dirname, join } from 'node:path';
import type { FileId, PayloadId, SongId } from '../../lib/ids.ts';
import { ignoreMissing } from '../../storage/backup-disk/layout.ts';
import { removeNoteIfAlone } from '../../storage/cache/disk-note.ts';
import { USED_FILE } from '../../storage/cache/other-caches.ts';
import { namesOfSongs, payloadOfName, readStoredCompanion, readStoredFile } from '../../storage/cache/stored-copies.ts';
import { isDiskFull } from '../../storage/disks/room.ts';
import { readdir, rm, rmdir, statfs } from '../../storage/gate/fs.ts';
import type { Library } from '../../storage/library/library.ts';
import { withFolder } from '../recovery/destinations.ts';
import { DiskContents, type DiskSong, pathFromTagsOf } from '../recovery/disk-contents.ts';
import { sidecarFactsOf, sidecarsBeside } from '../recovery/sidecars.ts';
import { sidecarsAmong } from '../recovery/unlabelled-copy.ts';
import { hasSidecars, pathsAmong, type Placement, Placer, type Supply, type Workbench } from './placer.ts';

interface OldPlacement extends Placement {
  readonly old: DiskSong;
}

async function supplyOf({ old, layout, name: path, names }: OldPlacement, signal: AbortSignal): Promise<Supply> {
  const [cache] = old.caches;
  const [whole, ...cueTracks] = old.descriptions;
  const [name] = names.map(withFolder);
  const facts = whole ? sidecarFactsOf({ planned: whole, cueTracks }) : await sidecarsAmong(cache, old.companions);
  return {
    changedMs: (name ?? whole?.details)?.changedMs ?? 0,
    reads: [() => readStoredFile(cache, layout, signal)],
    sidecars: sidecarsBeside(path, { ...facts, name }, (id) => readStoredCompanion(cache, id)),
  };
}

export class Conversion {
  readonly #cache: string;
  readonly #bench: Workbench;
  /** The names of each payload's old files. */
  readonly #oldFiles = new Map<PayloadId, string[]>();
  /** The files of each payload that haven't been read back yet. */
  readonly #unconverted = new Map<PayloadId, Set<FileId>>();

  constructor(cache: string, bench: Workbench) {
    this.#cache = cache;
    this.#bench = bench;
  }

  /** @returns the free space that the rest needs, if it didn't fit */
  async run(library: Library): Promise<number> {
    const { backup, signal } = this.#bench;
    const names = await readdir(this.#cache).catch(ignoreMissing);
    if (!names) return 0;
    for (const name of names)
      this.#oldFiles.set(payloadOfName(name), [...(this.#oldFiles.get(payloadOfName(name)) ?? []), name]);
    const placements = names.length > 0 ? await this.#plan(library) : [];
    const placer = new Placer(this.#bench, placements.flat(), (placement) => supplyOf(placement, signal));
    let neededBytes = 0;
    for (const paths of placements) {
      const [{ old }] = paths;
      const bytes = paths.length * old.bytes;
      const { bavail, bsize } = await statfs(backup.root);
      // An interrupted conversion, or another folder, may have brought the file already.
      const isThere = backup.index.songsWith(old.file).length > 0;
      const fits = isThere || (bytes < bavail * bsize && ![...(await placer.place(paths)).values()].some(isDiskFull));
      if (fits) await this.#removeIfConverted(old);
      else neededBytes = Math.max(neededBytes, bytes);
    }
    await this.#removeLeftovers();
    return neededBytes;
  }

  /** The paths of each file. Songs that can't play from anywhere else come first, and deleted ones last. */
  async #plan(library: Library): Promise<[OldPlacement, ...OldPlacement[]][]> {
    const files: [OldPlacement, ...OldPlacement[]][] = [];
    const contents = await DiskContents.of({ folders: [this.#cache] });
    await contents.each(async (old) => {
      const { payload, file, layout, isDeleted } = old;
      this.#bench.signal.throwIfAborted();
      this.#unconverted.set(payload, (this.#unconverted.get(payload) ?? new Set<FileId>()).add(file));
      if (!layout) return;
      const song = library.holders.audiosOf(payload)[0] ?? (old.id as SongId);
      const [first = { name: await pathFromTagsOf(old), names: [] }, ...others] = pathsAmong(old.names);
      const shared = { song, layout, isDeleted, old };
      files.push([{ ...first, ...shared }, ...others.map((path) => ({ ...path, ...shared }))]);
    });
    const rank = ({ song, isDeleted }: OldPlacement): number =>
      isDeleted ? 2 : Math.sign(library.entry(song)?.holders.owners.length ?? 0);
    return files.sort(([a], [b]) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
  }

  async #removeIfConverted({ payload, file }: DiskSong): Promise<void> {
    const { backup } = this.#bench;
    await backup.inspect(backup.index.songsWith(file), { isThorough: true });
    if (backup.index.songsWith(file).length > 0) this.#unconverted.get(payload)?.delete(file);
    if (this.#unconverted.get(payload)?.size !== 0) return;
    this.#unconverted.delete(payload);
    await this.#remove(this.#oldFiles.get(payload) ?? []);
  }

  /** Removes the covers that were converted, and what was never a whole song, such as transcoded audio. */
  async #removeLeftovers(): Promise<void> {
    const { backup } = this.#bench;
    const names = await readdir(this.#cache);
    const needed = new Set(namesOfSongs(names, new Set(this.#unconverted.keys())));
    const areCoversComplete = backup.index.songs.every((entry) => hasSidecars(entry, backup.index));
    for (const name of names.filter((each) => !needed.has(each) && /^[0-9a-f]{32}/.test(each))) {
      const converted = backup.index.sidecarsWith(payloadOfName(name));
      if (name.endsWith('.companion') && converted.length === 0 && !areCoversComplete) continue;
      if (!(await backup.inspect(converted, { isThorough: true }))) await this.#remove([name]);
    }
    if (needed.size > 0) return;
    await this.#remove([USED_FILE]);
    await rmdir(this.#cache).catch(() => undefined);
    await removeNoteIfAlone(dirname(this.#cache));
    await rmdir(dirname(this.#cache)).catch(() => undefined);
  }

  async #remove(names: readonly string[]): Promise<void> {
    await this.#bench.backup.check();
    for (const name of names) await rm(join(this.#cache, name), { force: true });
  }
}
