// In userspace mode, Tailscale has no interface, and relays other devices' requests from loopback.
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import { ownAddresses } from '../../../discovery/interfaces.ts';
import { isTailscaleAddress } from '../../../peer/transport/overlay.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const NAME = 'nas.tail1.ts.net';
const ADDRESS = '100.64.0.7';
const OPTIONS = { skip: ownAddresses().some(isTailscaleAddress) && "has an address in Tailscale's range" };

async function start(t: Test, advertised: string) {
  const folders = await home(t);
  await settledPeer(t, folders, { advertise: [{ host: advertised, port: 17_784 }] });
  const client = await Client.local(folders.data);
  const ask = (host: string, path = '/api/status', headers = {}): Promise<string> =>
    new Promise((resolve, reject) => {
      get(client.url + path, { headers: { host: `${host}:7700`, ...headers } }, (response) =>
        resolve(text(response).then((body) => `${response.statusCode} ${body}`)),
      ).on('error', reject);
    });
  return { client, ask };
}

t.test('an open network refuses relayed devices, and a private one asks them to log in', OPTIONS, async (t) => {
  const { client, ask } = await start(t, NAME);
  for (const host of [ADDRESS, NAME, 'NAS.tail1.ts.net.', '[fd7a:115c:a1e0::7]'])
    t.match(await ask(host), /^403 .*over a VPN/, host);
  t.match(await ask(NAME, '/api/status', { 'x-forwarded-for': '100.64.0.9' }), /^403 /, 'tailscale serve');
  t.match(await ask(ADDRESS, '/rest/ping'), /over a VPN/, 'music apps');
  t.match(await ask('other.tail1.ts.net'), /^403 .*unknown host name/);
  for (const host of ['localhost', '127.0.0.1', '192.168.1.7']) t.match(await ask(host), /^200 /, host);

  await client.api('POST /api/network/close', { body: {} });
  for (const host of [ADDRESS, NAME]) t.match(await ask(host), /private: log in/, host);
});

t.test('advertising the address trusts the tunnel, as it does with an interface', OPTIONS, async (t) => {
  const { ask } = await start(t, ADDRESS);
  t.match(await ask(ADDRESS), /^200 /);
});
