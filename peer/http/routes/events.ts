// Routes for live notifications of changes.
import type { eventRoutes } from '../../../lib/api/events.ts';
import { isSomeoneElses } from '../auth/device-access.ts';
import { isLocalRequest } from '../auth/origins.ts';
import { identityOfVisitor } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { describeSession } from './session.ts';

export const eventHandlers: Handlers<typeof eventRoutes> = {
  'GET /api/events': async ({
    query: { device, type = 'computer', profile },
    core,
    access,
    outsiders,
    events,
    request,
    reply,
  }) => {
    const visitor = await access.visitorOf(request);
    const account = visitor.kind === 'person' ? visitor.account : undefined;
    const name = account?.name ?? profile;
    const person =
      name === undefined ? '' : await core.people(({ profiles }) => profiles.permanentName(profiles.named(name).name));

    // Claiming another device's id would let a person control it, or read the queue that is playing on it.
    const isTaken =
      device !== undefined && account !== undefined && (await isSomeoneElses(core, device, account.profile));

    if (request.raw.socket.destroyed) return;
    // A page that names itself is a device until its connection ends. It needs no event about its own arrival.
    if (device !== undefined && !isTaken)
      request.raw.once('close', core.house.devices.open({ id: device, type, person, isHere: isLocalRequest(request) }));
    events.follow(reply, identityOfVisitor(visitor));

    // The page has read its session before it could hear of a change. Other clients ignore a field that they don't know.
    const session = await describeSession({ core, access, outsiders, request }).catch(() => null);
    if (!reply.raw.writableEnded) reply.raw.write(`session: ${JSON.stringify(session)}\n\n`);
  },
};
