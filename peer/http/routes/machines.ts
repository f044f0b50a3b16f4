// The machines that can go on when the one that served a page has gone.
import { isLoopback } from '../../../discovery/address.ts';
import type { machineRoutes } from '../../../lib/api/machines.ts';
import { locateBrowser } from '../../transport/overlay.ts';
import { addressOf, hostnameOf, localAddressOf } from '../auth/origins.ts';
import { isHttps } from '../auth/proxy.ts';
import { urlOf } from '../listen.ts';
import type { Handlers } from '../route.ts';

export const machineHandlers: Handlers<typeof machineRoutes> = {
  'GET /api/computers': ({ core }) => core.computers(),

  'GET /api/machines': async ({ core, access, request }) => {
    // A page served over HTTPS may not call plain HTTP addresses, so failing over is left to the proxy.
    const secure = isHttps(request);
    const local = localAddressOf(request);
    const browser = locateBrowser({
      local,
      client: addressOf(request),
      host: hostnameOf(request.headers.host ?? '') ?? '',
    });
    const others = secure ? [] : (await core.session()).members.webAddresses(browser);
    const visitor = await access.visitorOf(request);
    const ownUrl = `${secure ? 'https' : 'http'}://${request.headers.host}`;
    return {
      machines: [
        // The address that the browser used works, also where a container's port is forwarded.
        { id: core.id, name: core.name, url: ownUrl, ...(browser.at === 'tunnel' && { tunnel: true }) },
        ...others.map(({ id, name, host, port, tunnel }) => {
          // Another peer on this machine may be known by an address that leads nowhere from elsewhere.
          return { id, name, url: urlOf({ host: isLoopback(host) ? local : host, port }), ...(tunnel && { tunnel }) };
        }),
      ],
      pass: 'login' in visitor ? visitor.login : null,
    };
  },
};
