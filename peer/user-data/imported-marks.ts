// Tells imported likes, ratings and hidden flags from those that the person has set since.
import type { Lamport } from '../../lib/lamport.ts';
import type { Change } from '../replication/transaction.ts';
import type { ActionsOf } from './base/kind.ts';
import type { Stamped } from './base/merge.ts';
import { type Profile, profilePart } from './base/profile.ts';
import type { Writer } from './base/writer.ts';
import type { hidden } from './hidden.ts';
import { type Mark, MARK_KEYS, type MarkRegister } from './mark-records.ts';
import { storedMarks } from './marks.ts';
import type { MarkEntry } from './imports/entries.ts';
import type { ratings } from './rating.ts';
import type { stars } from './star.ts';

export const MARK_COUNTS = { star: 'likes', rating: 'ratings', hidden: 'hidden' } as const;
export const MARK_TYPES = Object.keys(MARK_COUNTS) as readonly MarkEntry['type'][];

export type StoredMarks = (entry: Pick<MarkEntry, 'type' | 'what' | 'id'>) => Stamped<Mark> | undefined;

export interface MarkKinds {
  readonly hidden: ActionsOf<typeof hidden>;
  readonly ratings: ActionsOf<typeof ratings>;
  readonly stars: ActionsOf<typeof stars>;
}

export const marksOfType = (people: MarkKinds, type: MarkRegister) =>
  ({ star: people.stars, rating: people.ratings, hidden: people.hidden })[type];

/** The changes that add an imported mark. The mark itself comes last. */
export const markChanges = (
  people: MarkKinds,
  profile: Profile,
  { type, what, id, name, value }: MarkEntry,
): Change[] => marksOfType(people, type).changesToAdd(profile, { what, id, name }, value);

/** The current id of the album or artist that an import has marked, if the mark still counts for one. */
export const markedIdOf = (
  people: MarkKinds,
  profile: Profile,
  { type, id }: Pick<MarkEntry, 'type' | 'id'>,
): string | undefined => marksOfType(people, type).subjectsUnder(profile, id)?.[0]?.id;

export async function readMarks(writer: Writer, profile: Profile, types = MARK_TYPES): Promise<StoredMarks> {
  const marks = new Map<string, Stamped<Mark>>();
  for (const type of types)
    for (const [key, mark] of await storedMarks(writer, `${type}/${profilePart(profile)}`)) marks.set(key, mark);
  return ({ type, what, id }) => marks.get(MARK_KEYS[type].of({ profile, what, id }));
}

/** Whether a mark (a like, rating or hidden flag) is still the one that an import set. The import's entry is written
 *  after its mark, so a mark that is newer than the entry was set again, even if to the same value. */
export function isStillOwned(entry: MarkEntry, recordedAt: Lamport, marks: StoredMarks): boolean {
  const mark = marks(entry);
  return entry.isOwned && mark?.record.number === entry.value && mark.lamport < recordedAt;
}
