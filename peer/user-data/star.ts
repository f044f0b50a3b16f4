// Stars: songs, albums and artists that a person likes.
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { MARK, type Thing } from './mark-records.ts';
import { defineMarks, type Marks, storingActions } from './marks.ts';
import type { NamedProfile, Profile } from './base/profile.ts';

export interface NamedStar {
  readonly id: string;
  readonly name: string;
  readonly at: WallClock;
}

const namedStars = (marks: Marks, profile: Profile, what: Thing['what']): readonly NamedStar[] =>
  marks.of(profile, what).map(({ id, name, number }) => ({ id, name, at: number }));

/** The number of removed stars whose dates are remembered for an undo. */
const REMOVED_MAX = 10_000;

function starringActions(marks: Marks) {
  /** The dates of the stars that were last removed on this computer, by person and thing. */
  const removed = new Map<string, WallClock>();

  return {
    /** Stars some things. A thing that has a star already keeps its date, and the star is written again.
     *  @throws PeerError NOT_FOUND for songs that nobody has */
    star: (who: NamedProfile, things: readonly Thing[], at?: WallClock): Promise<Acknowledgement> =>
      marks.put(who, things, (time, before) => before ?? time, at),

    /** Like `star`, but a star that was just removed gets its date back, and so its place in the list. */
    starAgain: (who: NamedProfile, things: readonly Thing[], at?: WallClock): Promise<Acknowledgement> =>
      marks.put(who, things, (time, before, id) => before ?? removed.get(`${who.profile} ${id}`) ?? time, at),

    unstar(who: NamedProfile, things: readonly Thing[], at?: WallClock): Promise<Acknowledgement> {
      if (removed.size > REMOVED_MAX) removed.clear();
      for (const { id } of things) {
        const date = marks.get(who.profile, id)?.number;
        if (date !== undefined) removed.set(`${who.profile} ${id}`, date);
      }
      return marks.remove(who, things, at);
    },
  };
}

export const stars = defineMarks({
  kind: 'star',
  value: MARK,
  facts: (at) => ({ at }),
  words: (profile, thing, { deleted }) => `${profile} ${deleted ? 'unliked' : 'liked'} ${thing}`,
  actions: (marks) => ({
    /** When a person starred a song, an album or an artist. Undefined without a star. */
    at: (profile: Profile, id: string, storedIds?: readonly SongId[]): WallClock | undefined =>
      marks.get(profile, id, storedIds)?.number,

    ...storingActions(marks),

    /** Starred songs of a person, the latest first. */
    of: (profile: Profile): readonly { readonly song: SongId; readonly at: WallClock }[] =>
      marks.of(profile, 'song').map(({ id, number }) => ({ song: id as SongId, at: number })),

    /** Every id under which a client may know a person's starred songs. */
    songIdsOf: (profile: Profile): Promise<readonly SongId[]> => marks.songIdsOf(profile),

    /** Starred albums of a person, the latest first. */
    albumsOf: (profile: Profile) => namedStars(marks, profile, 'album'),

    /** Starred artists of a person, the latest first. */
    artistsOf: (profile: Profile) => namedStars(marks, profile, 'artist'),

    /** Number of all stars that a person gave. */
    count: (profile: Profile): number => marks.of(profile).length,

    ...starringActions(marks),
  }),
});
