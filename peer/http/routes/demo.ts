// Routes that crash and restart the demo's computers. A peer only passes these on, and can't stop another computer itself.
import type { demoRoutes } from '../../../lib/api/demo.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { Handlers } from '../route.ts';

export const demoHandlers: Handlers<typeof demoRoutes> = {
  'GET /api/demo': ({ core }) => core.demo?.list() ?? { computers: [] },

  'POST /api/demo/power': ({ core, body }) => {
    if (!core.demo) throw new PeerError('NOT_FOUND', 'computers can only be crashed and restarted in the demo');
    return core.demo.setRunning(body.computer, body.isOn);
  },
};
