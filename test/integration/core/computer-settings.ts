// Renaming a computer, switching its speaker and stopping it, while it is running.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { renderUnicodeCompact } from 'uqr';
import { Client } from '../../../bin/client.ts';
import { findProgram } from '../../../lib/programs.ts';
import { parseSoundCards } from '../../../peer/core/this-computer/sound-cards.ts';
import { PROGRAM, quickly } from '../../fixtures/command.ts';
import { computer } from '../../fixtures/computer.ts';
import { GROUP, home, networkOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { LOOPBACK_NAME } from '../../fixtures/loopback.ts';

t.test('a new name reaches the other computers and survives a restart', async (t) => {
  const attic = await computer(t, 'attic');
  const hall = await computer(t, 'hall');
  const knows = (wanted: string) =>
    until(
      `hall knows ${wanted}`,
      () => hall.peer.core.status(),
      ({ members }) => members.some(({ name, state }) => name === wanted && state === 'alive'),
    );
  await knows('attic');
  for (const name of ['  ', 'a\u0007b', 'x'.repeat(64)])
    await t.rejects(attic.peer.core.computer.change({ name }), { code: 'BAD_USAGE' });
  await attic.peer.core.computer.change({ name: ' Salón  de estar ' });
  await knows('Salón de estar');
  await attic.peer.stop();
  t.equal((await computer(t, '', attic, { name: undefined })).peer.core.name, 'Salón de estar');
});

t.test("sound cards are read from mpv's list", async (t) => {
  const help =
    "List of detected audio devices:\r\n  'auto' (Autoselect device)\r\n  'wasapi/{1}' (Anna's Speakers (USB))\r\n";
  t.same(parseSoundCards(help), [{ id: 'wasapi/{1}', name: "Anna's Speakers (USB)" }]);
});

t.test('a real process follows the speaker setting, and ends with stop', async (t) => {
  const { music, data } = await home(t);
  const where = [
    '--group',
    `${GROUP.host}:${GROUP.port}`,
    '--interface',
    LOOPBACK_NAME,
    '--http',
    '127.0.0.1:0',
    '--port',
    '0',
  ];
  const child = spawn(
    process.execPath,
    [PROGRAM, 'start', music, '--data', data, '--network', networkOf(t), ...where],
    { stdio: 'ignore', env: { ...process.env, SPOTIFY_PEER_CONTAINER: 'nas' } },
  );
  t.teardown(() => void child.kill('SIGKILL'));
  const exited = once(child, 'exit');
  await until('it runs', () => Client.local(data).catch(() => undefined), Boolean);
  const client = await Client.local(data);

  const command = 'docker exec -it nas spotify-peer';
  t.match(await (await fetch(`${client.url}/api/session`)).text(), `"${command}"`, 'a page learns how it is run');
  t.match((await client.api('GET /api/session')).command, `${command} --data `, 'and with a login, on which folder');
  t.match(await (await fetch(`${client.url}/api/folders`)).text(), `${command} login`, 'and errors say it too');

  const skip = (await findProgram('mpv')) === undefined && 'mpv is not installed';
  await t.test('the speaker comes and goes', { skip }, async (t) => {
    const speakers = (count: number) =>
      until(
        `${count} speakers`,
        () => client.api('GET /api/devices'),
        (devices) => JSON.stringify(devices).split('"speaker"').length - 1 === count,
      );
    t.match(await client.api('POST /api/computer', { body: { speaker: true } }), {
      speaker: true,
      mpv: { installed: true },
    });
    await speakers(1);
    await t.rejects(client.api('POST /api/computer', { body: { soundCard: 'alsa/unlisted' } }), { code: 'BAD_USAGE' });
    t.match(JSON.parse(await readFile(join(data, 'settings.json'), 'utf8')), { start: { speaker: true } });
    await client.api('POST /api/computer', { body: { speaker: false } });
    await speakers(0);
  });

  await t.test('login prints a second link for other devices', async (t) => {
    const { peer, run } = await computer(t, 'headless');
    t.capture(peer.core, 'lanUrls', () => [`http://localhost:${peer.httpPort}`]);
    const { stdout, stderr } = await run('login');
    const [named = '', numeric = ''] = stderr.match(/http:\S+/g) ?? [];
    t.match(named, /^http:\/\/sp-\w+\.local:/, "the computer's own name comes first");
    t.ok(stderr.includes(renderUnicodeCompact(named)), 'and is also a QR code');
    t.match(stdout, /^http\S+\n$/);
    t.match(numeric, /^http:\/\/localhost:/);
    for (const link of [/http\S+/.exec(stdout)?.[0] ?? '', numeric])
      t.equal((await fetch(link, { redirect: 'manual' })).status, 303);
  });

  const stale = await computer(t, 'stale');
  await stale.peer.stop();
  await writeFile(join(stale.data, 'running.json'), await readFile(join(data, 'running.json')));
  t.match(await stale.run('stop'), { code: 3 }, 'stop leaves the peer of another data folder alone');

  t.match(await quickly('stop', '--data', data), { code: 0, stdout: 'Stopped' });
  t.same(await exited, [0, null]);
  t.match(await quickly('stop', '--data', data), { code: 3, stderr: 'not running' });
});
