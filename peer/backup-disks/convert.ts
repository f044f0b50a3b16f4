// Converts the copies that releases 0.4 and 0.5 kept on a backup disk into ordinary files, in place. A song's old files
// are removed only after the new ones have been read back. Whatever is damaged or doesn't fit stays as it is.
import { dirname, join } from 'node:path';
import { codeOf } from '../../lib/errors.ts';
import type { FileId, PayloadId, SongId } from '../../lib/ids.ts';
import { ignoreMissing } from '../../storage/backup-disk/layout.ts';
import { removeNoteIfAlone } from '../../storage/cache/disk-note.ts';
import { readLabel } from '../../storage/cache/labels.ts';
import { USED_FILE } from '../../storage/cache/other-caches.ts';
import { payloadOfName, readStoredCompanion, readStoredFile } from '../../storage/cache/stored-copies.ts';
import { isDiskFull } from '../../storage/disks/room.ts';
import { syncFolder } from '../../storage/files/durable.ts';
import { readdir, rm, rmdir, statfs } from '../../storage/gate/fs.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Library } from '../../storage/library/library.ts';
import { withFolder } from '../recovery/destinations.ts';
import { DiskContents, type DiskSong, pathFromTagsOf } from '../recovery/disk-contents.ts';
import { sourceOf } from '../recovery/restore-plan.ts';
import { type SidecarFacts, sidecarFactsOf, sidecarsBeside } from '../recovery/sidecars.ts';
import { sidecarsAmong } from '../recovery/unlabelled-copy.ts';
import * as plan from './convert-plan.ts';
import type { LibrarySource } from './library-source.ts';
import { pathsAmong, type Placement, Placer, type Supply, type Workbench } from './placer.ts';

export interface ConversionOptions {
  readonly catalog: Pick<Catalog, 'holdingsOf' | 'library'>;
  readonly source: Pick<LibrarySource, 'compare'>;
}

export interface ConversionResult {
  /** The free space that the rest needs, if it didn't fit. */
  neededBytes: number;
  /** An error of the disk that kept a song from being converted. */
  error: unknown;
}

interface OldPlacement extends Placement {
  readonly changedMs: number;
  readonly addedMs: number;
  readonly facts: SidecarFacts;
}

/** One file, at each of its paths. */
type OldFile = readonly [OldPlacement, ...OldPlacement[]];

export class Conversion {
  readonly #cache: string;
  readonly #bench: Workbench;
  readonly #options: ConversionOptions;
  /** The names of each payload's old files, until they are removed. */
  readonly #oldNames = new Map<PayloadId, string[]>();
  readonly #oldFiles = new Map<PayloadId, FileId[]>();
  readonly #readBack = new Set<FileId>();

  constructor(cache: string, bench: Workbench, options: ConversionOptions) {
    this.#cache = cache;
    this.#bench = bench;
    this.#options = options;
  }

  async run(): Promise<ConversionResult> {
    const names = await readdir(this.#cache).catch(ignoreMissing);
    if (!names) return { neededBytes: 0, error: undefined };

    await this.#remove(plan.temporaryFiles(names));
    for (const name of plan.songFiles(names))
      this.#oldNames.set(payloadOfName(name), [...(this.#oldNames.get(payloadOfName(name)) ?? []), name]);

    const files = this.#oldNames.size > 0 ? await this.#list() : [];
    const placer = new Placer(this.#bench, files.flat(), async (placement) => this.#supplyOf(placement));

    for (;;) {
      const songsBefore = this.#oldNames.size;
      const result = await this.#convert(files, placer);
      await this.#removeLeftovers();
      // The space that was freed may be enough for a song that didn't fit.
      if (result.neededBytes === 0 || this.#oldNames.size === songsBefore) return result;
    }
  }

  async #list(): Promise<OldFile[]> {
    const library = await this.#options.catalog.library();
    const files: OldFile[] = [];
    const contents = await DiskContents.of({ folders: [this.#cache] });
    await contents.each(async (old) => {
      this.#bench.signal.throwIfAborted();
      this.#oldFiles.set(old.payload, [...(this.#oldFiles.get(old.payload) ?? []), old.file]);
      const file = await this.#describe(old, library);
      if (file) files.push(file);
    });

    const rank = (old: OldPlacement): number => plan.rankOf(old, library.entry(old.song)?.holders.owners.length ?? 0);
    return files.sort(([a], [b]) => rank(a) - rank(b) || (a.name < b.name ? -1 : 1));
  }

  /** Works out the paths and details of an old copy. Release 0.4 wrote no labels (the files with a copy's names and
   *  descriptions), so the library fills in for them. Only what is needed later stays in memory. */
  async #describe(old: DiskSong, library: Library): Promise<OldFile | undefined> {
    const { catalog, source } = this.#options;
    const layout = old.layout ?? this.#bench.backup.index.songsWith(old.file)[0];
    if (!layout) return undefined;

    const { file, payload, prefixBytes, payloadBytes, suffixBytes } = layout;
    const song = library.holders.audiosOf(payload)[0] ?? (old.id as SongId);
    const [planned, ...cueTracks] = old.descriptions;
    const described = planned
      ? { planned, cueTracks }
      : await sourceOf({ audio: song, file, bytes: 0 }, { files: [] }, catalog);

    const paths =
      old.names.length > 0
        ? pathsAmong(old.names)
        : (await source.compare([song], this.#bench)).placements.filter((each) => each.layout.file === file);
    const [first = { name: await pathFromTagsOf(old), names: [] }, ...others] = paths.map(({ name, names }) => ({
      name,
      names,
    }));

    const shared = {
      song,
      layout: { file, payload, prefixBytes, payloadBytes, suffixBytes },
      isDeleted: old.isDeleted,
      changedMs: described?.planned.details.changedMs ?? 0,
      addedMs: described?.planned.details.addedMs ?? 0,
      facts: described ? sidecarFactsOf(described) : await sidecarsAmong(this.#cache, old.companions),
    };
    return [{ ...first, ...shared }, ...others.map((path) => ({ ...path, ...shared }))];
  }

  #supplyOf({ layout, name: path, names, changedMs, addedMs, facts }: OldPlacement): Supply {
    const [name] = names.map(withFolder);
    return {
      changedMs: name?.changedMs ?? changedMs,
      addedMs,
      reads: [() => readStoredFile(this.#cache, layout, this.#bench.signal)],
      sidecars: sidecarsBeside(path, { ...facts, name }, (id) => readStoredCompanion(this.#cache, id)),
    };
  }

  async #convert(files: readonly OldFile[], placer: Placer<OldPlacement>): Promise<ConversionResult> {
    const result: ConversionResult = { neededBytes: 0, error: undefined };
    for (const file of files) {
      const [{ layout }] = file;
      this.#bench.signal.throwIfAborted();
      if (this.#readBack.has(layout.file)) continue;

      const paths = plan.unplaced(this.#bench.backup.index, layout.file, file);
      const { bavail, bsize } = await statfs(this.#bench.backup.root);
      const bytes = plan.spaceFor(paths, bsize);
      const fits = bytes <= bavail * bsize;

      const errors = fits ? [...(await placer.place(paths)).values()] : [];
      if (!fits || errors.some(isDiskFull)) result.neededBytes = Math.max(result.neededBytes, bytes);
      else if (errors.length === 0) await this.#removeIfReadBack(layout);
      else result.error ??= errors.find((error) => codeOf(error) !== 'SONG_UNAVAILABLE');
    }

    return result;
  }

  async #removeIfReadBack(layout: Placement['layout']): Promise<void> {
    const { backup } = this.#bench;
    const replacements = plan.replacementsOf(backup.index, layout);
    if (!replacements || (await backup.inspect(replacements, { isThorough: true }))) return;
    this.#readBack.add(layout.file);
    await this.#removeIfConverted(layout.payload);
  }

  /** Removes superseded versions of songs, the covers that were converted, and then the folders if they are empty. */
  async #removeLeftovers(): Promise<void> {
    for (const payload of this.#oldNames.keys()) await this.#removeIfConverted(payload);

    const names = await readdir(this.#cache);
    for (const name of plan.spareCompanions(this.#bench.backup.index, names, new Set(this.#oldNames.keys())))
      await this.#remove([name]);
    if (this.#oldNames.size > 0) return;

    await this.#remove([USED_FILE]);
    await rmdir(this.#cache).catch(() => undefined);

    const folder = dirname(this.#cache);
    await removeNoteIfAlone(folder);
    // The move of the user data also removes this folder once it is empty.
    await syncFolder(folder).catch(ignoreMissing);
    await rmdir(folder).catch(() => undefined);
    await syncFolder(dirname(folder));
  }

  async #hasIntactSuccessor(payload: PayloadId): Promise<boolean> {
    const { backup } = this.#bench;
    const [label] = await readLabel(this.#cache, payload);
    const [successor] = backup.index.songsWith(label?.song ?? payload);
    return successor !== undefined && backup.isIntact(successor);
  }

  async #removeIfConverted(payload: PayloadId): Promise<void> {
    const files = this.#oldFiles.get(payload) ?? [];
    const hasSuccessor = files.length === 0 && (await this.#hasIntactSuccessor(payload));
    if (!plan.isConverted({ files, readBack: this.#readBack, hasSuccessor })) return;
    await this.#remove(this.#oldNames.get(payload) ?? []);
    this.#oldNames.delete(payload);
  }

  async #remove(names: readonly string[]): Promise<void> {
    await this.#bench.backup.check();
    for (const name of names) await rm(join(this.#cache, name), { force: true });
    // FAT could otherwise keep old names whose blocks go to new files, which removing them again would damage.
    await syncFolder(this.#cache);
  }
}
