// The web app's audio engine in a real browser: what is heard is recorded, and compared with the songs sample by
// sample. SPOTIFY_PEER_LONG=1 also kills real peers 20 times in one song.
import t from 'tap';
import { wav } from '../fixtures/audio.ts';
import { findShell } from '../fixtures/chromium.ts';
import { EngineBrowser } from './engine-parts/browser.ts';
import { testDyingMachines } from './engine-parts/dying-machines.ts';
import {
  testKilledFlacOwner,
  testKilledPeer,
  testKilledPeerWithImage,
  testTwentyKills,
} from './engine-parts/killed-peers.ts';
import { testEncodings } from './engine-parts/encodings.ts';
import { encode, songOf, withFfmpeg } from './engine-parts/sounds.ts';
import type { Controlled, Damaged, Heard, SliceDifference, Stepped } from './engine-parts/types.ts';
import { isSame } from './engine-parts/types.ts';
import { isLong, seed } from '../fixtures/effort.ts';

const path = await findShell();
/** A page that was held up for so long may also have had no sound for a moment. */
const HELD_UP_MS = 20;
const withChromium = { skip: path === undefined && 'no Chromium on this machine (apt-get install chromium-headless-shell)' };

t.setTimeout(isLong ? 1_200_000 : 300_000);

t.test('the audio engine', withChromium, async (t) => {
  const browser = await EngineBrowser.open(t, path as string);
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
      const options = { rounds: isLong ? 500 : 10, seed };
      const { refused, slices } = await call<Damaged>('cutDamaged', songOf(id, seconds), options);
      t.ok(slices > 0, `${id}: ${refused} refused, ${slices} slices`);
    }
  });

  await t.test('a song moves on, whatever a browser says of its loudspeakers', async (t) => {
    const MAC = 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/18.3 Safari/605.1.15';
    const LINUX = 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0';
    const isHeardAt = async (wanted: number, told: { readonly userAgent: string; readonly inMs: number }): Promise<void> => {
      const found = await call<number>('heardTimeIn', told);
      t.ok(Math.abs(found - wanted) < 0.02, `${found} s, and not ${wanted} s`);
    };
    await isHeardAt(2.93, { userAgent: 'Chrome', inMs: -30 });
    // Safari adds the time of the context once more.
    await isHeardAt(2.96, { userAgent: MAC, inMs: 2_900 });
    // Firefox on Linux is not asked, since it may never answer.
    await isHeardAt(3, { userAgent: LINUX, inMs: -30 });
  });

  // Sound takes its time, so these run together.
  await t.test('what is heard', { jobs: 4 }, async (t) => {
    void t.test('when machines fail', (t) => testDyingMachines(t, browser));

    void t.test('of songs with several encodings', withFfmpeg, (t) => testEncodings(t, browser));

    void t.test('two files of one tone play without a gap', withFfmpeg, async (t) => {
      const edges = 61_740; // 1.4 s, which are whole samples at 48 kHz too
      const source = 'sine=frequency=441:sample_rate=44100:duration=2.8,volume=4';
      const folder = t.testdir();
      const first = await encode({ source, filter: `atrim=end_sample=${edges}`, folder });
      const second = await encode({ source, filter: `atrim=start_sample=${edges},asetpts=N`, folder });
      const listen = async (suffix: string): Promise<void> => {
        const songs = [first, second].map((files, i) => {
          server.songs.set(`${i}.${suffix}`, [{ bytes: files.get(suffix) as Buffer, etag: String(i) }]);
          return songOf(`${i}.${suffix}`, 1.4);
        });
        const samples = suffix === 'opus' ? 67_200 : edges;
        const heard = await call<Heard>('listen', songs, { frequency: 441, level: 0.5, edges: samples });
        t.ok(isSame(heard), `${suffix}: ${JSON.stringify(heard)}`);
        // A tone begins with a sample of silence.
        t.ok(Math.abs(heard.length - 2 * samples) <= 2, `${suffix}: as long as both files`);
        // One sample too many or too few would be 0.03.
        t.ok(heard.offTone < 0.02, `${suffix}: one tone`);
      };
      await Promise.all([...first.keys()].map(listen));
    });

    void t.test(
      'a paused song stands still, also when somebody seeks, and its next song may change late',
      async (t) => {
        const bytes = wav({ seconds: 2 });
        for (const id of ['now.wav', 'dropped.wav', 'then.wav']) server.songs.set(id, [{ bytes, etag: id }]);
        const nexts = [songOf('dropped.wav', 2), songOf('then.wav', 2)];
        const controlled = await call<Controlled>('control', songOf('now.wav', 2), nexts);
        t.same(controlled, { moved: 0, soughtTo: 1.5, movedAfterSeek: 0, followed: 'then.wav' });
      },
    );

    void t.test('a press soon after the page has opened counts, also when the sound starts slowly', async (t) => {
      server.songs.set('soon.wav', [{ bytes: wav({ seconds: 5 }), etag: 'soon' }]);
      const page = await browser.pageOf(t, [server]);
      t.same(await page('pressLate', songOf('soon.wav', 5)), ['playing']);
    });

    void t.test('sound gets in step with other devices, without a click or a gap', async (t) => {
      const frequency = 441;
      server.songs.set('step.wav', [{ bytes: wav({ seconds: 30, frequency }), etag: 'step' }]);
      // A few milliseconds are made up by another speed, and more by a jump that is faded.
      for (const lateMs of [4, -60, 300]) {
        const getInStep = (): Promise<Stepped> => call('getInStep', songOf('step.wav', 30), lateMs);
        const isSmooth = ({ click, silentMs }: Stepped): boolean =>
          click < (1.2 * 2 * Math.PI * frequency) / 44_100 && silentMs < 40;
        let stepped = await getInStep();
        // A page that gets no processor in the middle of a jump does click.
        for (let again = 0; again < 4 && !isSmooth(stepped) && stepped.heldUpMs > HELD_UP_MS; again += 1)
          stepped = await getInStep();
        t.ok(Math.abs(stepped.errorMs) <= 1, `${lateMs} ms: ${stepped.errorMs} ms are left`);
        t.ok(isSmooth(stepped), `${lateMs} ms: no click and no gap (${JSON.stringify(stepped)})`);
      }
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
          events.filter((event) => event !== 'loading' && event !== 'waiting'),
          told,
          song.id,
        );
      };
      await Promise.all(bad.map(listen));
    });
  });

  await t.test('nobody hears that a real peer is killed', (t) => testKilledPeer(t, browser));
  await t.test('nor between tracks of a cue sheet', (t) => testKilledPeerWithImage(t, browser));
  await t.test("an MP3 takes over when the FLAC's peer is killed", withFfmpeg, (t) => testKilledFlacOwner(t, browser));

  const long = { skip: !isLong && 'plays for eight minutes with SPOTIFY_PEER_LONG=1' };
  await t.test('nobody hears 20 kills in one song', long, (t) => testTwentyKills(t, browser));
});
