// A phone that has downloaded songs from a computer, and has then left the house.
import { join } from 'node:path';
import { chromium, type Page } from 'playwright-core';
import { findChromium } from '../test/fixtures/chromium.ts';
import { launchOptions } from '../test/lab/browser.ts';
import { type Host, Lab } from '../test/lab/lab.ts';
import { musicFolder } from '../test/lab/music.ts';
import { apiOf, startPeer } from '../test/lab/peers.ts';
import { SMALL_BYTES, writeMusic } from './scale/music-folder.ts';

const LARGE = { count: 20, soundBytes: 6e6 };
const PLAYLIST_SONGS = 400;
const SEARCHES = 7;
const CPU_SLOWDOWN = 4;
const TIMEOUT_MS = 300_000;

export interface OfflineStart {
  readonly openMs: number;
  readonly searchMs: readonly number[];
}

async function msOf(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return performance.now() - start;
}

/** A page script that notes when Home first shows an album. */
const WATCH_OPENING = `new MutationObserver(() => {
  if (!window.openedAt && document.querySelector('.home-albums a')) window.openedAt = Date.now();
}).observe(document, { childList: true, subtree: true })`;

/** A page script that types a query, and returns the time until the frame that shows its results. */
const searchScript = (query: string): string => `(async () => {
  const frame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const field = document.querySelector('.search-page-field input');
  const type = async (value) => {
    const start = performance.now();
    Object.assign(field, { value }).dispatchEvent(new Event('input'));
    do await frame();
    while (!document.querySelector('.search-results .song') !== !value);
    return Math.round(performance.now() - start);
  };
  await type('');
  await new Promise((resolve) => setTimeout(resolve, 500));
  return type(${JSON.stringify(query)});
})()`;

export class PhoneWithDownloads {
  /** How long the app took to download the large songs. */
  downloadMs = 0;
  /** How long curl took for the same songs. */
  curlMs = 0;
  readonly #lab: Lab;
  readonly #computer: Host;
  readonly #phone: Host;
  readonly #url: string;
  #queries: readonly string[] = [];

  private constructor(lab: Lab) {
    this.#lab = lab;
    [this.#computer, this.#phone] = lab.hosts as [Host, Host];
    this.#url = `http://${this.#computer.address}:7700`;
  }

  /** The phone gets 20 large songs, and then `smallSongs` more. */
  static async prepare(options: { readonly name: string; readonly smallSongs: number }): Promise<PhoneWithDownloads> {
    const { name, smallSongs } = options;
    const phone = new PhoneWithDownloads(await Lab.create({ name, hosts: 2 }));
    await phone.#downloadAndLeave(smallSongs);
    return phone;
  }

  async openOffline(): Promise<OfflineStart> {
    const page = await this.#openBrowser();
    await page.setViewportSize({ width: 390, height: 844 });
    const devTools = await page.context().newCDPSession(page);
    await devTools.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
    await page.addInitScript(WATCH_OPENING);
    const start = Date.now();
    await page.goto(this.#url, { waitUntil: 'commit' });
    await page.locator('.home-albums a').first().waitFor();
    const openMs = (await page.evaluate<number>('openedAt')) - start;
    await page.locator('.tabs a[href="/search"]').click();
    await page.locator('.search-page-field input').focus();
    const searchMs: number[] = [];
    for (const query of this.#queries) searchMs.push(await page.evaluate(searchScript(query)));
    await page.context().close();
    return { openMs, searchMs };
  }

  close(): Promise<void> {
    return this.#lab.close();
  }

  async #openBrowser(): Promise<Page> {
    const options = launchOptions(this.#phone, (await findChromium()) as string);
    const context = await chromium.launchPersistentContext(join(this.#phone.directory, 'profile'), options);
    context.setDefaultTimeout(TIMEOUT_MS);
    return context.pages()[0] as Page;
  }

  async #downloadAndLeave(smallSongs: number): Promise<void> {
    const folder = musicFolder(this.#computer);
    writeMusic(folder, LARGE);
    writeMusic(folder, { first: LARGE.count, count: smallSongs, soundBytes: SMALL_BYTES });
    const peer = await startPeer(this.#computer, { folders: [folder] });
    await peer.process.event('scanned', TIMEOUT_MS);
    const api = await apiOf(peer);
    const library = await api.search('');
    this.#queries = library.slice(0, SEARCHES).map(({ title }, i) => title.slice(0, i + 1));
    const ids = library.toSorted((a, b) => b.sizeBytes - a.sizeBytes).map(({ id }) => id);
    const large = ids.splice(0, LARGE.count);

    await this.#lab.rate(this.#phone, '100mbit');
    const targets = large.flatMap((id) => ['-o', '/dev/null', `${this.#url}/api/songs/${id}/audio`]);
    this.curlMs = await msOf(() => this.#phone.run('curl', ['-sf', ...targets]));

    const page = await this.#openBrowser();
    const downloadMs = async (songs: readonly string[]): Promise<number> => {
      const playlist = { profile: 'Anna', name: `Trip ${songs[0]}`, songs };
      const { id } = await api.post<{ id: string }>('/api/playlists', playlist);
      await page.goto(`${this.#url}/playlists/${id}#listener=Anna`);
      await page.getByLabel('Download to this device').click();
      return msOf(() => page.locator('a[title=Downloaded]').waitFor());
    };
    this.downloadMs = await downloadMs(large);
    while (ids.length > 0) await downloadMs(ids.splice(0, PLAYLIST_SONGS));
    await page.context().close();
    await this.#lab.cable(this.#phone, 'down');
    await peer.process.kill();
  }
}
