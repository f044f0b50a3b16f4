// A page fails over to another computer, and returns to its own without a reload.
import { settledPeer } from '../fixtures/peer.ts';
import { settled } from '../fixtures/settled.ts';
import { home } from '../fixtures/whole-peer.ts';
import { appTest } from './app-parts/app-test.ts';
import { knowsSongs, SALT, WINDOW } from './app-parts/house.ts';
import { becomesTrue, heardTo, shows, UNREACHABLE } from './app-parts/visitor.ts';
import { navigateTo } from './away-parts/phone.ts';
import { EAR, LISTENER, toneHouse } from './away-parts/phone-music.ts';

const WARNING = 'Downloaded, but may not open offline yet';

/** A page script that adds each change in the number of audible songs to `audible`. */
const RECORD_AUDIBLE = `{
  window.audible = [];
  setInterval(() => audible.at(-1) === tones().length || audible.push(tones().length), 50);
}`;

appTest(
  'a page returns to its own computer without a gap, and its first downloads then open offline',
  async (t, watch) => {
    // A peer that only listens on loopback is not offered to pages as a fallback.
    const house = await toneHouse(t, [WINDOW, SALT], { name: 'kitchen', http: { port: 0 } });
    const attic = await settledPeer(t, await home(t), { name: 'attic', http: { port: 0 } });
    await knowsSongs(attic, 6);
    await settled(house.peer, attic);
    const loginLink = house.peer.loginLink();
    const { origin, port } = new URL(loginLink);
    const page = await watch.open();
    const go = (path: string) => page.evaluate(navigateTo(path));
    const button = (name: string) => page.getByRole('button', { name, exact: true }).first();
    await page.addInitScript(EAR);
    await watch.visit(origin + house.albumPath(SALT.name), { name: LISTENER, loginLink, page });
    await becomesTrue(page, `sessionStorage.machines?.includes(':${attic.httpPort}')`);
    await button('Download to this device').waitFor();

    watch.expect(UNREACHABLE);
    await house.peer.stop();
    await button('Open it on attic').waitFor();
    await button('Download to this device').click();
    await page.getByRole('img', { name: WARNING }).first().waitFor();
    await page.getByRole('link', { name: WARNING, exact: true }).waitFor();
    t.equal(await page.getByLabel('Downloaded', { exact: true }).count(), 0, 'no mark lacks the warning');
    await go('/downloads');
    await page.getByText(`${WARNING} · 3 songs`).waitFor();
    await page.getByRole('alert').getByText('The app may not open offline yet.').waitFor();

    await go(house.albumPath(WINDOW.name));
    await page.getByRole('heading', { name: WINDOW.name }).waitFor();
    await page.locator('.song-play').first().click();
    await becomesTrue(page, 'tones().length === 1');
    await go('/house');
    await page.evaluate(RECORD_AUDIBLE);

    const events = page.waitForResponse((response) => response.url().startsWith(`${origin}/api/events`));
    await house.restart({ http: { port: Number(port) } });
    await events;
    await page.locator('.window', { hasText: 'kitchen' }).click();
    await button('Check network').waitFor();
    t.equal(await button('Open it on attic').count(), 0, 'the banner has gone');
    await go('/downloads');
    await page.getByText('Downloaded · 3 songs').waitFor();
    t.equal(await page.getByText('may not open offline').count(), 0);
    await settled(house.peer, attic);
    t.equal(house.titleOf(await page.evaluate('tones()')), 'Kettle');
    t.same(await page.evaluate('audible'), [1], 'the music was never interrupted');

    await page.evaluate('navigator.serviceWorker.ready.then(() => {})');
    await attic.stop();
    await house.peer.stop();
    await page.reload();
    await page.getByText('Downloaded · 3 songs').waitFor();
    await page.locator('main').getByRole('button', { name: 'Play', exact: true }).first().click();
    await shows(page, 'Low Tide');
    await heardTo(page, 1);
  },
);
