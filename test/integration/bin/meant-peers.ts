// Machines that a command talks to, and those that people name.
import t from 'tap';
import { Client } from '../../../bin/client.ts';
import { isMeant } from '../../../lib/typed-names.ts';
import type { MemberJson } from '../../../lib/api/status.ts';
import { quickly } from '../../fixtures/command.ts';
import { STATUS } from '../../fixtures/parts/example-json.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { replace } from '../../fixtures/replace.ts';

const { peer: kitchen, core, data } = await startLonePeer(t, { songs: [] });

t.test('without a peer here a command says which other one it asks', async (t) => {
  const said = t.capture(process.stderr, 'write', () => true);
  const h3 = { host: '127.0.0.1', httpPort: kitchen.httpPort, name: 'h3' };
  const client = await Client.any('/nowhere', async () => [{ ...h3, httpPort: 1 }, h3]);
  t.equal((await client.status()).peer.name, 'kitchen');
  t.same(
    said().map(({ args }) => args[0]),
    ['spotify-peer is not running on this computer. Using h3 instead.\n'],
  );
});

t.test('of two machines with one name forget takes the one that is gone', async (t) => {
  const studio = STATUS.members[0] as MemberJson;
  const gone = 'abcd1234'.repeat(4);
  const members: MemberJson[] = [...STATUS.members, { ...studio, id: gone, state: 'dead' }];
  const forgotten: string[] = [];
  replace(t, core, 'status', async () => ({ ...STATUS, members }));
  replace(t, core, 'computers', async () =>
    members.map(({ id, name, state }) => ({ id, name, online: state === 'alive', forgotten: false, files: 1 })),
  );
  replace(t, core, 'forget', async (id) => void forgotten.push(id));
  t.match(await quickly('forget', 'studio', '--data', data), {
    code: 0,
    stdout: /^Removed any songs that only studio had/,
  });
  t.same(forgotten, [gone]);
  const other = 'beef5678'.repeat(4);
  members.push({ ...studio, id: other, state: 'left' });
  const both = await quickly('forget', 'studio', '--data', data);
  t.match(both, {
    code: 2,
    stderr:
      /more than one computer is named 'studio'; use an ID instead: abcd1234 \(studio, offline\), beef5678 \(studio, offline\)\n$/,
  });
  const shown = (await quickly('status', '--data', data)).stdout;
  t.match(shown, /studio +left .* beef5678$/m, 'status shows the ids');
  t.match(await quickly('forget', 'beef5678', '--data', data), { code: 0 });
  t.equal(forgotten.at(-1), other);
  t.match(
    await quickly('forget', "Nora's", 'laptop', '--data', data),
    { code: 0 },
    'a name of two words needs no quotes',
  );
});

t.test('a name is typed in any case, and a long one as far as status shows it', async (t) => {
  const peer = { id: 'abcd', name: 'Living room', state: 'alive' } as const;
  for (const asked of ['living ROOM', 'Living r…', 'ABCD']) t.ok(isMeant(peer, asked), asked);
  for (const asked of ['living', '…', 'abc', '']) t.notOk(isMeant(peer, asked), asked);
});
