// The machines that can go on when the one that served a page has gone.
import type { Route, RouteContext } from './index.ts';
import { isLoopback } from '../../../discovery/address.ts';
import { urlOf } from '../listen.ts';
import { MachinesSchema } from '../schemas.ts';

export const machineRoutes = ({ peer, access }: Pick<RouteContext, 'access' | 'peer'>): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/machines',
    summary: 'List the machines that can answer in place of this one, which is the first',
    audience: 'party',
    answer: MachinesSchema,
    handle: async (_checked, request) => {
      const others = await peer.machines.others();
      const visitor = await access.visitorOf(request);
      // Another peer on this machine may be known by an address that leads nowhere from elsewhere.
      const here = (request.socket.localAddress ?? '').replace(/^::ffff:/, '');
      return {
        machines: [
          // The address that the browser used works, also where a container's port is forwarded.
          { id: peer.id, name: peer.name, url: `http://${request.headers.host}` },
          ...others.map(({ id, name, host, port }) => {
            return { id, name, url: urlOf({ host: isLoopback(host) ? here : host, port }) };
          }),
        ],
        pass: 'login' in visitor ? visitor.login : null,
      };
    },
  },
];
