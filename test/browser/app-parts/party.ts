// A party in a closed house, as its people and a guest with a phone have it.
import type { Browser, Page } from 'playwright-core';
import type { Test } from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { asMachine } from '../../fixtures/closed-house.ts';
import { heardTo, shows, type Watch } from './visitor.ts';

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, userAgent: 'Mobile' } as const;

interface House {
  readonly browser: Browser;
  readonly watch: Watch;
  /** Page of Nora, who is logged in. */
  readonly laptop: Page;
  readonly peer: Peer;
}

export async function testParty(t: Test, { browser, watch, laptop, peer }: House): Promise<void> {
  await t.test('a guest comes to the party by a link, adds a song, and it is heard next', async (t) => {
    await laptop.goto(`${peer.httpUrl}/albums`);
    await laptop.getByRole('button', { name: 'Play Kitchen Window' }).click();
    await heardTo(laptop, 1);
    await laptop.locator('.player').getByRole('button', { name: 'Connect to a device' }).click();
    await laptop.getByRole('link', { name: 'Start a party' }).click();
    await laptop.getByRole('button', { name: 'Start a party' }).click();
    await laptop.getByRole('heading', { name: 'Up next' }).waitFor();
    await shows(laptop, 'Kettle');

    const { link } = (await asMachine(peer, '/api/party')).json;
    const phone = await watch.open(browser, PHONE);
    t.teardown(() => phone.context().close());
    await phone.goto(`${peer.httpUrl}/party#${link}`);
    await phone.getByRole('textbox', { name: 'Your name' }).fill('Mia');
    await phone.getByRole('button', { name: 'Join' }).click();
    await phone.getByRole('searchbox', { name: 'Add a song' }).fill('drift');
    await phone.getByRole('button', { name: 'Add Driftwood' }).click();
    await phone.getByRole('button', { name: 'Vote for Driftwood' }).click();
    const waiting = laptop.locator('.party-song');
    await waiting.filter({ hasText: 'Driftwood' }).filter({ hasText: 'Added by Mia' }).waitFor();
    await laptop.getByRole('button', { name: 'Vote for Driftwood' }).getByText('1').waitFor();
    t.match(await waiting.first().textContent(), /Driftwood/, 'votes come first');
    await laptop.getByRole('button', { name: 'Next', exact: true }).click();
    await shows(laptop, 'Driftwood');
    await heardTo(laptop, 1);
    await phone.getByRole('region', { name: 'Now playing' }).getByText('Driftwood').waitFor();

    await laptop.keyboard.press('q');
    await laptop.getByRole('button', { name: 'Clear' }).click();
    await laptop.getByText('votes decide the order').waitFor();
    await laptop.goBack();
    await waiting.filter({ hasText: 'Blue Plates' }).waitFor();

    await laptop.getByRole('link', { name: 'Big screen' }).click();
    await laptop.getByRole('heading', { name: 'Driftwood' }).waitFor();
    await laptop.goBack();
    await laptop.getByRole('button', { name: 'Remove Mia' }).click();
    await phone.getByRole('heading', { name: 'This invite has expired' }).waitFor();
    await laptop.getByRole('button', { name: 'End party' }).click();
    await laptop.getByText('There’s no host').waitFor();
    // The phone has asked for more, and was refused.
    watch.errors.length = 0;
  });
}
