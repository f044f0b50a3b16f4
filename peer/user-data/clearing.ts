// Decides which plays a cleared history hides. A clearing records a logical position: how far the plays of each
// computer had arrived. Later plays are beyond that position, whatever any clock says.
//
// Times only matter where there is no position:
// - When a computer that was out of reach learns of a clearing, it extends it to its own plays from before that time,
//   unless the time is in the future.
// - Imported plays are accepted, and those that earlier imports have recorded no longer count.
// - A backup's plays are refused up to the clearing's time or, if that is in the future, up to the latest cleared play.
// - A clearing by a release up to 0.3 hides the plays up to its time, except those that an updated computer recorded
//   after learning of it.
import type { PeerId } from '../../lib/ids.ts';
import type { Stamp } from '../../lib/protocol/operation.ts';
import * as codec from '../../lib/records/codecs.ts';
import type { WallClock } from '../../lib/time.ts';

const STORED_CLEARING = codec.tuple({
  /** The time that older releases compare plays with. They copy it, so this tells their own clearings from ours. */
  atMs: codec.count,
  /** Releases up to 0.3 record only a time, so their clearings hide the plays up to it. */
  byTimeMs: codec.count,
  /** When the latest of the cleared plays began. */
  latestPlayMs: codec.count,
  /** The logical time of the last cleared play of each computer. */
  position: codec.pairs(codec.binaryId<PeerId>(), codec.count),
});

export type Clearing = Readonly<codec.Decoded<typeof STORED_CLEARING>>;

export interface StampedPlay extends Pick<Stamp, 'origin' | 'lamport'> {
  readonly at: WallClock;
  /** The time of a clearing that came before this play, although the clocks say otherwise. 0 for most plays. */
  readonly afterClearingMs: WallClock;
}

/** A position with this many computers still fits into a register. */
const COMPUTERS_MAX = 256;

export const clearingByTime = (atMs: WallClock): Clearing => ({
  atMs,
  byTimeMs: atMs,
  latestPlayMs: 0,
  position: new Map(),
});

export function hides({ byTimeMs, latestPlayMs, position }: Clearing, play: StampedPlay): boolean {
  if (play.at <= byTimeMs && play.afterClearingMs < byTimeMs) return true;
  // A computer whose data folder was restored uses logical times again, but its new plays begin later.
  return play.lamport <= (position.get(play.origin) ?? 0) && play.at <= latestPlayMs;
}

/** A clearing that hides these plays as well. */
export function including(clearing: Clearing, plays: Iterable<StampedPlay>): Clearing {
  const position = new Map(clearing.position);
  let { latestPlayMs } = clearing;
  for (const { origin, lamport, at } of plays) {
    position.set(origin, Math.max(position.get(origin) ?? 0, lamport));
    latestPlayMs = Math.max(latestPlayMs, at);
  }
  return { ...clearing, latestPlayMs, position };
}

export function mergeClearings(a: Clearing, b: Clearing): Clearing {
  const position = new Map(a.position);
  for (const [origin, lamport] of b.position) position.set(origin, Math.max(position.get(origin) ?? 0, lamport));
  return {
    atMs: Math.max(a.atMs, b.atMs),
    byTimeMs: Math.max(a.byTimeMs, b.byTimeMs),
    latestPlayMs: Math.max(a.latestPlayMs, b.latestPlayMs),
    position,
  };
}

/** Keeps the computers with the latest plays. The plays of those that don't fit have to be cleared by their time. */
function fitted({ atMs, byTimeMs, latestPlayMs, position }: Clearing): Clearing {
  const latestFirst = [...position].sort(([a, x], [b, y]) => y - x || (a < b ? -1 : 1));
  return {
    atMs,
    byTimeMs: position.size > COMPUTERS_MAX ? Math.max(byTimeMs, latestPlayMs) : byTimeMs,
    latestPlayMs,
    position: new Map(latestFirst.slice(0, COMPUTERS_MAX)),
  };
}

export const clearingField: codec.Codec<Clearing> = {
  encode: (clearing) => STORED_CLEARING.encode(fitted(clearing)),
  decode: STORED_CLEARING.decode,
};
