// Adds and forgets backup disks, for `storage`.
import type { DiskJson } from '../../lib/api/backup-disks.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { shortId } from '../../lib/ids.ts';
import { USER_DATA } from '../../storage/backup-disk/layout.ts';
import type { Client } from '../client.ts';
import { agrees, confirm } from '../confirm.ts';
import { onlyThereText } from '../output/backup-disks.ts';
import { missingText } from '../output/restore-offers.ts';
import { printable, quoted } from '../output/text.ts';
import { program } from '../program.ts';
import { isMeant } from '../resolve/peer.ts';

interface Answers {
  readonly yes?: boolean;
  readonly withData?: boolean;
}

const note = (text: string): void => void process.stderr.write(`${printable(text)}\n`);

export async function addDisk(client: Client, folder: string, { withData, yes }: Answers): Promise<void> {
  try {
    await client.api('POST /api/storage/disks', { body: { folder, withData } });
  } catch (cause) {
    if (codeOf(cause) !== 'EXISTS') throw cause;
    note(`${folder} already has a backup of another library.`);
    note(`To restore it, run: ${program} restore --from ${quoted(folder)} --to DIR`);
    if (!yes && !(await agrees('Start a second backup beside it?')))
      throw new PeerError('EXISTS', 'nothing was changed; to start a second backup beside it, add --yes', { cause });
    await client.api('POST /api/storage/disks', { body: { folder, withData, beside: true } });
    note('Started a second backup beside it.');
  }
}

/** People who make their house private may have forgotten that a disk gets their data. */
export function warnAboutUserData(disks: readonly DiskJson[] = []): void {
  for (const { name, computer } of disks.filter(({ withData }) => withData)) {
    note(`Warning: the backup disk ${name} still gets everyone's playlists, likes and history, unencrypted.`);
    note(`To stop that, run this on ${computer.name}: ${program} storage --full-copy --folder DISK --no-with-data`);
  }
}

async function findDisk(client: Client, asked: string): Promise<DiskJson> {
  const { backupDisks: disks } = await client.api('GET /api/storage');
  if (!disks) throw new PeerError('UNSUPPORTED', 'the running spotify-peer is too old for this; restart it');
  const [disk, another] = disks.filter((one) => isMeant(one, asked));
  if (disk && !another) return disk;
  const names = disks.map(({ id, name }) => `${printable(name)} (${shortId(id)})`).join(', ');
  const named = `backup disk is named '${printable(asked)}'`;
  if (another) throw new PeerError('BAD_USAGE', `more than one ${named}; use an ID instead: ${names}`);
  throw new PeerError('NOT_FOUND', `no ${named}${names && `; choose from: ${names}`}`);
}

export async function confirmSeparate(client: Client, asked: string): Promise<void> {
  const { id } = await findDisk(client, asked);
  await client.api('POST /api/storage/disks/separate', { body: { id } });
}

/** Names the user data on a disk. @returns whether a person chose to delete it */
async function askAboutData(client: Client, { id, name }: DiskJson, { yes }: Answers): Promise<boolean> {
  const what = 'unencrypted playlists, likes and history';
  // A broken disk can be forgotten too, and a running release 0.6 lacks the route.
  const data = await client.api('GET /api/storage/disks/data', { query: { id } }).catch(() => null);
  if (!data) {
    note(
      `${name} can't be checked from here. If it ever got ${what}, look in the backup's hidden folder ${USER_DATA} before you give it away.`,
    );
    return false;
  }
  for (const folder of data.otherFolders) note(`Another backup on that disk has ${what}, which stay in ${folder}`);
  if (data.backups === 0) return false;
  const people = data.people.join(', ');
  note(`${name} has ${what}${people && ` (${people})`} in ${data.folder}`);
  if (data.hasUnrestored) note('This includes backups that this house never restored, which may be the only copy.');
  return !yes && agrees('Also delete this user data from the disk?');
}

export async function forgetDiskNamed(client: Client, asked: string, answers: Answers): Promise<void> {
  const disk = await findDisk(client, asked);
  const { id, name, onlyThere } = disk;
  const list = await client.api('GET /api/restore/disks', { query: {} }).catch(() => undefined);
  const missing = list?.disks.find((one) => one.id === id)?.missing;
  if (missing && missingText(missing)) note(`${name} has ${missingText(missing)} that this library lacks.`);
  if (onlyThere > 0) {
    note(onlyThereText(onlyThere, name));
    await confirm('Forget it anyway?', answers);
  }
  const deletesData = await askAboutData(client, disk, answers);
  if (deletesData) await client.api('POST /api/storage/disks/data/delete', { body: { id } });
  await client.api('POST /api/storage/disks/forget', { body: { id } });
  const outcome = deletesData
    ? 'Its user data was deleted, and its music was left alone.'
    : 'Its files were left alone.';
  note(`Forgot the backup disk ${name}. ${outcome}`);
}
