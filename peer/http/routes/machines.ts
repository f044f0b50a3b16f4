// The machines that can go on when the one that served a page has gone.
import { isLoopback } from '../../../discovery/address.ts';
import type { machineRoutes } from '../../../lib/api/machines.ts';
import { isHttps } from '../auth/proxy.ts';
import { urlOf } from '../listen.ts';
import type { Handlers } from '../route.ts';

export const machineHandlers: Handlers<typeof machineRoutes> = {
  'GET /api/computers': ({ core }) => core.computers(),

  'GET /api/machines': async ({ core, access, request }) => {
    // A page served over HTTPS may not call plain HTTP addresses, so failing over is left to the proxy.
    const secure = isHttps(request);
    const others = secure ? [] : (await core.session()).webMachines();
    const visitor = await access.visitorOf(request);
    // Another peer on this machine may be known by an address that leads nowhere from elsewhere.
    const here = (request.socket.localAddress ?? '').replace(/^::ffff:/, '');
    return {
      machines: [
        // The address that the browser used works, also where a container's port is forwarded.
        { id: core.id, name: core.name, url: `${secure ? 'https' : 'http'}://${request.headers.host}` },
        ...others.map(({ id, name, host, port }) => {
          return { id, name, url: urlOf({ host: isLoopback(host) ? here : host, port }) };
        }),
      ],
      pass: 'login' in visitor ? visitor.login : null,
    };
  },
};
