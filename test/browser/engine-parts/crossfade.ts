// Judges recordings of crossfades between tones at nearly full scale.
import type { Test } from 'tap';
import { wav } from '../../fixtures/audio.ts';
import type { EngineBrowser } from './browser.ts';
import { songOf } from './sounds.ts';
import type { Crossfaded, FadeAction } from './types.ts';

const SONG_SECONDS = 6;
const FADE_SECONDS = 3;
/** The tones move by less than 0.02 per sample, and the quickest intended fade by 0.01. */
const CLICK = 0.04;

export async function testCrossfade(t: Test, browser: EngineBrowser): Promise<void> {
  const server = await browser.machine(t);
  const songs = [83, 110, 131].map((frequency, i) => {
    const id = `${'abc'[i]}.wav`;
    server.songs.set(id, [{ bytes: wav({ seconds: SONG_SECONDS, frequency }), etag: id }]);
    return { ...songOf(id, SONG_SECONDS), gainDb: 6 };
  });
  const record = async (t: Test, action: FadeAction): Promise<Crossfaded> => {
    const call = await browser.pageOf(t, [server]);
    const heard = await call<Crossfaded>('recordCrossfade', songs, FADE_SECONDS, action);
    t.comment(JSON.stringify(heard));
    t.ok(heard.peak > 0.99 && heard.peak <= 1, 'loud, without clipping');
    t.ok(heard.click < CLICK, 'no click');
    t.equal(heard.gaps, action === 'pause' ? 1 : 0, 'no gap');
    return heard;
  };
  const isNear = (a: number, b: number): boolean => Math.abs(a - b) < 0.01;

  await t.test('the songs overlap, and the second is current from its start', async (t) => {
    const { seconds, begun } = await record(t, 'none');
    t.ok(isNear(seconds, 2 * SONG_SECONDS - FADE_SECONDS));
    t.same(begun, [{ id: 'b.wav', isInFade: true }]);
  });
  for (const action of ['skip', 'seek', 'pause'] as const) {
    await t.test(`a ${action} in mid-fade`, async (t) => {
      t.same((await record(t, action)).begun, [{ id: 'b.wav', isInFade: true }]);
    });
  }
  await t.test('a cancelled fade leaves both songs whole and gapless', async (t) => {
    const { seconds, rms } = await record(t, 'cancel');
    t.ok(isNear(seconds, 2 * SONG_SECONDS));
    t.ok(isNear(rms, Math.SQRT1_2));
  });
}
