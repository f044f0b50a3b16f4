import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import t from 'tap';
import { outputOf, spawn, startLauncher } from '../../../lib/launcher/spawn.ts';

const LINUX = { skip: process.platform !== 'linux' && 'needs Linux' };
const parentOfPrograms = async () => Number(await outputOf('sh', ['-c', 'echo $PPID'], 60_000));

async function tryPrograms() {
  const song = randomBytes(3_000_000);
  const cat = spawn('sh', ['-c', 'cat; echo done >&2; exit 3'], { stdio: ['pipe', 'pipe', 'pipe'] });
  cat.stdin.end(song);
  const [played, ...seen]: unknown[] = await Promise.all([buffer(cat.stdout), text(cat.stderr), once(cat, 'close')]);
  seen.push(song.equals(played as Buffer));

  const player = spawn('sh', ['-c', 'cat <&3 >&3'], { stdio: ['ignore', 'pipe', 'ignore', 'pipe'] });
  const socket = player.stdio[3] as Duplex;
  socket.write('play');
  seen.push(String(await once(socket, 'data')));
  socket.destroy();
  seen.push(await once(player, 'close'));

  const echo = "process.on('message', (message) => process.send(message))";
  const helper = spawn(process.execPath, ['-e', echo], {
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
    serialization: 'advanced',
  });
  helper.send(new Map([[1, Float32Array.of(2)]]));
  seen.push((await once(helper, 'message'))[0]);
  helper.kill('SIGKILL');
  seen.push(await once(helper, 'close'));
  seen.push(await outputOf('sleep', ['600'], 1).catch(() => 'too long'));
  return [...seen, await outputOf('no-such-program', [], 60_000).catch(({ code }) => code)];
}

t.test('programs behave the same through the launcher, and start directly if it dies', LINUX, async (t) => {
  const keepRunning = setInterval(() => {}, 1_000);
  t.teardown(() => clearInterval(keepRunning));
  const expected = await tryPrograms();
  startLauncher();
  const launcher = await parentOfPrograms();
  if (!t.not(launcher, process.pid)) return;
  t.strictSame(await tryPrograms(), expected);

  const waiting = spawn('cat', [], { stdio: ['pipe', 'pipe', 'ignore'] });
  await once(waiting, 'spawn');
  process.kill(launcher, 'SIGKILL');
  await t.rejects(once(waiting, 'close'), { code: 'EPIPE' });
  t.equal(await text(waiting.stdout), '');
  t.equal(await parentOfPrograms(), process.pid);
});
