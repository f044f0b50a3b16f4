// Parties on a private and on an open network, as the person who starts one and a guest with a phone see them.
import type { Page } from 'playwright-core';
import { contentId } from '../../../lib/ids.ts';
import { asMachine, PASSWORD } from '../../fixtures/private-house.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, type MadeAlbum, SALT, WINDOW } from './house.ts';
import { makePrivate } from './login.ts';
import { heardTo, PHONE, REFUSED, shows } from './visitor.ts';

appTest('a guest comes to the party by a link, adds a song, and it is heard next', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  await makePrivate(peer);
  const laptop = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Nora', password: PASSWORD });
  await laptop.getByRole('button', { name: 'Play Kitchen Window' }).click();
  await heardTo(laptop, 1);
  await laptop.locator('.player').getByRole('button', { name: 'Connect to a device' }).click();
  await laptop.getByRole('link', { name: 'Start a party' }).click();
  await laptop.getByRole('button', { name: 'Start a party' }).click();
  await laptop.getByRole('heading', { name: 'Up next' }).waitFor();
  await shows(laptop, 'Kettle');

  const { link } = (await asMachine(peer, '/api/party')).json;
  const phone = await watch.open(PHONE);
  // The page first tries whether it is already let in.
  watch.expect(/status of 403.*\/api\/party$/);
  await phone.goto(`${peer.httpUrl}/party#${link}`);
  await phone.getByRole('textbox', { name: 'Your name' }).fill('Mia');
  await phone.getByRole('button', { name: 'Join' }).click();
  await phone.getByRole('searchbox', { name: 'Add a song' }).fill('drift');
  await phone.getByRole('button', { name: 'Add Driftwood' }).click();
  await phone.getByRole('button', { name: 'Vote for Driftwood' }).click();
  t.equal(await phone.getByRole('button', { name: 'End party' }).count(), 0, 'a guest cannot end the party');
  const waiting = laptop.locator('.party-song');
  await waiting.filter({ hasText: 'Driftwood' }).filter({ hasText: 'Added by Mia' }).waitFor();
  await laptop.getByRole('button', { name: 'Vote for Driftwood' }).getByText('1').waitFor();
  t.match(await waiting.first().textContent(), /Driftwood/, 'votes come first');
  await laptop.getByRole('button', { name: 'Next', exact: true }).click();
  await shows(laptop, 'Driftwood');
  await heardTo(laptop, 1);
  await phone.getByRole('region', { name: 'Now playing' }).getByText('Driftwood').waitFor();

  await laptop.keyboard.press('w');
  await laptop.getByRole('button', { name: 'Move Blue Plates', exact: true }).press('Alt+ArrowDown');
  await laptop.getByText('votes decide the order').waitFor();
  await laptop.goBack();
  await waiting.filter({ hasText: 'Blue Plates' }).waitFor();

  await laptop.getByRole('link', { name: 'Big screen' }).click();
  await laptop.getByRole('heading', { name: 'Driftwood' }).waitFor();
  await laptop.goBack();
  // The phone asks for more, and is refused.
  watch.expect(REFUSED);
  await laptop.getByRole('button', { name: 'Remove Mia' }).click();
  await phone.getByRole('heading', { name: 'This invitation has expired' }).waitFor();
  await laptop.getByRole('button', { name: 'End party' }).click();
  await laptop.getByRole('dialog').getByRole('button', { name: 'End party' }).click();
  await laptop.getByText('The party keeps going').waitFor();
  // The host's own queue returns.
  await shows(laptop, 'Kettle');
  await phone.reload();
  await phone.getByRole('heading', { name: 'The party has ended' }).waitFor();
});

const LONG: MadeAlbum = {
  name: 'Long Night',
  artist: 'Ida Wren',
  songs: { Opener: 300, ...Object.fromEntries(Array.from({ length: 8 }, (_, i) => [`Filler ${i + 1}`, 2])) },
};
const SPEAKER = contentId('party speaker');

appTest('a party on an open network', async (t, watch) => {
  const peer = await machineWith(t, [LONG, SALT], { name: 'hall' });
  const ask = async (path: string, body?: object): Promise<any> => (await asMachine(peer, path, body)).json;
  const partyIs = (playing: boolean): Promise<unknown> =>
    until(
      `the party is ${playing ? 'playing' : 'paused'} on the speaker`,
      () => ask('/api/queues'),
      (queues: any[]) =>
        queues.some((one) => one.person === 'the party' && one.playing === playing && one.devices.join() === SPEAKER),
    );
  // An open event stream is all it takes to be listed as a speaker.
  const speaker = await fetch(`${peer.httpUrl}/api/events?device=${SPEAKER}&type=speaker`);
  t.teardown(() => speaker.body?.cancel().catch(() => undefined));
  // The page shows no QR code at 127.0.0.1, but it does at this name for the same address.
  const url = peer.httpUrl.replace('127.0.0.1', 'hall.localhost');
  const host = await watch.open();
  const phone = await watch.open(PHONE);
  const button = (page: Page, name: string) => page.locator('main').getByRole('button', { name, exact: true });

  await t.test('the player of the person who started it controls the party on a speaker', async () => {
    await watch.visit(`${url}/albums`, { name: 'Anna', page: host });
    await host.getByRole('button', { name: 'Play Long Night' }).click();
    await heardTo(host, 1);
    await host.locator('.player').getByRole('button', { name: 'Connect to a device' }).click();
    await host.getByRole('button', { name: 'Play on hall', exact: true }).click();
    await host.locator('.player .source').getByText('on hall').click();
    await host.getByRole('link', { name: 'Start a party' }).click();
    await button(host, 'Start a party').click();
    await partyIs(true);
    await host.getByRole('region', { name: 'Now playing' }).waitFor();
    await button(host, 'Control playback').waitFor({ state: 'detached' });
    await host.locator('.player .lamp[aria-label=Pause]').click();
    await partyIs(false);
    await host.getByRole('region', { name: 'The party is paused' }).waitFor();
    await button(host, 'Resume').click();
    t.equal(await host.getByText('took over').count(), 0);
    await partyIs(true);
  });

  await t.test('a phone joins from Home', async () => {
    // A like makes Ben one of the house's people, who get the host's controls.
    await ask('/api/stars', { profile: 'Ben', songs: [(await ask('/api/search?q=tide')).songs[0].id], starred: true });
    await watch.visit(url, { name: 'Ben', page: phone });
    await phone.getByRole('link', { name: 'Join the party' }).click();
    await phone.getByRole('region', { name: 'Now playing' }).getByText('Opener').waitFor();
  });

  await t.test('the filler buries neither a request nor the QR code', async (t) => {
    await phone.getByRole('searchbox', { name: 'Add a song' }).fill('drift');
    await button(phone, 'Add Driftwood, Marta Quill').click();
    const rows = host.locator('.party-song');
    await rows.filter({ hasText: 'Driftwood' }).waitFor();
    t.match(await rows.first().textContent(), /Driftwood.*Marta Quill.*Added by Ben/);
    t.equal(await rows.count(), 6, 'most of the filler is collapsed');
    await button(host, 'Show all 8 songs').click();
    await rows.filter({ hasText: 'Filler 8' }).waitFor();
    for (const page of [host, phone]) {
      await page.evaluate('scrollTo(0, 0)');
      const box = await page.getByRole('img', { name: 'QR code to join the party' }).boundingBox();
      t.ok(box && box.y + box.height < 500, 'the QR code is visible without scrolling');
    }
  });

  await t.test('a party whose speaker was taken says that it is paused, and can be resumed', async (t) => {
    await host.getByRole('link', { name: 'Big screen' }).click();
    const screen = host.locator('.party-screen');
    await screen.getByText('Now playing').waitFor();
    const { songs } = await ask('/api/search?q=tide');
    await ask(`/api/queues/Clara/${SPEAKER}`, { songs: [songs[0].id], playing: true, devices: [SPEAKER] });
    await screen.getByText('The party is paused').waitFor();
    await phone.getByRole('region', { name: 'The party is paused' }).waitFor();
    await button(phone, 'Resume on hall').waitFor();
    await button(host, 'Resume on hall').click();
    await host.getByRole('dialog', { name: 'Take over hall?' }).getByRole('button', { name: 'Resume' }).click();
    await partyIs(true);
    await screen.getByText('Now playing').waitFor();
    t.notMatch(await screen.textContent(), /lyrics/i);
    await host.getByRole('link', { name: 'Exit big screen' }).click();
  });

  await t.test('ending it needs confirmation, and others get the button only once its starter has left', async (t) => {
    t.equal(await button(phone, 'End party').count(), 0);
    await button(host, 'End party').click();
    await host.getByRole('dialog', { name: 'End the party?' }).getByRole('button', { name: 'Cancel' }).click();
    t.not((await ask('/api/party')).queue, null);
    await host.close();
    await button(phone, 'End party').click();
    await phone.getByRole('dialog').getByRole('button', { name: 'End party' }).click();
    await phone.getByText('The party keeps going').waitFor();
    await phone.getByRole('link', { name: 'Home' }).click();
    await phone.getByRole('link', { name: 'Long Night' }).first().waitFor();
    t.equal(await phone.getByRole('link', { name: 'Join the party' }).count(), 0);
  });

  await t.test('someone without a name is asked for one when they start a party', async (t) => {
    await watch.visit(`${url}/party`, { page: phone });
    await phone.getByRole('link', { name: 'Browse albums' }).click();
    await phone.getByRole('link', { name: 'Long Night' }).first().click();
    await button(phone, 'Play').click();
    await shows(phone, 'Opener');
    await phone.goBack();
    await phone.goBack();
    await phone.getByRole('textbox', { name: 'Your name' }).fill('Dora');
    await button(phone, 'Start a party').click();
    await phone.getByText('Started by Dora').waitFor();
    await button(phone, 'End party').waitFor();
    await heardTo(phone, 3);
    t.equal((await ask('/api/party')).isPaused, false);
  });
});

appTest(
  'an invitation on an open network leads to the guest page, which says when the party has ended',
  async (t, watch) => {
    const peer = await machineWith(t, [SALT]);
    const [song] = (await asMachine(peer, '/api/search?q=tide')).json.songs;
    await asMachine(peer, '/api/party', { profile: 'Nora', songs: [song.id], devices: [SPEAKER] });
    const phone = await watch.visit(`${peer.httpUrl}/party#guest`, { name: 'Mia', device: PHONE });
    await phone.getByRole('searchbox', { name: 'Add a song' }).fill('drift');
    await phone.getByRole('button', { name: 'Add Driftwood' }).click();
    await phone.getByText('Added by Mia').waitFor();
    t.equal(await phone.locator('.player, .party-invitation').count(), 0);
    await phone.getByRole('button', { name: 'Vote for Driftwood' }).click();
    await phone.getByRole('button', { name: 'Vote for Driftwood', pressed: true }).waitFor();
    t.same((await asMachine(peer, '/api/party')).json.guests, [{ name: 'Mia', songsMax: 5 }]);
    t.notMatch(JSON.stringify((await asMachine(peer, '/api/profiles')).json), 'Mia');
    await asMachine(peer, '/api/party/end', {});
    await phone.getByRole('heading', { name: 'The party has ended' }).waitFor();
  },
);
