// Restores the music on a backup disk into a folder. It needs no database, and only reads the disk.
import { dirname, isAbsolute, resolve } from 'node:path';
import type { RestoreJson, RestoreProblemJson } from '../../lib/api/recovery.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { expandHome } from '../../lib/system/home-path.ts';
import { displayPath } from '../../lib/system/path-bytes.ts';
import { readStoredCompanion, readStoredFile } from '../../storage/cache/stored-copies.ts';
import { DiskAway } from '../../storage/disks/away.ts';
import { exists, isReachable } from '../../storage/files/durable.ts';
import { realpath } from '../../storage/gate/fs.ts';
import { isPresent, probe } from '../../storage/gate/presence.ts';
import { type Destination, destinationsIn, NamedWriter } from './destinations.ts';
import { sidecarFactsOf } from './sidecars.ts';
import { failureText, type Place } from './target-folder.ts';
import { isSharedIn, isWithin, withTypedFolders, writableFolder } from './writable-folder.ts';
import { DiskContents, type DiskSong, pathFromTagsOf } from './disk-contents.ts';
import { chooseHouse, type DiskHouse } from './disk/houses.ts';
import { sidecarsAmong } from './unlabelled-copy.ts';

export interface DiskRequest {
  readonly from: string;
  readonly to: string;
  readonly house?: string | undefined;
  readonly withDeleted?: boolean | undefined;
}

export interface DiskPlan {
  readonly house: DiskHouse;
  /** The real paths of the disk and of the target. */
  readonly disk: string;
  readonly root: string;
  readonly to: string;
  readonly isShared: boolean;
  readonly withDeleted: boolean;
}

async function nearestExisting(path: string): Promise<string> {
  const isLast = dirname(path) === path || (await exists(path).catch(() => true));
  return isLast ? path : nearestExisting(dirname(path));
}

/** @throws PeerError BAD_USAGE, NOT_FOUND, UNREADABLE */
export const planDiskRestore = (request: DiskRequest, musicFolders: readonly string[]): Promise<DiskPlan> =>
  withTypedFolders([request.from, request.to], () => makePlan(request, musicFolders));

async function makePlan(request: DiskRequest, musicFolders: readonly string[]): Promise<DiskPlan> {
  const from = expandHome(request.from);
  if (!isAbsolute(from)) throw new PeerError('BAD_USAGE', `'${from}' is not a full path`);
  const house = await chooseHouse(resolve(from), request.house);
  // A pulled disk is only recognised if it was probed while it worked.
  await probe(resolve(from)).catch(() => undefined);
  if (await isWithin(await nearestExisting(resolve(expandHome(request.to))), [from]))
    throw new PeerError('BAD_USAGE', `a restore never writes to the backup disk; choose a folder outside ${from}`);
  const to = await writableFolder(request.to);
  const [disk, root, isShared] = await Promise.all([realpath(from), realpath(to), isSharedIn(to, musicFolders)]);
  return { house, disk, root, to, isShared, withDeleted: request.withDeleted === true };
}

/** @throws PeerError SONG_UNAVAILABLE if no cache has an intact copy */
async function fromAny<T>([cache, ...others]: readonly string[], read: (cache: string) => Promise<T>): Promise<T> {
  if (cache === undefined) throw new PeerError('SONG_UNAVAILABLE', 'the stored copy is damaged');
  return read(cache).catch((error: unknown) =>
    codeOf(error) === 'SONG_UNAVAILABLE' ? fromAny(others, read) : Promise.reject(error),
  );
}

export class DiskRestore {
  /** Never rejects. */
  readonly finished: Promise<void>;
  /** The deleted songs that were left out, and of which there is no current version. */
  readonly skippedDeleted = new Set<string>();
  readonly #plan: DiskPlan;
  readonly #writer: NamedWriter;
  readonly #stop = new AbortController();
  readonly #counts = { songs: 0, bytes: 0, doneBytes: 0, restored: 0, existing: 0, missing: 0 };
  readonly #damaged: string[] = [];
  #state: RestoreJson['state'] = 'running';
  #error: string | null = null;

  constructor(plan: DiskPlan) {
    this.#plan = plan;
    this.#writer = new NamedWriter({ forbidden: plan.disk });
    this.finished = this.#run();
  }

  get progress(): RestoreJson {
    const { to, isShared } = this.#plan;
    const paths = this.#state === 'running' ? [] : [...this.#damaged, ...this.#writer.missingSidecars].sort();
    const problems = paths.map((path): RestoreProblemJson => ({
      path: displayPath(path),
      reason: 'damaged',
      computers: [],
    }));
    return { state: this.#state, error: this.#error, to, shared: isShared, ...this.#counts, problems };
  }

  cancel(): Promise<void> {
    this.#stop.abort();
    return this.finished;
  }

  async #run(): Promise<void> {
    try {
      const contents = await DiskContents.of(this.#plan.house);
      await contents.each((song) => {
        const { length } = this.#destinationsOf(song);
        if (length === 0) this.skippedDeleted.add(song.id);
        this.#counts.songs += length;
        this.#counts.bytes += length * song.bytes;
      });
      await contents.each(async (song) => {
        if (!song.isDeleted) this.skippedDeleted.delete(song.id);
        for (const destination of this.#destinationsOf(song)) await this.#restore(song, destination);
      });
      this.#state = 'done';
    } catch (error) {
      if (!this.#stop.signal.aborted) this.#error = failureText(error, this.#plan.to);
      this.#state = this.#error === null ? 'cancelled' : 'failed';
    }
  }

  #destinationsOf({ isDeleted, names }: DiskSong): Destination[] {
    this.#stop.signal.throwIfAborted();
    return isDeleted && !this.#plan.withDeleted ? [] : destinationsIn(this.#plan.root, names);
  }

  async #restore(song: DiskSong, destination: Destination): Promise<void> {
    const path = destination.name?.path ?? (await pathFromTagsOf(song));
    const place = await this.#write(song, destination, path).catch((error: unknown) =>
      codeOf(error) === 'SONG_UNAVAILABLE' ? undefined : Promise.reject(error),
    );
    const [cache] = song.caches;
    if (!place && !((await isReachable(cache)) && (await isPresent(cache)))) throw new DiskAway(this.#plan.disk);
    if (!place) this.#damaged.push(path);
    this.#counts[!place ? 'missing' : place.exists ? 'existing' : 'restored'] += 1;
    this.#counts.doneBytes += song.bytes;
  }

  async #write(song: DiskSong, destination: Destination, pathFromTags: string): Promise<Place | undefined> {
    const { caches, layout, companions } = song;
    if (!layout) return undefined;
    const [whole, ...cueTracks] = song.descriptions;
    const facts = {
      ...(whole ? sidecarFactsOf({ planned: whole, cueTracks }) : await sidecarsAmong(caches[0], companions)),
      layout,
      pathFromTags,
      changedMs: whole?.details.changedMs ?? 0,
      readCompanion: (id: string) => fromAny(caches, (cache) => readStoredCompanion(cache, id)),
    };
    return fromAny(caches, (cache) =>
      this.#writer.write({ ...facts, open: () => readStoredFile(cache, layout, this.#stop.signal) }, destination),
    );
  }
}
