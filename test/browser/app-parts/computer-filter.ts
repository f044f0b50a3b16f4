// Tests the choice of one computer's music.
import { replaceComputer, twoCollections } from '../../fixtures/houses/two-collections.ts';
import { faultsOf, go } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { activeFilter, chooseInLibraryMenu, openLibraryMenu } from './library-menu.ts';
import { titlesBecome, UNREACHABLE } from './visitor.ts';

appTest(
  "one computer's music stays chosen until that computer is forgotten without a replacement",
  async (t, watch) => {
    const { desk, laptop } = await twoCollections(t);
    const page = await watch.visit(`${desk.peer.httpUrl}/albums`, { name: 'Anna' });
    const filter = (name: string) => activeFilter(page, labels.lists.onlyFrom(name));
    const shows = (...albums: string[]): Promise<unknown> =>
      titlesBecome(async () => {
        const text = await page.locator('main').innerText();
        return ['Both', 'Punk', 'Waltz'].filter((album) => text.includes(album));
      }, albums);
    await shows('Both', 'Punk', 'Waltz');
    await chooseInLibraryMenu(page, labels.lists.onlyFrom('desk'));
    await shows('Both', 'Waltz');
    await filter('desk').click();
    await shows('Both', 'Punk', 'Waltz');

    await openLibraryMenu(page);
    t.strictSame(await faultsOf(page), []);
    await page.getByRole('group', { name: labels.marks.hide.computer }).getByText('laptop').click();
    const hiddenNames = async (): Promise<string[]> =>
      (await desk.api.get('hidden?profile=Anna')).hidden.map(({ name }: { name: string }) => name);
    await t.resolves(titlesBecome(hiddenNames, ['laptop']), 'a computer is hidden without filtering first');

    await chooseInLibraryMenu(page, labels.lists.onlyFrom('laptop'));
    await shows('Both', 'Punk');
    t.strictSame(await faultsOf(page), []);
    await page.reload();
    await filter('laptop').waitFor();
    await go(page, '/');
    await t.resolves(shows('Both', 'Punk', 'Waltz'), 'Home is never filtered');
    for (const path of ['/albums', '/artists', '/songs']) {
      await go(page, '/search?q=waltz');
      await shows('Waltz');
      await go(page, path);
      await shows('Both', 'Punk');
      await filter('laptop').waitFor();
    }

    const queued = page.waitForResponse(/\/api\/songs\/ids/);
    await page.locator('main').getByRole('button', { name: labels.songs.shuffleAll }).click();
    t.match(await (await queued).json(), { total: 4 }, 'Shuffle queues the chosen computer, even if it is hidden');
    await go(page, '/songs?q=waltz');
    await shows('Waltz');

    watch.expect(UNREACHABLE);
    await go(page, '/albums');
    await laptop.peer.stop();
    const fresh = await replaceComputer(t, laptop, [desk]);
    await filter('fresh').waitFor();
    await shows('Both', 'Punk');
    await fresh.peer.stop();
    await desk.peer.core.forget(fresh.peer.core.id);
    await filter('fresh').waitFor({ state: 'detached' });
    await shows('Both', 'Punk', 'Waltz');
  },
);
