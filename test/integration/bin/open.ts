// `open` with the real program and stand-ins for the desktop.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { notLinux, serviceComputer } from '../../fixtures/service-computer.ts';
import { until } from '../../lab/until.ts';

const OPTIONS = { skip: notLinux };

t.test('opening twice at once starts one peer and opens a login link each time', OPTIONS, async (t) => {
  const { data, env, run, read, standIn, processes } = serviceComputer(t, { DISPLAY: ':99' });
  standIn('xdg-open', 'echo "$1" >>"$HOME/opened"');
  t.notMatch((await run('service', 'status')).stdout, 'spotify-peer.log', 'there is no log yet');
  const clicks = await Promise.all([run('open'), run('open')]);
  for (const { code, stderr } of clicks) t.same({ code, stderr }, { code: 0, stderr: '' });
  t.match(clicks.map(({ stdout }) => stdout).join(''), /running in the background\. To stop it, run: .* stop\n/);
  const links = clicks.map(({ stdout }) => /http:\S+/.exec(stdout)?.[0] ?? 'no link');
  await until(
    'the browser has both links',
    () => read('opened'),
    (text) => links.every((link) => text.includes(link)),
  );
  t.equal(new Set(links.map((link) => new URL(link).origin)).size, 1);
  await until('one peer and its supervisor remain', processes, ({ length }) => length === 2);
  await until(
    'the log is written',
    () => read(join(data, 'logs/spotify-peer.log')),
    (log) => log.includes('web app'),
  );

  t.match((await run('service', 'status')).stdout, join(data, 'logs/spotify-peer.log'));

  delete env.DISPLAY;
  const again = await run('open');
  t.match(again, { code: 0, stdout: /^To log in, open this link: http:/ }, 'without a desktop');
  t.notMatch(again.stdout, 'background', 'a peer that was already running may be in a terminal');
  // On a busy computer, the second click's peer may only get going once the first has stopped.
  await until(
    'nothing is left after stop',
    () => run('stop').then(processes),
    ({ length }) => length === 0,
  );
});

t.test('the reason for a failed start is printed and shown on the desktop', OPTIONS, async (t) => {
  const { data, run, read, standIn } = serviceComputer(t, { DISPLAY: ':99' });
  standIn('notify-send', 'echo "$3" >"$HOME/notified"');
  mkdirSync(data);
  writeFileSync(join(data, 'settings.json'), '{ broken');
  t.match(await run('open'), { code: 1, stderr: /^spotify-peer: couldn't start: .*settings\.json.*\n$/ });
  await until(
    'the notification appears',
    () => read('notified'),
    (text) => text.includes('settings.json'),
  );
});
