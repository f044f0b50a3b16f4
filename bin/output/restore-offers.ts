// What the connected backups have that the library never had, and the commands that restore it.
import type { RestoreDiskJson } from '../../lib/api/restore-offers.ts';
import type { Client } from '../client.ts';
import { program } from '../program.ts';
import { plural, printable, quoted } from './text.ts';

/** Empty if nothing is missing. */
export function missingText({ songs, playlists, playlistSongs, likes, plays }: RestoreDiskJson['missing']): string {
  const counts = Object.entries({
    song: songs,
    playlist: playlists,
    'playlist item': playlistSongs,
    like: likes,
    play: plays,
  });
  return new Intl.ListFormat('en-GB').format(counts.flatMap(([what, count]) => (count > 0 ? plural(count, what) : [])));
}

export async function offerLines(client: Client): Promise<string[]> {
  // Only a computer's login may ask, and a running release 0.6 lacks the route.
  const list = await client.api('GET /api/restore/disks', { query: {} }).catch(() => undefined);
  const offers = list?.disks.filter(({ offered }) => offered) ?? [];
  if (!list || offers.length === 0) return [];
  const [{ network }, folders] = await Promise.all([client.status(), client.api('GET /api/folders')]);
  const to = quoted(list.to);
  return offers.flatMap(({ name, from, house, missing, backup, isPrivate }) => {
    const choice = list.disks.filter((disk) => disk.from === from).length > 1 ? ` --house ${house}` : '';
    const commands = [
      isPrivate && network.open && 'network close',
      backup && missingText({ ...missing, songs: 0 }) && `restore --backup ${quoted(backup)}`,
      missing.songs > 0 && `restore --from ${quoted(from)}${choice} --to ${to} --only-missing`,
      missing.songs > 0 && folders.length === 0 && `folders add ${to}`,
    ];
    return [
      `${name} has ${missingText(missing)} that this library lacks. To restore, run:`,
      ...commands.flatMap((command) => (command ? `  ${program} ${command}` : [])),
    ].map(printable);
  });
}
