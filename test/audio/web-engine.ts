// Tests the web app's audio engine. Its output is recorded in a real browser, and compared with the songs sample
// by sample. The long form also kills real peers 20 times in one song.
import t from 'tap';
import { EngineBrowser, withChromium } from '../browser/engine-parts/browser.ts';
import { testCrossfade } from '../browser/engine-parts/crossfade.ts';
import { testKillsAndPulledCable, testOtherFile } from '../browser/engine-parts/dying-machines.ts';
import { testKilledPeer, testKilledPeerWithImage, testTwentyKills } from '../browser/engine-parts/killed-peers.ts';
import { encode, songOf, withFfmpeg } from '../browser/engine-parts/sounds.ts';
import { type Heard, isSame, type Stepped } from '../browser/engine-parts/types.ts';
import { wav } from '../fixtures/audio.ts';
import { TESTS_AT_ONCE } from '../fixtures/concurrency.ts';
import { isLong } from '../fixtures/effort.ts';

t.test('the sound of the audio engine', withChromium, async (t) => {
  const browser = await EngineBrowser.open(t);
  const server = await browser.machine(t);
  const call = await browser.pageOf(t, [server]);

  await t.test('a crossfade', (t) => testCrossfade(t, browser));

  await t.test('two files of one tone play without a gap', withFfmpeg, async (t) => {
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
      // A single added or dropped sample would raise this measure to 0.03.
      t.ok(heard.offTone < 0.02, `${suffix}: one tone`);
    };
    await Promise.all([...first.keys()].map(listen));
  });

  await t.test('the bytes decide how a song is decoded', async (t) => {
    server.songs.set('tone.wav', [{ bytes: wav({ seconds: 2 }), etag: 'tone' }]);
    const heard = await call<Heard>('listen', [{ ...songOf('tone.wav', 2), codec: 'flac' }]);
    t.ok(isSame(heard), JSON.stringify(heard));
  });

  // These take many seconds of sound and little processor time, so they overlap.
  await t.test('in mid-song', { jobs: TESTS_AT_ONCE }, async (t) => {
    void t.test('nobody hears that machines are killed, and that a cable is pulled', (t) =>
      testKillsAndPulledCable(t, browser),
    );

    void t.test('a machine with another file goes on at the same second, or is asked for the same file', (t) =>
      testOtherFile(t, browser),
    );

    void t.test('playback syncs with other devices, without a click or a gap', async (t) => {
      const frequency = 441;
      server.songs.set('step.wav', [{ bytes: wav({ seconds: 30, frequency }), etag: 'step' }]);
      const call = await browser.pageOf(t, [server]);
      // A few milliseconds are made up by another speed, and more by a jump that is faded.
      for (const lateMs of [4, -60, 300]) {
        const stepped = await call<Stepped>('getInStep', songOf('step.wav', 30), lateMs);
        const isSmooth = stepped.click < (1.2 * 2 * Math.PI * frequency) / 44_100 && stepped.silentMs < 40;
        t.ok(Math.abs(stepped.errorMs) <= 1, `${lateMs} ms: ${stepped.errorMs} ms are left`);
        t.ok(isSmooth, `${lateMs} ms: no click and no gap (${JSON.stringify(stepped)})`);
      }
    });
  });

  await t.test('nobody hears that a real peer is killed', (t) => testKilledPeer(t, browser));
  await t.test('nor between tracks of a cue sheet', (t) => testKilledPeerWithImage(t, browser));
  if (isLong) await t.test('nobody hears 20 kills in one song', (t) => testTwentyKills(t, browser));
});
