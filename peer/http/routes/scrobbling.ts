// Routes for scrobbling. People see and change only their own connections.
import type { scrobblingRoutes } from '../../../lib/api/scrobbling.ts';
import { type Caller, isOwner, ownProfile } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { written } from '../shared.ts';

/** Anyone can use any profile on an open network, so a profile's name is not enough there. */
async function requireLogin({ access, core, request }: Caller): Promise<void> {
  if (core.open) await access.check(request, { audience: 'machine', open: true });
}

export const scrobblingHandlers: Handlers<typeof scrobblingRoutes> = {
  'GET /api/scrobbling': async (call) =>
    call.core.scrobbling.statusOf(await ownProfile(call, call.query.profile, 'connections')),
  'POST /api/scrobbling/connect': async (call) => {
    await requireLogin(call);
    const { core, who, body } = call;
    return { approveUrl: await core.scrobbling.connect(who, body.service, body, await isOwner(call)) };
  },
  'POST /api/scrobbling/finish': async (call) => {
    await requireLogin(call);
    return { connected: await call.core.scrobbling.finish(call.who) };
  },
  'POST /api/scrobbling/disconnect': async (call) => {
    await requireLogin(call);
    return written(call.core.scrobbling.disconnect(call.who.profile, call.body.service));
  },
};
