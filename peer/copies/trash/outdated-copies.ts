// Keeps a copy usable after its original was retagged. The copy holds the earlier tags, whose description is
// withdrawn. It normally gets the new tags within seconds. If the original is deleted or out of reach first, this
// computer records the earlier description, because a copy that nothing describes can't be played or restored.
import type { Keyring } from '../../../lib/crypto/keyring.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { FileId, PayloadId, PeerId, SongId } from '../../../lib/ids.ts';
import type { Trouble } from '../../../lib/log.ts';
import { decodeHolding, GONE_SUFFIX, parseHoldingKey } from '../../../lib/music/song.ts';
import type { Value } from '../../../lib/protocol/operation.ts';
import { UNREADABLE_PREFIX } from '../../../lib/protocol/unreadable.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import type { Shutdown } from '../../../lib/async/shutdown.ts';
import type { Clock } from '../../../lib/time.ts';
import type { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import type { Database } from '../../../storage/database.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { Library } from '../../../storage/library/library.ts';
import { type WithdrawnDescription, WithdrawnDescriptions } from '../../../storage/stores/withdrawn-descriptions.ts';
import type { Members } from '../../members/members.ts';
import { recordOf } from '../../replication/deletion-records.ts';
import type { Replica } from '../../replication/replica.ts';
import type { Change, RegisterChange } from '../../replication/transaction.ts';

const CHANGES_MAX = 256;

export interface OutdatedCopiesOptions {
  readonly clock: Pick<Clock, 'wall'>;
  readonly catalog: Pick<Catalog, 'audiosOf' | 'current' | 'library' | 'onChange' | 'settled'>;
  readonly cache: Pick<ChunkCache, 'filesOf' | 'listen'>;
  readonly isUnplugged: (payload: PayloadId) => boolean;
  readonly replica: Pick<Replica, 'listen' | 'write'>;
  readonly database: Database;
  readonly keys: Pick<Keyring, 'current'>;
  readonly members: Members;
  readonly shutdown: Shutdown;
  readonly trouble: Trouble;
}

/** A description that was withdrawn while this computer had a copy of its file. */
interface Withdrawn extends WithdrawnDescription {
  readonly song: SongId;
  readonly file: FileId;
  readonly payload: PayloadId;
}

function payloadIn(ids: { readonly song: SongId; readonly file: FileId }, value: Value): PayloadId | undefined {
  try {
    return decodeHolding(ids, value).payload;
  } catch (error) {
    if (error instanceof PeerError) return undefined;
    throw error;
  }
}

export class OutdatedCopies {
  readonly #options: OutdatedCopiesOptions;
  readonly #withdrawn = new Map<SongId, Withdrawn>();
  readonly #saved: WithdrawnDescriptions;
  readonly #queue = new SerialQueue();

  constructor(options: OutdatedCopiesOptions) {
    this.#options = options;
    this.#saved = new WithdrawnDescriptions(options.database, options.keys.current.store);
  }

  start(): void {
    const { catalog, cache, replica, members, shutdown } = this.#options;
    const stopWaiting = catalog.onChange(() => {
      if (!catalog.current || shutdown.hasBegun) return;
      stopWaiting();
      this.#enqueue(() => this.#load());
    });

    replica.listen({ changed: (changes) => this.#refresh(changes) });
    members.on('offline', (peer) => this.#reviewOwner(peer));
    cache.listen({
      edges: (payload) => {
        if (this.#withdrawn.size > 0) this.#review(catalog.audiosOf(payload));
      },
    });

    // This network may not be opened again, and a restore from a former network reads only its registers.
    shutdown.add(() => {
      this.#review([...this.#withdrawn.keys()], { isLastChance: true });
      return this.#queue.settled();
    });
  }

  /** Call this when copies have returned, or have changed outside the cache. */
  resume(): void {
    this.#enqueue(() => this.#load());
  }

  #enqueue(task: () => Promise<void>): void {
    this.#queue.run(task).catch(this.#options.trouble('cannot record the tags of a copy'));
  }

  /** Resumes with the descriptions that were waiting when this computer crashed, or for an unplugged disk. */
  async #load(): Promise<void> {
    const remove: WithdrawnDescription[] = [];
    for (const description of await this.#saved.all()) {
      if (this.#awaitsDisk(description)) continue;
      const withdrawn = this.#ifCopied(description);
      if (!withdrawn) remove.push(description);
      else if (!this.#withdrawn.has(withdrawn.song)) this.#withdrawn.set(withdrawn.song, withdrawn);
    }

    await this.#saved.update({ remove });
    this.#review([...this.#withdrawn.keys()]);
  }

  #awaitsDisk({ key, value }: WithdrawnDescription): boolean {
    const ids = parseHoldingKey(key);
    const payload = ids && payloadIn(ids, value);
    return payload !== undefined && this.#options.isUnplugged(payload);
  }

  #ifCopied(description: WithdrawnDescription): Withdrawn | undefined {
    const ids = parseHoldingKey(description.key);
    const payload = ids && payloadIn(ids, description.value);
    if (!payload || !this.#options.cache.filesOf(payload).includes(ids.file)) return undefined;
    return { ...description, ...ids, payload };
  }

  #refresh(changes: readonly RegisterChange[]): void {
    const songs: SongId[] = [];
    const add: WithdrawnDescription[] = [];
    for (const { before, after } of changes) {
      const ids = after.value === null ? parseHoldingKey(after.key) : undefined;
      if (!ids || !before?.value) continue;
      const description = { key: after.key, value: before.value, owner: after.origin };
      const withdrawn = this.#ifCopied(description);
      if (withdrawn) {
        this.#withdrawn.set(ids.song, withdrawn);
        add.push(withdrawn);
      } else if (this.#awaitsDisk(description)) add.push(description);
      if (this.#withdrawn.has(ids.song)) songs.push(ids.song);
    }

    if (add.length > 0) this.#enqueue(() => this.#saved.update({ add }));
    this.#review(songs);

    const unreadable = changes.filter(({ after }) => after.key.startsWith(UNREADABLE_PREFIX));
    for (const owner of new Set(unreadable.map(({ after }) => after.origin))) this.#reviewOwner(owner);
  }

  /** A computer has gone offline, or can't read some of its files. */
  #reviewOwner(peer: PeerId): void {
    this.#review([...this.#withdrawn].flatMap(([song, { owner }]) => (owner === peer ? song : [])));
  }

  #review(songs: readonly SongId[], { isLastChance = false } = {}): void {
    if (songs.length === 0) return;
    const { catalog, replica } = this.#options;
    this.#enqueue(async () => {
      await catalog.settled();
      const library = await catalog.library();
      const waiting = songs.flatMap((song) => this.#withdrawn.get(song) ?? []);
      const records = songs.flatMap((song) => this.#recordFor(song, library, isLastChance) ?? []);
      while (records.length > 0) await replica.write(records.splice(0, CHANGES_MAX));
      await this.#saved.update({ remove: waiting.filter((each) => this.#withdrawn.get(each.song) !== each) });
    });
  }

  /** Returns the deletion record that keeps describing a song's outdated copy, if one is due. The song is removed from
   *  `#withdrawn` unless the decision has to wait. */
  #recordFor(song: SongId, library: Library, isLastChance: boolean): Change | undefined {
    const { clock, cache, members } = this.#options;
    const withdrawn = this.#withdrawn.get(song);
    const entry = library.entry(song);
    // Without an entry, the song was deleted and its record is still to come.
    if (!withdrawn || !entry || this.#awaitsDisk(withdrawn)) return undefined;

    const live = library.holders.filesOf(song).map(({ description }) => description);
    const gone = library.holders.deletedFilesOf(song);
    const described = [...live, ...gone];
    // A file that only grew, as when a stalled download continues, needs no record of its earlier tags.
    const hasGrown = live.length === 0 && gone.every(({ grewInto }) => grewInto);
    const isOutdated =
      !hasGrown &&
      cache.filesOf(withdrawn.payload).includes(withdrawn.file) &&
      !described.some(({ file, payload }) => cache.filesOf(payload).includes(file));
    const isInReach = entry.exists && entry.holders.owners.length > 0 && members.isOnline(withdrawn.owner);
    // The copy can still get the new tags from the original.
    if (isOutdated && isInReach && !isLastChance) return undefined;

    this.#withdrawn.delete(song);
    const value = isOutdated ? recordOf(withdrawn.key, withdrawn.value, clock.wall()) : undefined;
    return value && { key: withdrawn.key + GONE_SUFFIX, value };
  }
}
