// Replaces a damaged database before a peer opens it. The folder `recovery/db` first stands for the request, then
// holds the new database, and is finally renamed to `db`. Any start therefore resumes an interrupted recovery.
import { join } from 'node:path';
import { say, THIS_COMPUTER } from '../../../lib/advice.ts';
import type { Network } from '../../../lib/crypto/network-key.ts';
import { codeOf, PeerError } from '../../../lib/errors.ts';
import { openDatabase } from '../../../storage/database.ts';
import { exists, isReachable, makeFolder, saveFile, syncFolder } from '../../../storage/files/durable.ts';
import { readFile, rename, rm } from '../../../storage/gate/fs.ts';
import { backupsFolder, backupsIn } from '../backup/automatic.ts';
import { readContents } from '../backup/contents.ts';

/** This note stays in the new database's folder until the recovery has finished. */
export interface RecoveryNote {
  readonly damagedFolder: string;
  /** The name of the latest intact daily backup. */
  readonly backup: string | null;
  readonly hadAccounts: boolean;
}

const stagingIn = (data: string): string => join(data, 'recovery');
export const notePath = (data: string): string => join(data, 'db', 'recovery.json');
export const requestRecovery = (data: string): Promise<void> => makeFolder(join(stagingIn(data), 'db'));
export const isRecoveryRequested = (data: string): Promise<boolean> => isReachable(join(stagingIn(data), 'db'));
export const notDamaged = (): PeerError =>
  new PeerError('BAD_USAGE', say`found no damage in ${THIS_COMPUTER}'s database, so nothing was changed`);

export const readNote = (data: string): Promise<RecoveryNote | undefined> =>
  readFile(notePath(data), 'utf8')
    .then(JSON.parse)
    .catch(() => undefined);

export async function intactBackup(data: string): Promise<Omit<RecoveryNote, 'damagedFolder'>> {
  for (const backup of await backupsIn(backupsFolder(data))) {
    const contents = await readContents(join(backupsFolder(data), backup)).catch(() => undefined);
    if (contents) return { backup, hadAccounts: contents.persons.some(({ fingerprint }) => fingerprint) };
  }
  return { backup: null, hadAccounts: false };
}

async function buildReplacement(data: string, network: Network): Promise<RecoveryNote> {
  const { rescue } = await import('../../../storage/rescue/rescue.ts');
  const target = await openDatabase(stagingIn(data));
  try {
    await target.clear();
    await makeFolder(join(data, 'db'));
    const rescued = await rescue(join(data, 'db'), target, network);

    // The check for a running peer comes after the rescue, because opening a database discards its damaged log.
    await openDatabase(data).then(
      (damaged) => damaged.close(),
      (error: unknown) => codeOf(error) === 'DATA_FOLDER_IN_USE' && Promise.reject(error),
    );

    let damagedFolder = 'db.damaged';
    for (let n = 2; await exists(join(data, damagedFolder)); n++) damagedFolder = `db.damaged-${n}`;
    const { backup, hadAccounts } = await intactBackup(data);
    const note = { damagedFolder, backup, hadAccounts: hadAccounts || rescued.hadAccounts };
    await saveFile(notePath(stagingIn(data)), JSON.stringify(note));
    return note;
  } finally {
    await target.close();
  }
}

export async function replaceDatabase(data: string, network: Network): Promise<void> {
  const staging = stagingIn(data);
  const { damagedFolder } = (await readNote(staging)) ?? (await buildReplacement(data, network));
  await rm(join(data, 'catalog.snapshot'), { force: true });
  if (await exists(join(data, 'db'))) await rename(join(data, 'db'), join(data, damagedFolder));
  await rename(join(staging, 'db'), join(data, 'db'));
  await syncFolder(data);
  await rm(staging, { recursive: true, force: true });
}
