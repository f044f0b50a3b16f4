// Records a browser that plays a book: a tone in pulses. The pulses follow the speed, and the tone keeps its pitch.
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { chromium } from 'playwright-core';
import t from 'tap';
import * as book from '../browser/app-parts/book-listener.ts';
import { knowsSongs } from '../browser/app-parts/house.ts';
import { heardTo, secondOf, Watch } from '../browser/app-parts/visitor.ts';
import { FLAGS } from '../browser/engine-parts/browser.ts';
import { findChromium } from '../fixtures/chromium.ts';
import { settledPeer } from '../fixtures/peer.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { RATE, SoundCard } from '../lab/sound-card.ts';
import { PATIENCE_MS } from '../lab/patience.ts';

const TONE_HZ = 440;
const PULSES_PER_SECOND = 2;
const RECORDED_SECONDS = 5;
const LOUD = 0.1;
/** A pulse begins after a silence of this many samples, which is much longer than a wave. */
const PAUSE_SAMPLES = RATE / 20;

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

/** It goes by medians, because the sound stutters on a busy computer. */
function measure(samples: Float32Array): { readonly hz: number; readonly pulsesPerSecond: number } {
  const waveStarts: number[] = [];
  let isLow = false;
  for (const [at, sample] of samples.entries()) {
    if (sample > LOUD && isLow) waveStarts.push(at);
    if (Math.abs(sample) > LOUD) isLow = sample < 0;
  }

  const gaps = (starts: readonly number[]): number[] => starts.slice(1).map((at, i) => at - starts[i]!);
  const pulseStarts = waveStarts.filter((at, i) => at - (waveStarts[i - 1] ?? Infinity) > PAUSE_SAMPLES);
  return { hz: RATE / median(gaps(waveStarts)), pulsesPerSecond: RATE / median(gaps(pulseStarts)) };
}

const installed = (program: string): boolean => spawnSync(program, ['--version']).error === undefined;
const executablePath = await findChromium();
const skip =
  !(executablePath && ['ffmpeg', 'pulseaudio', 'pactl', 'parec'].every(installed)) &&
  'this needs Chromium, ffmpeg and PulseAudio (apt-get install chromium ffmpeg pulseaudio pulseaudio-utils)';

t.test('a book changes its speed and keeps its pitch', { skip }, async (t) => {
  const where = await home(t);
  const pulses = `aevalsrc='0.5*sin(2*PI*${TONE_HZ}*t)*lt(mod(t*${PULSES_PER_SECOND},1),0.5)':s=${RATE}:d=120`;
  const tags = ['title=Pulses', 'album=Pulses', 'genre=Audiobook'].flatMap((tag) => ['-metadata', tag]);
  execFileSync('ffmpeg', ['-v', 'error', '-f', 'lavfi', '-i', pulses, ...tags, join(where.music, 'pulses.mp3')]);
  const peer = await settledPeer(t, where);
  await knowsSongs(peer, 1);

  const card = await SoundCard.start(join(where.data, 'sound'));
  const args = FLAGS.filter((flag) => flag !== '--mute-audio');
  const browser = await chromium.launch({
    executablePath,
    args,
    ignoreDefaultArgs: ['--mute-audio'],
    env: card.stereo(),
  });
  try {
    const page = await browser.newPage();
    page.setDefaultTimeout(PATIENCE_MS);
    await new Watch(browser).visit(`${peer.httpUrl}/albums/${(await songsOf(peer))[0]?.albumId}`, {
      name: 'Anna',
      page,
    });
    await book.playAlbum(page);

    for (const speed of [2, 0.75, 1.5, 1]) {
      await book.chooseSpeed(page, speed);
      await heardTo(page, (await secondOf(page)) + 2);
      const stop = await card.record();
      await heardTo(page, (await secondOf(page)) + RECORDED_SECONDS);

      const { hz, pulsesPerSecond } = measure(stop().speakers[0]!);
      const heardSpeed = pulsesPerSecond / PULSES_PER_SECOND;
      t.ok(Math.abs(heardSpeed / speed - 1) < 0.06, `at ${speed}×, the pulses come at ${heardSpeed.toFixed(3)}×`);
      t.ok(Math.abs(hz / TONE_HZ - 1) < 0.015, `at ${speed}×, the tone has ${hz.toFixed(0)} Hz`);
    }
  } finally {
    await browser.close();
    await card.stop();
  }
});
