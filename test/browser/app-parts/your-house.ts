// Finding out from a phone whether the music is safe, and whether a computer may be switched off.
import { caughtUp, laptopWithDisk } from '../../fixtures/backups/backup-disks.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { computer } from '../../fixtures/computer.ts';
import { ListedSpeaker } from '../../fixtures/speakers/listed-speaker.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { faultsOf } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { addAlbums, WINDOW } from './house.ts';
import { PHONE } from './visitor.ts';

appTest('two taps from Home tell a phone whether the laptop may be switched off', async (t, watch) => {
  const folders = await home(t);
  await addAlbums(folders, [WINDOW]);
  const desk = await computer(t, 'desk', undefined, { cacheBytes: 0 });
  const laptop = await computer(t, 'laptop', folders);
  const page = await watch.visit(desk.peer.httpUrl, {
    name: 'Anna',
    device: { ...PHONE, viewport: { width: 360, height: 740 } },
  });
  const verdict = (text: string): Promise<void> => page.locator('.verdict').getByText(text).waitFor();

  await page.getByRole('link', { name: 'House', exact: true }).tap();
  await page.getByRole('heading', { name: 'Your music isn’t safe yet.' }).waitFor();
  const button = page.getByRole('link', { name: 'Make space on desk' });
  t.equal(await button.getAttribute('href'), '/house/this-computer#copies');
  t.strictSame(await faultsOf(page), []);
  await page.locator('.window', { hasText: 'laptop' }).tap();
  await verdict('Keep laptop on: 3 songs would be unavailable.');
  const box = await page.locator('.verdict').boundingBox();
  t.ok(box && box.y > 0 && box.y + box.height < 740, 'the answer needs no scrolling');
  t.strictSame(await faultsOf(page), []);

  await desk.run('storage', '--cache', '1GB');
  await verdict('You can switch off laptop. All songs stay available.');
  await page.goBack();
  await page.getByRole('heading', { name: 'Your music is safe.' }).waitFor();
  await page.locator('.attention').waitFor({ state: 'detached' });
  t.notMatch(await page.locator('main').innerText(), /Version|Coordinator|Crash|Play a song/);
  await page.goForward();

  const bedroom = new ListedSpeaker(laptop.peer, 'Bedroom');
  await verdict('you can’t play on the speaker Bedroom without it');
  await laptop.api.post('alarms', { profile: 'Ben', time: '07:00', timeZone: 'UTC', days: [1], device: bedroom.id });
  await verdict('Keep laptop on: 1 alarm wouldn’t ring.');

  const refusal = await asMachine(desk.peer, '/api/demo/power', { computer: laptop.peer.core.id, isOn: false });
  t.equal(refusal.status, 404, 'outside the demo, not even its own login lets a computer stop another');
});

appTest('a computer that is off with the only files is named, with its songs and its version', async (t, watch) => {
  const folders = await home(t);
  await addAlbums(folders, [WINDOW]);
  const desk = await computer(t, 'desk', undefined, { cacheBytes: 0, version: '0.10.0' });
  const laptop = await computer(t, 'laptop', folders, { version: '0.10.1' });
  const page = await watch.visit(`${desk.peer.httpUrl}/house`, { name: 'Anna' });
  await page.locator('.window', { hasText: 'Version 0.10.1' }).getByText('3 only here').waitFor();
  await laptop.peer.stop();
  const item = page.locator('.attention > li', { hasText: '3 songs are unavailable until you switch laptop on.' });
  await item.getByText('Show songs').click();
  await item.getByText('Seven Spoons').waitFor();
  t.equal(await item.locator('li').count(), 3);
});

appTest('a dismissed banner stays on House, and a new router is trusted from its banner', async (t, watch) => {
  const { peer } = await computer(t, 'laptop');
  const page = await watch.open(PHONE);
  let lossNoticedAtMs = Date.now();
  await page.route('**/api/status', async (route) => {
    const json = await (await route.fetch()).json();
    json.network.away = true;
    json.database.lossNoticedAtMs = lossNoticedAtMs;
    await route.fulfill({ json });
  });
  // A peer on loopback has no local network to trust.
  await page.route('**/api/network/trust', (route) => route.fulfill({ json: {} }));
  await watch.visit(peer.loginLink(), { name: 'Anna', page });
  const loss = page.locator('.network-banner', { hasText: 'laptop has lost recent changes' });
  await loss.getByRole('button', { name: 'Dismiss' }).tap();
  await loss.waitFor({ state: 'detached' });

  await page.locator('.network-banner').getByRole('button', { name: 'Trust' }).tap();
  const trusted = page.waitForRequest('**/api/network/trust');
  await page.getByRole('dialog').getByRole('button', { name: 'Trust' }).tap();
  t.strictSame((await trusted).postDataJSON(), {});

  await page.getByRole('link', { name: 'House', exact: true }).tap();
  await page.getByRole('heading', { name: 'Your house needs attention.' }).waitFor();
  await page.locator('.attention').getByText('laptop has lost recent changes').waitFor();
  t.equal(await page.locator('.network-banner').count(), 0);

  lossNoticedAtMs += 1;
  await page.goto(peer.httpUrl);
  await loss.waitFor();
});

appTest('a backup disk is not called unplugged when its computer is switched off', async (t, watch) => {
  const { laptop } = await laptopWithDisk(t);
  const desk = await computer(t, 'desk');
  await caughtUp(desk, laptop);
  await laptop.peer.stop();
  const page = await watch.visit(`${desk.peer.httpUrl}/house`, { name: 'Anna', device: { ...PHONE, locale: 'en-GB' } });
  await page.locator('.facade li', { hasText: 'RED' }).getByText('laptop is offline').waitFor();
  await page.getByText(/^This includes laptop, which has been offline since \d+:\d\d\.$/).waitFor();
  t.notMatch(await page.locator('main').innerText(), /unplugged/i);
  t.strictSame(await faultsOf(page), []);
});
