// Decides which profile gets the data of each person in a backup. Two of them never get the same profile, and nobody
// here loses a name. docs/reference/backup-format.md lists the rules.
import { PeerError } from '../../../lib/errors.ts';
import { PROFILE_CHARACTERS_MAX } from '../../../lib/limits.ts';
import { comparable } from '../../../lib/typed-names.ts';
import type { Change } from '../../replication/transaction.ts';
import { wasMovedFrom } from '../../user-data/accounts/moved-names.ts';
import { type NamedProfile, PARTY, type Profile } from '../../user-data/base/profile.ts';
import { linkChanges } from '../../user-data/base/identity.ts';
import { type Recognition, recognise, type Resident, residentsOf, unrecorded } from '../../user-data/recognise.ts';
import { copiedId, movedFinder } from '../../user-data/playlists/derived-ids.ts';
import { strictestSince, visibilityByName } from '../../user-data/playlists/restored-visibility.ts';
import { fingerprintOf } from '../../user-data/profile-backup.ts';
import type { People } from '../../user-data/user-data.ts';
import { type Contents, currentNameOf, type SavedPerson } from './contents.ts';
import { recordsOf, type UserData } from './export.ts';
import { hasOwner, type KindRecord, ownerOf, withPeople } from './records.ts';

export interface Recipient extends NamedProfile {
  readonly person: SavedPerson;
  /** The names that the profile should get. */
  readonly laterNames: readonly string[];
  /** Whether the profile has the same account as the person, or someone chose it. A match by a playlist or an identity
   *  is not certain, because those may be someone else's. */
  readonly isCertain: boolean;
  /** Whether they may be someone here whose listening is private. */
  readonly hasPrivateNamesake?: boolean;
  /** Whether their identity points to an account, or to someone who doesn't get the data. */
  readonly needsConfirmation?: boolean;
  /** These record the person's identity, so that a later restore or move to another network finds this profile. */
  readonly links?: readonly Change[];
}

/** By the profile in the backup. */
export type Recipients = ReadonlyMap<Profile, Recipient>;

const namesOf = ({ firstName, laterNames }: SavedPerson): readonly string[] => [firstName, ...laterNames];

/** The people here who have or had one of a person's names. */
const namesakesOf = (person: SavedPerson, { profiles }: People): readonly Profile[] =>
  namesOf(person).flatMap((name) => (profiles.isUsed(name) ? profiles.idOf(name) : []));

/** Finds people by their account, their identity or a playlist that they made, whatever they are called here. */
function recognised(
  persons: readonly SavedPerson[],
  people: People,
  recognitions: ReadonlyMap<Profile, Recognition>,
): Map<Profile, Recipient> {
  const accounts = new Map(people.accounts.all().map((account) => [fingerprintOf(account), account.profile]));
  const records = people.playlists.records();
  const movedTo = movedFinder(records);

  const byAccount = (person: SavedPerson): Profile | undefined => accounts.get(person.fingerprint ?? '');
  const byIdentity = (person: SavedPerson): Profile | undefined => recognitions.get(person.profile)?.match?.profile;

  // Release 0.4 neither saves nor records identities, so its backups and restores leave only this guess.
  const byPlaylist = (person: SavedPerson): Profile | undefined => {
    const namesakes = namesakesOf(person, people);
    for (const { id, createdAtMs } of person.playlists) {
      const moved = movedTo({ id, profile: person.profile, createdAt: createdAtMs }) ?? [];
      for (const one of [id, moved, namesakes.map((profile) => copiedId(id, profile))].flat()) {
        const playlist = records.get(one);
        if (playlist?.createdAt === createdAtMs) return playlist.profile;
      }
    }

    // After a move to a network with unknown names, the profile itself shows whose it was.
    const times = new Set(person.playlists.map(({ createdAtMs }) => createdAtMs));
    return [...records.values()].find(
      ({ profile, createdAt }) => times.has(createdAt) && wasMovedFrom(person.profile, profile),
    )?.profile;
  };

  const found = new Map<Profile, Recipient>();
  const taken = new Set<Profile>();
  for (const find of [byAccount, byIdentity, byPlaylist]) {
    for (const person of persons.filter(({ profile }) => !found.has(profile))) {
      const profile = find(person);
      if (profile === undefined || taken.has(profile)) continue;
      taken.add(profile);
      const isNameLost = profile === person.profile && !people.profiles.isUsed(profile);
      const name = isNameLost ? person.firstName : people.profiles.nameOf(profile);
      const laterNames = profile === person.profile ? person.laterNames : [];
      found.set(person.profile, { person, profile, name, laterNames, isCertain: find === byAccount });
    }
  }
  return found;
}

/** On a new installation, a renamed person's account is added again under their current name. That account is theirs if
 *  it is still empty, or if an earlier restore has given it their first name. */
async function addedAgain(person: SavedPerson, data: UserData): Promise<NamedProfile | undefined> {
  const { accounts, profiles } = data.people;
  const account = accounts.named(currentNameOf(person));
  if (account?.profile !== comparable(currentNameOf(person)) || account.profile === person.profile) return undefined;
  if (profiles.isUsed(person.firstName))
    return profiles.idOf(person.firstName) === account.profile ? account : undefined;
  for await (const { type } of recordsOf(data, account.profile))
    if (type !== 'profile' && type !== 'libraryLimit') return undefined;
  return account;
}

/** "Anna (backup)". Nobody is likely to be called that, so a second restore can use the same profile again. */
function spareName(name: string, attempt: number): string {
  const letters = [...name];
  const spare = (): string => `${letters.join('').trim()} (backup${attempt > 1 ? ` ${attempt}` : ''})`;
  while (Math.max(spare().length, comparable(spare()).length) > PROFILE_CHARACTERS_MAX) letters.pop();
  return spare();
}

/** The changes that link a profile to the person in the backup. An existing profile is only linked if someone has
 *  chosen it for the backup, and a move to another network will still ask about such a link. */
function linksOf({ person, profile }: Recipient, residents: readonly Resident[], isChosen: boolean): readonly Change[] {
  const isNew = !residents.some((one) => one.profile === profile);
  if (!isNew && !isChosen) return [];
  return linkChanges(profile, isNew ? 'restored' : 'received', unrecorded(person.identity, profile, residents));
}

/** Whether the person's identity points to other profiles than this one, or to this one and it has had an account. */
function isInDoubt({ profile }: Recipient, { match, candidates }: Recognition): boolean {
  const likely = match ? [match] : candidates;
  const own = likely.find((one) => one.profile === profile);
  return own ? own.hadAccount : likely.length > 0;
}

/** Recognises as many people as it can. The others are matched by name, or get a name such as "Anna (backup)". */
export async function findRecipients({ persons }: Contents, data: UserData): Promise<Recipients> {
  const { privacy, profiles } = data.people;
  const residents = await residentsOf(data);
  const recognitions = recognise(persons, residents);
  const recipients = recognised(persons, data.people, recognitions);

  const taken = new Set(Array.from(recipients.values(), ({ profile }) => profile));
  const saved = new Set(persons.map(({ profile }) => profile));
  for (const person of persons.filter(({ profile }) => !recipients.has(profile))) {
    const isFree = (profile: Profile): boolean =>
      !taken.has(profile) && (profile === person.profile || !saved.has(profile));

    let { firstName: name, laterNames } = person;
    const account = await addedAgain(person, data);
    if (account && isFree(account.profile)) [name, laterNames] = [account.profile, namesOf(person)];
    const holder = profiles.idOf(name);
    if (wasMovedFrom(person.profile, holder)) [name, laterNames] = [holder, []];
    // Creating a profile under a name that someone took by renaming would take it from them.
    for (let n = 1; profiles.idOf(name) !== comparable(name) || !isFree(profiles.idOf(name)); n += 1)
      name = spareName(person.firstName, n);

    const who = profiles.named(name);
    const hasPrivateNamesake = namesakesOf(person, data.people).some(
      (other) => other !== who.profile && privacy.isListeningPrivate(other),
    );
    taken.add(who.profile);
    recipients.set(person.profile, { ...who, person, laterNames, isCertain: false, hasPrivateNamesake });
  }

  for (const [profile, one] of recipients) {
    recipients.set(profile, {
      ...one,
      needsConfirmation: isInDoubt(one, recognitions.get(profile) as Recognition),
      links: linksOf(one, residents, false),
    });
  }
  return recipients;
}

/** Gives a one-person backup to the profile that someone has named. @throws PeerError BAD_USAGE */
export async function chosenRecipient(
  { persons, isPersonal }: Contents,
  name: string,
  data: UserData,
): Promise<Recipients> {
  if (!isPersonal)
    throw new PeerError(
      'BAD_USAGE',
      "this backup has everyone's data, so it can't be restored to one person; choose someone with --only NAME",
    );

  const who = data.people.profiles.named(name);
  if (who.profile === PARTY.profile)
    throw new PeerError('BAD_USAGE', `the name ${who.name} is reserved; choose another`);

  const residents = await residentsOf(data);
  const recipients = persons.map((person): Recipient => ({ ...who, person, laterNames: [], isCertain: true }));
  return new Map(recipients.map((one) => [one.person.profile, { ...one, links: linksOf(one, residents, true) }]));
}

/** Whether someone must say who gets a one-person backup. Without accounts, equal names are one person. */
export const isAmbiguous = ({ person, isCertain, needsConfirmation }: Recipient, people: People): boolean =>
  !isCertain &&
  (needsConfirmation ||
    namesakesOf(person, people).some((profile) => profile !== person.profile || people.accounts.all().length > 0));

/** The existing people who would get private data, but may only be namesakes of its owner. Those without an account
 *  count too, because they would see the data once they have one. */
export function accountsGettingPrivateData(recipients: Recipients, { accounts, profiles }: People): string[] {
  if (accounts.all().length === 0) return [];
  return [...recipients.values()]
    .filter(({ person, profile, isCertain }) => person.hasPrivateData && !isCertain && profiles.isUsed(profile))
    .map(({ profile }) => profiles.nameOf(profile));
}

/** Whether a restore would reveal private data. Without accounts, everyone sees what is private in the backup, and also
 *  what has been made private since. */
export function exposesPrivateData(recipients: Recipients, { accounts, playlists, privacy }: People): boolean {
  if (accounts.all().length > 0) return false;
  const ofNamesake = visibilityByName(playlists);
  const movedTo = movedFinder(playlists.records());
  return [...recipients.values()].some(
    ({ person, profile, hasPrivateNamesake }) =>
      person.hasPrivateData ||
      hasPrivateNamesake ||
      [profile, person.profile].some((one) => privacy.isListeningPrivate(one)) ||
      person.playlists.some(({ id, name, createdAtMs }) => {
        const ids = [id, movedTo({ id, profile: person.profile, createdAt: createdAtMs }) ?? id];
        return [...ids.map((one) => strictestSince(playlists, one)), ofNamesake({ profile, name })].includes('private');
      }),
  );
}

/** A record as it is stored here. */
export function reassigned(record: KindRecord, recipients: Recipients): KindRecord {
  if (!hasOwner(record)) return record;
  const { profile, name, laterNames, links, hasPrivateNamesake } = recipients.get(ownerOf(record)) as Recipient;
  if (record.type === 'profile')
    return { ...record, name, laterNames, links, privateListening: hasPrivateNamesake || record.privateListening };
  return { ...withPeople(record, (other) => recipients.get(other)?.profile), profile };
}
