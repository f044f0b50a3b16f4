// Hidden songs and artists: those that a person never wants to hear.
//
// `hidden/<profile>/song/<song>`     -> [hidden-at wall ms, '', …]
// `hidden/<profile>/artist/<artist>` -> [hidden-at wall ms, name of the artist, …]
import type { WallClock } from '../../lib/time.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { defineMarks, type Thing } from './marks.ts';
import type { NamedProfile, Profile } from './profile.ts';

export interface HideableThing extends Thing {
  readonly what: 'song' | 'artist';
}

export const hidden = defineMarks({
  kind: 'hidden',
  restOfSongs: [''],
  facts: (at) => ({ at }),
  words: (profile, thing, { deleted }) =>
    `${profile} ${deleted ? `wants to hear ${thing} again` : `never wants to hear ${thing}`}`,
  actions: (marks) => ({
    /** Hidden songs and artists of a person, the latest first. */
    of: (profile: Profile): readonly (Required<HideableThing> & { readonly at: WallClock })[] =>
      marks
        .of(profile)
        .flatMap(({ what, id, name, number }) => (what === 'album' ? [] : [{ what, id, name, at: number }])),

    /** @throws PeerError NOT_FOUND for songs that nobody has */
    hide: (who: NamedProfile, things: readonly HideableThing[]): Promise<Acknowledgement> =>
      marks.put(who, things, (now) => now),

    unhide: (who: NamedProfile, things: readonly HideableThing[]): Promise<Acknowledgement> =>
      marks.takeBack(who, things),
  }),
});
