// Connects queues to the library, to their owners' limits and to what they have hidden. The rules are in
// lib/playback/next.ts.
import type { SongId } from '../../lib/ids.ts';
import { type EntryTest, nextIndex, playableIn, type SkipRules } from '../../lib/playback/next.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import type { Library } from '../../storage/library/library.ts';
import { scopeOf, songWithin } from '../library/scope.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { QueueEntry, QueueState } from '../user-data/queues/queue.ts';
import type { People } from '../user-data/user-data.ts';

type RuledEntry = Pick<QueueEntry, 'isSent' | 'song'>;

export interface QueueRules extends Required<SkipRules<RuledEntry>> {
  /** Whether the owner's limit keeps an entry from playing. It then isn't available, like a song that is gone. */
  readonly isOutsideLimit: EntryTest<RuledEntry>;
}

/** Each song is looked up on its own, so the cost doesn't grow with the number of hidden songs and artists. */
export function skipRulesOf(profile: Profile, people: People, library: Library): QueueRules {
  const { hidden, stations } = people;
  const { limit } = scopeOf(people, profile);
  const isOutsideLimit = ({ song, isSent }: RuledEntry): boolean =>
    limit !== undefined && !isSent && !isStationId(song) && songWithin(library, limit, song) !== song;
  const isByHiddenArtist = (track: SongId): boolean =>
    library.song(track)?.artists.some(({ of }) => hidden.has(profile, of.id)) === true;

  return {
    isOutsideLimit,
    isAvailable: (entry) =>
      stations.get(entry.song) !== undefined || (library.song(entry.song) !== undefined && !isOutsideLimit(entry)),
    isHidden: ({ song }) => hidden.has(profile, song) || library.recordings.tracksOf(song).some(isByHiddenArtist),
  };
}

/** The index of the entry that plays next; undefined at the end. @param isAsked whether someone pressed Next */
export const nextIndexIn = (queue: QueueState, rules: QueueRules, { isAsked = false } = {}): number | undefined =>
  nextIndex(queue, { canPlay: playableIn(queue, rules), repeat: queue.sounding?.repeat ?? 'off', isAsked });
