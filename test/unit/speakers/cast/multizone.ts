// Recognising stereo pairs and temporary groups, against a stand-in for a Cast device's setup API.
import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import t from 'tap';
import { isStandalone } from '../../../../peer/speakers/cast/multizone.ts';
import { CERTIFICATE, KEY } from '../../../fixtures/cast/certificate.ts';

const SPEAKER = {
  id: 'cast:a1',
  name: 'Left',
  model: 'Nest Mini',
  host: '127.0.0.1',
  localHost: '127.0.0.1',
  port: 8009,
};
const GROUP = { ...SPEAKER, id: 'cast:b2', model: 'Google Cast Group' };
const PAIR = { uuid: 'B-2', multichannel_group: true, cast_port: 32_100, elected_leader: 'self' };
const CASES = [
  ['a speaker without groups', SPEAKER, { groups: [] }, true],
  ['a member of an ordinary group', SPEAKER, { groups: [{ ...PAIR, multichannel_group: false }] }, true],
  ['a member of a temporary group', SPEAKER, { dynamic_groups: [{ uuid: 'B-2' }] }, true],
  ['a temporary group', GROUP, { dynamic_groups: [{ uuid: 'B-2' }] }, false],
  ['a stereo pair', { ...GROUP, model: 'Nest Mini' }, { groups: [PAIR] }, true],
  ['a group that half of a pair leads', { ...GROUP, id: 'cast:c3' }, { groups: [PAIR] }, true],
  ['the leading half', SPEAKER, { groups: [PAIR] }, false],
  ['the other half', SPEAKER, { groups: [{ uuid: 'B-2', multichannel_group: true, leader: 'C-3' }] }, false],
  ['a leader without a port', SPEAKER, { groups: [{ uuid: 'B-2', multichannel_group: true, leader: 'self' }] }, true],
  ['a device with fields of other types', SPEAKER, { groups: [null, 7], dynamic_groups: 'none' }, true],
] as const;

t.test('only temporary groups and halves of stereo pairs are no speakers of their own', async (t) => {
  let body = '';
  const server = createServer({ key: KEY, cert: CERTIFICATE }, ({ url }, response) =>
    response.end(url === '/setup/eureka_info?params=multizone' ? body : ''),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => server.close());
  const { port } = server.address() as AddressInfo;
  for (const [title, device, multizone, expected] of CASES) {
    body = JSON.stringify({ multizone });
    t.equal(await isStandalone(device, port), expected, title);
  }
  const oversized = JSON.stringify({ multizone: {}, padding: ' '.repeat(300_000) });
  for (body of ['', 'null', '{}', '<html>', oversized]) t.equal(await isStandalone(SPEAKER, port), undefined);
  server.removeAllListeners('request').on('request', (_, response) => response.destroy());
  t.equal(await isStandalone(SPEAKER, port), undefined);
});
