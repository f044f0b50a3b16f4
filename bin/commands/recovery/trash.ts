// Finds recently deleted songs, and deletes their copies permanently.
import type { DeletedSongJson } from '../../../lib/api/recovery.ts';
import { emptyListedTrash, leftElsewhere, readTrash, removeFromTrash } from '../../../lib/api/trash-client.ts';
import { PeerError } from '../../../lib/errors.ts';
import { searchTrash } from '../../../peer/recovery/trash-search.ts';
import { Client } from '../../client.ts';
import { confirm } from '../../confirm.ts';
import { dataFolder, type DataOptions } from '../../options/data-folder.ts';
import { commandFor } from '../../output/advice.ts';
import { deletedSongsText } from '../../output/recovery.ts';
import { lookOf } from '../../output/table.ts';
import { plural, printable } from '../../output/text.ts';
import { tellWritten } from '../../output/user-data.ts';

/** Lists the songs in the trash that match `words`.
 *  @throws PeerError NOT_FOUND if there are words and no song matches them */
export async function deletedSongs(client: Client, words: readonly string[]): Promise<readonly DeletedSongJson[]> {
  const all = await readTrash(client);
  if (words.length === 0) return all;

  const found = searchTrash(all, words.join(' '));
  if (found.length > 0) return found;
  throw new PeerError(
    'NOT_FOUND',
    printable(`no song in the trash matches '${words.join(' ')}'; see: ${commandFor('restore --deleted')}`),
  );
}

const ONLY_OWN_DELETIONS =
  'In an open house, disks on other computers only remove the songs that were deleted on this one';

function leftElsewhereText(songs: readonly DeletedSongJson[]): string | undefined {
  const left = leftElsewhere(songs);
  if (!left) return undefined;
  const computers = printable(left.deletedOn.join(' and '));
  return (
    `In an open house, other computers and their disks keep the ${plural(left.songs, 'song')} deleted on ${computers}. ` +
    `To delete those copies too, empty the trash on ${computers}.`
  );
}

export async function emptyTrash(
  words: readonly string[],
  options: DataOptions & { readonly yes?: boolean; readonly json?: boolean },
): Promise<void> {
  const client = await Client.local(dataFolder(options));
  const songs = await deletedSongs(client, words);
  const disks = (await client.api('GET /api/storage')).backupDisks ?? [];
  // A backup disk holds on to the songs of a mass deletion, even after the trash has stopped listing them.
  const held = words.length > 0 ? 0 : Math.max(0, ...disks.map(({ heldSongs }) => heldSongs));
  const heldText = plural(held, disks.some(({ heldLeftOut }) => heldLeftOut) ? 'song' : 'deleted song');

  const { network, peer } = await client.status();
  const hasHeldElsewhere =
    words.length === 0 && disks.some(({ computer, heldSongs }) => heldSongs > 0 && computer.id !== peer.id);
  const stays = leftElsewhereText(songs);
  const diskNote =
    network.open && hasHeldElsewhere ? ONLY_OWN_DELETIONS : 'The backup disks will remove their deleted songs';

  if (songs.length > 0) {
    const output = options.json ? process.stderr : process.stdout;
    if (!options.json || (process.stdin.isTTY && !options.yes))
      output.write(`${deletedSongsText(songs, lookOf(output))}\n\n`);
    const everywhere = disks.length > 0 ? 'all computers and backup disks' : 'all computers';
    const where = stays ? 'this computer and its disks' : everywhere;
    const more = held > songs.length ? ` The disks will lose all ${heldText} that they still keep.` : '';
    const question = `Permanently delete the copies of ${plural(songs.length, 'song')} from ${where}?`;
    await confirm(question + (stays ? ` ${stays}` : more), options);
  } else if (disks.length > 0)
    await confirm(`Permanently remove ${held > 0 ? heldText : 'any deleted songs'} from the backup disks?`, options);

  const result = await (words.length > 0 ? removeFromTrash : emptyListedTrash)(client, songs);
  const line = songs.length > 0 ? `Removed ${plural(result.removed, 'song')} from the trash` : 'The trash is empty';
  const note = stays ?? (held > 0 ? diskNote : undefined);
  tellWritten(options, { ...result, songs }, note ? `${line}. ${note}` : line);
}
