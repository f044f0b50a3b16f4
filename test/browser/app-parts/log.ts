// What happened in the house: the page that tells it, and notices.
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { isLong } from '../../fixtures/effort.ts';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { scriptLog } from '../../fixtures/parts/scripted-log.ts';
import { settled } from '../../fixtures/settled.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { addAlbums } from './house.ts';
import { twoComputers } from './two-computers.ts';

appTest('an open page tells what somebody does on another machine, in words', async (t, watch) => {
  const { kitchen, attic } = await twoComputers(t);
  const page = await watch.open();
  const line = (text: string) => page.locator('.entry', { hasText: text }).first();
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  await kitchen.core.people(({ playlists }) => playlists.create(profileNamed('Anna'), { name: 'Downstairs' }));
  await watch.visit(`${kitchen.httpUrl}/log`, { name: 'Nora', page });
  await page.locator('.entry-told').first().waitFor();
  // A concurrent event could be ordered between the three songs, and would split their entry.
  await watch.settled(page);
  await settled(kitchen, attic);
  const ben = profileNamed('Ben');
  const songs = (await songsOf(attic)).filter(({ album }) => album === 'Salt Hours').map(({ id }) => id as SongId);
  const { id, items } = await attic.core.people(({ playlists }) => playlists.create(ben, { name: 'Upstairs', songs }));
  await line('Ben added 3 songs from Salt Hours to Upstairs').waitFor();
  await line('Ben created the playlist Upstairs').waitFor();
  await attic.core.people(({ playlists }) => playlists.move(id, { item: items[2]!, to: 1 }));
  await line('Someone on attic moved').waitFor();
  await attic.core.people(({ playlists }) => playlists.remove(id, items.slice(0, 1)));
  await line('Someone on attic removed Low Tide from Upstairs').waitFor();
  await attic.core.people(({ stars }) =>
    stars.star(
      ben,
      songs.slice(1, 2).map((song) => ({ what: 'song', id: song })),
    ),
  );
  await line('Ben liked Harbour Light').waitFor();
  t.match(await page.locator('.entry').first().textContent(), 'Ben liked', 'the latest comes first');

  await press('Playlists');
  await line('Ben liked').waitFor({ state: 'detached' });
  await line('Ben created the playlist Upstairs').waitFor();
  await press('All');
  await page.getByLabel('Person or computer').selectOption('Ben');
  await line('joined').waitFor();
  const told = await page.locator('.entry-told').allTextContents();
  t.same(
    told.filter((text) => !/^(Ben|Someone on attic)/.test(text)),
    [],
  );
  await line('Ben added').getByRole('link', { name: 'Upstairs' }).click();
  await page.getByRole('heading', { name: 'Upstairs' }).waitFor();
});

appTest('new music is told once, and not again after a reload', async (t, watch) => {
  const { kitchen, atticHome } = await twoComputers(t);
  const page = await watch.visit(`${kitchen.httpUrl}/playlists`, { name: 'Nora' });
  const notice = (text: string) => page.getByRole('status').getByText(text, { exact: true });
  const add = async (name: string): Promise<void> => {
    const music = join(atticHome.music, name);
    await mkdir(music);
    await addAlbums({ ...atticHome, music }, [{ name, artist: 'Ida Wren', songs: { [`${name} song`]: 1 } }]);
  };
  const known = (): Promise<string | null> => page.evaluate("localStorage.getItem('notices')");
  await until('the page knows what was there before', known, (text) => text !== null);
  await add('Rain');
  await notice('attic added Rain').waitFor();
  await page.reload();
  await add('Hail');
  await notice('attic added Hail').waitFor();
});

if (isLong)
  appTest('a log of a hundred thousand events costs what is looked at', async (t, watch) => {
    const { peer, core, ids } = await startLonePeer(t);
    const [song] = ids;
    const log = scriptLog(t, core);
    for (let i = 1; i <= 100_000; i += 1)
      log.add(i, `play/${i % 2 ? 'anna' : 'ben'}/${song}/${String(i).padStart(16, '0')}`);
    const page = await watch.visit(`${peer.httpUrl}/log`);
    const entries = page.getByRole('listitem').filter({ has: page.locator('.entry-told') });
    await entries.first().waitFor();
    const heightOf = (): Promise<number> => page.evaluate('document.body.scrollHeight');
    for (let screens = 0; screens < 3; screens += 1) {
      const height = await heightOf();
      await page.evaluate('scrollTo(0, document.body.scrollHeight)');
      await until('earlier events come', heightOf, (now) => now > height);
    }
    t.ok((await page.locator('.entry').count()) < 80);
    // Every second line is about Anna. So a list that moves by one line is noticed by its text or by its place.
    const read = async () => [await entries.nth(20).textContent(), (await entries.nth(20).boundingBox())?.y];
    const before = await read();
    const rowsOf = async (): Promise<number> => (await page.locator('.long-list').boundingBox())?.height ?? 0;
    const rows = await rowsOf();
    log.add(100_001, `play/cleo/${song}/${'f'.repeat(16)}`);
    core.emit('userData');
    await until('the new event is there', rowsOf, (now) => now > rows);
    t.same(await read(), before, 'nothing moves while somebody reads');
  });
