// A phone away from home opens the web app over real WireGuard, and gets addresses that it can reach.
// test/audio/phone-abroad.ts kills its computer in mid-song.
import { installed } from '../world.ts'; // first: it runs this file again in a world of its own
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { openPage } from '../browser.ts';
import { curl } from '../curl.ts';
import type { Host } from '../lab.ts';
import { type Peer, startPeer } from '../peers.ts';
import { nameOf, openPhoneAbroad, PHONE, phoneAbroadMissing, urlOf } from '../phone-abroad.ts';
import { until } from '../until.ts';

const noCurl = !installed('curl') && 'curl is not installed';

t.test('a phone away from home', { skip: phoneAbroadMissing() || noCurl }, async (t: Test) => {
  const { sites, study, attic, phone, browser, peerOn, makePrivate, openWithFallback } = await openPhoneAbroad(
    t,
    'web-overlay',
  );
  const home = [study, attic];

  await t.test('an open network explains how to make it private', async (t) => {
    const page = await openPage(browser, PHONE);
    await until(
      'the name is accepted',
      () => page.goto(urlOf(nameOf(study))),
      (answer) => answer?.ok() === true,
    );
    t.match(await page.locator('.refused-page').innerText(), /over a VPN[^]*Make private/);
    await page.close();
  });

  const code = await makePrivate();

  await t.test('a page opened by address can reach the other computer', async (t) => {
    const page = await openWithFallback(t, urlOf(sites.tunnelAddress(attic)), study);
    await page.close();
  });

  await t.test('pages on a laptop abroad and on the home LAN get addresses that work there', async (t) => {
    const env = { SPOTIFY_PEER_NETWORK_KEY: code };
    const laptop = await startPeer(phone, { folders: [], args: ['--join', sites.tunnelAddress(study)], env });
    const othersOf = async (from: Host, host: string, { data }: Peer): Promise<string[]> => {
      const login = `authorization: Bearer ${readFileSync(join(data, 'token'), 'utf8').trim()}`;
      const ask = async (): Promise<{ url: string }[]> =>
        JSON.parse((await curl(from, `${urlOf(host)}/api/machines`, '--header', login)).body || '{}').machines ?? [];
      const { value } = await until('all three are listed', ask, ({ length }) => length === 3);
      return value.slice(1).map(({ url }) => new URL(url).hostname);
    };
    t.same(
      (await othersOf(phone, 'localhost', laptop)).sort(),
      home.map((host) => sites.tunnelAddress(host)),
    );
    t.same(await othersOf(attic, sites.lanAddress(study), peerOn(study)), [
      sites.lanAddress(attic),
      sites.tunnelAddress(phone),
    ]);
  });
});
