// Routes for previewing a backup, restoring part of one, and the user data on a backup disk.
import { finished } from 'node:stream';
import type { backupRoutes } from '../../../lib/api/backups.ts';
import { PeerError } from '../../../lib/errors.ts';
import { previewOf } from '../../recovery/backup/preview.ts';
import { backupOnDisk, readBackupDisk } from '../../recovery/disk-data/on-disk.ts';
import type { RestoreChoices } from '../../recovery/backup/restore-backup.ts';
import { withTypedFolders } from '../../recovery/writable-folder.ts';
import type { Handlers, RouteCall } from '../route.ts';

const uploadIn = ({ raw, headers }: RouteCall<unknown>['request']) => ({
  body: raw,
  bytes: Number(headers['content-length']),
});

function requirePart(choices: RestoreChoices): RestoreChoices {
  if ((choices.only ?? choices.playlist) === undefined) throw new PeerError('BAD_USAGE', 'specify only or playlist');
  return choices;
}

export const backupHandlers: Handlers<typeof backupRoutes> = {
  'POST /api/backup/upload/preview': ({ core, request }) => core.backups.receive(uploadIn(request), previewOf),

  'POST /api/backup/upload/part': ({ core, query, request }) =>
    core.backups.mergeUpload(uploadIn(request), requirePart(query)),

  'POST /api/backups/preview': async ({ body, core }) => previewOf(await core.backups.automatic.pathOf(body.automatic)),

  'POST /api/backups/part': async ({ body, query, core: { backups } }) =>
    backups.merge(await backups.automatic.pathOf(body.automatic), requirePart(query)),

  'GET /api/storage/data': ({ core }) => core.userDataOnDisks.describe(),

  'POST /api/storage/data': ({ body, core }) => core.userDataOnDisks.set(body.withData),

  'POST /api/backup-disk/list': ({ body }) => readBackupDisk(body.from),

  'POST /api/backup-disk/restore': async ({ body, query, core }) =>
    withTypedFolders([body.from], async () =>
      core.backups.merge((await backupOnDisk(body)).path, { ...query, onlyMissing: body.onlyMissing }),
    ),

  'POST /api/database/recover': async ({ access, body, core, reply, request }) => {
    const result = await core.databaseRecovery.recover(body.owner);
    if (result.state !== 'restarting') return result;
    // The recovery may lose the browser's account, so its computer login must not depend on that account.
    reply.header('set-cookie', await access.computer.unbind(request));
    // This also calls back if the client has already disconnected.
    finished(reply.raw, core.requestRestart);
    return result;
  },

  'GET /api/database/recovery': ({ core }) => core.databaseRecovery.describe(),

  'POST /api/backup-disk/rebuild': ({ body, core }) => core.diskSetup.rebuild(body),

  'POST /api/backup-disk/setup': ({ body, core }) => core.diskSetup.withPasswords(body),
};
