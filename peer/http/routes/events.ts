// Routes for live notifications of changes.
import type { eventRoutes } from '../../../lib/api/events.ts';
import { profileNamed } from '../../user-data/profile.ts';
import { isFromHere } from '../auth/origins.ts';
import type { Handlers } from '../route.ts';

export const eventHandlers: Handlers<typeof eventRoutes> = {
  'GET /api/events': ({ query: { device, type = 'computer', profile }, core, events, request, reply }) => {
    events.follow(reply);
    if (device === undefined) return;
    // A page that names itself is a device until its connection ends.
    const person = profile === undefined ? '' : profileNamed(profile).name;
    request.raw.once('close', core.house.devices.open({ id: device, type, person, isHere: isFromHere(request) }));
  },
};
