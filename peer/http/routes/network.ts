// Routes for closing, opening and joining networks.
import type { networkRoutes } from '../../../lib/api/network.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { Handlers } from '../route.ts';

export const networkHandlers: Handlers<typeof networkRoutes> = {
  'GET /api/network': ({ core }) => core.network.show(),

  'POST /api/network/close': ({ body: { newKey = false, passphrase }, core }) =>
    core.network.close({ newKey, passphrase }),

  'POST /api/network/open': ({ core }) => core.network.open(),

  'POST /api/network/back': ({ core }) => core.network.back(),

  'POST /api/network/join': ({ body: { code, bring = false }, core }) => {
    if (code === undefined && !bring) throw new PeerError('BAD_USAGE', 'a join code is required');
    return core.network.join(code, { bring });
  },

  'POST /api/network/trust': async ({ body, core }) => {
    await core.lans.decide('confirmed', body.interface);
    return core.network.show();
  },

  'POST /api/network/untrust': async ({ body, core }) => {
    await core.lans.decide('refused', body.interface);
    return core.network.show();
  },

  'POST /api/forget': async ({ body, core }) => {
    await core.forget(body.peer);
    return { ok: true };
  },
};
