// The web app's audio engine in a real browser: how it decodes songs, and what it does when they cannot be played.
// test/audio/web-engine.ts judges how it sounds.
import t from 'tap';
import { wav } from '../fixtures/audio.ts';
import { TESTS_AT_ONCE } from '../fixtures/concurrency.ts';
import { effort, seed } from '../fixtures/effort.ts';
import { EngineBrowser, withChromium } from './engine-parts/browser.ts';
import { testElementFailover } from './engine-parts/dying-machines.ts';
import { testEncodings } from './engine-parts/encodings.ts';
import { testKilledFlacOwner } from './engine-parts/killed-peers.ts';
import { encode, songOf, withFfmpeg } from './engine-parts/sounds.ts';
import {
  type Controlled,
  type Damaged,
  type FadeIns,
  isSame,
  type Joins,
  type SliceDifference,
  withoutWaits,
} from './engine-parts/types.ts';

t.test('the audio engine', withChromium, async (t) => {
  const browser = await EngineBrowser.open(t);
  const server = await browser.machine(t);
  const call = await browser.pageOf(t, [server]);
  const seconds = 4;

  await t.test('slices decode to exactly the samples of the whole song', withFfmpeg, async (t) => {
    const source = `anoisesrc=duration=${seconds}:color=pink:sample_rate=44100:amplitude=0.5:seed=7`;
    for (const [suffix, bytes] of await encode({ source, folder: t.testdir() })) {
      const song = songOf(`noise.${suffix}`, seconds);
      server.songs.set(song.id, [{ bytes, etag: suffix }]);
      for (const from of [0, 2.3]) {
        const found = await call<SliceDifference>('compareSlices', song, from);
        t.ok(isSame(found) && found.missing === 0, `${suffix} from ${from} s: ${JSON.stringify(found)}`);
      }
    }
  });

  await t.test('damaged and cut-off files come to an end', withFfmpeg, async (t) => {
    t.comment(`SEED=${seed}`);
    for (const id of server.songs.keys()) {
      const options = { rounds: effort({ short: 10, long: 500 }), seed };
      const { refused, slices } = await call<Damaged>('cutDamaged', songOf(id, seconds), options);
      t.ok(slices > 0, `${id}: ${refused} refused, ${slices} slices`);
    }
  });

  await t.test('a start in mid-song fades in without a click, at whichever sample it falls', async (t) => {
    for (const sampleRate of [44_100, 48_000]) {
      const found = await call<FadeIns>('renderFadeIns', sampleRate, 300);
      t.same(found, { played: 300, clicks: 0 }, `at ${sampleRate} Hz`);
    }
  });

  for (const sampleRate of [44_100, 48_000]) {
    await t.test(`slices join exactly at ${sampleRate} Hz, at any speed`, async (t) => {
      for (const behindSeconds of [0, 0.01, -0.01]) {
        const { shortenedBy, ...faults } = await call<Joins>('renderJoins', sampleRate, { behindSeconds });
        t.same(faults, { doubled: 0, silent: 0 }, `${behindSeconds} s behind`);
        t.equal(shortenedBy, Math.round(behindSeconds * sampleRate));
      }
    });

    await t.test(`a slice that starts late never overlaps the next at ${sampleRate} Hz`, async (t) => {
      for (const options of [{ lateSeconds: 0.086 }, { lateSeconds: 0.3 }, { lateSeconds: 0.086, isDropped: true }]) {
        const { shortenedBy, ...faults } = await call<Joins>('renderJoins', sampleRate, options);
        t.same(faults, { doubled: 0, silent: 0 }, JSON.stringify(options));
        t.ok(shortenedBy > 0 && shortenedBy < sampleRate / 2, `${shortenedBy} samples are left out`);
      }
    });
  }

  await t.test('a song moves on, whatever a browser says of its loudspeakers', async (t) => {
    const MAC =
      'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.3 Safari/605.1.15';
    const LINUX = 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0';
    const isHeardAt = async (
      wanted: number,
      told: { readonly userAgent: string; readonly inMs: number },
    ): Promise<void> => {
      const found = await call<number>('heardTimeIn', told);
      t.ok(Math.abs(found - wanted) < 0.02, `${found} s, and not ${wanted} s`);
    };
    await isHeardAt(2.93, { userAgent: 'Chrome', inMs: -30 });
    // Safari adds the time of the context once more.
    await isHeardAt(2.96, { userAgent: MAC, inMs: 2_900 });
    // Firefox on Linux is not asked, since it may never answer.
    await isHeardAt(3, { userAgent: LINUX, inMs: -30 });
  });

  // Sound takes its time, so these overlap.
  await t.test('playback', { jobs: TESTS_AT_ONCE }, async (t) => {
    void t.test('an audio element goes on from another machine, with a gap', (t) => testElementFailover(t, browser));

    void t.test("an MP3 takes over when the FLAC's peer is killed", withFfmpeg, (t) => testKilledFlacOwner(t, browser));

    void t.test('of songs with several encodings', withFfmpeg, (t) => testEncodings(t, browser));

    void t.test(
      'a paused song stands still, also when somebody seeks, and its next song may change late',
      async (t) => {
        server.songs.set('now.wav', [{ bytes: wav({ seconds: 4 }), etag: 'now' }]);
        for (const id of ['dropped.wav', 'then.wav']) server.songs.set(id, [{ bytes: wav({ seconds: 2 }), etag: id }]);
        const nexts = [songOf('dropped.wav', 2), songOf('then.wav', 2)];
        const page = await browser.pageOf(t, [server]);
        const controlled = await page<Controlled>('control', songOf('now.wav', 4), nexts);
        t.same(controlled, { moved: 0, soughtTo: 3.5, movedAfterSeek: 0, followed: 'then.wav' });
      },
    );

    void t.test('a press soon after the page has opened counts, also when the sound starts slowly', async (t) => {
      server.songs.set('soon.wav', [{ bytes: wav({ seconds: 5 }), etag: 'soon' }]);
      const page = await browser.pageOf(t, [server]);
      t.same(withoutWaits(await page('pressLate', songOf('soon.wav', 5))), ['playing']);
    });

    void t.test('songs that cannot be played say so, and the next one plays', async (t) => {
      const good = wav({ seconds: 0.3 });
      server.songs.set('good.wav', [{ bytes: good, etag: 'good' }]);
      server.songs.set('junk.mp3', [{ bytes: Buffer.alloc(50_000, 'junk'), etag: 'junk' }]);
      server.songs.set('short.wav', [{ bytes: good, etag: 'short' }]);
      server.needFfmpeg.add('apple.m4a');
      const next = ['song', 'playing', 'idle', 'ended'];
      const bad = [
        { song: { ...songOf('apple.m4a', 3), codec: 'alac' }, told: ['NEEDS_FFMPEG', ...next] },
        { song: songOf('junk.mp3', 3), told: ['FORMAT', ...next] },
        { song: songOf('missing.mp3', 3), told: ['NOT_FOUND', ...next] },
        { song: songOf('short.wav', 60), told: ['playing', 'CUT_OFF', ...next] },
      ];
      const listen = async ({ song, told }: (typeof bad)[0]): Promise<void> => {
        const events = await call<string[]>('eventsOf', [song, songOf('good.wav', 0.3)]);
        t.same(
          withoutWaits(events).filter((event) => event !== 'loading'),
          told,
          song.id,
        );
      };
      await Promise.all(bad.map(listen));
    });
  });
});
