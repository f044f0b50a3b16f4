// Counts user data, for the message that reports a migration to another network.
import type { People } from '../../user-data/user-data.ts';
import type { Transfer } from './people/transfer.ts';

export interface UserDataCounts {
  readonly playlists: number;
  readonly stars: number;
  readonly ratings: number;
  /** The number of songs with edited tags. */
  readonly corrections: number;
  readonly plays: number;
  readonly people: number;
  /** Absent if there are none. */
  readonly stations?: number;
}

const sum = (numbers: Iterable<number>): number => [...numbers].reduce((total, number) => total + number, 0);

export const hasUserData = ({ people: _, ...things }: UserDataCounts): boolean =>
  Object.values(things).some((count) => count > 0);

/** @param transfer limits the count to the data that it copies */
export function countUserData(people: People, transfer?: Transfer): UserDataCounts {
  const { profiles, playlists, stars, ratings, corrections, plays, shown } = people;
  const takes = transfer ?? { takesPerson: () => true, takesListening: () => true, takesPlaylist: () => true };
  const all = profiles.all().flatMap(({ profile }) => (takes.takesPerson(profile) ? profile : []));
  const listeners = [...new Set([...all, ...shown.plays.play.keys()])].filter((one) => takes.takesListening(one));
  const edits = [...corrections.all().values()].map((fields) => [...fields.values()]);
  const stations = takes.takesPerson(undefined) ? people.stations.count() : 0;
  return {
    playlists: playlists.all().filter(({ id }) => takes.takesPlaylist(id)).length,
    stars: sum(listeners.map((profile) => stars.count(profile))),
    ratings: sum(listeners.map((profile) => ratings.count(profile))),
    corrections: edits.filter((fields) => fields.some(({ by }) => takes.takesPerson(by))).length,
    plays: sum(listeners.map((profile) => sum(plays.times(profile).values()))),
    people: all.length,
    ...(stations > 0 && { stations }),
  };
}
