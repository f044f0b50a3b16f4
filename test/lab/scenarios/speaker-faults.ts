// A renderer that disappears, hangs or sends broken XML gets a clear message, while another one plays on undisturbed.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import t, { type Test } from 'tap';
import { describe, jumpsOf, songsOf } from '../coded-album.ts';
import { meet } from '../network.ts';
import { command, programMissing } from '../peers.ts';
import { RENDERER_PORT, rendererMissing } from '../renderers.ts';
import { type Speaker, SpeakerHouse } from '../speaker-house.ts';
import { until } from '../until.ts';

const SONGS = [1, 2].map((number) => ({ number, seconds: 150 }));
const BROKEN_RENDERER = `
  require('node:http')
    .createServer((_, response) => response.setHeader('content-type', 'text/xml').end('<s:Envelope><s:Body><a <<&'))
    .listen(${RENDERER_PORT});`;

const missing = skip || programMissing() || rendererMissing('gmediarender');
t.test('a renderer that fails', { skip: missing }, async (t) => {
  const house = await SpeakerHouse.open({
    name: 'speaker-faults',
    kinds: ['gmediarender', 'gmediarender'],
    songs: SONGS,
  });
  t.teardown(() => house.close());
  const [faulty, healthy] = house.speakers as [Speaker, Speaker];
  const { renderer } = faulty;
  await Promise.all([faulty.play(1), healthy.play(1)]);
  const sinceMs = healthy.nowMs;
  const problem = async (): Promise<string> => (await faulty.device())?.problem ?? '';

  const isReported = async (t: Test, message: RegExp): Promise<void> => {
    const { value } = await until('the problem is reported', problem, (text) => message.test(text));
    t.pass(value);
    await faulty.queueBecomes('the queue no longer claims to be playing', ({ playing }) => !playing);
  };
  const recovers = async (t: Test): Promise<void> => {
    await faulty.play(2);
    await until('the message is gone', problem, (text) => text === '');
    t.pass('it plays again once it is back');
  };

  await t.test('because it hangs', async (t) => {
    process.kill(renderer.process.pid, 'SIGSTOP');
    await isReported(t, /respond|reach|not on the network/);
    process.kill(renderer.process.pid, 'SIGCONT');
    await recovers(t);
  });

  await t.test('because it is switched off', async (t) => {
    await renderer.process.kill('SIGKILL');
    await isReported(t, /respond|reach|not on the network/);
    await renderer.switchOn();
    await recovers(t);
  });

  await t.test('because it sends broken XML', async (t) => {
    await renderer.process.kill('SIGKILL');
    const mock = renderer.host.spawn(process.execPath, ['-e', BROKEN_RENDERER], { name: 'broken' });
    await isReported(t, /invalid response/);
    await mock.kill('SIGKILL');
    await renderer.switchOn();
    await recovers(t);
  });

  await t.test('disturbs nothing else', async (t) => {
    await healthy.renderer.stillPlays();
    const passages = healthy.renderer.transcript.passages(sinceMs);
    t.comment(describe(passages));
    t.same(jumpsOf(passages), [], 'the other speaker played on');
    t.equal(songsOf(passages)[0], 1);
    t.notOk((await healthy.device())?.problem, 'and has no message');
    await meet(house.peers);
    t.notOk(
      house.peers.some(({ process }) => process.ended),
      'all computers are still running',
    );
  });

  await t.test('and on a LAN that is no longer trusted, speakers stop and are not listed', async (t) => {
    for (const peer of house.peers) t.equal((await command(peer, ['house', 'untrust'])).code, 0);
    await healthy.queueBecomes('the music has stopped', ({ playing }) => !playing);
    const listed = (): Promise<unknown[]> => Promise.all([faulty.device(), healthy.device()]);
    await until('none is listed', listed, (devices) => !devices.some(Boolean));
  });
});
