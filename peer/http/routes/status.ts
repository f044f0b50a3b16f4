// Routes for the state of a peer: health, metrics, members and roles.
import type { statusRoutes } from '../../../lib/api/status.ts';
import { withoutFolderNames } from '../../copies/holders/unreadable-json.ts';
import { withoutLeftOut } from '../../core/trash-status.ts';
import { metricsOf } from '../metrics.ts';
import { openapiOf } from '../openapi.ts';
import type { Handlers } from '../route.ts';

export const statusHandlers: Handlers<typeof statusRoutes> = {
  'GET /healthz': ({ reply }) => reply.type('text/plain; charset=utf-8').send('ok\n'),

  'GET /metrics': async ({ core, version, reply }) => {
    const { text, type } = await metricsOf({
      status: await core.status({ copies: false }),
      stats: core.stats,
      version,
    });
    return reply.type(type).send(text);
  },

  'GET /api/status': async ({ core, scope, access, request }) => {
    await (await core.session()).reachability.refresh();
    const mayReplace = await core.replacement.subject();
    const status = { ...(await core.status()), ...(mayReplace && { mayReplace }) };
    if (await access.managesComputer(request)) return status;

    const { copies, trash, verification } = status;
    return {
      ...status,
      ...(copies && { copies: withoutFolderNames(copies) }),
      ...(trash && { trash: withoutLeftOut(trash) }),
      ...(verification && scope.limit && { verification: { ...verification, damagedSongs: [] } }),
    };
  },

  'GET /api/roles': ({ core }) => core.roles(),

  'GET /api/work': async ({ core }) => ({ busy: await core.backgroundWork() }),

  'GET /api/files': ({ core }) => core.files(),
  'GET /api/files/other': ({ core }) => core.otherFiles(),

  'GET /api/openapi.json': ({ version }) => openapiOf(version),
};
