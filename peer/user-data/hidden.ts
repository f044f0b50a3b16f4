// Hidden songs and artists never play for a person. Other hidden music plays only when chosen (library/unwanted.ts).
//
// Hidden albums, genres, computers and playlists share one register with the songs, and are guarded and moved to
// another network as those are.
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { MARK, type Thing } from './mark-records.ts';
import { defineMarks, storingActions } from './marks.ts';
import type { NamedProfile, Profile } from './base/profile.ts';

export interface HiddenThing extends Required<Thing> {
  readonly at: WallClock;
}

export const hidden = defineMarks({
  kind: 'hidden',
  value: MARK,
  facts: (at) => ({ at }),
  words: (profile, thing, { deleted }) => `${profile} ${deleted ? `unhid ${thing}` : `hid ${thing}`}`,
  actions: (marks) => {
    const of = (profile: Profile, only?: Thing['what']): readonly HiddenThing[] =>
      marks.of(profile, only).map(({ what, id, name, number }) => ({ what, id, name, at: number }));
    return {
      /** Everything that a person has hidden, the latest first. Use `Viewer.hiddenBy` to show or apply it. */
      of,

      /** @param id that of a song or an artist */
      has: (profile: Profile, id: string): boolean => marks.get(profile, id) !== undefined,

      ...storingActions(marks),

      currentId: (thing: Thing): string => marks.currentId(thing),

      songsAndArtistsOf: (profile: Profile): readonly HiddenThing[] => [
        ...of(profile, 'song'),
        ...of(profile, 'artist'),
      ],

      /** The recordings that a person has hidden one by one, without those of hidden artists. */
      songsOf: (profile: Profile): readonly SongId[] => marks.of(profile, 'song').map(({ id }) => id as SongId),

      /** @throws PeerError NOT_FOUND for songs that nobody has */
      hide: (who: NamedProfile, things: readonly Thing[]): Promise<Acknowledgement> =>
        marks.put(who, things, (now) => now),

      unhide: (who: NamedProfile, things: readonly Thing[]): Promise<Acknowledgement> => marks.remove(who, things),
    };
  },
});
