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

  'POST /api/storage/disks/data': async ({ body, core }) => {
    const { backupDisks } = await core.session();
    const { id } = backupDisks.reports.find(body.id);
    await backupDisks.setWithData(id, body.withData);
    // The house may be about to go private, and the disk's computer should hear of this first.
    await backupDisks.known.publish(id, backupDisks.reports.of(id));
    return backupDisks.reports.all;
  },

  'POST /api/storage/disks/data/save': async ({ body, core }) => {
    const { reports } = (await core.session()).backupDisks;
    const { id, userData } = reports.find(body.id);
    if (userData === 'pending' || userData === 'failed') await core.userDataOnDisks.requestSave(id);
    return reports.all;
  },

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
