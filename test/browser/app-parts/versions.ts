// Splitting and merging by hand.
import { flac } from '../../fixtures/audio.ts';
import { withMusic } from '../../fixtures/backups/backup-disks.ts';
import { BOOKS } from '../../fixtures/music/named-parts.ts';
import { appTest } from './app-test.ts';
import { labels } from './labels.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { button, doubleTaps } from './tap-twice.ts';
import { PHONE } from './visitor.ts';

appTest('albums are merged and split by hand, and an album offers its other versions', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, { ...SALT, name: WINDOW.name, artist: WINDOW.artist }]);
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Anna', device: PHONE });
  const press = (name: string) => page.getByRole('button', { name, exact: true }).first().click();
  const openSheet = async () => {
    await press(`More options for ${WINDOW.name}`);
    await page.getByRole('menuitem', { name: 'Split or merge' }).click();
  };
  await page.getByRole('link', { name: WINDOW.name }).first().click();
  await page.getByRole('heading', { name: 'Other versions' }).waitFor();
  await openSheet();
  await press('Merge');
  await page.locator('.by', { hasText: '6 songs' }).waitFor();
  await openSheet();
  await page.getByRole('textbox', { name: 'Name of the version' }).fill('Mono');
  await doubleTaps(t, watch, page).tapTwice(button(page, 'Split'), /split$/);
  await page.locator('main').getByText('Mono').waitFor();

  await page.locator('.song [aria-haspopup]').first().click();
  await page.getByRole('menuitem', { name: labels.songMenu.details }).click();
  await press('Split or merge');
  await page.getByRole('searchbox', { name: 'Merge with' }).fill('spoons');
  await press('Merge');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
});

appTest('the parts of a book in one folder are told apart, merged and split', async (t, watch) => {
  const { peer, api } = await withMusic(t, 'attic', BOOKS.Shore);
  const page = await watch.visit(`${peer.httpUrl}/albums/${(await api.get('albums')).albums[0].id}`, {
    name: 'Anna',
    device: PHONE,
  });
  const rows = page.locator('.versions .line');
  const part = (number: number) => rows.filter({ hasText: `File no. ${number}` });
  const openSheet = async (songs: number) => {
    await page.locator('.by', { hasText: `${songs} songs` }).waitFor();
    await page.locator('.song [aria-haspopup]').first().click();
    await page.getByRole('menuitem', { name: labels.songMenu.details }).click();
    await page.getByRole('button', { name: 'Split or merge' }).click();
  };

  await openSheet(3);
  await part(3).waitFor();
  await part(2).getByRole('button', { name: 'Merge' }).click();

  await openSheet(2);
  await part(1).getByRole('button', { name: 'Split' }).waitFor();
  await page.getByRole('textbox', { name: 'Name of the version' }).fill('Second');
  await doubleTaps(t, watch, page).tapTwice(button(part(2), 'Split'), /split$/);
  await page.locator('.by', { hasText: '3 songs' }).waitFor();
});

appTest('two rips of an album are told apart without their paths', async (t, watch) => {
  const rip = (frequency: number) => flac({ frequency, tags: { title: 'Allegro', artist: 'Ona', album: 'Fifth' } });
  const files = { 'secret/a.flac': rip(300), 'hidden/a.flac': rip(310) };
  const { peer, api } = await withMusic(t, 'attic', files);
  const page = await watch.visit(`${peer.httpUrl}/albums/${(await api.get('albums')).albums[0].id}`, {
    name: 'Anna',
    device: PHONE,
  });
  await page.getByRole('button', { name: 'More options for Fifth', exact: true }).first().click();
  await page.getByRole('menuitem', { name: 'Split or merge' }).click();

  await page.getByRole('button', { name: 'Split', exact: true }).nth(1).waitFor();
  const rows = await page.locator('.version-names').allInnerTexts();
  t.equal(new Set(rows).size, 2);
  t.notMatch(rows.join(), /secret|hidden|\.flac/);
});

appTest(
  'two albums with equal tags in one folder are split by choosing songs, and the rest has Undo',
  async (t, watch) => {
    const files = ['Ash', 'Birch', 'Cedar', 'Dogwood'].map((title, i) => {
      const tags = { title, artist: 'Ona', album: 'Trees', track: 1 + (i % 2) };
      return [`trees/${title}.flac`, flac({ frequency: 300 + i, tags })];
    });
    const { peer, api } = await withMusic(t, 'attic', Object.fromEntries(files));
    const page = await watch.visit(`${peer.httpUrl}/albums/${(await api.get('albums')).albums[0].id}`, {
      name: 'Anna',
      device: PHONE,
    });
    const { tapTwice } = doubleTaps(t, watch, page);
    const openSheet = async () => {
      await page.getByRole('button', { name: 'More options for Trees', exact: true }).first().click();
      await page.getByRole('menuitem', { name: 'Split or merge' }).click();
    };

    await openSheet();
    await page.getByText('Choose songs').click();
    for (const name of ['Cedar', 'Dogwood']) await page.getByRole('checkbox', { name }).check();
    await page.getByRole('textbox', { name: 'Name of the version' }).fill('Second');
    await tapTwice(button(page, 'Split off selected songs'), /split$/);
    await page.locator('.by', { hasText: '2 songs' }).waitFor();

    const rest = (await api.get('albums')).albums.find(({ version }: any) => !version);
    await page.goto(`${peer.httpUrl}/albums/${rest.id}`);
    await openSheet();
    await tapTwice(button(page, 'Undo split or merge'), /undo$/);
    await page.locator('.by', { hasText: '4 songs' }).waitFor();
  },
);
