// Routes for what the connected backups could bring back.
import type { restoreOfferRoutes } from '../../../lib/api/restore-offers.ts';
import type { Handlers } from '../route.ts';

export const restoreOfferHandlers: Handlers<typeof restoreOfferRoutes> = {
  'GET /api/restore/disks': ({ query, core }) => core.restoreOffers.list(query.from),

  'POST /api/restore/disks/dismiss': ({ body, core }) => core.restoreOffers.dismiss(body.from),
};
