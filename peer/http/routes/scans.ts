// Routes for the scans that leave the library incomplete.
import type { scanRoutes } from '../../../lib/api/scans.ts';
import type { Handlers } from '../route.ts';

export const scanHandlers: Handlers<typeof scanRoutes> = {
  'GET /api/scans': async ({ core }) => ({ scans: await core.scans.list() }),

  'POST /api/scans/first': async ({ body: { q, wholeAlbum }, core }) => {
    await core.scans.requestAndWait(q.trim(), { wholeAlbum });
    return { ok: true };
  },
};
