// Routes for the house's internet radio stations, and for their audio and current titles.
import type { stationRelayRoutes } from '../../../lib/api/station-relay.ts';
import type { stationRoutes } from '../../../lib/api/stations.ts';
import { queuesFor } from '../../http/auth/device-access.ts';
import { isOwner, viewerOf } from '../../http/auth/viewers.ts';
import type { Handlers } from '../../http/route.ts';
import { sendStation } from '../../http/station-audio.ts';
import type { HouseQueue } from '../../playback/remote.ts';
import { searchDirectory } from './directory.ts';
import { addStation, editStation, importStations } from './manage.ts';
import type { StationRelay } from './relay.ts';

export const stationHandlers: Handlers<typeof stationRoutes> = {
  'GET /api/stations': ({ core }) =>
    core.people(({ stations }) => stations.all().map(({ id, name, url, homePage }) => ({ id, name, url, homePage }))),
  'POST /api/stations': async (call) =>
    addStation(call.core, call.body, { mayBeLocal: !call.body.publicOnly && (await isOwner(call)) }),
  'POST /api/stations/:id/edit': async (call) =>
    editStation(call.core, { ...call.body, id: call.params.id }, { mayBeLocal: await isOwner(call) }),
  'POST /api/stations/:id/remove': async ({ core, params }) => ({
    acknowledged: await core.people(({ stations }) => stations.remove(params.id)),
  }),
  'POST /api/stations/import': ({ core, body }) => importStations(core, Buffer.from(body.content, 'base64')),
  'POST /api/stations/search': ({ core, body }) => searchDirectory(core.internet, body.words),
};

export const stationRelayHandlers = (relay: StationRelay): Handlers<typeof stationRelayRoutes> => ({
  'GET /api/stations/:id/audio': (call) => sendStation(call, call.params.id),

  'GET /api/stations/:id/now': async (call) => {
    const { core, params } = call;
    const playsIt = ({ queue, place }: HouseQueue): boolean => place.playing && queue.songs[place.index] === params.id;
    const all = await core.remote.queues();
    const visible = await queuesFor(core, await viewerOf(call));
    // A title would reveal which station someone is listening to in private.
    if (all.some(playsIt) && !visible.some(playsIt)) return { title: null, problem: null };
    return relay.statusOf(params.id);
  },
});
