// Counts user data, for the message that reports a migration to another network.
import { openPeople, type People, type PeopleOptions } from '../../user-data/user-data.ts';
import type { PeerId } from '../../../lib/ids.ts';

export interface UserDataCounts {
  readonly playlists: number;
  readonly stars: number;
  readonly ratings: number;
  /** Songs. */
  readonly corrections: number;
  readonly plays: number;
  readonly people: number;
}

const sum = (numbers: Iterable<number>): number => [...numbers].reduce((total, number) => total + number, 0);

export const hasUserData = ({ people: _, ...things }: UserDataCounts): boolean =>
  Object.values(things).some((count) => count > 0);

/** Counts the user data in the store of a former network. */
export async function countUserDataIn(state: Pick<PeopleOptions, 'store' | 'summaries'>): Promise<UserDataCounts> {
  let failure: unknown;
  const people = openPeople({
    self: '' as PeerId, // only used for writing
    ...state,
    knowsSong: () => false,
    write: () => Promise.reject(new Error('only read')),
    lamport: () => 0,
    wall: () => 0,
    onError: (error) => (failure = error),
    onChange: () => undefined,
  });
  people.load();
  await people.settled();
  if (failure !== undefined) throw failure;
  return countUserData(people);
}

export function countUserData({ profiles, playlists, stars, ratings, corrections, plays }: People): UserDataCounts {
  const all = profiles.all().map(({ profile }) => profile);
  return {
    playlists: playlists.all().length,
    stars: sum(all.map((profile) => stars.count(profile))),
    ratings: sum(all.map((profile) => ratings.count(profile))),
    corrections: corrections.all().size,
    plays: sum(plays.ofAll().values()),
    people: all.length,
  };
}
