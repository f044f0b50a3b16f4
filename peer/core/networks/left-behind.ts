// The copies in the caches of networks that this computer has left. Those that may be the last of their songs stay on
// disk without being shared, until a person restores them or brings them along.
import { join } from 'node:path';
import { sentenceOf } from '../../../lib/errors.ts';
import { type FileId, isId, type PayloadId, type PeerId } from '../../../lib/ids.ts';
import { type FileDescription, parseDescriptionKey } from '../../../lib/music/song.ts';
import { pathOnDisk } from '../../../lib/system/path-bytes.ts';
import { LEAVING_KEY } from '../../../lib/protocol/leaving.ts';
import { UNREADABLE_PREFIX } from '../../../lib/protocol/unreadable.ts';
import type { WallClock } from '../../../lib/time.ts';
import type { CacheEntry } from '../../../storage/cache/entry.ts';
import { type CacheFileSystem, edgesName, loadFolder } from '../../../storage/cache/folder.ts';
import { CACHE_NAME, hasCompleteCopy } from '../../../storage/cache/move-caches.ts';
import { cachesFolder, type NetworkCacheOptions, sweepNetworkCaches } from '../../../storage/cache/network-cache.ts';
import { type Fate, USED_FILE } from '../../../storage/cache/other-caches.ts';
import { isStalled } from '../../../storage/files/first-to-read.ts';
import { unlessStalled } from '../../../storage/gate/look-up.ts';
import { exists, isReachable } from '../../../storage/files/durable.ts';
import type { FileStore } from '../../../storage/file-store.ts';
import { entriesOf } from '../../../storage/gate/entries.ts';
import * as fileSystem from '../../../storage/gate/fs.ts';
import { Holdings } from '../../../storage/library/holdings.ts';
import type { Library } from '../../../storage/library/library.ts';
import { type Holding, isFile, machinesOf } from '../../../storage/library/song-view.ts';
import { UnreadableTable } from '../../../storage/library/table/unreadable-table.ts';
import { stateOf } from '../../../storage/stores/network-states.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { verdictOn } from '../../copies/eviction/verdict.ts';
import type { StoredFile } from '../../recovery/stored-files.ts';
import type { MachineMusic } from '../session/options.ts';

export interface LeftBehindFile extends StoredFile {
  readonly network: string;
  /** The computers that had the original, if all of them have left, were forgotten or can't read it. Otherwise it is
   *  empty, and they only didn't confirm their files. */
  readonly departedOwners: readonly PeerId[];
}

/** Opening a cache removes files whose headers make no sense, but here they may be what is left of a last copy. */
const READ_ONLY: CacheFileSystem = { ...fileSystem, unlink: async () => undefined };

interface Here {
  /** The current network. */
  readonly current: string;
  /** The paths of this computer's damaged originals. */
  readonly damaged: ReadonlySet<string>;
}

interface Survey {
  readonly fates: ReadonlyMap<PayloadId, Fate>;
  readonly files: readonly LeftBehindFile[];
}

/** Whether a copy is complete, or was until a chunk was found damaged. Its `edges` are the bytes before and after the
 *  audio of each file, which hold the tags. They are only stored once the whole song is here. */
const wasComplete = (song: CacheEntry): boolean => song.complete || song.edges.size > 0;

/** The holdings of each cached payload. An Ogg payload has another id than its audio, so files are matched too. */
async function holdingsOf(songs: readonly CacheEntry[], store: OperationStore): Promise<Map<PayloadId, Holding[]>> {
  const wanted = new Set<string>(songs.flatMap(({ payload, edges }) => [payload, ...edges.keys()]));
  const reader = new Holdings(store);
  const found = new Map<PayloadId, Holding[]>();
  const audios = new Set<string>();

  for await (const operations of store.registers('holding/')) {
    for (const ids of operations.map(({ key }) => parseDescriptionKey(key))) {
      if (!ids || audios.has(ids.song) || !(wanted.has(ids.song) || wanted.has(ids.file))) continue;
      audios.add(ids.song);
      const holdings = await reader.of(ids.song);
      for (const { description } of holdings) found.set(description.payload, holdings);
    }
  }
  return found;
}

async function departedIn(store: OperationStore): Promise<ReadonlySet<PeerId>> {
  const departed = new Set(await new Holdings(store).readForgotten());
  for await (const operations of store.registers(`${LEAVING_KEY}\0`))
    for (const { origin, value } of operations) if (value) departed.add(origin);
  return departed;
}

async function unreadableIn(store: OperationStore): Promise<(holding: Holding) => boolean> {
  const table = new UnreadableTable();
  for await (const operations of store.registers(UNREADABLE_PREFIX))
    for (const operation of operations) table.set(operation);
  return ({ origin, description }) => table.has(origin, description);
}

export class LeftBehind {
  readonly #caches: NetworkCacheOptions;
  readonly #ownFiles: Pick<FileStore, 'pathsOfFile'>;
  readonly #music: Pick<MachineMusic, 'originals' | 'suspicion'>;
  #files: readonly LeftBehindFile[] = [];

  constructor(
    caches: NetworkCacheOptions,
    ownFiles: Pick<FileStore, 'pathsOfFile'>,
    music: Pick<MachineMusic, 'originals' | 'suspicion'>,
  ) {
    this.#music = music;
    this.#caches = caches;
    this.#ownFiles = ownFiles;
  }

  /** The kept files whose songs are not in the current library, or only as files that can't be read. */
  missingFrom(library: Library | undefined): readonly LeftBehindFile[] {
    if (!library) return [];
    return this.#files.filter(({ description }) => {
      const entry = library.entry(description.song);
      return !entry?.exists || machinesOf(entry.holders).size === 0;
    });
  }

  /** Frees the space of copies that can go, and finds those that can't. Call this while no session is running.
   *  @param networks.network the current network
   *  @param networks.left networks from whose caches nothing may be removed yet: the one that was just left, so that
   *  the switch can be undone, and those whose music is still to be moved */
  async sweep(
    networks: { readonly network: string; readonly left: ReadonlySet<string> },
    now: WallClock,
  ): Promise<void> {
    const entries = await entriesOf(cachesFolder(this.#caches)).catch(() => []);
    const others = entries.flatMap((entry) =>
      entry.isDirectory() && CACHE_NAME.test(entry.name) && entry.name !== networks.network ? entry.name : [],
    );

    const fates = new Map<string, Survey['fates']>();
    const files: (readonly LeftBehindFile[])[] = [];
    for (const other of others) {
      try {
        const survey = await this.#survey(other, networks.network);
        fates.set(other, survey.fates);
        files.push(survey.files);
      } catch (error) {
        this.#caches.log('trouble', { what: 'cannot check the copies of a previous house', why: sentenceOf(error) });
      }
    }

    this.#files = files.flat();
    await sweepNetworkCaches({ ...networks, fates }, this.#caches, now);
  }

  /** The files that `--bring` takes from one network to another: those that have no original left. */
  async toBring({ from, to }: { readonly from: string; readonly to: string }): Promise<readonly LeftBehindFile[]> {
    if (!(await exists(join(cachesFolder(this.#caches), from)))) return [];
    return (await this.#survey(from, to)).files.filter(({ departedOwners }) => departedOwners.length > 0);
  }

  /** Decides for each copy in a former network's cache whether it can go, and lists the files of those that can't. */
  async #survey(network: string, current: string): Promise<Survey> {
    const { database } = this.#caches;
    const cache = join(cachesFolder(this.#caches), network);
    const songs = await loadFolder(READ_ONLY, cache);
    const store = new OperationStore(database, await stateOf(database, network));

    const complete = songs.filter(wasComplete);
    const described = complete.length > 0 ? await holdingsOf(complete, store) : new Map<PayloadId, Holding[]>();
    const departed = await departedIn(store);
    const isUnreadable = await unreadableIn(store);
    const damaged = new Set((await this.#music.originals.damaged(Infinity)).files.map(({ path }) => path));

    // When this computer left the network, it noted in USED_FILE which computers confirmed that they could read their
    // music folders. An original on any other computer doesn't make a copy dispensable.
    const used = await fileSystem.readFile(join(cache, USED_FILE), 'utf8').catch(() => '');
    const confirmed = new Set(used.split('\n').filter(isId) as PeerId[]);

    const fates = new Map<PayloadId, Fate>();
    const files: LeftBehindFile[] = [];
    for (const song of songs) {
      const holdings = described.get(song.payload) ?? [];
      const originals = holdings.filter(isFile);
      const readable = originals.filter((holding) => !isUnreadable(holding));

      const isComplete = wasComplete(song);
      const isElsewhereHere = isComplete && (await this.#isElsewhereHere(song, originals, { current, damaged }));
      const isElsewhere = isElsewhereHere || readable.some(({ origin }) => confirmed.has(origin));
      const isDeleted = originals.length === 0 && holdings.length > 0;
      const { worth } = verdictOn({ kind: 'leftBehind', wasComplete: isComplete, isElsewhere, isDeleted });
      fates.set(song.payload, worth);
      if (worth !== 'last') continue;

      const owners = [...new Set(originals.map(({ origin }) => origin))];
      // A copy with earlier tags can be restored, but not brought along, because no computer announces that file.
      const isOutdated = originals.length > 0 && !originals.some(({ description }) => song.edges.has(description.file));
      const departedOwners = !isOutdated && readable.every(({ origin }) => departed.has(origin)) ? owners : [];
      // Earlier tags are described by deletion records, which `originals` leaves out. An excerpt describes a track of
      // a cue sheet, not a file.
      const usable = isOutdated ? holdings.filter(({ description }) => !description.excerpt) : originals;

      const stored = new Map<FileId, FileDescription>(usable.map(({ description }) => [description.file, description]));
      for (const [file, description] of stored) {
        const sameFile = holdings.filter((holding) => holding.description.file === file);
        if (song.edges.has(file)) files.push({ network, cache, description, holdings: sameFile, departedOwners });
      }
    }

    return { fates, files };
  }

  /** Whether this computer has the song anyway: as a readable original, or complete in the current network's cache. */
  async #isElsewhereHere(
    song: CacheEntry,
    originals: readonly Holding[],
    { current, damaged }: Here,
  ): Promise<boolean> {
    // Disks fail as a whole, so after new damage no file here is relied on until all have been checked.
    if (this.#music.suspicion.pending) return false;

    for (const { description } of originals) {
      const paths = await this.#ownFiles.pathsOfFile(description.file);
      // A start doesn't wait for a music folder that hangs. The copy is then kept until the next one.
      for (const { path } of paths)
        if (!damaged.has(path) && !isStalled(path) && (await unlessStalled(isReachable(pathOnDisk(path)))) === true)
          return true;
    }

    const cache = join(cachesFolder(this.#caches), current);
    for (const file of song.edges.keys())
      if (!(await isReachable(join(cache, edgesName(song.payload, file))))) return false;
    return hasCompleteCopy(cache, song.payload, song.chunks);
  }
}
