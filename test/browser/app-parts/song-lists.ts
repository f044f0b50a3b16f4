// Every list of songs reacts in the same way to a mouse, a keyboard and a finger.
import type { Locator, Page } from 'playwright-core';
import type { SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { machineWith } from './house.ts';
import { following, heardTo, PHONE, shows } from './visitor.ts';

const TITLES = ['Tide A', 'Tide B', 'Tide C', 'Tide D', 'Tide E'];
const ALBUM = { name: 'Shore', artist: 'Marta Quill', songs: Object.fromEntries(TITLES.map((title) => [title, 60])) };

async function dragTo(page: Page, from: Locator, to: Locator): Promise<void> {
  await from.hover();
  await page.mouse.down();
  const box = (await to.boundingBox())!;
  await page.mouse.move(box.x + 20, box.y + 4, { steps: 4 });
  await page.mouse.up();
}

appTest('song lists', async (t, watch) => {
  const peer = await machineWith(t, [ALBUM]);
  const songs = (await songsOf(peer)).toSorted((a, b) => a.title.localeCompare(b.title));
  const create = (name: string, some: typeof songs) =>
    peer.core.people(({ playlists }) =>
      playlists.create(profileNamed('Anna'), { name, songs: some.map(({ id }) => id as SongId) }),
    );
  const full = await create('Full', songs);
  const empty = await create('Empty', []);
  const album = `${peer.httpUrl}/albums/${songs[0]?.albumId}`;
  const page = await watch.visit(album, { name: 'Anna', device: { viewport: { width: 1440, height: 900 } } });
  const lamp = (label: string): Promise<void> => page.locator(`.player .lamp[aria-label=${label}]`).waitFor();
  const becomes = (read: () => Promise<string[]>, titles: string): Promise<unknown> =>
    until(`the songs are ${titles}`, read, (now) => now.map((title) => title.at(-1)).join('') === titles);

  const places = {
    album,
    playlist: `${peer.httpUrl}/playlists/${full.id}`,
    songs: `${peer.httpUrl}/songs`,
    search: `${peer.httpUrl}/search?q=tide`,
    queue: '',
  };
  for (const [name, url] of Object.entries(places)) {
    await t.test(`selecting and playing in the ${name} list`, async (t) => {
      if (url) await page.goto(url);
      else {
        await page.goto(album);
        await page.getByRole('button', { name: 'Play Tide A' }).click();
        await page.locator('.player').getByRole('button', { name: 'Queue' }).click();
      }
      const grid = page.locator(url ? 'main .song-grid' : '.queue-next');
      const title = (index: number): Locator => grid.locator('.song-title').nth(index);
      const selected = async (): Promise<string> =>
        (
          await grid
            .locator('[aria-selected=true]')
            .evaluateAll((rows) => rows.map((row) => row.getAttribute('data-index')))
        ).join('');
      const selects = (rows: string): Promise<unknown> =>
        until(`rows ${rows} are selected`, selected, (now) => now === rows);
      await title(0).click();
      await title(2).click({ modifiers: ['Shift'] });
      await selects('012');
      await title(1).click({ modifiers: ['Control'] });
      await page.getByRole('toolbar', { name: 'Actions for 2 songs' }).waitFor();
      await title(2).click({ button: 'right' });
      t.equal(await page.getByRole('menuitem', { name: 'Go to album' }).count(), 0, 'the menu is for the selection');
      await page.keyboard.press('Escape');
      await page.getByRole('menu').waitFor({ state: 'detached' });
      await page.keyboard.press('Control+a');
      await selects(url ? '01234' : '0123');
      await page.keyboard.press('Escape');
      await selects('');
      await page.keyboard.press('End');
      await page.keyboard.press('Shift+ArrowUp');
      await selects(url ? '34' : '23');
      const index = 1 + (Object.keys(places).indexOf(name) % 2);
      const wanted = (await title(index).textContent())!;
      await title(index).dblclick();
      await shows(page, wanted);
      await heardTo(page, 0.5);
      await lamp('Pause');
      await page.keyboard.press(' ');
      await lamp('Play');
    });
  }

  await t.test('songs are dragged within the queue, onto it, and onto a playlist', async () => {
    const [inAlbum, inQueue] = ['main', '.queue-next'].map(
      (where) => (title: string) => page.locator(`${where} .song-title`, { hasText: title }),
    );
    await page.locator('main').getByRole('button', { name: 'Play Tide A' }).click();
    await becomes(() => following(page), 'BCDE');
    await inQueue!('Tide C').click();
    await inQueue!('Tide E').click({ modifiers: ['Control'] });
    await dragTo(page, inQueue!('Tide E'), page.locator('.queue-next .song').first());
    await becomes(() => following(page), 'CEBD');
    // A drag that ends outside the list is over.
    await dragTo(page, inQueue!('Tide D'), page.locator('main h1'));
    await inQueue!('Tide C').hover();
    await dragTo(page, inAlbum!('Tide D'), page.locator('.queue-panel h2'));
    await becomes(() => following(page), 'DCEBD');
    await dragTo(page, inAlbum!('Tide B'), page.locator('.side').getByRole('link', { name: 'Empty' }));
    const items = () => peer.core.people(({ playlists }) => playlists.storedItems(empty.id));
    await until('the playlist has the song', items, ([item]) => item?.song === songs[1]?.id);
  });

  await t.test('the queue panel shows what has played, saves the queue, and stays open', async () => {
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await page.keyboard.press(' ');
    await lamp('Play');
    await shows(page, 'Tide D');
    await page.reload();
    await page.getByText('Previously played').click();
    await page.locator('.queue details .song', { hasText: 'Tide A' }).waitFor();
    await page.getByRole('button', { name: 'Save as playlist' }).click();
    await page
      .locator('.side')
      .getByRole('link', { name: /^Queue from/ })
      .waitFor();
    await page.locator('.player').getByRole('link', { name: 'Marta Quill' }).click();
    await page.getByRole('heading', { name: 'Marta Quill', level: 1 }).waitFor();
  });
  await page.context().close();

  await t.test('on a phone a tap plays, the menu selects, and ratings and playlists are close at hand', async () => {
    const phone = await watch.visit(album, { name: 'Ben', device: PHONE });
    const title = (text: string): Locator => phone.locator('.song-title', { hasText: text });
    await title('Tide B').tap();
    await shows(phone, 'Tide B');
    await title('Tide A').dispatchEvent('pointerdown', { pointerType: 'touch', button: 0 });
    await phone.getByRole('menuitem', { name: labels.songList.select }).tap();
    await phone.getByRole('toolbar', { name: 'Actions for 1 song' }).waitFor();
    await title('Tide B').tap();
    await phone.getByRole('toolbar', { name: 'Actions for 2 songs' }).waitFor();
    await title('Tide C').locator('xpath=../..').locator('.song-play').tap();
    await phone.getByRole('button', { name: labels.songList.clear }).tap();
    await shows(phone, 'Tide B');
    await phone.getByRole('link', { name: labels.player.open }).tap();
    await phone.locator('.playing-title [aria-haspopup=menu]').tap();
    await phone.getByRole('menuitem', { name: labels.songMenu.details }).tap();
    await phone.getByText(/^Playing as MP3 · /).waitFor();
    await phone.getByRole('button', { name: '4 stars' }).tap();
    const rating = () => peer.core.people(({ ratings }) => ratings.ratingOf(profileNamed('Ben').profile, songs[1]!.id));
    await until('the song is rated', rating, (stars) => stars === 4);
    await phone.goto(`${peer.httpUrl}/playlists`);
    await phone.locator('main').getByRole('link', { name: 'Full' }).tap();
    await phone.getByRole('heading', { name: 'Full', level: 1 }).waitFor();
  });
});
