// Hidden songs and artists: those that a person never wants to hear.
//
// `hidden/<profile>/song/<song>`     -> [hidden-at wall ms, '', …]
// `hidden/<profile>/artist/<artist>` -> [hidden-at wall ms, name of the artist, …]
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { defineMarks, type Thing } from './marks.ts';
import type { NamedProfile, Profile } from './base/profile.ts';
import type { ActionsOf } from './base/kind.ts';
import { explicitRecordings } from './queues/explicit.ts';
import type { privacy } from './privacy.ts';

export interface HideableThing extends Thing {
  readonly what: 'song' | 'artist';
}

/** The recordings that some hidden songs and artists exclude. */
function hiddenRecordings(things: readonly HideableThing[], library: Library): Set<SongId> {
  const songs = things.flatMap(({ what, id }) =>
    what === 'song' ? [id as SongId] : Array.from(library.artist(id)?.songs ?? [], (song) => song.id),
  );
  return new Set(songs.map((song) => library.recordings.idOf(song)));
}

/** The recordings that are never chosen for a person: hidden ones, and explicit ones if those are turned off. */
export function unwantedRecordings(
  people: { readonly hidden: ActionsOf<typeof hidden>; readonly privacy: ActionsOf<typeof privacy> },
  profile: Profile,
  library: Library,
): Set<SongId> {
  const unwanted = hiddenRecordings(people.hidden.of(profile), library);
  if (people.privacy.avoidsExplicit(profile)) for (const song of explicitRecordings(library)) unwanted.add(song);
  return unwanted;
}

export const hidden = defineMarks({
  kind: 'hidden',
  restOfSongs: [''],
  facts: (at) => ({ at }),
  words: (profile, thing, { deleted }) => `${profile} ${deleted ? `unhid ${thing}` : `hid ${thing}`}`,
  actions: (marks) => ({
    /** Hidden songs and artists of a person, the latest first. */
    of: (profile: Profile): readonly (Required<HideableThing> & { readonly at: WallClock })[] =>
      marks
        .of(profile)
        .flatMap(({ what, id, name, number }) => (what === 'album' ? [] : [{ what, id, name, at: number }])),

    /** The recordings that a person has hidden one by one, without those of hidden artists. */
    songsOf: (profile: Profile): readonly SongId[] => marks.of(profile, 'song').map(({ id }) => id as SongId),

    /** @throws PeerError NOT_FOUND for songs that nobody has */
    hide: (who: NamedProfile, things: readonly HideableThing[]): Promise<Acknowledgement> =>
      marks.put(who, things, (now) => now),

    unhide: (who: NamedProfile, things: readonly HideableThing[]): Promise<Acknowledgement> =>
      marks.remove(who, things),
  }),
});
