// Connects queues to the library and to what their owners have hidden, by the rules in lib/playback/next.ts.
import type { SongId } from '../../lib/ids.ts';
import { nextIndex, playableIn, type SkipRules } from '../../lib/playback/next.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { QueueEntry, QueueState } from '../user-data/queues/queue.ts';
import type { People } from '../user-data/user-data.ts';

export type QueueRules = Required<SkipRules<Pick<QueueEntry, 'song'>>>;

/** Each song is looked up on its own, so the cost doesn't grow with the number of hidden songs and artists. */
export function skipRulesOf(profile: Profile, { hidden, stations }: People, library: Library): QueueRules {
  const isByHiddenArtist = (track: SongId): boolean =>
    library.song(track)?.artists.some(({ of }) => hidden.has(profile, of.id)) === true;

  return {
    isAvailable: ({ song }) => stations.get(song) !== undefined || library.song(song) !== undefined,
    isHidden: ({ song }) => hidden.has(profile, song) || library.recordings.tracksOf(song).some(isByHiddenArtist),
  };
}

/** The index of the entry that plays next; undefined at the end. @param isAsked whether someone pressed Next */
export const nextIndexIn = (queue: QueueState, rules: QueueRules, { isAsked = false } = {}): number | undefined =>
  nextIndex(queue, { canPlay: playableIn(queue, rules), repeat: queue.sounding?.repeat ?? 'off', isAsked });
