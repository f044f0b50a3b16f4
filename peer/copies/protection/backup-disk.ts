// Remembers what is on the disk that was chosen for this computer's copies. While it is unplugged, its copies aren't
// announced, so that nobody relies on them, but this computer's reports still count them.
import { setImmediate } from 'node:timers/promises';
import type { BackupDiskJson } from '../../../lib/api/protection.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import { checker } from '../../../lib/check.ts';
import type { PayloadId, PeerId, SongId } from '../../../lib/ids.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { Shutdown } from '../../../lib/async/shutdown.ts';
import type { Clock, Millis, WallClock } from '../../../lib/time.ts';
import type { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import { type Database, section, type Section, written } from '../../../storage/database.ts';
import type { Disk } from '../../../storage/disks/disk.ts';
import { access } from '../../../storage/gate/fs.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import { type Holders, machinesOf } from '../../../storage/library/song-view.ts';
import { holdersKey } from '../planning/lacking-songs.ts';
import { diskTuple, parseDisk } from './layout-register.ts';
import { isRecent, type Places } from './places.ts';
import { isProtected, type Place } from './rule.ts';

/** The record is also saved when the disk is unplugged and at a stop, so this only matters after a crash. */
const SAVE_MS: Millis = 300_000;
const SONGS_PER_TURN = 1_024;
const ID_BYTES = 16;
const check = checker('BAD_FILE');

export interface ChosenFolder {
  readonly path: string;
  readonly isMissing: boolean;
}

export interface BackupDiskOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly database: Database;
  /** Undefined if the copies are in the data folder. Any change starts a new session. */
  readonly folder: ChosenFolder | undefined;
  readonly isFullCopy: () => boolean;
  readonly cache: Pick<ChunkCache, 'complete' | 'filesOf' | 'isLoaded' | 'listen' | 'payloads'>;
  readonly catalog: Pick<Catalog, 'complete' | 'leaves' | 'library' | 'onChange'>;
  readonly places: Pick<Places, 'present'>;
  readonly shutdown: Shutdown;
  readonly tasks: Tasks;
}

export class BackupDisk {
  readonly #options: BackupDiskOptions;
  readonly #rows: Section;
  readonly #queue = new SerialQueue();
  #seenAtMs: WallClock | undefined;
  #unplugged: { readonly disk: Disk; readonly wasSameDisk: boolean; readonly payloads: Buffer } | undefined;
  /** The songs on the unplugged disk, by their other holders. */
  #songs = new Map<string, number>();
  #index: ReadonlySet<string> | undefined;
  #onlyThere = 0;
  #isCounted = false;
  #isListSaved = false;

  constructor(options: BackupDiskOptions) {
    this.#options = options;
    this.#rows = section(options.database, 'backup-disk');
  }

  async load(): Promise<void> {
    const { folder, cache, catalog, shutdown, tasks } = this.#options;
    if (!folder) return;
    if (folder.isMissing) {
      shutdown.addFirst(catalog.onChange(() => (this.#isCounted = false)));
      // Without a usable record, the disk counts for nothing until it returns.
      return this.#read(folder).catch(() => undefined);
    }
    const changed = (): void => void (this.#isListSaved = false);
    cache.listen({ completed: changed, edges: changed, lost: changed, damaged: changed });
    this.#seenAtMs = this.#options.clock.wall();
    // The check only fails while the disk is being unplugged, which ends the session.
    const onError = (): void => undefined;
    tasks
      .add('backup disk', { repeatMs: SAVE_MS, mayHang: true, onError }, (signal) => this.#check(folder, signal))
      .runWithin(SAVE_MS);
    shutdown.add(() => this.#save(folder));
  }

  get json(): BackupDiskJson | null {
    const { folder, isFullCopy, clock } = this.#options;
    // A folder that only holds other computers' songs may well be on this one's music disk.
    if (!folder || (!folder.isMissing && !isFullCopy())) return null;
    if (!folder.isMissing) return { state: this.#isSameDisk ? 'same-disk' : 'connected', seenAtMs: null, onlyThere: 0 };
    const seenAtMs = this.#seenAtMs ?? null;
    const state = seenAtMs === null || isRecent(seenAtMs, clock.wall()) ? 'unplugged' : 'overdue';
    return { state, seenAtMs, onlyThere: this.#onlyThere };
  }

  /** How many songs with these holders are on the disk, if it is unplugged and still counts. As of the last `count`. */
  sparesOf(holders: Holders): { readonly place: Place; readonly songs: number } | undefined {
    if (!this.#unplugged || this.#unplugged.wasSameDisk || this.json?.state !== 'unplugged') return undefined;
    const place = { peer: this.#options.self, disk: this.#unplugged.disk };
    return { place, songs: this.#songs.get(holdersKey(holders)) ?? 0 };
  }

  /** Whether the disk is unplugged, and had a whole copy of this audio. */
  readonly isUnpluggedWith = (payload: PayloadId): boolean => {
    const payloads = this.#unplugged?.payloads;
    if (!payloads) return false;
    const idAt = (i: number): string => payloads.toString('hex', i * ID_BYTES, (i + 1) * ID_BYTES);
    this.#index ??= new Set(Array.from({ length: payloads.length / ID_BYTES }, (_, i) => idAt(i)));
    return this.#index.has(payload);
  };

  /** Compares an unplugged disk with the library, if that has changed. */
  async count(): Promise<void> {
    const payloads = this.#unplugged?.payloads;
    if (payloads) await this.#queue.run(() => this.#count(payloads));
  }

  async #count(payloads: Buffer): Promise<void> {
    const { catalog } = this.#options;
    await catalog.complete();
    if (this.#isCounted) return;
    const library = await catalog.library();
    this.#isCounted = true;
    const [songs, seen] = [new Map<string, number>(), new Set<SongId>()];
    let onlyThere = 0;
    for (let at = 0; at < payloads.length; at += ID_BYTES) {
      if (at % (ID_BYTES * SONGS_PER_TURN) === 0) await setImmediate();
      const [audio] = library.holders.audiosOf(payloads.toString('hex', at, at + ID_BYTES) as PayloadId);
      // A deleted song has no files. One whose computer was forgotten has, but isn't in the library without this disk.
      if (!audio || seen.has(audio) || library.holders.filesOf(audio).length === 0) continue;
      seen.add(audio);
      const entry = library.entry(audio);
      const holders = entry?.exists ? entry.holders : { owners: [], copiers: [] };
      if ([...machinesOf(holders)].every((peer) => catalog.leaves(peer))) onlyThere += 1;
      const key = holdersKey(holders);
      songs.set(key, (songs.get(key) ?? 0) + 1);
    }
    [this.#songs, this.#onlyThere] = [songs, onlyThere];
  }

  get #isSameDisk(): boolean {
    const { self, places } = this.#options;
    const hasMusic = (places.present.layoutOf(self)?.music.length ?? 0) > 0;
    return hasMusic && !isProtected({ owners: [self], copiers: [self] }, { ...places.present, counts: () => true });
  }

  async #read(folder: ChosenFolder): Promise<void> {
    const [record, payloads] = await Promise.all([this.#rows.get('disk'), this.#rows.get('payloads')]);
    if (!record || !payloads) return;
    const [path, seenAtMs, disk, wasSameDisk] = check.list(JSON.parse(Buffer.from(record).toString()), 4);
    if (path !== folder.path) return;
    this.#seenAtMs = check.count(seenAtMs);
    this.#unplugged = { disk: parseDisk(disk), wasSameDisk: wasSameDisk === true, payloads: Buffer.from(payloads) };
  }

  async #check(folder: ChosenFolder, signal: AbortSignal): Promise<void> {
    await access(folder.path);
    this.#seenAtMs = this.#options.clock.wall();
    if (!signal.aborted) await this.#save(folder);
  }

  /** A failure is ignored, because the database reports its own. */
  #save(folder: ChosenFolder): Promise<void> {
    const { self, database, cache, places } = this.#options;
    const save = async (): Promise<void> => {
      const disk = places.present.layoutOf(self)?.spares;
      if (!disk || !cache.isLoaded) return;
      const record = [folder.path, Math.round(this.#seenAtMs ?? 0), diskTuple(disk), this.#isSameDisk];
      if (!this.#isListSaved) {
        this.#isListSaved = true;
        const whole = cache.payloads().filter((id) => cache.complete(id) && cache.filesOf(id).length > 0);
        await written(database, () => this.#rows.put('payloads', Buffer.from(whole.join(''), 'hex')));
      }
      await written(database, () => this.#rows.put('disk', Buffer.from(JSON.stringify(record))));
    };
    return this.#queue.run(save).catch(() => void (this.#isListSaved = false));
  }
}
