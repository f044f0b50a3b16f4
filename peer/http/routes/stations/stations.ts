// Routes for the house's internet radio stations.
import type { stationRoutes } from '../../../../lib/api/stations/stations.ts';
import { parseUrl } from '../../../internet/internet.ts';
import { stationIdOf } from '../../../user-data/stations/station.ts';
import type { Handlers } from '../../route.ts';

export const stationHandlers: Handlers<typeof stationRoutes> = {
  'GET /api/stations': ({ core }) =>
    core.people(({ stations }) => stations.all().map(({ id, name, url, homePage }) => ({ id, name, url, homePage }))),

  'POST /api/stations': async ({ core, body }) => {
    const url = parseUrl(body.url);
    const station = {
      id: stationIdOf(url.href),
      name: body.name,
      url: url.href,
      homePage: '',
      isLocal: await core.internet.isLocal(url),
    };
    return { id: station.id, acknowledged: await core.people(({ stations }) => stations.save(station)) };
  },
};
