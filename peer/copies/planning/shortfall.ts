// Estimates how much space is missing for every song to get its copies, and which computers could provide it.
import type { PeerId } from '../../../lib/ids.ts';

/** Besides its bytes, a copy needs a manifest, whole disk blocks and perhaps a cover. */
const OVERHEAD = { share: 0.05, songBytes: 16_384 };

export const withOverhead = (bytes: number, songs: number): number =>
  bytes * (1 + OVERHEAD.share) + songs * OVERHEAD.songBytes;

/** Songs that the same computers hold, and that have too few copies. */
export interface LackingGroup {
  readonly holders: ReadonlySet<PeerId>;
  readonly songs: number;
  readonly bytes: number;
  /** The number of further copies that each song needs. */
  readonly copies: number;
}

export interface Shortfall {
  readonly songs: number;
  readonly bytes: number;
  /** The part of the shortfall that each computer could take if it had the space. A computer can't protect its own
   *  songs. */
  readonly computers: ReadonlyMap<PeerId, { readonly songs: number; readonly bytes: number }>;
}

/** @param spare the space for further copies on each computer that is online */
export function shortfallOf(
  groups: readonly LackingGroup[],
  spare: ReadonlyMap<PeerId, number>,
): Shortfall | undefined {
  const left = new Map(spare);
  const computers = new Map<PeerId, { songs: number; bytes: number }>();
  const total = { songs: 0, bytes: 0 };

  // Groups with the fewest possible targets choose first.
  for (const { holders, songs, bytes, copies } of groups.toSorted((a, b) => b.holders.size - a.holders.size)) {
    const songBytes = bytes / songs;
    const targets = [...left].filter(([peer]) => !holders.has(peer)).sort(([, a], [, b]) => b - a);

    let missing = Math.min(copies, targets.length) * bytes;
    const full: PeerId[] = [];
    for (const [peer, room] of targets) {
      // A gap that is smaller than a song stays empty.
      const taken = room >= Math.min(bytes, missing) ? Math.min(bytes, missing) : room - (room % songBytes);
      left.set(peer, room - taken);
      missing -= taken;
      if (taken < bytes) full.push(peer);
    }
    if (missing <= 0) continue;

    // The tiny subtraction keeps a floating-point error from rounding up to one more song.
    const lacking = Math.min(songs, Math.ceil(missing / songBytes - 1e-9));
    total.songs += lacking;
    total.bytes += Math.round(missing);
    for (const peer of full) {
      const before = computers.get(peer) ?? { songs: 0, bytes: 0 };
      computers.set(peer, {
        songs: before.songs + lacking,
        bytes: before.bytes + Math.round(Math.min(missing, bytes)),
      });
    }
  }

  return total.songs > 0 ? { ...total, computers } : undefined;
}
