// Routes for copies of songs, pinned songs and machines that leave.
import type { copyRoutes } from '../../../lib/api/copies.ts';
import type { Handlers } from '../route.ts';

export const copyHandlers: Handlers<typeof copyRoutes> = {
  'GET /api/safe': async ({ query, core }) => (await core.session()).copies.safe(query.peer),

  'GET /api/pins': async ({ core }) => (await core.session()).copies.pins(),

  'POST /api/pins': async ({ body, core }) => (await core.session()).copies.pin(body.song, body.pinned),

  'GET /api/leave': async ({ core }) => (await core.session()).copies.leaving(),

  'POST /api/leave': async ({ body, core }) => (await core.session()).copies.setLeaving(body.leaving),

  'POST /api/network/set': async ({ body, core }) => (await core.session()).copies.setCopies(body.copies),
};
