// Prints the songs and user data that only a connected backup has, with the commands that restore them.
import type { RestoreDiskJson, RestoreDisksJson } from '../../lib/api/restore-offers.ts';
import { OFFERED_COUNTS } from '../../lib/user-data/kinds.ts';
import type { Client } from '../client.ts';
import { commandFor } from './advice.ts';
import { plural, quoted } from './text.ts';

/** Empty if nothing is missing. */
export function missingText(missing: RestoreDiskJson['missing']): string {
  const counts = [{ name: 'songs', one: 'song', many: 'songs' } as const, ...OFFERED_COUNTS];
  const phrases = counts
    .filter(({ name }) => missing[name] > 0)
    .map(({ name, one, many }) =>
      name === 'playlistSongs' ? plural(missing[name], 'playlist item') : plural(missing[name], one, many),
    );
  return new Intl.ListFormat('en-GB').format(phrases);
}

/** Lists the commands that make the house private and add the backup's accounts, which must run before a private backup
 *  is restored. Without their accounts, people's private playlists would be open to the whole house. */
async function privacyCommands(client: Client, from: string, house: string): Promise<string[]> {
  const { open, appPassword } = (await client.status()).network;
  const hasAccounts = !open && appPassword === null;
  if (hasAccounts) return [];
  const { backups } = await client.api('POST /api/backup-disk/list', { body: { from } });
  const accounts = backups.find((one) => one.house === house && one.isPrivate)?.accounts ?? [];
  // Once there is an owner, only owners may add people.
  const owners = accounts.filter(({ rank }) => rank === 'owner').map(({ name }) => quoted(name));
  const additions = [
    ...accounts.filter(({ rank }) => rank !== 'owner').map(({ name }) => commandFor(`user add ${quoted(name)}`)),
    ...owners.map((name, i) => commandFor(`user add ${name} --owner${i > 0 ? ` --as ${owners[0]}` : ''}`)),
  ];
  return open ? [commandFor('house close'), ...additions] : additions;
}

/** The commands for each offer, by its id. */
export async function restoreCommands(client: Client, list?: RestoreDisksJson): Promise<Record<string, string[]>> {
  const offers = list?.disks.filter(({ offered }) => offered) ?? [];
  if (!list || offers.length === 0) return {};
  const folders = await client.api('GET /api/folders');
  const to = quoted(list.to);
  const entries = offers.map(async ({ id, from, house, missing, isPrivate }) => {
    const choice = list.disks.filter((disk) => disk.from === from).length > 1 ? ` --house ${house}` : '';
    const music = missing.songs > 0 ? ` --to ${to}` : '';
    const data = missingText({ ...missing, songs: 0 }) ? ' --with-data' : '';
    const commands = [
      ...(isPrivate ? await privacyCommands(client, from, house) : []),
      commandFor(`restore --from ${quoted(from)}${choice}${music}${data} --only-missing`),
      missing.songs > 0 && folders.length === 0 && commandFor(`folders add ${to}`),
    ];
    return [id, commands.filter((command) => command !== false)] as const;
  });
  return Object.fromEntries(await Promise.all(entries));
}
