// Routes for the house's internet radio stations.
import type { stationRoutes } from '../../../lib/api/stations.ts';
import { searchDirectory } from '../../features/stations/directory.ts';
import { importStations, saveStation } from '../../features/stations/manage.ts';
import { isOwner } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';

export const stationHandlers: Handlers<typeof stationRoutes> = {
  'GET /api/stations': ({ core }) =>
    core.people(({ stations }) => stations.all().map(({ id, name, url, homePage }) => ({ id, name, url, homePage }))),
  'POST /api/stations': async (call) =>
    saveStation(call.core, call.body, { mayBeLocal: !call.body.publicOnly && (await isOwner(call)) }),
  'POST /api/stations/:id/edit': async (call) =>
    saveStation(call.core, { ...call.body, id: call.params.id }, { mayBeLocal: await isOwner(call) }),
  'POST /api/stations/:id/remove': async ({ core, params }) => ({
    acknowledged: await core.people(({ stations }) => stations.remove(params.id)),
  }),
  'POST /api/stations/import': ({ core, body }) => importStations(core, Buffer.from(body.content, 'base64')),
  'POST /api/stations/search': ({ core, body }) => searchDirectory(core.internet, body.words),
};
