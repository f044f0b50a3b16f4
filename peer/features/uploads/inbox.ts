// This computer's inbox, the music folder that takes uploads: its quota, and the life of each upload from its first
// byte until it is stored or deleted.
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import {
  UPLOAD_FILE_BYTES_MAX,
  UPLOAD_IDLE_MS,
  UPLOADS_KEPT_MAX,
  UPLOADS_OPEN_MAX,
} from '../../../lib/api/upload-limits.ts';
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import { formatBytes } from '../../../lib/text/bytes-text.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { Clock } from '../../../lib/time.ts';
import { mkdir, readdir, rm, rmdir } from '../../../storage/gate/fs.ts';
import { gateOf, type HeldGate, holdGate } from '../../../storage/gate/gates.ts';
import { bytesBelow, diskFull, freeBytesAt, inboxMissing, problemOf, STAGING, uploadError } from './disk.ts';
import { type FileDeletion, type InboxSetting, isKept, Records, type TrashFile, type UploadRecord } from './records.ts';
import { type Piece, Staging } from './staging.ts';
import type { PlanOptions } from './store.ts';

const SWEEP_MS = 3_600_000;
/** Pages ask for the free space after every change of the library, and measuring it means listing the whole inbox. */
const MEASURED_MS = 60_000;

export interface InboxOptions {
  readonly data: string;
  readonly clock: Clock;
  readonly tasks: Tasks;
  readonly library: () => Promise<Pick<PlanOptions, 'catalog' | 'isOnline' | 'tagEncoding' | 'verify'>>;
  readonly areOneHouse: (one: string, other: string) => boolean;
  readonly isDiskThere: (inbox: string) => Promise<boolean>;
  readonly onStored: () => void;
  readonly onError: (error: unknown) => void;
}

type Offer = Pick<UploadRecord, 'id' | 'network' | 'person' | 'files' | 'undoKey'>;

export class Inbox {
  setting: InboxSetting = { path: null, quotaBytes: 0 };
  readonly records = new Map<string, UploadRecord>();
  readonly deletions = new Set<FileDeletion>();
  readonly #options: InboxOptions;
  readonly #saved: Records;
  /** The uploads that have not ended, with their temporary files. */
  readonly #open = new Map<UploadRecord, Staging>();
  /** Loading, changing the setting, creating an upload and sweeping run one at a time. */
  readonly #changes = new SerialQueue();
  /** Uploads are stored one at a time, so that two never plan the same path. */
  readonly #storing = new SerialQueue();
  /** The size of the inbox when it was last measured. */
  #measured: { readonly atMs: number; readonly bytes: Promise<number> } | undefined;
  readonly #sweeping: Task;
  /** The gate through which the inbox's disk is accessed. */
  #held: HeldGate | undefined;
  /** Whether no temporary files are left over, so that the hourly sweep needn't wake the disk. */
  #isClean = false;
  /** Calls of `alone` that have not ended. */
  #runningAlone = 0;

  constructor(options: InboxOptions) {
    this.#options = options;
    this.#saved = new Records(options.data);
    const { tasks, onError } = options;
    this.#sweeping = tasks.add('abandoned uploads', { onError }, () => this.#changes.run(() => this.#sweep()));
  }

  /** Reads the saved uploads, and resumes those that a stop interrupted. */
  load(): Promise<void> {
    return this.#changes.run(async () => {
      const { setting, records, deletions } = await this.#saved.load();
      this.#use(setting);
      for (const deletion of deletions) this.deletions.add(deletion);

      for (const record of records) {
        this.records.set(record.id, record);
        if (setting.path === null || record.state === 'done' || record.state === 'failed') continue;
        const staging = new Staging(setting.path, record);
        this.#open.set(record, staging);
        try {
          if (record.state === 'checking') this.#startStoring(record, staging);
          else record.atMs = Math.max(record.atMs, await staging.open());
        } catch (error) {
          await this.#end(record, uploadError(error));
        }
      }

      await this.#sweep().catch(this.#options.onError);
    });
  }

  async stop(): Promise<void> {
    await this.#changes.settled();
    await Promise.all([...this.#open.values()].map((staging) => staging.close()));
    await this.#storing.settled();
    this.#held?.release();
  }

  #use(setting: InboxSetting): void {
    this.setting = setting;
    this.#measured = undefined;
    this.#isClean = false;
    this.#held?.release();
    this.#held = setting.path === null ? undefined : holdGate(setting.path, gateOf(setting.path));
  }

  /** Changes the folder or the quota. Leaving a folder cancels the uploads that are on their way into it. */
  change(setting: InboxSetting): Promise<void> {
    return this.#changes.run(async () => {
      const { path } = this.setting;
      const leavesFolder = path !== null && path !== setting.path;
      if (leavesFolder) await Promise.all([...this.#open.keys()].map((one) => this.cancel(one)));
      await this.#sweep();

      await this.#saved.save(setting);
      if (leavesFolder) await rmdir(join(path, STAGING)).catch(() => undefined);
      this.#use(setting);
      await this.#sweep();
    });
  }

  /** Open uploads count with their full size. `isMissing` is set if the inbox's folder can't be used. */
  async space(): Promise<{ usedBytes: number; quotaLeft: number; diskLeft: number; isMissing: boolean }> {
    const { path, quotaBytes } = this.setting;
    if (path === null) return { usedBytes: 0, quotaLeft: 0, diskLeft: 0, isMissing: false };

    const isMissing = !(await this.#isUsable(path));
    const open = [...this.#open.values()];
    const atMs = this.#options.clock.now();
    if (!this.#measured || atMs - this.#measured.atMs > MEASURED_MS) this.#measured = { atMs, bytes: bytesBelow(path) };
    const usedBytes = open.reduce((sum, { reservedBytes }) => sum + reservedBytes, await this.#measured.bytes);
    const diskLeft = open.reduce((left, { missingBytes }) => left - missingBytes, await freeBytesAt(path));

    if (isMissing) this.#measured = undefined;
    return { usedBytes, quotaLeft: quotaBytes - usedBytes, diskLeft, isMissing };
  }

  /** A restore brings back the songs but not the folder for unfinished uploads, so that is created again. */
  async #isUsable(path: string): Promise<boolean> {
    const problem = await problemOf(path);
    if (codeOf(problem?.cause) !== 'ENOENT') return problem === undefined;

    try {
      if (!(await this.#options.isDiskThere(path))) return false;
      await mkdir(join(path, STAGING), { recursive: true });
      return true;
    } catch {
      return false;
    }
  }

  /** The unfinished upload of the same files. Names and sizes alone don't show that they are the same. */
  unfinished({ network, person, files }: Omit<Offer, 'id' | 'undoKey'>): UploadRecord | undefined {
    if (files.some(({ modifiedMs }) => !modifiedMs)) return undefined;
    return [...this.#open.keys()].find(
      (other) =>
        this.#options.areOneHouse(other.network, network) &&
        other.person === person &&
        isDeepStrictEqual(other.files, files),
    );
  }

  /** Starts an upload, or resumes the unfinished one of the same files. @throws PeerError */
  create(offer: Offer): Promise<UploadRecord> {
    return this.#changes.run(async () => {
      if (this.setting.path === null) throw new PeerError('NO_INBOX', 'that computer does not accept uploads');

      await this.#sweep();
      const same = this.unfinished(offer);
      if (same) return same;

      const large = offer.files.find(({ path, bytes }) => bytes > UPLOAD_FILE_BYTES_MAX && !/\.zip$/i.test(path));
      if (large)
        throw new PeerError('TOO_LARGE', `${large.path} is larger than 4 GB; copy it to a music folder instead`);

      const record: UploadRecord = { ...offer, atMs: this.#now(), state: 'receiving', error: null, results: [] };
      const staging = new Staging(this.setting.path, record);
      await this.#checkRoom({ quota: staging.reservedBytes, disk: staging.reservedBytes });

      // At the limit of open uploads, the one that has been idle longest makes room.
      const [stalest] = [...this.#open.keys()].sort((a, b) => a.atMs - b.atMs);
      if (stalest && this.#open.size >= UPLOADS_OPEN_MAX) await this.cancel(stalest);

      try {
        await staging.open();
        await this.#saved.save(record);
      } catch (error) {
        await this.#discard(staging);
        throw uploadError(error);
      }

      this.records.set(record.id, record);
      this.#open.set(record, staging);
      return record;
    });
  }

  receivedBytes(record: UploadRecord, index: number): number {
    if (record.state === 'failed') return 0;
    const bytes =
      record.state === 'receiving' ? this.#open.get(record)?.files[index]?.receivedBytes : record.files[index]?.bytes;
    return bytes ?? 0;
  }

  /** @returns the number of bytes of that file that have arrived */
  async append(record: UploadRecord, piece: Piece): Promise<number> {
    if (record.error?.code === 'CANCELLED') throw new PeerError('NOT_FOUND', record.error.message);
    if (record.error) throw new PeerError(record.error.code as PeerError['code'], record.error.message);

    const staging = this.#open.get(record);
    if (!staging || record.state !== 'receiving') return this.receivedBytes(record, piece.index);

    record.atMs = this.#now();
    try {
      return await staging.append(piece);
    } catch (error) {
      // A PeerError only refuses this piece. Any other error, such as a full disk, ends the upload.
      if (!(error instanceof PeerError)) await this.#end(record, uploadError(error));
      throw uploadError(error);
    }
  }

  /** Starts storing an upload. Does nothing while bytes are missing. */
  finish(record: UploadRecord): void {
    const staging = this.#open.get(record);
    if (record.state === 'receiving' && staging?.missingBytes === 0) this.#startStoring(record, staging);
  }

  /** An upload whose files are already being moved into place is completed instead. */
  async cancel(record: UploadRecord): Promise<void> {
    this.#open.get(record)?.abort.abort();
    if (record.state === 'checking') await this.#storing.settled();
    await this.#end(record, new PeerError('CANCELLED', 'the upload was cancelled'));
  }

  /** Runs work that changes stored files, while no upload is being stored. */
  alone<T>(work: () => Promise<T>): Promise<T> {
    this.#runningAlone += 1;
    return this.#storing.run(work).finally(() => {
      this.#runningAlone -= 1;
      this.#measured = undefined;
    });
  }

  /** Changes the results of a finished upload or of a deletion, on the disk first. */
  async rewrite(record: UploadRecord | FileDeletion, change: (file: TrashFile) => Partial<TrashFile> | undefined) {
    const results = record.results.map((file) => {
      const changed = change(file);
      return changed ? { ...file, ...changed, json: { ...file.json, ...changed.json } } : file;
    });
    await this.#saved.save({ ...record, results } as typeof record);
    record.results = results;
  }

  async addDeletion(deletion: FileDeletion): Promise<void> {
    await this.#saved.save(deletion);
    this.deletions.add(deletion);
  }

  /** Removes the records of the deletions that have no file in the trash. */
  async dropEmptyDeletions(): Promise<void> {
    for (const deletion of this.deletions) {
      if (deletion.results.some(isKept)) continue;
      await this.#saved.remove(deletion.id);
      this.deletions.delete(deletion);
    }
  }

  #now(): number {
    return Math.round(this.#options.clock.wall());
  }

  async #checkRoom(bytes: { readonly quota: number; readonly disk: number }): Promise<void> {
    this.#measured = undefined;
    const { quotaLeft, diskLeft, isMissing } = await this.space();
    if (isMissing) throw (await problemOf(this.setting.path as string)) ?? inboxMissing();
    if (bytes.quota > quotaLeft) {
      const excess = formatBytes(bytes.quota - quotaLeft);
      throw new PeerError(
        'INBOX_FULL',
        `this would exceed the quota for uploads by ${excess}; raise it, or move music out`,
      );
    }
    if (bytes.disk > diskLeft) throw diskFull();
  }

  /** Plans where the files go and moves them there, in the background. */
  #startStoring(record: UploadRecord, staging: Staging): void {
    const { library, onStored, onError } = this.#options;
    const root = this.setting.path as string;
    const { signal } = staging.abort;
    // An archive counts towards the quota with its unpacked size, once that is known.
    const reserve: PlanOptions['reserve'] = async ({ packed, unpacked }) => {
      staging.reservedBytes += unpacked - packed;
      await this.#checkRoom({ quota: 0, disk: unpacked });
    };

    record.state = 'checking';
    void this.#storing.run(async () => {
      try {
        const { plan, carryOut } = await import('./store.ts');
        // An upload that was interrupted while being stored already has its plan.
        if (record.results.length === 0) {
          const results = await plan(staging.files, {
            ...(await library()),
            root,
            staging: staging.folder,
            reserve,
            signal,
          });
          signal.throwIfAborted();
          record.results = results;
          record.root = root;
          await this.#saved.save(record);
        }

        const problem = await problemOf(root);
        if (problem) throw problem;
        await carryOut(root, record.results);
        await this.#end(record);
        onStored();
      } catch (error) {
        // `cancel` ends a cancelled upload, and `load` resumes one that a stop interrupted.
        if (signal.aborted) return;
        if (!(error instanceof PeerError)) onError(error);
        await this.#end(record, uploadError(error));
      }
    });
  }

  /** Deletes an upload's temporary files, and records it as done or failed. Only the first call has any effect. */
  async #end(record: UploadRecord, error?: PeerError): Promise<void> {
    const staging = this.#open.get(record);
    if (!staging) return;

    this.#open.delete(record);
    this.#measured = undefined;
    await this.#discard(staging);

    const ending: Partial<UploadRecord> = error
      ? { state: 'failed', error: { code: error.code, message: error.message }, results: [] }
      : { state: 'done', atMs: this.#now() };
    await this.#saved.save({ ...record, ...ending }).catch(this.#options.onError);
    Object.assign(record, ending);
  }

  async #discard(staging: Staging): Promise<void> {
    await staging.remove();
    this.#isClean = false;
  }

  /** Deletes abandoned uploads, old reports, and temporary files that belong to no upload. */
  async #sweep(): Promise<void> {
    const { onError } = this.#options;
    if (this.setting.path === null) return;
    this.#sweeping.runWithin(SWEEP_MS);

    for (const record of this.#open.keys())
      if (record.state === 'receiving' && this.#now() - record.atMs > UPLOAD_IDLE_MS) await this.cancel(record);

    const ended = [...this.records.values()].filter((record) => !this.#open.has(record));
    for (const { id, results } of ended.sort((a, b) => b.atMs - a.atMs).slice(UPLOADS_KEPT_MAX)) {
      // A record stays while it has files in the trash, or while an undo may be about to put some there.
      if (this.#runningAlone > 0 || results.some(isKept)) continue;
      this.records.delete(id);
      await this.#saved.remove(id);
    }

    // The flag is set before the folder is read, so that an upload that is discarded meanwhile can clear it again.
    if (this.#isClean) return;
    this.#isClean = true;
    const folder = join(this.setting.path, STAGING);
    const inUse = new Set([...this.#open.values()].map((staging) => staging.folder));
    const names = await readdir(folder).catch(() => undefined);
    const leftOver = names?.filter((name) => /^[\da-f]{16}$/.test(name) && !inUse.has(join(folder, name)));

    // The next sweep looks again if the folder couldn't be read, or if a deletion below may have failed.
    const wasClean = leftOver?.length === 0;
    if (!wasClean) this.#isClean = false;
    for (const name of leftOver ?? []) await rm(join(folder, name), { recursive: true, force: true }).catch(onError);
  }
}
