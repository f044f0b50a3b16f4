// Two computers at home and a phone away from it, connected by real WireGuard. Both sites use the same subnet. A hosts
// file stands in for Tailscale's MagicDNS.
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import type { Test } from 'tap';
import { findChromium } from '../fixtures/chromium.ts';
import { wav } from '../fixtures/audio.ts';
import { isLoud, openBrowser, openPage, takeHeard } from './browser.ts';
import { boundKernelBuffers } from './ear.ts';
import type { Host } from './lab.ts';
import { musicFolder } from './music.ts';
import { apiOf, NO_COPIES, type Peer, programMissing, startPeer, status } from './peers.ts';
import { Sites } from './sites.ts';
import { until } from './until.ts';

/** Far more than a page buffers. */
const SONG_SECONDS = 150;
/** A few times what the music needs (0.7 Mbit/s), so that the song is still loading when its source is killed. */
const SLOW = '2mbit';
const PASSWORD = 'seven red boats';
export const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true };

export const nameOf = (host: Host): string => `${host.name}.tail1234.ts.net`;
export const urlOf = (host: string): string => `http://${host}:7700`;

const chromium = await findChromium();
const noBrowser = chromium === undefined && 'no Chromium on this machine (apt-get install chromium)';

/** Why this can't run here, in the form of tap's `skip` option; false if it can. */
export const phoneAbroadMissing = (): false | string => Sites.missing() || programMissing() || noBrowser;

/** The network is open at first. */
export async function openPhoneAbroad(t: Test, name: string) {
  const plans = [2, 1].map((hosts) => ({ subnet: '192.168.1', hosts }));
  const sites = await Sites.create({ name, sites: plans });
  t.teardown(() => sites.close());
  const [study, attic, phone] = sites.hosts as [Host, Host, Host];
  const home = [study, attic];
  await Promise.all(sites.hosts.map(boundKernelBuffers));

  const hostsFile = join(sites.lab.directory, 'hosts');
  const entries = home.map((host) => `${sites.tunnelAddress(host)} ${nameOf(host)} ${host.name}\n`);
  writeFileSync(hostsFile, `127.0.0.1 localhost\n${entries.join('')}`);
  await Promise.all(sites.hosts.map((host) => host.run('mount', ['--bind', hostsFile, '/etc/hosts'])));

  const song = wav({ seconds: SONG_SECONDS, tags: { title: 'Tone', artist: 'Nora Feld', album: 'One Tone' } });
  for (const host of home) writeFileSync(join(musicFolder(host), 'tone.wav'), song);
  const peers = new Map<Host, Peer>();
  const peerOn = (host: Host): Peer => peers.get(host) as Peer;
  const start = async (host: Host): Promise<void> => {
    peers.set(host, await startPeer(host, { folders: [musicFolder(host)], args: NO_COPIES }));
  };
  const areReady = (): Promise<unknown> =>
    until(
      'both computers have the song and see each other',
      () => Promise.all(home.map((host) => status(peerOn(host)).catch(() => undefined))),
      (all) => all.every((one) => one?.catalog.songs === 1 && one.members.some(({ state }) => state === 'alive')),
    );

  // The tunnels come up after the program has started, as they may at boot. An open network doesn't trust them then.
  const setTunnels = (action: 'add' | 'del'): Promise<unknown> =>
    Promise.all(
      home.map((host) => host.run('ip', ['address', action, `${sites.tunnelAddress(host)}/24`, 'dev', 'wg0'])),
    );
  await Promise.all(home.map((host) => host.run('ip', ['-4', 'address', 'flush', 'dev', 'wg0'])));
  await Promise.all(home.map(start));
  await areReady();
  await setTunnels('add');

  const browser = await openBrowser(phone, chromium as string);
  t.teardown(() => browser.close());

  /** @returns the join code */
  const makePrivate = async (): Promise<string> => {
    // The tunnel addresses have to reach the other computer over a connection that is older than the tunnels.
    await setTunnels('del');
    const [first, second] = await Promise.all([apiOf(peerOn(study)), apiOf(peerOn(attic))]);
    const { code } = await first.post<{ readonly code: string }>('/api/network/close', {});
    await first.post('/api/users/add', { name: 'Anna', rank: 'member', password: PASSWORD });
    await second.post('/api/network/join', { code });
    await areReady();
    await until(
      'both know Anna',
      () => second.get<readonly unknown[]>('/api/users').catch(() => []),
      ({ length }) => length > 0,
    );
    await setTunnels('add');
    return code;
  };

  const appParts = readdirSync('build/web/assets').filter((name) => !name.startsWith('texts-')).length;
  const logIn = async (url: string): Promise<Page> => {
    const page = await openPage(browser, PHONE);
    await until(
      'the page opens',
      () => page.goto(url),
      (answer) => answer?.ok() === true,
    );
    await page.locator('[name=name]').fill('Anna');
    await page.locator('[type=password]').fill(PASSWORD);
    await page.keyboard.press('Enter');
    await page.waitForFunction(
      (parts) =>
        performance.getEntriesByType('resource').filter(({ name }) => name.includes('/assets/')).length >= parts,
      appParts,
    );
    return page;
  };

  /** Logs in, and checks that the page could switch to the other computer. */
  const openWithFallback = async (t: Test, url: string, other: Host): Promise<Page> => {
    const page = await logIn(url);
    const fallback = urlOf(sites.tunnelAddress(other));
    const { value: listed } = await until(
      'the page knows the other computer, which accepts its origin',
      () =>
        page.evaluate<string[]>(`fetch('${fallback}/api/session').then(
          () => JSON.parse(sessionStorage.getItem('machines') ?? '[]').map(({ url }) => url), () => [])`),
      ({ length }) => length > 1,
    );
    t.same(listed, [url, fallback]);
    return page;
  };

  /** Kills the computer that serves the page in mid-song, and restarts it afterwards. @returns the longest silence in ms */
  const survives = async (t: Test, url: string, [killed, left]: readonly [Host, Host]): Promise<number> => {
    const page = await openWithFallback(t, url, left);
    const fallback = urlOf(sites.tunnelAddress(left));

    await sites.lab.rate(phone, SLOW);
    await page.getByRole('link', { name: 'One Tone' }).first().tap();
    await page.locator('main').getByRole('button', { name: /^Play/ }).first().tap();
    await until('it plays', () => isLoud(page), Boolean);
    const positionSeconds = async (): Promise<number> => Number(await page.locator('.seek input').first().inputValue());
    await until('it has played for a while', positionSeconds, (seconds) => seconds >= 3);
    await takeHeard(page);

    const resumed = page.waitForResponse(
      (answer) => answer.url().startsWith(fallback) && answer.url().includes('/audio') && answer.ok(),
    );
    await peerOn(killed).process.kill('SIGKILL');
    await resumed;
    // By then the page has played more than it can have loaded before the kill.
    const end = 3 * (await positionSeconds()) + 3;
    await until('it keeps playing', positionSeconds, (seconds) => seconds >= end);
    const { silentMs } = await takeHeard(page);
    await sites.lab.rate(phone, 'off');

    await page.getByRole('button', { name: `Open it on ${left.name}` }).tap();
    await page.waitForURL(({ origin }) => origin === fallback);
    await page.goto(`${fallback}/house#add`);
    t.equal(await page.locator('.add-phone code').first().innerText(), fallback, 'the login and the QR code move too');
    await page.close();
    await start(killed);
    await areReady();
    return silentMs;
  };

  return { sites, study, attic, phone, browser, peerOn, makePrivate, openWithFallback, survives };
}
