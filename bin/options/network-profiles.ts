// Keeps the profile that commands act as up to date when this computer changes houses. A person who was copied to
// another house as Anna-2, because it already had an Anna, is still Anna in their own house.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { NamesakeJson } from '../../lib/api/network.ts';
import { findProfile } from '../../lib/user-data/profile-names.ts';
import type { Client } from '../client.ts';
import { dataFolder, type DataOptions } from './data-folder.ts';
import { rememberedProfile, rememberProfile } from './profile.ts';

/** The file has the person's new name on its first line, and their old name on the second. */
const fileOf = (options: DataOptions): string => join(dataFolder(options), 'profile-moved');

export async function rememberMovedProfile({ name, newName }: NamesakeJson, options: DataOptions): Promise<void> {
  await rememberProfile(newName, options);
  await writeFile(fileOf(options), `${newName}\n${name}`);
}

/** Chooses the name that the person has in the network that the computer has just entered. */
export async function followMovedProfile(client: Client, options: DataOptions): Promise<void> {
  const names = await readFile(fileOf(options), 'utf8').then(
    (text) => text.split('\n'),
    () => [],
  );
  if (!names.some((name) => name === rememberedProfile(options))) return;
  const profiles = await client.api('GET /api/profiles');
  const current = names.find((name) => findProfile(profiles, name));
  if (current !== undefined) await rememberProfile(current, options);
}
