// One round of bringing a backup up to date with this computer's extras, after the songs have had their turn:
//
// 1. Extras that the disk has unchanged follow their albums. None of them is read.
// 2. The others are recognised by their contents, as after a rename, or else written as far as they fit.
// 3. Those that were replaced or deleted move to Deleted.
// 4. If songs are waiting for space, extras whose originals still exist make way for them.
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { groupBy } from '../../lib/collections/group-by.ts';
import { PeerError } from '../../lib/errors.ts';
import { type PeerId, randomHalfId } from '../../lib/ids.ts';
import { type IndexedExtra, type IndexedSidecar, isInMusic } from '../../storage/backup-disk/entry.ts';
import type { ExtraOrigin } from '../../storage/backup-disk/extra-entry.ts';
import type { Staged } from '../../storage/backup-disk/writer.ts';
import { isDiskFull, roomIn } from '../../storage/disks/room.ts';
import { layoutAsItIs, type StoredLayout } from '../../storage/files/read-verified.ts';
import { statfs } from '../../storage/gate/fs.ts';
import { type CatchUpOptions, overheadOf } from './catch-up.ts';
import { readOriginal } from './library-source.ts';
import { BATCH, type Workbench } from './placer.ts';
import { Tidier } from './tidy.ts';
import { AlbumsOnDisk, extrasThatYield, fateOfAlbum, mayMoveTo, originOn } from './extras-plan.ts';
import { type Extra, EXTRAS_PER_TURN, type OwnExtras } from './own-extras.ts';

export interface ExtrasOptions extends Pick<CatchUpOptions, 'catalog' | 'trash'> {
  readonly self: PeerId;
  readonly machine: { readonly extras: OwnExtras };
}

export interface ExtrasResult {
  /** The number of extras that didn't fit, or couldn't be read or written. */
  lacking: number;
  /** Whether extras were removed, so that songs fit now. */
  hasMadeRoom: boolean;
  /** An error of the disk that kept an extra from being written. */
  error: unknown;
}

const pathKeyOf = ({ folderId, path }: Extra['origin']): string => `${folderId} ${path}`;

export class ExtrasRound {
  readonly #bench: Workbench;
  readonly #options: ExtrasOptions;
  readonly #result: ExtrasResult = { lacking: 0, hasMadeRoom: false, error: undefined };
  /** The keys of the entries that stand for an extra that this computer has now. */
  readonly #matched = new Set<string>();
  /** The originals of those entries, by `pathKeyOf`. */
  readonly #saved = new Map<string, Extra>();
  readonly #staged: Staged[] = [];
  readonly #moved: IndexedExtra[] = [];
  readonly #updated: IndexedExtra[] = [];
  #sidecarsByName: Map<string, IndexedSidecar[]> | undefined;
  #hasFreedSpace = false;

  constructor(bench: Workbench, options: ExtrasOptions) {
    this.#bench = bench;
    this.#options = options;
  }

  /** @param songBytes the space that each song needs that didn't fit */
  async run(songBytes: readonly number[]): Promise<ExtrasResult> {
    const wanted = await Array.fromAsync(this.#options.machine.extras.all());
    if (wanted.length === 0 && this.#own.length === 0) return this.#result;

    const albums = new AlbumsOnDisk(this.#bench.backup.index);
    const changed = await this.#matchUnchanged(wanted, albums);
    await this.#flush();
    await this.#placeChanged(changed, albums, { mayWrite: songBytes.length === 0 });

    await this.#retireUnmatched();
    if (songBytes.length > 0) await this.#makeWay(songBytes);
    return this.#result;
  }

  get #own(): IndexedExtra[] {
    return this.#bench.backup.index.extras.filter((entry) => originOn(entry, this.#options.self));
  }

  #originOf({ origin }: Extra): ExtraOrigin {
    return { ...origin, computer: this.#options.self };
  }

  /** @returns the extras that have no entry with their stamp */
  async #matchUnchanged(wanted: readonly Extra[], albums: AlbumsOnDisk): Promise<Extra[]> {
    const byStamp = groupBy(this.#own, (entry) => originOn(entry, this.#options.self)?.stamp);
    const changed: Extra[] = [];
    for (const [i, extra] of wanted.entries()) {
      if (i % EXTRAS_PER_TURN === 0) await setImmediate();
      if (!this.#reuse(extra, byStamp.get(extra.origin.stamp) ?? [], albums)) changed.push(extra);
    }
    return changed;
  }

  /** Gives an extra one of the entries with its contents, and moves that if necessary. @returns whether any will do */
  #reuse(extra: Extra, twins: readonly IndexedExtra[], albums: AlbumsOnDisk): boolean {
    const { self } = this.#options;
    const origin = this.#originOf(extra);
    const { name, path } = albums.placeOf(origin);

    const free = twins.filter(({ key }) => !this.#matched.has(key));
    const inPlace = free.find((entry) => isInMusic(entry) && (entry.wantedPath ?? entry.path) === path);
    const entry = inPlace ?? free.find((each) => mayMoveTo(origin, each, albums));
    if (!entry) return false;

    // Another computer's claim ends with its songs, as when this one has replaced it.
    const others = entry.origins.filter((other) => other.computer !== self && albums.has(other));
    const origins = [...others, origin].sort((a, b) => a.computer.localeCompare(b.computer));
    // A file whose path the disk has refused stays where it is.
    const isRefused = isInMusic(entry) && entry.path.includes(entry.key) && entry.name === name;
    if (!inPlace && !isRefused)
      this.#moved.push({ ...entry, name, path, origins, state: 'current', sinceMs: undefined });
    else if (entry.name !== name || !isDeepStrictEqual(entry.origins, origins))
      this.#updated.push({ ...entry, name, origins });

    this.#matched.add(entry.key);
    this.#saved.set(pathKeyOf(origin), extra);
    return true;
  }

  async #placeChanged(
    changed: readonly Extra[],
    albums: AlbumsOnDisk,
    { mayWrite }: { readonly mayWrite: boolean },
  ): Promise<void> {
    const { backup, signal } = this.#bench;
    const bySize = groupBy(backup.index.extras, ({ bytes }) => bytes);

    for (const extra of changed) {
      signal.throwIfAborted();
      const place = albums.placeOf(this.#originOf(extra));
      const alike = bySize.get(extra.bytes) ?? [];
      // An interrupted round, or a lost index, leaves files in their places. Listing those takes no space.
      const isUnlisted = !backup.index.at(place.path) && (await backup.statOf(place.path))?.size === extra.bytes;
      const fits = isUnlisted || (mayWrite && (await this.#makeRoom(extra.bytes)));

      const layout = (fits || alike.length > 0) && (await layoutAsItIs(extra.source, signal).catch(() => undefined));
      const twins = layout ? alike.filter(({ file }) => file === layout.file) : [];
      if (this.#reuse(extra, twins, albums)) continue;

      // A file of another size is still being written, and the scanner will report it again.
      const isStaged =
        fits && layout && layout.payloadBytes === extra.bytes && (await this.#stage(extra, place, layout));
      if (!isStaged) this.#result.lacking += 1;
      if (this.#staged.length >= BATCH.songs) await this.#flush();
    }

    await this.#flush();
  }

  /** Removes expired files if that is necessary, once in a round. @returns whether a file of this size fits */
  async #makeRoom(fileBytes: number): Promise<boolean> {
    const { root } = this.#bench.backup;
    const { catalog, trash } = this.#options;
    const neededBytes = fileBytes + overheadOf((await statfs(root)).bsize) - (await roomIn(root));
    if (neededBytes <= 0 || this.#hasFreedSpace) return neededBytes <= 0;

    this.#hasFreedSpace = true;
    await this.#flush();
    await new Tidier(this.#bench, trash).freeSpace(neededBytes, await catalog.library());
    return this.#makeRoom(fileBytes);
  }

  async #stage(extra: Extra, place: Pick<IndexedExtra, 'name' | 'path'>, layout: StoredLayout): Promise<boolean> {
    const { writer, signal } = this.#bench;
    const { source, bytes, origin } = extra;
    const entry: IndexedExtra = {
      kind: 'extra',
      key: randomHalfId(),
      ...place,
      ...layout,
      origins: [this.#originOf(extra)],
      state: 'current',
      bytes,
      mtimeMs: origin.changedMs,
    };

    try {
      this.#staged.push(await writer.stage(entry, () => readOriginal(source, bytes, signal)));
    } catch (error) {
      // A PeerError, such as that of an original that can't be read, is not the disk's fault.
      if (!isDiskFull(error) && !(error instanceof PeerError)) this.#result.error = error;
      return false;
    }

    this.#matched.add(entry.key);
    this.#saved.set(pathKeyOf(origin), extra);
    return true;
  }

  async #flush(): Promise<void> {
    const { backup, writer } = this.#bench;
    await writer.commit(this.#staged.splice(0));
    while (this.#moved.length > 0) await writer.move(this.#moved.splice(0, BATCH.songs));
    await backup.save(this.#updated.splice(0));
  }

  async #retireUnmatched(): Promise<void> {
    const { backup, writer, clock } = this.#bench;
    const { self, machine, catalog, trash } = this.#options;
    const evidence = { index: backup.index, library: await catalog.library(), trash };
    const otherFiles = new Set(machine.extras.otherFiles);
    const changed: IndexedExtra[] = [];
    const removed: IndexedExtra[] = [];

    for (const entry of this.#own.filter(({ key }) => !this.#matched.has(key))) {
      const origin = originOn(entry, self) as ExtraOrigin;
      const others = entry.origins.filter((other) => other !== origin);
      const fate = fateOfAlbum(origin.songs, evidence);
      const isReplaced = this.#saved.has(pathKeyOf(origin));

      if (!isInMusic(entry)) {
        // An extra that becomes a sidecar during a catch-up moves to Deleted before the next one writes that sidecar.
        if (fate === 'emptied' || (await this.#isSidecarNow(entry))) removed.push(entry);
        // An extra that left with its album also returns with it.
        else if (fate === 'present' && !isReplaced) changed.push({ ...entry, state: 'current', sinceMs: undefined });
        continue;
      }

      const isWithdrawn = isReplaced || (await machine.extras.wasWithdrawn(origin, otherFiles));
      if (!isWithdrawn && fate !== 'deleted' && fate !== 'emptied') continue;

      const origins = [isWithdrawn ? { ...origin, songs: [] } : origin];
      if (others.length > 0) changed.push({ ...entry, origins: others });
      else if (fate === 'emptied' || (await this.#isSidecarNow(entry))) removed.push(entry);
      else changed.push({ ...entry, origins, state: 'deleted', sinceMs: Math.round(clock.wall()) });
    }

    if (changed.length + removed.length === 0) return;
    await backup.save(changed);
    await writer.remove(removed);
    await new Tidier(this.#bench, trash).moveFiles();
  }

  /** Whether a song has begun to use an extra as its cover or lyrics, which put a second copy on the disk. */
  async #isSidecarNow(entry: IndexedExtra): Promise<boolean> {
    const { backup } = this.#bench;
    this.#sidecarsByName ??= groupBy(backup.index.sidecars, ({ name }) => name);
    const sidecar = this.#sidecarsByName.get(entry.name)?.find(isInMusic);
    return sidecar?.bytes === entry.bytes && (await backup.isIntact({ ...entry, path: sidecar.path }));
  }

  /** Another computer's extra may be the last copy, and so may one whose original can't be read. */
  async #makeWay(songBytes: readonly number[]): Promise<void> {
    const { backup, writer, signal } = this.#bench;
    const replaceable = this.#own.filter(({ key, origins }) => this.#matched.has(key) && origins.length === 1);
    const yielding: IndexedExtra[] = [];

    for (const entry of extrasThatYield(replaceable, { songBytes, roomBytes: await roomIn(backup.root) })) {
      const { source } = this.#saved.get(pathKeyOf(entry.origins[0] as ExtraOrigin)) as Extra;
      const original = await layoutAsItIs(source, signal).catch(() => undefined);
      if (original?.file === entry.file) yielding.push(entry);
    }

    await writer.remove(yielding);
    this.#result.lacking += yielding.length;
    this.#result.hasMadeRoom = yielding.length > 0;
  }
}
