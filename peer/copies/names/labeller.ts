// Keeps the labels of this computer's copies up to date with the catalog and with the owners' file names.
//
// A label is a file beside a copy with its original paths and descriptions, which make the copy usable without the
// database.
import { isDeepStrictEqual } from 'node:util';
import type { Tasks } from '../../../lib/async/tasks.ts';
import { codeOf } from '../../../lib/errors.ts';
import type { PayloadId, SongId } from '../../../lib/ids.ts';
import { KeyedQueue } from '../../../lib/async/keyed-queue.ts';
import { type FileDescription, parseDescriptionKey } from '../../../lib/music/song.ts';
import type { Shutdown } from '../../../lib/async/shutdown.ts';
import { eachOf } from '../../../storage/cache/folder.ts';
import { type LabelledFile, readLabel, removeLabel, writeLabel } from '../../../storage/cache/labels.ts';
import type { NetworkCache } from '../../../storage/cache/network-cache.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Replica } from '../../replication/replica.ts';
import type { RegisterChange } from '../../replication/transaction.ts';
import type { Trouble } from '../../../lib/log.ts';
import { Backlog } from './backlog.ts';
import { labelFor } from './label-contents.ts';
import type { NamedFile } from './messages.ts';
import type { OwnFileNames } from './own-names.ts';

/** The cache already reports a disk that is full, read-only or unplugged. */
const REPORTED_ELSEWHERE = ['ENOENT', 'ENODEV', 'ETIMEDOUT', 'ENOSPC', 'EDQUOT', 'EROFS', 'CLOSED'];

export interface LabellerOptions {
  readonly cache: Pick<NetworkCache, 'chunks' | 'folder' | 'isOnChosenDisk'>;
  readonly catalog: Pick<Catalog, 'audiosOf' | 'complete' | 'current' | 'holdingsOf'>;
  readonly replica: Pick<Replica, 'listen'>;
  readonly fileNames: OwnFileNames;
  readonly shutdown: Shutdown;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
}

export class Labeller {
  readonly #options: LabellerOptions;
  readonly #backlog: Backlog;
  readonly #turns = new KeyedQueue();
  /** Retagging an Ogg file changes its payload. The earlier one stands in for the song until the new one is copied. */
  readonly #standIns = new Map<SongId, PayloadId>();
  #hasReported = false;

  constructor(options: LabellerOptions) {
    this.#options = options;
    const { cache, catalog, shutdown, tasks, trouble } = options;
    this.#backlog = new Backlog({
      tasks,
      all: async () => cache.chunks.payloads(),
      work: (payloads) => eachOf(payloads, (payload) => this.#update(payload)),
      onError: (error) => {
        if (this.#hasReported || REPORTED_ELSEWHERE.includes(codeOf(error) ?? '')) return;
        this.#hasReported = true;
        trouble('cannot save the file names of copied songs')(error);
      },
    });
    shutdown.add(async () => {
      // Work that is waiting for the catalog to load only ends when the catalog closes.
      if (catalog.current) await Promise.all([this.#backlog.finish(), this.#turns.settled()]);
    });
  }

  start(): void {
    const { cache, replica } = this.#options;
    cache.chunks.listen({ edges: (payload) => this.changed(payload) });
    replica.listen({ changed: (changes) => changes.forEach((change) => this.#registerChanged(change)) });
    // A removable disk misses what happens while it is unplugged.
    if (cache.isOnChosenDisk) this.reviewAll();
  }

  changed(payload: PayloadId): void {
    if (this.#options.cache.chunks.has(payload)) this.#backlog.add(payload);
  }

  reviewAll(): void {
    this.#backlog.reviewAll();
  }

  /** Resolves when the names are on the disk. */
  keep(files: readonly NamedFile[]): Promise<void> {
    return eachOf(files, (named) => this.#update(named.payload, named));
  }

  #registerChanged({ after }: RegisterChange): void {
    const { chunks } = this.#options.cache;
    const ids = chunks.songs > 0 ? parseDescriptionKey(after.key) : undefined;
    if (ids) this.changed(chunks.payloadOf(ids.file) ?? (ids.song as string as PayloadId));
  }

  async #update(payload: PayloadId, received?: NamedFile): Promise<void> {
    const { cache, catalog } = this.#options;
    await catalog.complete();
    await this.#turns.run(payload, async () => {
      if (cache.chunks.filesOf(payload).length === 0) return;
      const previous = await readLabel(cache.folder, payload);
      const [described] = catalog.audiosOf(payload);
      const song = described ?? previous[0]?.song;
      if (song === undefined) return;
      const files = await this.#labelOf({ payload, song }, previous, received);

      const isCurrent = files.some(({ state }) => state === 'current');
      // Once a payload that the catalog describes is here, the label of its stand-in has to be updated too.
      const standIn = this.#standIns.get(song);
      if (this.#standIns.delete(song) && standIn && described) this.changed(standIn);
      if (!described && isCurrent && (song as string) !== payload) this.#standIns.set(song, payload);

      const isUseful = cache.isOnChosenDisk || previous.length > 0 || files.some(({ names }) => names.length > 0);
      if (!isUseful || files.length === 0 || isDeepStrictEqual(files, previous)) return;
      await writeLabel(cache.folder, payload, files);
      if (!cache.chunks.has(payload)) await removeLabel(cache.folder, payload);
    });
  }

  async #labelOf(
    { payload, song }: Pick<FileDescription, 'payload' | 'song'>,
    label: readonly LabelledFile[],
    received: NamedFile | undefined,
  ): Promise<LabelledFile[]> {
    const { cache, catalog, fileNames } = this.#options;
    const holdings = await catalog.holdingsOf(song);
    const isCopied = ({ file }: FileDescription): boolean => cache.chunks.payloadOf(file) !== undefined;
    const files: LabelledFile[] = [];
    for (const file of cache.chunks.filesOf(payload).toSorted()) {
      const newNames = [...(await fileNames.of(file)), ...(received?.file === file ? received.names : [])];
      const previous = label.find((each) => each.file === file);
      files.push(labelFor({ file, song, previous, holdings, newNames, isCopied }));
    }
    return files;
  }
}
