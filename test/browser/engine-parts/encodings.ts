// The bytes of a song can be in another format than its JSON says, and the format can change in mid-song.
import { join } from 'node:path';
import type { Test } from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { writeNoise } from '../../fixtures/music/images.ts';
import type { EngineBrowser } from './browser.ts';
import type { ServedFile } from './server.ts';
import { songOf } from './sounds.ts';
import { withoutWaits } from './types.ts';

const PLAYED = ['loading', 'playing', 'idle', 'ended'];

export async function testEncodings(t: Test, browser: EngineBrowser): Promise<void> {
  const server = await browser.machine(t);
  const call = await browser.pageOf(t, [server]);
  const folder = t.testdir();
  const noise = (name: string, seconds: number, rate = 44_100): Promise<Buffer> =>
    writeNoise(join(folder, name), { samples: seconds * rate, rate });
  const wavpack = await noise('noise.wv', 2);
  server.songs.set('tone.wav', [{ bytes: wav({ seconds: 2 }), etag: 'tone' }]);
  for (const id of ['best.wv', 'second.wv']) server.songs.set(id, [{ bytes: wavpack, etag: id }]);

  await t.test('another version is played if the browser cannot decode the best one', async (t) => {
    const song = { ...songOf('best.wv', 2), codec: 'wavpack' };
    t.same(withoutWaits(await call('eventsOf', [{ ...song, versions: ['tone.wav'] }])), PLAYED);
    t.notOk(server.asked.some((path) => path.includes('best.wv')));
    const third = await call<string[]>('eventsOf', [{ ...song, versions: ['second.wv', 'tone.wav'] }]);
    t.same(withoutWaits(third).slice(-3), PLAYED.slice(1), 'or the one after that');
    t.ok((await call<string[]>('eventsOf', [{ ...song, versions: ['second.wv'] }])).includes('FORMAT'));
  });

  for (const rate of [44_100, 96_000]) {
    await t.test(`an MP3 takes over in mid-song from a FLAC at ${rate} Hz`, async (t) => {
      const seconds = 6;
      const bytes = await noise(`${rate}.flac`, seconds, rate);
      const flac: ServedFile = { bytes, etag: 'flac', bytesPerSecond: (bytes.length / seconds) * 3 };
      server.songs.set(`${rate}.flac`, [flac, { bytes: await noise(`${rate}.mp3`, seconds), etag: 'mp3' }]);
      const before = await call<number>('elementsPlayed');
      const events = call<string[]>('eventsOf', [songOf(`${rate}.flac`, seconds)]);
      await server.sent(bytes.length * 0.7);
      flac.isGone = true;
      await server.die();
      await server.start();
      t.same(
        (await events).filter((event) => !['waiting', 'playing'].includes(event)),
        ['loading', 'idle', 'ended'],
      );
      t.equal(server.songs.get(`${rate}.flac`)?.length, 1, 'the FLAC was refused');
      t.notOk((await call<number>('elementsPlayed')) > before, 'no audio element is needed');
    });
  }
}
