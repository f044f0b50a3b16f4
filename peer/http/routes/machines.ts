// Routes that list the house's computers, and the addresses that a page can fail over to when the computer that served
// it goes offline.
import type { FastifyRequest } from 'fastify';
import { isLoopback } from '../../../discovery/address.ts';
import type { machineRoutes } from '../../../lib/api/machines.ts';
import { type Browser, locateBrowser } from '../../transport/overlay.ts';
import { addressOf, hostnameOf, localAddressOf } from '../auth/origins.ts';
import { isHttps } from '../auth/proxy.ts';
import type { Caller } from '../auth/viewers.ts';
import { urlOf } from '../listen.ts';
import type { Handlers } from '../route.ts';

const browserOf = (request: FastifyRequest): Browser =>
  locateBrowser({
    local: localAddressOf(request),
    client: addressOf(request),
    host: hostnameOf(request.headers.host ?? '') ?? '',
  });

/** A page served over HTTPS may not call plain HTTP addresses, so failing over is left to the proxy. */
export const failoverAddresses = async ({ core, request }: Pick<Caller, 'core' | 'request'>) =>
  isHttps(request) ? [] : (await core.session()).members.webAddresses(browserOf(request));

/** The other computers, at the addresses by which this request's browser reaches them. */
export async function otherMachines(caller: Pick<Caller, 'core' | 'request'>) {
  const local = localAddressOf(caller.request);
  return (await failoverAddresses(caller)).map(({ id, name, host, port, tunnel }) => {
    // Another peer on this machine may be known by an address that leads nowhere from elsewhere.
    return { id, name, url: urlOf({ host: isLoopback(host) ? local : host, port }), ...(tunnel && { tunnel }) };
  });
}

export const machineHandlers: Handlers<typeof machineRoutes> = {
  'GET /api/computers': ({ core }) => core.computers(),

  'GET /api/machines': async ({ core, access, request }) => {
    const browser = browserOf(request);
    const others = await otherMachines({ core, request });
    const visitor = await access.visitorOf(request);
    const ownUrl = `${isHttps(request) ? 'https' : 'http'}://${request.headers.host}`;
    return {
      machines: [
        // The address that the browser used works, also where a container's port is forwarded.
        { id: core.id, name: core.name, url: ownUrl, ...(browser.at === 'tunnel' && { tunnel: true }) },
        ...others,
      ],
      pass: 'login' in visitor ? visitor.login : null,
    };
  },
};
