// The person that this computer remembers for its commands. resolve/person.ts decides whom a command acts as.
import { readFileSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { currentNameIn } from '../../lib/user-data/profile-names.ts';
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import { PROFILE_CHARACTERS_MAX } from '../../lib/limits.ts';
import { profileNamed } from '../../peer/user-data/base/profile.ts';
import type { Client } from '../client.ts';
import { commandFor } from '../output/advice.ts';
import { dataFolder, type DataOptions } from './data-folder.ts';

export interface ProfileOptions extends DataOptions {
  readonly profile?: string;
  readonly json?: boolean;
}

/** What a user without a name in the system's list is called; containers have such users. */
const NAMELESS = 'me';
/** The file's second line, if a command took the house's only person without asking. */
const ASSUMED = 'assumed';

/** A file of its own, because a running peer rewrites settings.json. */
const profileFile = (options: DataOptions): string => join(dataFolder(options), 'profile');

/** @throws PeerError BAD_FILE */
function readProfile(options: DataOptions): { readonly name: string; readonly isAssumed: boolean } | undefined {
  const file = profileFile(options);
  try {
    const [text = '', note] = readFileSync(file, 'utf8').trim().split('\n');
    return text === '' ? undefined : { name: profileNamed(text).name, isAssumed: note === ASSUMED };
  } catch (cause) {
    if (codeOf(cause) === 'ENOENT' || codeOf(cause) === 'ENOTDIR') return undefined;
    const advice = `choose a person again with: ${commandFor('profile NAME')}`;
    throw new PeerError('BAD_FILE', `cannot read ${file}: ${messageOf(cause)}; ${advice}`, { cause });
  }
}

/** @throws PeerError BAD_FILE */
export const rememberedProfile = (options: DataOptions): string | undefined => readProfile(options)?.name;

/** The remembered person, if the user named them. @throws PeerError BAD_FILE */
export function chosenProfile(options: DataOptions): string | undefined {
  const remembered = readProfile(options);
  return remembered?.isAssumed ? undefined : remembered?.name;
}

/** @throws PeerError BAD_USAGE, BAD_FILE */
export async function rememberProfile(typed: string, options: DataOptions, { isAssumed = false } = {}): Promise<void> {
  const { name } = profileNamed(typed);
  try {
    await mkdir(dataFolder(options), { recursive: true, mode: 0o700 });
    await writeFile(profileFile(options), isAssumed ? `${name}\n${ASSUMED}\n` : `${name}\n`);
  } catch (cause) {
    throw new PeerError('BAD_FILE', `cannot write ${profileFile(options)}: ${messageOf(cause)}`, { cause });
  }
}

/** The username on this computer, as a person's name. */
export const systemProfile = (): string => profileNamed(systemName().slice(0, PROFILE_CHARACTERS_MAX)).name;

/** The name that responses use for a person, who may have been renamed. */
export const currentName = async (client: Client, name: string): Promise<string> =>
  currentNameIn(await client.api('GET /api/profiles'), name);

function systemName(): string {
  try {
    return userInfo().username || NAMELESS;
  } catch {
    return process.env['USER'] || process.env['USERNAME'] || NAMELESS;
  }
}
