// A person's own playlists come first, and other people can't remove them unnoticed.
import { asMachine } from '../../fixtures/private-house.ts';
import { appTest } from './app-test.ts';
import { machineWith, WINDOW } from './house.ts';
import { titlesBecome } from './visitor.ts';

appTest('Add to playlist offers your own first, follows pins, and leaves out hidden ones', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const make = async (profile: string, name: string, placement?: object) => {
    const { id } = (await asMachine(peer, '/api/playlists', { profile, name })).json;
    if (placement)
      await asMachine(peer, '/api/playlists/placements', { profile: 'Ben', playlists: [id], ...placement });
  };
  await make('Anna', 'Autumn');
  await make('Anna', 'Ballads', { isHidden: true });
  await make('Anna', 'Dinner', { isPinned: true });
  await make('Ben', 'Workout', { isPinned: true });
  await make('Ben', 'Metal');
  const page = await watch.visit(`${peer.httpUrl}/albums`, { name: 'Ben' });
  const offers = (...names: string[]) => titlesBecome(() => page.locator('.choices b').allTextContents(), names);
  await page.getByRole('link', { name: WINDOW.name }).click();
  await page.locator('.actions [aria-haspopup=menu]').click();
  await page.getByRole('menuitem', { name: 'Add to playlist' }).click();
  await t.resolves(offers('Workout', 'Metal', 'Dinner', 'Autumn'));
  await page.getByRole('dialog').getByRole('textbox').fill('ball');
  await t.resolves(offers('Ballads'), 'a hidden playlist is found by its name');
});

appTest('a collaborator is not offered Delete, and the maker is told of a deletion', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW]);
  const make = async (name: string) => (await asMachine(peer, '/api/playlists', { profile: 'Anna', name })).json.id;
  const chill = await make('Chill');
  const old = await make('Old');
  const page = await watch.open();
  for (const [person, offered] of Object.entries({ Ben: 0, Anna: 1 })) {
    await watch.visit(`${peer.httpUrl}/playlists/${chill}`, { name: person, page });
    await page.locator('.actions [aria-haspopup=menu]').click();
    await page.getByRole('menuitem', { name: 'Edit details' }).waitFor();
    t.equal(await page.getByRole('menuitem', { name: /^Delete/ }).count(), offered, person);
  }
  await page.goto('about:blank');
  await asMachine(peer, `/api/playlists/${chill}/delete`, { profile: 'Ben' });
  await asMachine(peer, `/api/playlists/${old}/delete`, { profile: 'Anna' });
  await page.goto(peer.httpUrl);
  const notice = await page.locator('.toast', { hasText: 'deleted' }).textContent();
  t.match(notice, /^Ben deleted your playlist Chill\./i);

  await page.goto(`${peer.httpUrl}/recovery`);
  await page.locator('main .setting').first().waitFor();
  await asMachine(peer, `/api/playlists/${await make('Newest')}/delete`, { profile: 'Cleo' });
  await t.resolves(page.getByText('Cleo deleted your playlist Newest').waitFor(), 'an open page is told at once');

  const { id } = (await asMachine(peer, '/api/playlists', { profile: 'Ben', name: 'Ben’s' })).json;
  await asMachine(peer, `/api/playlists/${id}/delete`, { profile: 'Ben' });
  const deleted = () => page.locator('main .setting b').allTextContents();
  await t.resolves(titlesBecome(deleted, ['Newest', 'Old', 'Chill', 'Ben’s']), 'her deleted playlists come first');
});
