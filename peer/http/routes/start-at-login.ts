// Routes for the "Start at login" switch.
import type { startAtLoginRoutes } from '../../../lib/api/start-at-login.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { Handlers } from '../route.ts';

export const startAtLoginHandlers: Handlers<typeof startAtLoginRoutes> = {
  'GET /api/start-at-login': ({ core }) => core.startAtLogin?.get() ?? { state: 'unavailable' },

  'POST /api/start-at-login': ({ core, body }) => {
    if (!core.startAtLogin) throw new PeerError('UNSUPPORTED', "a container or a demo can't start at login");
    return core.startAtLogin.set(body.isOn);
  },
};
