// Commands that meet a peer of an older release, as they do between an update and the restart.
import t from 'tap';
import { Client } from '../../../bin/client.ts';
import { quickly } from '../../fixtures/command.ts';
import { computer } from '../../fixtures/computer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { NINTH, TENTH, releasedMissing } from '../../fixtures/released.ts';

const RESTART = /an older version is still running on this computer; restart/;

t.test('commands ask to restart release 0.9, and stop it', { skip: releasedMissing() }, async (t) => {
  const { data } = await releasedComputer(t, NINTH, {});
  for (const command of ['status', 'likes', 'storage'])
    t.match(await quickly(command, '--data', data), { code: 1, stdout: /^$/, stderr: RESTART }, command);
  t.match(await quickly('stop', '--data', data), { code: 0, stdout: /^Stopped/ });
});

t.test('commands work with release 0.10', { skip: releasedMissing() }, async (t) => {
  const { data } = await releasedComputer(t, TENTH, {});
  t.match(await quickly('status', '--data', data), { code: 0, stdout: /^version +0\.10\.0/m });
});

t.test("a route or an option that a peer doesn't know is answered with the computer to update", async (t) => {
  const { peer, data } = await computer(t, 'attic');
  const found = { host: '127.0.0.1', httpPort: peer.httpPort, name: 'attic' };
  const local = await Client.local(data);
  const remote = await Client.any(t.testdir(), async () => [found]);

  for (const [client, message] of [
    [local, RESTART],
    [remote, /^attic runs an older version.*update spotify-peer there/],
  ] as const) {
    const expected = { code: 'UNSUPPORTED', message };
    await t.rejects(client.api('GET /api/later' as 'GET /api/songs'), expected);
    await t.rejects(client.api('GET /api/songs', { query: { later: true } as object }), expected);
    await t.rejects(client.song('0'.repeat(32)), { code: 'NOT_FOUND' }, 'a missing song needs no update');
  }
});
