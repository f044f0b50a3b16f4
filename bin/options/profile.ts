// The profile that a command uses: --profile, else the remembered one, else the username on this computer.
import { readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { currentNameIn, findProfile } from '../../lib/user-data/profile-names.ts';
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import { PROFILE_CHARACTERS_MAX } from '../../lib/limits.ts';
import { PARTY, profileNamed } from '../../peer/user-data/base/profile.ts';
import type { Client } from '../client.ts';
import { commandFor, runHere } from '../output/advice.ts';
import { printable } from '../output/text.ts';
import { dataFolder, type DataOptions } from './data-folder.ts';

export interface ProfileOptions extends DataOptions {
  readonly profile?: string;
  readonly json?: boolean;
}

/** What a user without a name in the system's list is called; containers have such users. */
const NAMELESS = 'me';
/** How many existing profiles the hint lists. */
const HINTED_MAX = 5;

/** A file of its own, because a running peer rewrites settings.json. */
const profileFile = (options: DataOptions): string => join(dataFolder(options), 'profile');

/** @throws PeerError BAD_FILE */
export function rememberedProfile(options: DataOptions): string | undefined {
  const file = profileFile(options);
  try {
    const text = readFileSync(file, 'utf8').trim();
    return text === '' ? undefined : profileNamed(text).name;
  } catch (cause) {
    if (codeOf(cause) === 'ENOENT' || codeOf(cause) === 'ENOTDIR') return undefined;
    const advice = `choose a person again with: ${commandFor('profile NAME')}`;
    throw new PeerError('BAD_FILE', `cannot read ${file}: ${messageOf(cause)}; ${advice}`, { cause });
  }
}

/** @throws PeerError BAD_USAGE, BAD_FILE */
export async function rememberProfile(typed: string, options: DataOptions): Promise<void> {
  const { name } = profileNamed(typed);
  try {
    await mkdir(dataFolder(options), { recursive: true, mode: 0o700 });
    await writeFile(profileFile(options), `${name}\n`);
  } catch (cause) {
    throw new PeerError('BAD_FILE', `cannot write ${profileFile(options)}: ${messageOf(cause)}`, { cause });
  }
}

/** @throws PeerError BAD_USAGE, BAD_FILE */
export const profileOf = (options: ProfileOptions): string =>
  profileNamed(options.profile ?? rememberedProfile(options) ?? systemName().slice(0, PROFILE_CHARACTERS_MAX)).name;

/** The name that responses use for a person, who may have been renamed. */
export const currentName = async (client: Client, name: string): Promise<string> =>
  currentNameIn(await client.api('GET /api/profiles'), name);

/** Points out that a command is about to create a profile for the username, since its user may have one already. */
export async function hintAtNewProfile(client: Client, options: ProfileOptions): Promise<void> {
  if ((options.profile ?? rememberedProfile(options)) !== undefined) return;
  const name = profileOf(options);
  // A hint must not make the command fail.
  const all = await client.api('GET /api/profiles').catch(() => []);
  const people = all.filter(({ id }) => id !== PARTY.profile);
  if (people.length === 0 || findProfile(people, name)) return;
  const names = people.slice(0, HINTED_MAX).map((person) => person.name);
  const existing = `${names.join(', ')}${people.length > names.length ? ', …' : ''}`;
  const hint = `Acting as a new person, ${name}. To switch to someone else (${existing}), ${runHere('profile NAME')}`;
  process.stderr.write(`${printable(hint)}\n`);
}

function systemName(): string {
  try {
    return userInfo().username || NAMELESS;
  } catch {
    return process.env['USER'] || process.env['USERNAME'] || NAMELESS;
  }
}
