// Keeps track of the disks that each computer uses, and of when it was last seen.
import { EventEmitter } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import type { Task } from '../../../lib/async/task.ts';
import type { Tasks } from '../../../lib/async/tasks.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { SEEN_RECENTLY_MS } from '../../../lib/limits.ts';
import type { Trouble } from '../../../lib/log.ts';
import type { Operation } from '../../../lib/protocol/operation.ts';
import type { Shutdown } from '../../../lib/async/shutdown.ts';
import type { Clock, Millis, WallClock } from '../../../lib/time.ts';
import type { Disk } from '../../../storage/disks/disk.ts';
import type { Catalog } from '../../../storage/library/catalog.ts';
import type { OperationStore } from '../../../storage/operation-store.ts';
import type { Members } from '../../members/members.ts';
import type { Replica } from '../../replication/replica.ts';
import type { Known } from '../../transport/known-peers.ts';
import { readable } from '../../user-data/base/merge.ts';
import { type DatedLayout, decodeLayout, encodeLayout, LAYOUT_KEY, opaque } from './layout-register.ts';
import type { Layout, View } from './rule.ts';

/** Nothing announces that another disk was mounted on a folder. */
const CHECK_MS: Millis = 60_000;
/** The register is renewed daily, so that even computers that never meet this one know when it was last running. */
const RENEW_MS: Millis = 86_400_000;

export interface PlacesOptions {
  readonly self: PeerId;
  readonly clock: Clock;
  readonly machine: { readonly layout: () => Promise<Layout> };
  /** The disk that stands for all of this computer's copies, given that of its cache. */
  readonly diskOfCopies: (cacheDisk: Disk) => Disk;
  /** The computers with a music folder inside a backup disk at `peer`, which `peer` doesn't know about. It may be
   *  announcing their originals as its copies. */
  readonly sharersUnknownTo: (peer: PeerId) => readonly PeerId[];
  readonly store: Pick<OperationStore, 'registers'>;
  readonly replica: Pick<Replica, 'listen' | 'write'>;
  readonly catalog: Pick<Catalog, 'counts' | 'current' | 'leaves' | 'onChange'>;
  readonly members: Pick<Members, 'isOnline'>;
  readonly known: Pick<Known, 'isOutdated' | 'offlineSince'>;
  readonly shutdown: Shutdown;
  readonly tasks: Tasks;
  readonly trouble: Trouble;
}

/** A time in the future comes from a wrong clock, and would otherwise count for too long. */
export const isRecent = (atMs: WallClock, nowMs: WallClock): boolean =>
  atMs > nowMs - SEEN_RECENTLY_MS && atMs < nowMs + RENEW_MS;

export class Places extends EventEmitter<{ change: [] }> {
  /** The computers that are online and staying. */
  readonly present: View;
  /** Also includes those that were seen in the last 30 days. */
  readonly recent: View;
  readonly #options: PlacesOptions;
  readonly #published = new Map<PeerId, DatedLayout>();
  readonly #task: Task;
  #measured: Layout | undefined;
  #own: Layout | undefined;
  #hasSongs = false;

  constructor(options: PlacesOptions) {
    super();
    this.#options = options;
    const { self, clock, replica, catalog, members, known, shutdown, tasks } = options;

    const onError = options.trouble("cannot identify this computer's disks");
    this.#task = tasks.add('disks', { repeatMs: CHECK_MS, mayHang: true, onError }, async (signal) => {
      this.#measured = await options.machine.layout();
      if (!signal.aborted) await this.publish();
    });

    const stated: View['layoutOf'] = (peer) => (peer === self && this.#own) || this.#published.get(peer)?.layout;
    // If a computer's copies may be other computers' originals, they count as being on those computers' music disks
    // too.
    const layoutOf: View['layoutOf'] = (peer) => {
      const layout = stated(peer);
      const others = options.sharersUnknownTo(peer).flatMap((sharer) => stated(sharer)?.music ?? []);
      if (!layout || others.length === 0) return layout;
      return { ...layout, spares: { ...layout.spares, ids: [layout.spares, ...others].flatMap(({ ids }) => ids) } };
    };

    const wasSeen = (peer: PeerId): boolean => members.isOnline(peer) || isRecent(this.seenAt(peer), clock.wall());
    const shared: Omit<View, 'includes'> = {
      layoutOf,
      isSuspect: (peer) => catalog.current?.holders.unreadable.isSuspect(peer) ?? true,
      isRefused: (peer) => known.isOutdated(peer),
    };
    this.present = { ...shared, includes: (peer) => members.isOnline(peer) && !catalog.leaves(peer) };
    this.recent = { ...shared, includes: (peer) => wasSeen(peer) && !catalog.leaves(peer) };

    replica.listen({ prefix: LAYOUT_KEY, changed: (_, winners) => this.#take(winners) });
    const stopListening = catalog.onChange(() => {
      if (this.#hasSongs || catalog.counts.songs === 0) return;
      this.#hasSongs = true;
      void this.refresh();
    });
    shutdown.addFirst(stopListening);
  }

  /** Call this before going online. It doesn't wait for the disks, because a dead share may never answer. */
  async load(): Promise<void> {
    for await (const winners of this.#options.store.registers(`${LAYOUT_KEY}\0`)) this.#take(winners);
    void this.refresh();
  }

  /** This computer's disks under their real names; undefined until they have answered. */
  get measured(): Layout | undefined {
    return this.#measured;
  }

  /** The computers that have said which disks they use. */
  get computers(): PeerId[] {
    return [...this.#published.keys()];
  }

  /** When an offline computer was last known to be running; 0 if that is unknown. */
  seenAt(peer: PeerId): WallClock {
    const { known, clock } = this.#options;
    const times = [known.offlineSince(peer) ?? 0, this.#published.get(peer)?.atMs ?? 0];
    return Math.max(0, ...times.filter((atMs) => atMs < clock.wall() + RENEW_MS));
  }

  /** Looks at this computer's disks again, and publishes any change. Never rejects. */
  refresh(): Promise<void> {
    return this.#task.runNow();
  }

  /** Publishes any change of `diskOfCopies`, ahead of whatever is written after this call. Never rejects. */
  async publish(): Promise<void> {
    const { self, clock, diskOfCopies, replica } = this.#options;
    if (!this.#measured || this.#task.isStopped) return;

    const layout = opaque({ ...this.#measured, spares: diskOfCopies(this.#measured.spares) });
    const isFirst = this.#own === undefined;
    const hasChanged = !isDeepStrictEqual(layout, this.#own);
    this.#own = layout;
    if (hasChanged) this.emit('change');

    const before = this.#published.get(self);
    const atMs = clock.wall();
    const isCurrent = before && isDeepStrictEqual(layout, before.layout) && Math.abs(atMs - before.atMs) < RENEW_MS;
    // After a change, the previous layout may still be on its way to the register.
    if ((isCurrent && (isFirst || !hasChanged)) || !this.#hasSongs) return;
    // A full disk or a clone is reported elsewhere, and the next check tries again.
    await replica.write([{ key: LAYOUT_KEY, value: encodeLayout({ layout, atMs }) }]).catch(() => undefined);
  }

  #take(winners: readonly Operation[]): void {
    for (const { origin, key, value } of winners) {
      if (key !== LAYOUT_KEY) continue;
      const dated = value && readable(value, decodeLayout);
      if (dated) this.#published.set(origin, dated);
      else this.#published.delete(origin);
      this.emit('change');
    }
  }
}
