// Routes for the demo's power switch. A peer only passes these on, and can't stop another computer itself.
import type { demoRoutes } from '../../../lib/api/demo.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { Handlers } from '../route.ts';

export const demoHandlers: Handlers<typeof demoRoutes> = {
  'GET /api/demo': ({ core }) => core.demo?.list() ?? { computers: [] },

  'POST /api/demo/power': ({ core, body }) => {
    if (!core.demo) throw new PeerError('NOT_FOUND', 'computers can only be switched on and off in the demo');
    return core.demo.setPower(body.computer, body.isOn);
  },
};
