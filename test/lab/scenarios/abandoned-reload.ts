// A phone on mobile data, where packets for the computer at home vanish, reloads the app and gives up.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import t from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { findChromium } from '../../fixtures/chromium.ts';
import { EIGHTH, releasedMissing, releasedProgram } from '../../fixtures/released.ts';
import { launchOptions } from '../browser.ts';
import { type Host, Lab } from '../lab.ts';
import { musicFolder } from '../music.ts';
import { PATIENCE_MS } from '../patience.ts';
import { programMissing, startPeer } from '../peers.ts';
import { PHONE, urlOf } from '../phone-abroad.ts';
import { until } from '../until.ts';

const ALBUM = 'One Tone';
const STORED_APP = "JSON.parse(localStorage['offline-player'] ?? '{}').script";
const HAS_NEW_APP = `${STORED_APP}?.includes('/?app')`;
const HAS_LAUNCHER_HERE = `fetch(location.href, { cache: 'only-if-cached', mode: 'same-origin' })
  .then(({ headers }) => headers.get('cache-control').startsWith('private'))`;

const browser = await findChromium();
const missing = skip || programMissing() || releasedMissing() || (!browser && 'Chromium is not installed');

const becomes = (page: Page, script: string, value: unknown): Promise<unknown> =>
  until(
    `${script} is ${value}`,
    () => page.evaluate(script).catch(() => undefined),
    (now) => now === value,
  );

t.test('a reload that is given up leaves the offline app', { skip: missing }, async (t) => {
  const lab = await Lab.create({ name: 'abandoned-reload', hosts: 2 });
  t.teardown(() => lab.close());
  const [study, phone] = lab.hosts as [Host, Host];
  const url = urlOf(study.address);
  const folders = [musicFolder(study)];
  const tags = { title: 'Tone', artist: 'Nora Feld', album: ALBUM };
  writeFileSync(join(musicFolder(study), 'tone.wav'), wav({ seconds: 2, tags }));
  let peer = await startPeer(study, { folders, program: releasedProgram(EIGHTH) });

  const options = { ...launchOptions(phone, browser as string), ...PHONE, reducedMotion: 'reduce' } as const;
  const context = await chromium.launchPersistentContext(join(phone.directory, 'profile'), options);
  t.teardown(() => context.close());
  context.setDefaultTimeout(PATIENCE_MS);
  let page = await context.newPage();

  const openInNewTab = async (address: string): Promise<void> => {
    await page.close();
    page = await context.newPage();
    await page.goto(address, { waitUntil: 'commit' });
    await page.locator('main').getByText(ALBUM).first().waitFor();
  };
  const leave = (): Promise<void> => lab.partition([phone], [study]);
  const giveUpReload = async (): Promise<void> => {
    const tab = await context.newCDPSession(page);
    const request = page.waitForRequest((one) => one.isNavigationRequest());
    await tab.send('Page.reload');
    const failure = page.waitForEvent('requestfailed', (one) => one.isNavigationRequest());
    await request;
    // The reload is now stuck, and holds its entry in the cache. Nothing reports when it has got that far.
    await page.waitForTimeout(1_000);
    await tab.send('Page.stopLoading');
    await failure;
  };

  await openInNewTab(`${url}/#listener=Anna`);
  await page.getByRole('link', { name: ALBUM }).first().tap();
  await page.getByRole('button', { name: 'Download to this device' }).tap();
  await page.getByRole('link', { name: 'Downloaded', exact: true }).waitFor();
  await becomes(page, HAS_NEW_APP, false);
  const oldBookmark = page.url();

  await t.test('after an upgrade, the app that release 0.8 stored still opens, and is replaced at home', async (t) => {
    await leave();
    await peer.process.kill();
    peer = await startPeer(study, { folders });
    await openInNewTab(oldBookmark);
    t.equal(page.url(), oldBookmark);

    const before = await page.evaluate<number>(`${STORED_APP}.length`);
    await page.goto('about:blank');
    await lab.heal();
    await openInNewTab(oldBookmark);
    await becomes(page, `${STORED_APP}.length === ${before}`, false);
    await becomes(page, HAS_LAUNCHER_HERE, true);
  });

  await t.test('away from home, a restored tab opens', async () => {
    await leave();
    await openInNewTab(page.url());
  });

  await t.test('the bare address and an old bookmark open after a reload was stopped', async (t) => {
    await giveUpReload();
    await openInNewTab(url);
    await giveUpReload();
    await openInNewTab(oldBookmark);
    t.equal(page.url(), oldBookmark.replace('/#', '/?app#'));
  });
});
