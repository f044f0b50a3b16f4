// How safe the music is: on how many machines each song is. The catalog counts songs by their combination of holders, so
// this costs the same for a library of any size.
import { setTimeout as pause } from 'node:timers/promises';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { playersOf } from '../../storage/library/earlier-files.ts';
import { type Holders, isStoredOn, machinesOf } from '../../storage/library/song-view.ts';
import { isCopiedHere, nearbyHolders } from './holders/lans.ts';
import type { Machines } from './machines.ts';
import { type Vanishing, vanishingIn } from './vanishing.ts';

/** Whoever only looks in waits this long for the catalog to catch up. */
const WAIT_MS: Millis = 200;

export interface Counted {
  /** By the number of machines here that hold them whole. */
  readonly songs: ReadonlyMap<number, number>;
  /** Songs that are on fewer machines of this LAN than is wanted and could be. */
  readonly toDo: number;
  /** Songs that no machine holds whole that is here. */
  readonly missing: number;
  readonly machines: ReadonlyMap<PeerId, Held>;
}

/** Songs that one machine holds whole, whether it is here or not. */
export interface Held {
  readonly songs: number;
  /** Songs that no other machine has that is here. */
  readonly only: number;
}

export interface SurveyOptions {
  readonly catalog: Pick<Catalog, 'library' | 'holderCounts' | 'settled' | 'complete'>;
  readonly machines: Pick<Machines, 'isDistant' | 'leaves' | 'lives' | 'stays'>;
  /** Machines for each song. */
  readonly wanted: () => number;
  /** Machines of this LAN that stay, this one included. */
  readonly staying: () => number;
}

export class Survey {
  readonly #options: SurveyOptions;

  constructor(options: SurveyOptions) {
    this.#options = options;
  }

  /** With every change so far. @throws PeerError UNREADABLE if the catalog could not be loaded */
  async fresh(): Promise<Counted> {
    await this.#options.catalog.complete();
    return this.now ?? this.fresh();
  }

  /** Doesn't wait long for a catalog that is busy. */
  async latest(): Promise<Counted | undefined> {
    await Promise.race([this.#options.catalog.settled(), pause(WAIT_MS, undefined, { ref: false })]);
    return this.now;
  }

  /** Undefined while the catalog is loading. */
  get now(): Counted | undefined {
    const { catalog, machines, wanted, staying } = this.#options;
    const { holderCounts } = catalog;
    if (!holderCounts) return undefined;
    const reach = Math.min(wanted(), staying());
    const songs = new Map<number, number>();
    const held = new Map<PeerId, Held>();
    let [toDo, missing] = [0, 0];
    for (const [holders, count] of holderCounts) {
      const peers = [...machinesOf(holders)];
      const living = peers.filter((peer) => machines.lives(peer)).length;
      for (const peer of peers) {
        const { songs: all = 0, only = 0 } = held.get(peer) ?? {};
        held.set(peer, { songs: all + count, only: only + (living === Number(machines.lives(peer)) ? count : 0) });
      }
      // Copies with earlier tags keep a song available, but don't count towards the wanted number.
      const available = living || Number(playersOf(holders).some((peer) => machines.lives(peer)));
      if (available === 0) missing += count;
      else songs.set(available, (songs.get(available) ?? 0) + count);
      const nearby = nearbyHolders(holders, machines).filter(machines.stays).length;
      if (isCopiedHere(holders, machines) && nearby < reach) toDo += count;
    }
    return { songs, toDo, missing, machines: held };
  }

  /** What would be gone with this machine. @param isElsewhere whether others keep the songs that have these holders */
  async only(peer: PeerId, isElsewhere: (holders: Holders) => boolean): Promise<Vanishing> {
    const { catalog } = this.#options;
    await catalog.complete();
    return vanishingIn(await catalog.library(), (holders) => isStoredOn(holders, peer) && !isElsewhere(holders));
  }

  /** The number of songs whose holders meet a condition. */
  async count(isCounted: (holders: Holders) => boolean): Promise<number> {
    const { catalog } = this.#options;
    while (!catalog.holderCounts) await catalog.complete();
    return [...catalog.holderCounts].reduce((sum, [holders, count]) => sum + (isCounted(holders) ? count : 0), 0);
  }
}
