// The app's own labels fit a phone that is 360 pixels wide.
import type { Page } from 'playwright-core';
import { settledPeer } from '../fixtures/peer.ts';
import { asMachine } from '../fixtures/private-house.ts';
import { home, songsOf } from '../fixtures/whole-peer.ts';
import { go } from './app-parts/accessibility.ts';
import { appTest } from './app-parts/app-test.ts';
import { addAlbums, knowsSongs, machineWith } from './app-parts/house.ts';
import { drawn, PHONE, shows, titlesBecome } from './app-parts/visitor.ts';

const SMALL_PHONE = { ...PHONE, viewport: { width: 360, height: 740 } };
// These names are short, so any text that is cut off is the app's own.
const SEA = { name: 'Sea', artist: 'Ida', genre: 'Folk', songs: { Ebb: 120, Fog: 121 } };
const SKY = { name: 'Sky', artist: 'Bo', songs: { Sun: 122 } };

/** Finds texts that reach beyond the screen, or beyond an element that clips them. */
const clippedTexts = (page: Page): Promise<string[]> =>
  page.locator('body *:visible').evaluateAll((all) =>
    all.flatMap((element) => {
      const document = element.ownerDocument;
      const styleOf = (one: unknown) => document.defaultView.getComputedStyle(one);
      let frame = element;
      while (frame.parentElement && (styleOf(frame).overflowX === 'visible' || styleOf(frame).display === 'inline'))
        frame = frame.parentElement;
      const box = frame.getBoundingClientRect();
      const isForScreenReaders = box.width <= 1;
      // Covers scroll sideways, and so do the library's chips once the wishlist has one.
      const isShelf =
        styleOf(frame).overflowX === 'auto' && frame.querySelector('.cover, .arched-window, .chip[href="/wishlist"]');
      if (isForScreenReaders || isShelf) return [];
      const isClamped = styleOf(frame).webkitLineClamp !== 'none';
      return [...element.childNodes].flatMap((node) => {
        if (node.nodeType !== node.TEXT_NODE) return [];
        const range = document.createRange();
        range.selectNode(node);
        const { left, right, bottom, width } = range.getBoundingClientRect();
        const isCut = left < box.left - 1 || right > box.right + 1 || (isClamped && bottom > box.bottom + 4);
        return width > 0 && isCut ? [node.data] : [];
      });
    }),
  );

/** Finds placeholders and options that are wider than their field. */
const clippedFields = (page: Page): Promise<string[]> =>
  page.locator(':is(select, input[placeholder]):visible').evaluateAll((all) =>
    all.flatMap((field) => {
      const document = field.ownerDocument;
      const style = document.defaultView.getComputedStyle(field, field.options ? null : '::placeholder');
      if (style.opacity === '0') return [];
      const canvas = document.createElement('canvas').getContext('2d');
      canvas.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
      const padding = parseFloat(style.paddingLeft) + parseFloat(style.paddingRight);
      // A menu's arrow is drawn in its padding.
      const room = field.clientWidth - padding;
      // A menu that is sized by its content grows when a longer option is chosen.
      const options = style.fieldSizing === 'content' ? field.selectedOptions : field.options;
      const texts = options ? [...options].map(({ text }) => text) : [field.placeholder];
      return texts.filter((text) => canvas.measureText(text).width > room + 1);
    }),
  );

for (const locale of ['en', 'es'])
  appTest(`no label is cut off at 360 pixels (${locale})`, async (t, watch) => {
    const peer = await machineWith(t, [SEA], { name: 'den' });
    const loft = await home(t);
    await addAlbums(loft, [SKY]);
    await settledPeer(t, loft, { name: 'loft' });
    await knowsSongs(peer, 3);
    const ask = async (path: string, body?: object) => (await asMachine(peer, path, body)).json;
    const [song] = (await ask('/api/search?q=ebb')).songs;
    const mine = { profile: 'Anna', songs: [song.id] };
    await ask('/api/stars', { ...mine, starred: true });
    await ask('/api/plays', { profile: 'Anna', song: song.id, listenedMs: 120_000 });
    const playlist = await ask('/api/playlists', { ...mine, name: 'Car' });
    const page = await watch.visit(`${peer.httpUrl}/albums/${song.albumId}`, {
      name: 'Anna',
      device: { ...SMALL_PHONE, locale },
    });

    const cut: string[] = [];
    const check = async (place: string): Promise<void> => {
      await drawn(page);
      for (const text of [...(await clippedTexts(page)), ...(await clippedFields(page))]) cut.push(`${place}: ${text}`);
    };
    await page.locator('.song-play').first().waitFor();
    await check('the idle player');
    await page.locator('.song-play').first().tap();
    await shows(page, 'Ebb');
    const paths = `/ /albums /albums/${song.albumId} /artists /artists/${song.artists[0].id} /songs /songs/${song.id}
      /stations /downloads /search /search?q=s /genres /liked /history /history/top /charts /like/${song.id} /playing
      /playing?view=queue /party /house /log /settings /house/this-computer /recovery /restore /import /upload /wishlist
      /folders /decades /composers /albums?order=random&decade=1990
      /playlists /playlists/smart /playlists/${playlist.id}`;
    for (const path of paths.split(/\s+/)) {
      await go(page, path);
      await check(path);
    }
    await page.locator('.view-toggle').tap();
    await check('the playlist’s search');
    await page.locator('.actions [aria-haspopup]').tap();
    await check('the playlist’s menu');
    t.strictSame(cut, []);
  });

appTest('a phone shows a playlist’s search on request, and closing it shows all songs again', async (t, watch) => {
  const peer = await machineWith(t, [SEA]);
  const songs = (await songsOf(peer)).toSorted((a, b) => a.title.localeCompare(b.title)).map(({ id }) => id);
  const { json: playlist } = await asMachine(peer, '/api/playlists', { profile: 'Anna', name: 'Car', songs });
  const page = await watch.visit(`${peer.httpUrl}/playlists/${playlist.id}`, { name: 'Anna', device: SMALL_PHONE });
  const titles = (): Promise<string[]> => page.locator('.item .song-title').allTextContents();
  const toggle = page.getByLabel('Search and sort');
  const field = page.getByLabel('Search in playlist');
  await titlesBecome(titles, ['Ebb', 'Fog']);
  t.notOk(await field.isVisible());
  await toggle.tap();
  await field.fill('fog');
  await titlesBecome(titles, ['Fog']);
  await toggle.tap();
  await titlesBecome(titles, ['Ebb', 'Fog']);
  t.notOk(await field.isVisible());
});

appTest('a toast leaves the Library’s chips, Now playing’s Close and a sheet’s title free', async (t, watch) => {
  const peer = await machineWith(t, [SEA]);
  const page = await watch.visit(`${peer.httpUrl}/songs`, { name: 'Anna', device: SMALL_PHONE });
  await page.locator('.song-play').first().tap();
  await shows(page, 'Ebb');
  // The toast's timer never fires, so that one toast serves for all pages.
  await page.evaluate(`{
    const start = setTimeout;
    window.setTimeout = (act, ms, ...rest) => (ms === 6000 ? 0 : start(act, ms, ...rest));
  }`);
  await page.locator('main .song [aria-haspopup]').last().tap();
  await page.getByRole('menuitem', { name: 'Add to queue' }).tap();

  const isFree = async (selector: string): Promise<void> => {
    const box = (await page.locator(selector).boundingBox())!;
    const toast = (await page.locator('.toast').boundingBox())!;
    t.ok(toast.y >= box.y + box.height || toast.y + toast.height <= box.y, selector, { box, toast });
  };
  await isFree('.shelves');
  await go(page, '/playing');
  await isFree('.playing-top > .icon-button');
  await go(page, '/stations');
  await page.getByRole('button', { name: 'Add station' }).tap();
  await page.setViewportSize({ width: 360, height: 400 });
  await isFree('.sheet');
});
