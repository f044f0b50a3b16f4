// Asks about people's data when this computer changes houses (networks, in the code): whose data to bring along,
// whether private data may enter an open house, and whether a person is the same as their namesake, someone in the
// other house who has the same name. Scripts are not asked, and get the answers that expose the least.
import type { MovePreviewJson, NamesakeJson, NetworkJson } from '../../lib/api/network.ts';
import { PeerError } from '../../lib/errors.ts';
import { comparable, folded } from '../../lib/typed-names.ts';
import type { Client } from '../client.ts';
import { agrees, confirm } from '../confirm.ts';
import { rememberMovedProfile } from '../options/network-profiles.ts';
import { Passwords } from '../options/passwords.ts';
import { chosenProfile, type ProfileOptions, rememberedProfile, systemProfile } from '../options/profile.ts';
import { runHere } from '../output/advice.ts';
import { printable } from '../output/text.ts';

export interface MoveOptions extends ProfileOptions {
  readonly yes?: boolean;
}

export interface BringOptions extends MoveOptions {
  readonly alone?: boolean;
  readonly same?: readonly string[];
  readonly passwordStdin?: boolean;
}

const NETWORK_ID = /^[0-9a-f]{8,32}$/i;

const mayAsk = ({ yes }: MoveOptions): boolean => process.stdin.isTTY && !yes;
/** The user's own name. A person whom a command merely took as the house's only one may be somebody else. */
const ownName = (options: MoveOptions): string => options.profile ?? chosenProfile(options) ?? systemProfile();
/** Names the person whose private data enters an open house without a question. If the user can be asked, only
 *  --profile names one, because the default profile may belong to the computer's previous owner. */
const selfOf = (options: MoveOptions): string | undefined => (mayAsk(options) ? options.profile : ownName(options));
const listed = (names: readonly string[]): string => printable(names.join(', '));
const isSameName = (a: string, b: string): boolean => comparable(folded(a)) === comparable(folded(b));

async function ask(question: string): Promise<string> {
  using terminal = new Passwords({ fromStdin: false });
  try {
    return (await terminal.text(question)).trim().toLowerCase();
  } catch {
    throw new PeerError('CANCELLED', 'nothing was copied');
  }
}

/** @returns whether the private data of these people may be copied into an open house, where anyone can see it */
async function exposesOthers(names: readonly string[], options: MoveOptions): Promise<boolean> {
  if (!mayAsk(options) || names.length === 0) return options.yes === true;
  process.stderr.write(
    `These people have imports, a wishlist, private playlists or private listening: ${listed(names)}\n` +
      'In an open house, anyone on the local network could see and copy them.\n' +
      (options.profile === undefined ? 'To include only your own, cancel and add --profile NAME.\n' : ''),
  );
  const answer = await ask('Include them (y), leave them out (l), or cancel (n)? [y/l/N] ');
  if (!/^(y|yes|l|leave.*)$/.test(answer)) throw new PeerError('CANCELLED', 'nothing was changed');
  return answer.startsWith('y');
}

/** @throws PeerError CANCELLED */
export async function chooseExposure(client: Client, action: 'open' | 'back', options: MoveOptions) {
  const self = selfOf(options);
  if (!mayAsk(options)) return { self, exposeOthers: options.yes };
  const { othersPrivate } = await client.api('GET /api/network/preview', { query: { action, self } });
  return { self, exposeOthers: await exposesOthers(othersPrivate, options) };
}

/** Asks before two houses are merged, which is what joining by a network's ID does without --alone. It lists who would
 *  come along, and the names that both houses have. @throws PeerError CANCELLED */
export async function confirmMerge(client: Client, code: string, options: BringOptions): Promise<void> {
  if (!NETWORK_ID.test(code) || options.alone) return;
  const { people, namesKnown, coming } = await client.api('GET /api/network/preview', {
    query: { action: 'merge', id: code },
  });
  if (coming && process.stdin.isTTY)
    process.stderr.write(
      `These computers would come along: ${listed(coming.computers)}\n` +
        `So would the playlists, likes and history of: ${listed(coming.people)}\n` +
        'To move only this computer, cancel and add --alone.\n',
    );
  if (!namesKnown || people.length > 0) {
    const names = namesKnown
      ? `Both houses have these names: ${listed(people)}`
      : "Couldn't compare names, because the other house is offline or runs an older version.";
    process.stderr.write(`${names}\nPeople with the same name will share their playlists, likes and history.\n`);
  } else if (!coming) return;
  await confirm('Merge the houses permanently?', options);
}

/** Asks about each person of the house that this computer has just left. */
export async function chooseWhoseData(client: Client, options: MoveOptions): Promise<string[]> {
  if (!mayAsk(options)) return [];
  const { people } = await client.api('GET /api/network/preview', { query: { action: 'bring' } });
  const chosen: string[] = [];
  for (const name of people) if (await agrees(`Bring ${printable(name)}'s playlists and likes?`)) chosen.push(name);
  return chosen;
}

/** Finds the namesake that a --same name refers to. A `restored` one has another name, but got a backup that may be
 *  this person's. Backups can be forged, so a namesake who really shares the name is preferred. */
function meantBy(name: string, namesakes: readonly NamesakeJson[]): NamesakeJson | undefined {
  const named = namesakes.filter(
    (one) => isSameName(one.namesake, name) || (!one.restored && isSameName(one.name, name)),
  );
  return named.find(({ restored }) => !restored) ?? (named.length === 1 ? named[0] : undefined);
}

/** Lists the people who are the same as their namesakes, according to --same and the user's answers. A namesake with an
 *  active account has to consent, so their password is asked for. */
async function chooseSame(namesakes: readonly NamesakeJson[], options: BringOptions) {
  const chosen = (options.same ?? []).map((name) => ({ name, other: meantBy(name, namesakes) }));
  if (mayAsk(options)) {
    const shared = namesakes.flatMap(({ name, restored }) => (restored ? [] : name));
    if (shared.length > 0) process.stderr.write(`Both houses have these names: ${listed(shared)}\n`);
    for (const other of namesakes) {
      const { name, newName, namesake, account, restored } = other;
      if (account === 'removed' || chosen.some((one) => one.other?.name === name)) continue;
      if (restored) process.stderr.write(`${printable(`${namesake} got a backup that may be ${name}'s.`)}\n`);
      const question = `Is your ${name} the same person as ${namesake} here? If not, they are copied as ${newName}.`;
      if (/^y(es)?$/.test(await ask(`${printable(question)} [y/N] `))) chosen.push({ name, other });
    }
  }
  using passwords = new Passwords({ fromStdin: options.passwordStdin === true });
  const same: { name: string; as?: string; password?: string }[] = [];
  for (const { name, other } of chosen) {
    const names = other?.restored ? { name: other.name, as: other.namesake } : undefined;
    if (other?.account !== 'active') same.push(names ?? { name });
    else same.push({ name: other.name, ...names, password: await passwords.known(`${other.namesake} in this house`) });
  }
  return same;
}

const unprotectedLine = (names: readonly string[]): string =>
  `Until people log in to this house, everyone in it can see the imports, wishlists, private playlists and listening of: ${listed(names)}`;

/** @throws PeerError CANCELLED */
async function confirmCopy({ namesKnown, people, unprotected }: MovePreviewJson): Promise<void> {
  const warnings: string[] = [];
  if (!namesKnown && people.length > 0)
    warnings.push(
      "Couldn't compare names, because no computer of the other house answered. That is expected for a new house of your own.",
      `Otherwise, people with the same name may end up sharing their playlists and likes. To avoid that, switch one on and ${runHere('house join --bring')}`,
    );
  if (unprotected.length > 0) warnings.push(unprotectedLine(unprotected));
  if (warnings.length === 0) return;
  process.stderr.write(`${warnings.join('\n')}\n`);
  if (!/^y(es)?$/.test(await ask('Copy now? [y/N] '))) throw new PeerError('CANCELLED', 'nothing was copied');
}

/** Joins the house first, and asks and copies afterwards, because only its members can learn its people's names. */
async function askAndBring(client: Client, code: string | undefined, options: BringOptions): Promise<NetworkJson> {
  if (code !== undefined) {
    await client.api('POST /api/network/join', { body: { code, alone: options.alone } });
    process.stderr.write('Switched houses. Comparing names before copying…\n');
  }
  const who = { self: selfOf(options), profile: options.profile };
  const preview = await client.api('GET /api/network/preview', { query: { action: 'bring', ...who } });
  if (mayAsk(options)) await confirmCopy(preview);
  const exposeOthers = await exposesOthers(preview.othersPrivate, options);
  const same = await chooseSame(preview.namesakes, options);
  return client.api('POST /api/network/join', { body: { bring: true, ...who, exposeOthers, same } });
}

/** Carries out `house join --bring`, which copies user data from the previous house. */
export async function bringData(client: Client, code: string | undefined, options: BringOptions): Promise<NetworkJson> {
  const { profile, alone } = options;
  const body = { code, alone, bring: true, profile, self: ownName(options), exposeOthers: options.yes };
  // A merge goes in one request: it has no questions left, and with --profile it must be refused before it happens.
  const hasQuestions = (mayAsk(options) || options.same) && (alone || !NETWORK_ID.test(code ?? ''));
  const network = await (hasQuestions
    ? askAndBring(client, code, options)
    : client.api('POST /api/network/join', { body }));
  // If the user was copied under a new name, that name is remembered, or later commands would act as their namesake.
  const own = network.namesakes?.find(({ name }) => isSameName(name, rememberedProfile(options) ?? systemProfile()));
  if (own) await rememberMovedProfile(own, options);
  return network;
}

export function peopleLines({ namesakes = [], namesUnknown, unprotected, leftOut }: NetworkJson): string {
  const lines = namesakes.map(({ name, newName, namesake }) =>
    printable(`Copied ${name} as ${newName}, separately from this house's ${namesake}.`),
  );
  if (namesakes.some(({ account }) => account !== 'none'))
    lines.push('Passwords are not copied. An owner can add each person under their new name.');
  if (namesUnknown)
    lines.push(
      `Names weren't compared. If a namesake turns up, someone with private data becomes NAME-2, and must then ${runHere('profile NAME-2')}`,
    );
  if (unprotected) lines.push(unprotectedLine(unprotected));
  if (leftOut) {
    lines.push(
      `Left out the imports, wishlists, private playlists and private listening of: ${listed(leftOut)}`,
      `They are still stored on this computer. To return to them, ${runHere('house back')}`,
    );
  }
  return lines.map((line) => `${line}\n`).join('');
}

export const heldBackLines = ({ heldBack }: NetworkJson): string =>
  heldBack
    ? `Other computers joined while the house was open, so the earlier logins haven't returned, nor has the private data of: ${listed(heldBack)}\n` +
      `If all computers belong to that household, ${runHere('house close --restore-private')}\n`
    : '';
