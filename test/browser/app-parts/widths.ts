// Every page fits the screen, even with long names.
import { asMachine } from '../../fixtures/private-house.ts';
import { appTest } from './app-test.ts';
import { machineWith, WINDOW } from './house.ts';
import { drawn, shows } from './visitor.ts';

const LONG = 'Donaudampfschifffahrtsgesellschaftskapelle and the Long Way Home';

for (const locale of ['en', 'es'])
  appTest(`no page overflows sideways (${locale})`, async (t, watch) => {
    const peer = await machineWith(t, [WINDOW, { name: LONG, artist: LONG, genre: LONG, songs: { [LONG]: 120 } }]);
    const ask = async (path: string, body?: object) => (await asMachine(peer, path, body)).json;
    const {
      songs: [song],
      genres: [genre],
    } = await ask('/api/search?q=donau&groups=true');
    const mine = { profile: 'Anna', songs: [song.id] };
    await ask('/api/stars', { ...mine, starred: true });
    for (let i = 0; i < 9; i++) await ask('/api/playlists', { ...mine, name: `${LONG} ${i}` });
    const [playlist] = await ask('/api/playlists');
    const page = await watch.visit(`${peer.httpUrl}/albums/${song.albumId}`, { name: 'Anna', device: { locale } });
    await page.locator('.song-play').click();
    await shows(page, LONG);

    const paths = `/ /albums /albums/${song.albumId} /artists /artists/${song.artists[0].id} /songs /songs/${song.id}
      /search /search?q=donau /genres /genres/${genre.id} /liked /history /history/top /log /playlists /playlists/smart
      /playlists/${playlist.id} /playing /radio/${song.id} /like/${song.id} /charts /party /house /settings
      /house/this-computer /recovery /import /folders /decades /composers /albums?order=random&decade=1990`;
    const overflowing: string[] = [];
    for (const path of paths.split(/\s+/)) {
      await page.evaluate(`history.pushState(null, '', '${path}'); dispatchEvent(new PopStateEvent('popstate'))`);
      await drawn(page);
      await page.locator('main h1, main h2').first().waitFor();
      await page.locator('main :is([aria-busy=true], .waiting)').first().waitFor({ state: 'detached' });
      for (const width of [1440, 768, 390, 360]) {
        await page.setViewportSize({ width, height: 800 });
        await drawn(page);
        const wide = await page
          .locator('html, .playlist-tiles')
          .evaluateAll((all) => all.some((one) => one.scrollWidth > one.clientWidth));
        if (wide) overflowing.push(`${path} at ${width}`);
      }
    }
    t.strictSame(overflowing, []);
  });

appTest('the rows of Songs grow when the window becomes narrow', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const page = await watch.visit(`${peer.httpUrl}/songs`, { name: 'Anna' });
  const row = page.locator('.song', { hasText: 'Kettle' });
  const wide = (await row.boundingBox())!.height;
  await page.setViewportSize({ width: 360, height: 640 });
  await drawn(page);
  t.ok((await row.boundingBox())!.height > wide);
});
