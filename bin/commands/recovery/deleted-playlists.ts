// Lists and restores recently deleted playlists.
import { PeerError } from '../../../lib/errors.ts';
import { shortId } from '../../../lib/ids.ts';
import { comparable, folded } from '../../../lib/typed-names.ts';
import { Client } from '../../client.ts';
import { dataFolder } from '../../options/data-folder.ts';
import { currentName, type ProfileOptions } from '../../options/profile.ts';
import { commandFor, runHere } from '../../output/advice.ts';
import { type Column, lookOf, table } from '../../output/table.ts';
import { formatAge, printable } from '../../output/text.ts';
import { tellWritten } from '../../output/user-data.ts';
import { viewerOf } from '../../resolve/person.ts';
import { nameAndId } from '../../resolve/playlist.ts';

/** The start of an id must be this long to name a playlist. */
const ID_CHARACTERS_MIN = 4;

export async function list(options: ProfileOptions): Promise<void> {
  const playlists = await (await Client.any(dataFolder(options))).api('GET /api/playlists/deleted');
  if (options.json) return void process.stdout.write(`${JSON.stringify(playlists)}\n`);
  if (playlists.length === 0) return void process.stdout.write('There are no playlists in the trash.\n');
  const look = lookOf(process.stdout);
  const columns: Column[] = [
    { name: 'NAME', share: 4, paint: look.colors.bold },
    { name: 'OWNER', share: 2 },
    { name: 'SONGS', share: 0 },
    { name: 'DELETED', share: 3 },
    { name: 'ID', share: 0, paint: look.colors.dim },
  ];
  const rows = playlists.map(({ id, name, owner, songs, deletedAtMs, deletedBy }) => [
    name,
    owner,
    songs?.toLocaleString('en') ?? 'smart',
    `${formatAge(Date.now() - deletedAtMs)} ago${deletedBy === null ? '' : ` by ${deletedBy}`}`,
    shortId(id),
  ]);
  process.stdout.write(
    `${table(columns, rows, look).join('\n')}\n\nTo restore one, ${runHere('playlist restore NAME')}\n`,
  );
}

/** Restores a playlist. If several have the name, it prefers the profile's own, then the one deleted last. */
export async function restore(words: readonly string[], options: ProfileOptions): Promise<void> {
  const client = await Client.any(dataFolder(options));
  const asked = words.join(' ');
  const profile = comparable(await currentName(client, await viewerOf(client, options)));

  const hasName = (name: string): boolean => comparable(name) === comparable(folded(asked));
  const hasIdStart = (id: string): boolean => asked.length >= ID_CHARACTERS_MIN && id.startsWith(asked.toLowerCase());
  const deleted = await client.api('GET /api/playlists/deleted');
  const found = deleted.filter(({ id, name }) => hasName(name) || hasIdStart(id));
  const playlist = found.find(({ owner }) => comparable(owner) === profile) ?? found[0];
  if (!playlist)
    throw new PeerError(
      'NOT_FOUND',
      printable(`no playlist in the trash is named '${asked}'; see: ${commandFor('playlist list --deleted')}`),
    );
  const restored = await client.api('POST /api/playlists/:id/restore', { params: { id: playlist.id } });
  tellWritten(options, restored, `Restored ${printable(playlist.owner)}'s playlist ${nameAndId(restored)}`);
}
