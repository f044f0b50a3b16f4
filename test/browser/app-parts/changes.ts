// An open page misses no change, and fetches only what a change affects.
import type { Route } from 'playwright-core';
import type { SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT } from './house.ts';

const USER_DATA = /^\/api\/(stars|hidden|playlists|charts|profiles)/;

appTest('an open page follows changes', async (t, watch) => {
  const page = await watch.open();
  const peer = await machineWith(t, [SALT]);
  const { core } = peer;
  const nora = profileNamed('Nóra');
  const ben = profileNamed('Ben');
  const songs = (await songsOf(peer)).map(({ id }) => id as SongId);
  const things = songs.map((id) => ({ what: 'song', id }) as const);
  const { id } = await core.people(({ playlists }) => playlists.create(ben, { name: 'Draft', songs }));
  await core.people(({ stars }) => stars.star(nora, things.slice(0, 1)));
  const liked = (count: number) =>
    page
      .locator('.item-list .song .love[aria-pressed=true]')
      .nth(count - 1)
      .waitFor();
  const asked = new Set<string>();
  const note = (request: { url(): string }): void => {
    const { pathname } = new URL(request.url());
    if (USER_DATA.test(pathname)) asked.add(pathname);
  };
  const listed = (name: string) => page.locator('.side-lists a', { hasText: name }).waitFor();

  await t.test('a change that is made while the page is still connecting shows up', async () => {
    const stream = new Promise<Route>((resolve) => void page.route('**/api/events?*', resolve, { times: 1 }));
    await watch.visit(`${peer.httpUrl}/playlists/${id}`, { name: nora.name, page });
    await liked(1);
    await listed('Draft');
    await core.people(({ playlists }) => playlists.rename(id, 'Open'));
    // Reading waits until the change has been announced, which the page must not hear.
    await core.people(() => undefined);
    await (await stream).continue();
    await listed('Open');
  });
  page.on('request', note);

  await t.test("someone else's plays and likes cost no request, and the page's own likes cost one", async (t) => {
    await core.people(({ plays }) => plays.played(ben, songs[0] as SongId, { listenedMs: 1 }));
    await core.people(({ stars }) => stars.star(ben, things));
    // Events arrive in order, so the page has dealt with Ben's by the time it shows this one.
    await core.people(({ stars }) => stars.star(nora, things.slice(1, 2)));
    await liked(2);
    // A late change of the catalog may reload the open playlist.
    asked.delete(`/api/playlists/${id}`);
    t.same([...asked], ['/api/stars/ids']);
  });
});
