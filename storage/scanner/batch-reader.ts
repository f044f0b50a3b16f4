// Has the workers read batches of files, and records what each result means for the known files.
// A look is one pass over the music folders that finds the files to read.
import { basename, dirname, relative } from 'node:path';
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import { displayPath, pathOnDisk } from '../../lib/system/path-bytes.ts';
import { stat } from '../gate/fs.ts';
import { gateOf } from '../gate/gates.ts';
import { isPresent } from '../gate/presence.ts';
import { NO_SHEETS } from './cue/sheet-stamp.ts';
import { earlierReadingOf } from './earlier-reading.ts';
import { artistFilesNear } from './folders/artist-files-near.ts';
import type { ArtistFile, GuestFiles } from './folders/artist-files.ts';
import { isAlike, isUnchanged } from './folders/file-index.ts';
import { isBelow } from './folders/folder-look.ts';
import type { SeenFile } from './folders/folder.ts';
import type { Acceptance, KnownFile, KnownFiles } from './known-files.ts';
import { AWAY, type BatchResult, type ScanPool, type ScanResult } from './pool.ts';
import type { ScannedFile } from './scan-file.ts';
import { unlessClosed } from './unless-closed.ts';
import type { ScanRequest } from './worker-messages.ts';

/** Hashes and lengths haven't changed since this version of the tag reader, which release 0.5 has. */
const HASHES_VERSION = 6;

const hasCurrentHashes = ({ readAs }: KnownFile): boolean => Number.parseInt(readAs) >= HASHES_VERSION;

export interface BatchReaderOptions {
  readonly pool: Pick<ScanPool, 'run' | 'close'>;
  readonly known: KnownFiles;
  readonly roots: () => readonly string[];
  readonly tagEncoding: string | undefined;
  /** Called with the folder of a file that is still being written. */
  readonly onUnsettled: (folder: string) => void;
}

/** Whether an error lies in the file itself. Other errors may come from a passing fault of the disk, so their files
 *  are tried again at the next full look. */
const isLasting = (error: unknown): boolean => ['NOT_AUDIO', 'BAD_FILE'].includes(codeOf(error) ?? '');

export class BatchReader {
  /** The pictures of guest artists, as of the last look. */
  guestFiles: GuestFiles | undefined;
  readonly #options: BatchReaderOptions;
  readonly #known: KnownFiles;
  /** A result only counts if its file is still in here when the batch returns. */
  readonly #reading = new Map<string, SeenFile>();
  readonly #closing = new AbortController();

  constructor(options: BatchReaderOptions) {
    this.#options = options;
    this.#known = options.known;
  }

  get reading(): ReadonlyMap<string, SeenFile> {
    return this.#reading;
  }

  /** Discards the coming result for a file, which may have been read long before the end of its batch. */
  cancel(path: string): void {
    this.#reading.delete(path);
  }

  /** Reads new and changed files. Resolves once the previous batch is stored, so that reading overlaps with storing. */
  async read(files: readonly SeenFile[]): Promise<{ readonly isDiskBound: boolean }> {
    for (const file of files) this.#reading.set(file.path, file);
    const { results, isDiskBound } = await this.#runInFull(files.map((file) => this.#requestFor(file)));

    const previous = this.#known.settled;
    for (const [i, file] of files.entries()) if (this.#finish(file)) this.#takeResult(file, results[i] as ScanResult);
    await previous;
    return { isDiskBound };
  }

  /** Reads the tags of known songs again. They stay songs whatever the result, because a disk may fail for a moment. */
  async reread(files: readonly SeenFile[]): Promise<void> {
    for (const file of files) this.#reading.set(file.path, file);

    const records = await this.#known.getMany(files.map(({ path }) => path)).catch(() => []);
    const songs = files.flatMap((file, i) => {
      const before = records[i];
      if (!before?.description) return [];
      // The audio of a damaged file is read too, because it may have been replaced from a backup with the same time.
      const request = this.#requestFor(file, before.isDamaged ? undefined : before);
      return { file, before, request: { ...request, earlier: earlierReadingOf([before]) } };
    });

    const { results } = await this.#run(songs.map(({ request }) => request));
    const wanted = new Set(files.filter((file) => this.#finish(file)));

    for (const [i, { file, before }] of songs.entries()) {
      const result = results[i] as ScanResult;
      if (!wanted.has(file) || this.#known.index.get(file.path) === undefined) continue;
      if (!('error' in result)) {
        // The worker trusted the known hashes, which are wrong for a file that was edited while it waited.
        if (isAlike(file, result)) this.#known.learn(file, result);
        else this.#options.onUnsettled(dirname(file.path));
      } else if (isLasting(result.error)) this.#known.leave(before, file);
      else if (result.error.code === 'FILE_CHANGED') this.#options.onUnsettled(dirname(file.path));
    }

    await this.#known.settled;
  }

  /** Reads a known file in full. @throws if it can't be read */
  async readOne({ path, disk, sheetStamp, companionStamp }: KnownFile, how?: Acceptance): Promise<void> {
    const { size: sizeBytes, mtimeMs, ctimeMs, ino: inode, dev: device } = await stat(pathOnDisk(path));
    const stamp = { path, sizeBytes, mtimeMs, ctimeMs, inode, device, disk, companionStamp, isPlaceholder: false };
    const file = sheetStamp === undefined ? stamp : { ...stamp, sheetStamp };

    const request = { ...this.#requestFor(file), artistFiles: await this.#artistFilesOf(path) };
    const result = (await this.#runInFull([request])).results[0] as ScanResult;
    if (this.#closing.signal.aborted) throw new PeerError('CLOSED', 'spotify-peer is stopping');

    if (!('error' in result)) this.#known.learn(file, result, how);
    else if (isLasting(result.error)) this.#known.refuse(file, messageOf(result.error), how);
    else throw result.error;

    // A batch on another worker may have read the file earlier or later, so a new look has to decide.
    if (this.#reading.delete(path)) this.#options.onUnsettled(dirname(path));
    await this.#known.settled;
  }

  /** A file's path below its music folder. */
  nameOf(path: string): string {
    return displayPath(relative(this.#rootOf(path) ?? dirname(path), path));
  }

  close(): Promise<void> {
    this.#closing.abort();
    return this.#options.pool.close();
  }

  /** Runs a batch of new or changed files. If one has text in a code page, and its song or its folder is already known,
   *  its tags are read a second time, in the code page of what is stored. Other files cost no look-up. */
  async #runInFull(requests: readonly ScanRequest[]): Promise<BatchResult> {
    const batch = await this.#run(requests);

    const again: { readonly i: number; readonly first: ScannedFile; readonly request: ScanRequest }[] = [];
    for (const [i, first] of batch.results.entries()) {
      if ('error' in first || !first.hasLegacyText) continue;
      const request = requests[i]!;
      const known = first.description;
      const earlier = earlierReadingOf(await this.#known.relativesOf(request.path, known.song).catch(() => []));
      if (earlier) again.push({ i, first, request: { ...request, earlier, known, isUntouched: true } });
    }
    if (again.length === 0) return batch;

    const results = [...batch.results];
    const seconds = await this.#run(again.map(({ request }) => request));
    for (const [n, { i, first }] of again.entries()) {
      const second = seconds.results[n] as ScanResult;
      // The first reading stands for a file that has changed since, because it is about to be read again.
      if ('error' in second) results[i] = second;
      else if (isAlike(first, second)) results[i] = { ...first, ...second, manifest: first.manifest };
    }
    return { ...batch, results };
  }

  /** Runs a batch. A file is only blamed for an error if its disk or share is present, because to a parser a failing
   *  disk can look like a bad file. */
  async #run(requests: readonly ScanRequest[]): Promise<BatchResult> {
    const batch = await this.#options.pool.run(requests);

    const results = [...batch.results];
    const presence = new Map<string, boolean | undefined>();
    for (const [i, result] of results.entries()) {
      const { path } = requests[i]!;
      if (!('error' in result) || ['NOT_FOUND', 'CANCELLED'].includes(result.error.code) || !gateOf(path)) continue;
      const folder = dirname(path);
      if (!presence.has(folder)) presence.set(folder, await unlessClosed(isPresent(path), this.#closing.signal));
      if (!presence.get(folder)) results[i] = AWAY;
    }
    return { ...batch, results };
  }

  #rootOf(path: string): string | undefined {
    return this.#options.roots().find((root) => isBelow(path, root));
  }

  async #artistFilesOf(path: string): Promise<ArtistFile[]> {
    const root = this.#rootOf(path) ?? dirname(path);
    const isShared = (folder: string): boolean => folder === root || isBelow(folder, root);
    const files: ArtistFile[] = [];
    for await (const file of artistFilesNear(path, isShared)) files.push(file);
    return files;
  }

  #requestFor(file: SeenFile, before?: KnownFile): ScanRequest {
    const { path, sheetStamp = NO_SHEETS, artistFiles } = file;
    const known = before?.description ?? undefined;
    const isUntouched = before !== undefined && hasCurrentHashes(before) && isUnchanged(before, file);
    const name = this.nameOf(path);
    const { guestFiles } = this;
    return {
      path,
      name,
      rootName: displayPath(basename(this.#rootOf(path) ?? '')),
      tagEncoding: this.#options.tagEncoding,
      known,
      isUntouched,
      sheetStamp,
      artistFiles,
      guestFiles,
    };
  }

  /** @returns whether the file's result still counts */
  #finish(file: SeenFile): boolean {
    return this.#reading.get(file.path) === file && this.#reading.delete(file.path) && !this.#closing.signal.aborted;
  }

  #takeResult(file: SeenFile, result: ScanResult): void {
    const { path } = file;
    // Its music folder may have been removed while the file was being read.
    if (this.#rootOf(path) === undefined) return;
    if (!('error' in result)) return this.#known.learn(file, result);

    const { error } = result;
    if (error === AWAY.error) return this.#options.onUnsettled(dirname(path));
    // A song that can't be read at the moment has not been deleted.
    if (['UNREADABLE', 'TIMED_OUT'].includes(error.code) && this.#known.index.get(path)?.song)
      return void this.#known.problems.set(path, messageOf(error));
    if (isLasting(error)) return this.#known.refuse(file, messageOf(error));

    if (error.code === 'FILE_CHANGED' || error.code === 'NOT_FOUND') {
      this.#options.onUnsettled(dirname(path));
      // A known song stays, so that the next scan can tell an edit from damage, and a deletion from an unplugged disk.
      if (this.#known.index.get(path)?.song) return;
    }
    this.#known.forget(path, error.code === 'NOT_FOUND' ? undefined : messageOf(error));
  }
}
