// Handles a request to move people's data to another network: turns the names that it gives into the profiles that the
// move records, and lists the namesakes and the owners of private data for the answer.
import { type Message, runHere, say, THIS_COMPUTER } from '../../../../lib/advice.ts';
import type { NamesakeJson } from '../../../../lib/api/network.ts';
import { PeerError } from '../../../../lib/errors.ts';
import { comparable, folded } from '../../../../lib/typed-names.ts';
import type { Account } from '../../../user-data/accounts/account.ts';
import type { NamedProfile, Profile } from '../../../user-data/base/profile.ts';
import type { People } from '../../../user-data/user-data.ts';
import type { Exposed, SamePerson } from '../../settings/pending-migrations.ts';
import type { Arrival } from './arrivals.ts';
import { privateDataOf } from '../../../user-data/private-data.ts';

export interface ExposureRequest {
  /** The person who is asking, whose own private data may go into an open network. */
  readonly self?: string | undefined;
  readonly exposeOthers?: boolean | undefined;
}

/** A request to treat a copied person and someone in this household as one person. */
export interface SameRequest {
  readonly name: string;
  /** Their name in this household. Default: their namesake's. */
  readonly as?: string | undefined;
  /** Whether the person who has this account has agreed. */
  readonly hasConsent: (account: Account) => Promise<boolean>;
}

export function exposedBy({ self, exposeOthers }: ExposureRequest, { profiles }: People): Exposed {
  if (exposeOthers) return 'everyone';
  return self === undefined ? [] : [profiles.idOf(self)];
}

export function othersWithPrivateData({ self = '' }: ExposureRequest, people: People): readonly string[] {
  const { idOf, nameOf } = people.profiles;
  return [...privateDataOf(people).owners].flatMap((owner) => (owner === idOf(self) ? [] : nameOf(owner))).sort();
}

/** The people whose private data everyone in the target network can see, because it has no accounts. */
export function unprotectedAmong(arrivals: readonly Arrival[], source: People, target: People): readonly string[] {
  if (target.accounts.all().length > 0) return [];
  const { owners } = privateDataOf(source);
  return arrivals.flatMap(({ from }) => (owners.has(from.profile) ? from.name : [])).sort();
}

/** @throws PeerError BAD_USAGE, NOT_FOUND */
export function personIn({ profiles }: People, typed: string): Profile {
  const { profile, name } = profiles.named(typed);
  if (profiles.isUsed(name)) return profile;
  throw new PeerError('NOT_FOUND', `nothing was copied, because the house to copy from has no person named ${name}`);
}

/** Everyone here who may be this person, the likeliest first. */
const alternativesOf = ({ namesake, restored = [] }: Arrival): NamedProfile[] => [
  ...restored.filter(({ profile }) => profile !== namesake?.profile),
  ...(namesake ? [namesake] : []),
];

export const namesakesAmong = (arrivals: readonly Arrival[], { accounts }: People): NamesakeJson[] =>
  arrivals.flatMap((arrival) =>
    alternativesOf(arrival).flatMap((other): NamesakeJson | [] => {
      const { from, to, namesake } = arrival;
      if (other.profile === to.profile) return [];
      const account = accounts.named(other.name) ? 'active' : accounts.hadAccount(other) ? 'removed' : 'none';
      const restored = other !== namesake;
      return { name: from.name, newName: to.name, namesake: other.name, account, ...(restored && { restored }) };
    }),
  );

/** Completes a request whose name exists only in this household. If exactly one arriving person's backup was restored
 *  to the profile of that name, the request is about those two. */
export function withBothNames(request: SameRequest, arrivals: readonly Arrival[], source: People): SameRequest {
  if (request.as !== undefined || source.profiles.isUsed(request.name)) return request;
  const isMeant = ({ name }: NamedProfile): boolean => comparable(name) === comparable(folded(request.name));
  const [only, another] = arrivals.filter(({ restored }) => restored?.some(isMeant));
  return only && !another ? { ...request, name: only.from.name, as: request.name } : request;
}

/** Checks a request to treat two people as one. Even a person without private data needs the account's consent, because
 *  later moves rely on this one.
 *  @returns undefined if the two are one person already
 *  @throws PeerError BAD_USAGE, FORBIDDEN */
export async function confirmSame(
  { name, as, hasConsent }: SameRequest,
  arrival: Arrival | undefined,
  { accounts, profiles }: People,
): Promise<SamePerson | undefined> {
  const refusal = (code: 'BAD_USAGE' | 'FORBIDDEN', why: Message): PeerError =>
    new PeerError(code, say`${THIS_COMPUTER} has joined the house, but nothing was copied: ${why}`);

  if (arrival === undefined) throw refusal('BAD_USAGE', `${name} is not among the people to copy`);
  const { from, to, isKnown, restored = [] } = arrival;
  if (isKnown && restored.length === 0) {
    if (!profiles.isUsed(as ?? name) || profiles.idOf(as ?? name) === to.profile) return undefined;
    throw refusal('BAD_USAGE', `${from.name} is already here as ${to.name}, and two people cannot be merged`);
  }

  // The profile that got a backup has to be named, or a forged one could take the place of the namesake.
  const namesake =
    as === undefined ? arrival.namesake : alternativesOf(arrival).find(({ profile }) => profile === profiles.idOf(as));
  if (namesake === undefined && restored[0])
    throw refusal('BAD_USAGE', `if ${from.name} is ${restored[0].name} in this house, give that name instead`);
  if (namesake === undefined)
    throw refusal('BAD_USAGE', `nobody named ${as ?? from.name} was found here; check that another computer is online`);

  const account = accounts.named(namesake.name);
  if (account === undefined && accounts.hadAccount(namesake))
    throw refusal('FORBIDDEN', `${namesake.name} was removed from this house; an owner must add them again first`);
  if (account && !(await hasConsent(account)))
    throw refusal(
      'FORBIDDEN',
      say`the password for ${account.name} in this house is missing or wrong; to try again, ${runHere('house join --bring')}`,
    );

  return { from: from.profile, to: namesake.profile };
}
