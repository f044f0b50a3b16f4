// Routes for the settings and diagnostics of this computer.
import type { AccessJson, computerRoutes } from '../../../lib/api/computer.ts';
import { expandHome } from '../../../lib/system/home-path.ts';
import type { Core } from '../../core/core.ts';
import { reportOf } from '../../doctor/report.ts';
import type { Handlers } from '../route.ts';

async function accessOf(core: Core): Promise<AccessJson> {
  const { neighbours, checkAccess } = await core.session();
  const { interfaces } = neighbours;
  return checkAccess({ interfaces, folders: core.folders.paths.map((path) => expandHome(path)) });
}

export const computerHandlers: Handlers<typeof computerRoutes> = {
  'GET /api/folders': ({ core }) => core.folders.list(),

  'POST /api/folders/browse': ({ core, body }) => core.folders.browse(body.path),

  'POST /api/folders/add': ({ core, body }) => core.folders.add(body.path),

  'POST /api/folders/remove': ({ core, body }) => core.folders.remove(body.path),

  'POST /api/folders/show': async ({ core, body }) => {
    await core.marks.setShown(body.path, body.isShown);
    return core.folders.list();
  },

  'POST /api/folders/library': async ({ core, body }) => {
    await core.marks.setLibrary(body.path, body.name, { ask: body.ask });
    return core.folders.list();
  },

  'POST /api/folders/rescan': async ({ core }) => {
    await core.folders.rescan();
    await core.hooks.afterRescan();
    return { ok: true };
  },

  'GET /api/folders/lost': ({ core }) => core.folders.lost(),

  'POST /api/folders/trash-lost': ({ core, body }) => core.folders.trashLost(body.path),

  'GET /api/computer': ({ core }) => core.computer.describe(),

  'POST /api/computer': ({ core, body }) => core.computer.change(body),

  'GET /api/addresses': ({ core }) => core.lanUrls().map((url) => ({ url, isWindows: process.platform === 'win32' })),

  'POST /api/diagnostics/access': ({ core }) => accessOf(core),

  'POST /api/diagnostics/network': async ({ core, version }) => {
    const { reachability, checkNetwork } = await core.session();
    await reachability.refresh();
    const status = await core.status();
    const result = await checkNetwork(status);
    const running = {
      status: async () => status,
      computer: () => core.computer.describe(),
      access: () => accessOf(core),
      speakers: async () => core.speakerExchanges(),
    };
    const computers = result.mesh.map(({ id, name, answers }) => ({ id, name, answers }));
    return { findings: result.findings, computers, report: await reportOf({ ...result, version, running, status }) };
  },

  'GET /api/diagnostics/speakers': ({ core }) => core.speakerExchanges(),

  'POST /api/stop': ({ core, reply }) => {
    reply.raw.once('close', core.requestStop);
    return { ok: true };
  },
};
