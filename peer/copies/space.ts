// Finds out whether the computers that are online have enough space for the copies that are still to be made.
import type { ShortfallJson } from '../../lib/api/copies.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import { isCopiedHere, nearbyHolders } from './holders/lans.ts';
import type { Machines } from './machines.ts';
import type { Room } from './messages.ts';
import { type LackingGroup, shortfallOf, withOverhead } from './planning/shortfall.ts';

/** Open pages ask for the status after every copy, so answers are reused for a moment. */
const ROOMS_KEPT_MS: Millis = 1_000;

export interface SpaceOptions {
  readonly clock: Pick<Clock, 'now'>;
  readonly catalog: Pick<Catalog, 'holderCounts'>;
  readonly machines: Pick<Machines, 'isExpected' | 'isDistant' | 'leaves' | 'lives'>;
  /** The online computers of this LAN that aren't leaving, including this one. */
  readonly staying: () => readonly PeerId[];
  /** Resolves to undefined if the computer doesn't answer. */
  readonly roomOf: (peer: PeerId) => Promise<Room | undefined>;
  readonly wanted: () => number;
}

export type NamelessShortfall = Omit<ShortfallJson, 'computers'> & {
  readonly computers: readonly (Omit<ShortfallJson['computers'][number], 'name'> & { readonly id: PeerId })[];
};

/** Rounds up to two significant digits. */
function roundedUp(bytes: number): number {
  const step = 10 ** Math.max(0, Math.floor(Math.log10(bytes)) - 1);
  return Math.ceil(bytes / step) * step;
}

/** A computer's space for further copies. Unknown space is assumed to suffice. */
const spareIn = (room: Room | undefined): number => room?.space.spareBytes ?? Infinity;

export class Space {
  readonly #options: SpaceOptions;
  #rooms: ReadonlyMap<PeerId, Room | undefined> = new Map();
  #groups: readonly LackingGroup[] = [];
  #asking: Promise<void> | undefined;
  #askedAt: Millis = -Infinity;

  constructor(options: SpaceOptions) {
    this.#options = options;
  }

  /** Asks the computers for their space, unless no copies are lacking. */
  update(): Promise<void> {
    const { clock } = this.#options;
    if (this.#lacking().length === 0 || clock.now() - this.#askedAt < ROOMS_KEPT_MS) return Promise.resolve();
    return (this.#asking ??= this.#ask().finally(() => (this.#asking = undefined)));
  }

  invalidate(): void {
    this.#askedAt = -Infinity;
  }

  /** As of the last `update`; undefined if there is enough space. */
  get shortfall(): NamelessShortfall | undefined {
    if (this.#lacking().length === 0) return undefined;
    const shortfall = shortfallOf(this.#groups, new Map([...this.#rooms].map(([peer, room]) => [peer, spareIn(room)])));
    if (!shortfall) return undefined;
    const computers = [...shortfall.computers].map(([id, { songs, bytes }]) => {
      const space = this.#rooms.get(id)?.space;
      const neededBytes = withOverhead(bytes, songs);
      return {
        id,
        bytes,
        suggestedCacheBytes: space ? roundedUp(space.limitBytes + neededBytes) : null,
        isDiskTooSmall: space !== undefined && space.diskFreeBytes < neededBytes,
      };
    });
    computers.sort((a, b) => Number(a.isDiskTooSmall) - Number(b.isDiskTooSmall) || b.bytes - a.bytes);
    return { songs: shortfall.songs, bytes: shortfall.bytes, computers };
  }

  /** Songs and space are compared as of the same moment, or a finished copy would be counted twice. */
  async #ask(): Promise<void> {
    const { clock, staying, roomOf } = this.#options;
    this.#rooms = new Map(await Promise.all(staying().map(async (peer) => [peer, await roomOf(peer)] as const)));
    this.#groups = this.#lacking();
    this.#askedAt = clock.now();
  }

  #lacking(): LackingGroup[] {
    const { catalog, machines, staying, wanted } = this.#options;
    const targets = staying();
    return [...(catalog.holderCounts ?? [])].flatMap(([all, songs, bytes]) => {
      const holders = new Set(nearbyHolders(all, machines));
      const copies = wanted() - [...holders].filter(machines.isExpected).length;
      const canBeCopied = isCopiedHere(all, machines) && targets.some((peer) => !holders.has(peer));
      return copies > 0 && canBeCopied ? { holders, songs, bytes, copies } : [];
    });
  }
}
