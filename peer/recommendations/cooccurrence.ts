// Finds songs that occur together: played in one sitting, added to one playlist, or liked at about the same time.
import type { SongId } from '../../lib/ids.ts';
import { remembering } from '../../lib/collections/remembering.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { SongLists } from './song-lists.ts';

/** The kinds of co-occurrence, each with its weight and the greatest distance between two songs in a list. */
const WAYS = {
  played: { weight: 1, reach: 8 },
  playlists: { weight: 2, reach: 50 },
  loved: { weight: 0.5, reach: 10 },
} as const;

/** With this much evidence, the confidence is one half. */
const HALF_SURE = 4;

export interface Group {
  readonly way: keyof typeof WAYS;
  readonly person: Profile;
}

/** A person's listening sessions, playlists or liked songs. */
export interface Evidence extends Group {
  readonly lists: SongLists;
}

/** The co-occurrences of two songs. */
export interface Shared {
  /** The sittings, playlists and lists of liked songs that contain both. */
  readonly groups: readonly Group[];
  /** From 0 to 1. Songs that are played with everything score low. */
  readonly affinity: number;
}

export class Cooccurrence {
  readonly evidence: readonly Evidence[];
  readonly #popularity = remembering((song: SongId): number =>
    this.evidence.reduce((sum, { way, lists }) => sum + WAYS[way].weight * lists.count(song), 0),
  );

  constructor(evidence: readonly Evidence[]) {
    this.evidence = evidence;
  }

  /** The songs that occur together with this one. @param among leaves out all other songs */
  with(song: SongId, among?: ReadonlySet<SongId>): ReadonlyMap<SongId, Shared> {
    const meetings = new Map<SongId, Group[]>();
    for (const group of this.evidence) {
      group.lists.forEachNear(song, WAYS[group.way].reach, (other) => {
        if (among && !among.has(other)) return;
        const met = meetings.get(other);
        if (met) met.push(group);
        else meetings.set(other, [group]);
      });
    }
    const own = this.#popularity(song);
    return new Map(Array.from(meetings, ([other, groups]) => [other, this.#shared(own, groups, other)]));
  }

  #shared(own: number, groups: readonly Group[], other: SongId): Shared {
    const weight = groups.reduce((sum, { way }) => sum + WAYS[way].weight, 0);
    const popularity = Math.sqrt(own * this.#popularity(other));
    return { groups, affinity: (weight / popularity) * (weight / (weight + HALF_SURE)) };
  }
}
