// Measures the equaliser in rendered audio, and in the app while a song is playing.
import type { Page } from 'playwright-core';
import { until } from '../lab/until.ts';
import { faultsOf, go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { machineWith, WINDOW } from './app-parts/house.ts';
import { heardTo, type Watch } from './app-parts/visitor.ts';
import { type Call, callIn, pageScript } from './engine-parts/browser.ts';

const script = await pageScript('test/browser/engine-parts/equaliser-page.ts');
const LEVELS = [-9, 0, 9];
const EXTREMES = LEVELS.flatMap((bass) =>
  LEVELS.flatMap((middle) => LEVELS.map((treble) => ({ bass, middle, treble }))),
);

/** Each call loads the script again, so that earlier contexts don't follow the setting. */
async function renderer(watch: Watch): Promise<Call> {
  const page = await watch.open();
  return async (name, ...args) => {
    await page.evaluate(`${script}; globalThis.tests = tests;`);
    return callIn(page)(name, ...args);
  };
}

appTest('each band changes its frequencies by the chosen gain', async (t, watch) => {
  const call = await renderer(watch);
  for (const [band, inside, outside] of [
    ['bass', 50, 1_000],
    ['middle', 1_000, 50],
    ['treble', 12_000, 1_000],
  ] as const) {
    for (const gainDb of [-9, 3, 9]) {
      const rest = await call<number>('gainDbAt', { [band]: gainDb }, outside);
      const measured = (await call<number>('gainDbAt', { [band]: gainDb }, inside)) - rest;
      t.ok(
        Math.abs(measured - gainDb) < 0.2,
        `${band} ${gainDb}: ${measured.toFixed(2)} dB, with the rest at ${rest.toFixed(1)} dB`,
      );
    }
  }
});

appTest('no setting clips, or lowers the volume more than it must', async (t, watch) => {
  const call = await renderer(watch);
  for (const rate of [8_000, 22_050, 44_100, 96_000]) {
    const all: Record<string, number>[] = [];
    for (const setting of EXTREMES)
      if (Object.values(setting).some(Boolean)) all.push(await call('peaks', setting, rate));
    for (const signal of ['square', 'limited', 'levelledCrossfade', 'worst']) {
      const peak = Math.max(...all.map((peaks) => peaks[signal]!));
      t.ok(peak <= 1, `${signal} at ${rate} Hz peaks at ${peak.toFixed(4)}`);
    }
    t.ok(
      all.every(({ worst }) => worst! > 0.99),
      'the worst signal always reaches full scale',
    );
  }
});

appTest('changes do not click, and flat changes no sample', async (t, watch) => {
  const call = await renderer(watch);
  const { peak, stepRatio, before, during, after } = await call<Record<string, number>>('drag', [...EXTREMES, {}]);
  t.ok(during! > 0.5, 'the changes are heard');
  t.ok(peak! <= 1, `the peak is ${peak}`);
  t.ok(stepRatio! < 1.05, `the largest step between samples is ${stepRatio} times that of the tone`);
  t.strictSame([before, after], [0, 0], 'the samples are untouched before and afterwards');
});

appTest('the estimate of how loud a setting is matches the rendered sound', async (t, watch) => {
  const call = await renderer(watch);
  for (const setting of EXTREMES) {
    const errorDb = (await call<number>('levelDbOf', setting)) - (await call<number>('chordGainDb', setting));
    t.ok(Math.abs(errorDb) < 0.5, `${JSON.stringify(setting)} is off by ${errorDb.toFixed(2)} dB`);
  }
});

appTest('the volume makes up for every change, also in another tab and while muted', async (t, watch) => {
  const boostDb = await (await renderer(watch))<number>('levelDbOf', { bass: 8, treble: 8 });
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.visit(`${peer.httpUrl}/settings`, { name: 'Anna' });
  const tab = await page.context().newPage();
  await tab.goto(`${peer.httpUrl}/settings`);

  const volumeBecomes = async (db: number, claim: string): Promise<void> => {
    const read = async (): Promise<number> => 20 * Math.log10(await page.evaluate('Number(localStorage.volume)'));
    await until(claim, read, (now) => Math.abs(now - db) < 0.2);
    t.pass(claim);
  };
  const boost = async (): Promise<void> => {
    for (const name of ['Bass', 'Treble']) await page.getByRole('slider', { name }).fill('8');
  };
  const reset = page.getByRole('button', { name: 'Reset', exact: true });
  const mute = page.locator('.player').getByRole('button', { name: 'Mute' });

  await page.locator('.player').getByRole('slider', { name: 'Volume' }).fill('0.2');
  const quietDb = 20 * Math.log10(0.2);
  await boost();
  await volumeBecomes(quietDb - boostDb, 'a boost raises the volume by what it takes off');
  await tab.getByText('Treble: +8 dB').waitFor();
  await reset.click();
  await volumeBecomes(quietDb, 'Reset lowers it again');

  await boost();
  await volumeBecomes(quietDb - boostDb, 'so it does the second time');
  await page.locator('.player').getByRole('slider', { name: 'Volume' }).fill('1');
  await mute.click();
  await reset.click();
  await mute.click();
  await volumeBecomes(boostDb, 'after turning it up, Reset adds nothing');
});

const TAP_OUTPUTS = `{
  const connect = AudioNode.prototype.connect;
  const analysers = new Map();
  AudioNode.prototype.connect = function (to) {
    if (this instanceof MediaElementAudioSourceNode) window.usesElement = true;
    if (to === this.context.destination) {
      if (!analysers.has(to)) analysers.set(to, new AnalyserNode(this.context));
      connect.call(this, analysers.get(to));
    }
    return connect.call(this, to);
  };
  window.levelDb = () => 20 * Math.log10(Math.max(0, ...[...analysers.values()].flatMap((analyser) => {
    const samples = new Float32Array(analyser.fftSize);
    analyser.getFloatTimeDomainData(samples);
    return [...samples];
  })));
}`;

/** Takes a median, because the test song has a gap every second. */
async function levelDbOf(page: Page): Promise<number> {
  const levels: number[] = [];
  while (levels.length < 9)
    levels.push(await page.evaluate('new Promise((done) => setTimeout(done, 60)).then(levelDb)'));
  return levels.sort((a, b) => a - b)[4]!;
}

appTest('the sliders change the playing song, also in an audio element', async (t, watch) => {
  const call = await renderer(watch);
  const cutDb = await call<number>('gainDbAt', { bass: -9 }, 300);
  // At full volume, the cut's loss can't be made up for, and Reset doesn't take it back.
  const levelDb = await call<number>('levelDbOf', { bass: -9 });
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.open();
  await page.addInitScript(TAP_OUTPUTS);
  await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', page });
  await page.getByRole('button', { name: 'Play Kitchen Window' }).click();
  await heardTo(page, 1);
  await go(page, '/settings');
  const { value: flatDb } = await until(
    'the song is heard',
    () => levelDbOf(page),
    (db) => db > -40,
  );
  const changesBy = (db: number): Promise<unknown> =>
    until(
      `the level changes by ${db} dB`,
      () => levelDbOf(page),
      (now) => Math.abs(now - flatDb - db) < 0.5,
    );
  const bass = page.getByRole('slider', { name: 'Bass' });
  const reset = page.getByRole('button', { name: 'Reset', exact: true });
  await bass.fill('-9');
  await changesBy(cutDb);
  t.strictSame(await faultsOf(page), []);
  await reset.click();
  await changesBy(levelDb);
  await go(page, '/albums');
  await page.locator('.player').getByRole('button', { name: 'Equaliser' }).click();
  await page.getByRole('dialog').getByText('equally loud').waitFor();
  await bass.fill('-9');
  await changesBy(cutDb);
  await page.keyboard.press('Escape');
  await go(page, '/settings');
  const remote = await watch.visit(`${peer.httpUrl}/settings`, { name: 'Anna' });
  await remote.locator('.player').getByRole('button', { name: 'Pause', exact: true }).waitFor();
  await remote.getByRole('slider', { name: 'Crossfade' }).waitFor();
  const remoteBass = remote.getByRole('slider', { name: 'Bass' });
  t.equal(await remoteBass.count(), 0, 'it is hidden while another device plays');
  await page.locator('.player').getByRole('button', { name: 'Pause', exact: true }).click();
  await until(
    'the queue is paused',
    () => peer.core.remote.queues(),
    ([one]) => one?.place.playing === false,
  );
  await remoteBass.waitFor();
  await remote.close();

  // The element takes over the songs that Web Audio can't decode.
  await page.addInitScript(
    "AudioContext.prototype.decodeAudioData = () => Promise.reject(new DOMException('', 'EncodingError'))",
  );
  await page.reload();
  await page.locator('.playing-song strong').waitFor();
  await page.locator('.player .lamp').click();
  await changesBy(cutDb);
  t.ok(await page.evaluate('window.usesElement'), 'the stored setting applies to the element');
  await reset.click();
  await changesBy(levelDb);

  await page.addInitScript("Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' })");
  await page.reload();
  await page.getByRole('slider', { name: 'Crossfade' }).waitFor();
  t.equal(await bass.count(), 0, 'Safari has no equaliser');
  t.equal(await page.getByRole('button', { name: 'Equaliser' }).count(), 0);
  await page.getByText('Not available in this browser: equaliser.').waitFor();
});
