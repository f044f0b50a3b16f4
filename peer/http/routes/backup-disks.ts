// Routes for adding and forgetting backup disks.
import type { backupDiskRoutes } from '../../../lib/api/backup-disks.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { Handlers } from '../route.ts';

export const backupDiskHandlers: Handlers<typeof backupDiskRoutes> = {
  'GET /api/storage/drives': ({ core }) => core.storage.drives(),

  'POST /api/storage/disks': async ({ body, core }) => {
    const { diskId } = await core.storage.addDisk(body.folder, body);
    if (body.withData !== undefined) await core.userDataOnDisks.set(body.withData);
    const disk = (await core.session()).backupDisks.reports.all.find(({ id }) => id === diskId);
    if (!disk) throw new PeerError('NOT_FOUND', 'the disk was forgotten meanwhile');
    return disk;
  },

  'POST /api/storage/disks/separate': async ({ body, core }) => {
    const { backupDisks } = await core.session();
    await backupDisks.confirmSeparate(body.id);
    return backupDisks.reports.all;
  },

  'GET /api/storage/disks/data': ({ query, core }) => core.userDataOnDisks.savedOn(query.id),

  'POST /api/storage/disks/data/delete': async ({ body, core }) => {
    await core.userDataOnDisks.deleteFrom(body.id);
    return (await core.session()).backupDisks.reports.all;
  },

  'POST /api/storage/disks/forget': async ({ body, core }) => {
    const { backupDisks } = await core.session();
    await backupDisks.forget(body.id);
    return backupDisks.reports.all;
  },
};
