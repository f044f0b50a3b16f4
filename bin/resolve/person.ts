// Decides whom a command acts as: the person in --profile, the remembered one, an existing person with the user's name,
// or the house's only person. A person is only named after the user in a house that has nobody yet.
import type { ProfileJson } from '../../lib/api/users.ts';
import { PeerError } from '../../lib/errors.ts';
import { comparable, UNNAMED_PROFILE } from '../../lib/typed-names.ts';
import { findProfile, permanentNameIn } from '../../lib/user-data/profile-names.ts';
import { PARTY, profileNamed } from '../../peer/user-data/base/profile.ts';
import type { Client } from '../client.ts';
import { agrees, askForText } from '../confirm.ts';
import {
  chosenProfile,
  type ProfileOptions,
  rememberedProfile,
  rememberProfile,
  systemProfile,
} from '../options/profile.ts';
import { runHere } from '../output/advice.ts';
import { printable } from '../output/text.ts';

export type DefaultPerson =
  | { readonly kind: 'remembered' | 'username' | 'onlyPerson'; readonly name: string }
  | { readonly kind: 'several'; readonly names: string };

interface Needs {
  /** Whether to ask before taking the only person, because the command brings in or sends out a whole history. */
  readonly asksFirst?: boolean;
  readonly isOptional?: boolean;
}

const NAMES_LISTED_MAX = 8;
const SHARED_IDS: readonly string[] = [PARTY.profile, comparable(UNNAMED_PROFILE)];

/** The person for a command without --profile. This neither asks nor remembers. @throws PeerError BAD_FILE */
export function defaultPerson(profiles: readonly ProfileJson[], options: ProfileOptions): DefaultPerson {
  const known = profiles.filter(({ id }) => !SHARED_IDS.includes(id));
  const people = known.filter(({ formerAccount, locked }) => locked || !formerAccount);

  // A person whom a command took by itself no longer counts once they are removed, or in a house that lacks them.
  const remembered = rememberedProfile(options);
  if (remembered !== undefined && (chosenProfile(options) !== undefined || findProfile(people, remembered)))
    return { kind: 'remembered', name: remembered };

  const username = systemProfile();
  const [only, another] = people;
  if (!only || findProfile(known, username)) return { kind: 'username', name: username };
  if (!another) return { kind: 'onlyPerson', name: only.name };

  const names = people.slice(0, NAMES_LISTED_MAX).map(({ name }) => name);
  return { kind: 'several', names: printable(`${names.join(', ')}${people.length > names.length ? ', …' : ''}`) };
}

const refusal = (why: string): PeerError =>
  new PeerError('BAD_USAGE', `${why}; add --profile NAME, or to choose for all commands, ${runHere('profile NAME')}`);

/** @throws PeerError BAD_USAGE without a terminal, CANCELLED */
async function askWho(names: string): Promise<string> {
  if (!process.stdin.isTTY) throw refusal(`this house has several people (${names})`);
  return profileNamed(await askForText(`Who are you? Enter one of these names (${names}) or a new one:`)).name;
}

/** @throws PeerError BAD_USAGE without a terminal, CANCELLED */
async function askWhether(name: string): Promise<string> {
  if (!process.stdin.isTTY) throw refusal(`can't ask whether this is for ${printable(name)}`);
  if (await agrees(`This will be for ${printable(name)}. Is that you?`)) return name;
  return profileNamed(await askForText('Your name:')).name;
}

/** The name that a command acts under. Questions and notes go to stderr, which keeps --json output clean.
 *  @throws PeerError BAD_FILE, BAD_USAGE, CANCELLED */
export async function profileOf(client: Client, options: ProfileOptions, needs: Needs = {}): Promise<string> {
  const chosen = options.profile ?? chosenProfile(options);
  if (chosen !== undefined) return profileNamed(chosen).name;

  const profiles = await client.api('GET /api/profiles');
  const person = defaultPerson(profiles, options);
  if (person.kind === 'username') return person.name;
  // A person who is remembered here was taken unasked, maybe by a command that only listed something.
  if (person.kind === 'remembered' && !needs.asksFirst) return person.name;
  if (person.kind === 'several' && needs.isOptional) return systemProfile();

  const isAssumed = person.kind !== 'several' && !needs.asksFirst;
  let name: string;
  if (person.kind === 'several') name = await askWho(person.names);
  else name = isAssumed ? person.name : await askWhether(person.name);

  // A computer that was found on the LAN may be in somebody else's house, so its only person isn't remembered.
  if (!isAssumed || client.remoteName === undefined)
    await rememberProfile(permanentNameIn(profiles, name), options, { isAssumed });

  const why = isAssumed ? ', the only person in this house' : ' from now on';
  process.stderr.write(`Acting as ${printable(name)}${why}. To change that, ${runHere('profile NAME')}\n`);
  return name;
}

/** For a command that stores nothing under the person's name, and so goes on as nobody if there are several people. */
export const viewerOf = (client: Client, options: ProfileOptions): Promise<string> =>
  profileOf(client, options, { isOptional: true });
