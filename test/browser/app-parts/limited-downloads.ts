// A child's phone has every kind of download when the child is limited to Kids, and when that library ends.
import { join } from 'node:path';
import { eventually } from '../../fixtures/clients/listener.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { houseWithLimitedChild, MARKER } from '../../fixtures/houses/limited-child.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { PHONE } from './visitor.ts';

/** Reads the lists and the number of songs in the browser's storage. */
const STORED = `(async () => {
  const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)));
  const { name } = (await indexedDB.databases()).find(({ name }) => name.startsWith('downloads/'));
  const database = await done(indexedDB.open(name));
  const all = (kind) =>
    done(database.transaction('downloads').objectStore('downloads').getAll(IDBKeyRange.bound([kind], [kind, []])));
  const stored = { lists: await all('list'), audio: (await all('audio')).length };
  database.close();
  return stored;
})()`;

interface Stored {
  readonly lists: readonly { href: string; name: string; isGone?: boolean; songs: { id: string }[] }[];
  readonly audio: number;
}

appTest('a phone loses no download to a limit, nor when its library ends', async (t, watch) => {
  const { peer, anna, ben, ids, first, copied, music } = await houseWithLimitedChild(t);
  const limitTo = (libraries?: string[]) =>
    anna.caller.ask('POST /api/users/libraries', { body: { user: 'Ben', libraries } });
  await limitTo();
  await ben.caller.ask('POST /api/hidden', {
    body: { profile: 'Ben', hidden: false, songs: (await songsOf(peer)).map(({ id }) => id), albums: ids['albums'] },
  });

  const book = (await songsOf(peer)).find(({ album }) => album === `${MARKER.adults} thing book`)!;
  const [family, smart, , ownSmart, forAdults] = ids['playlists']!;
  const body = { profile: 'Ben', name: 'Zz 0', songs: [copied.id] };
  const last = (await ben.caller.ask('POST /api/playlists', { body })).json.id;
  const pages = [
    ...[first, copied, book].map(({ albumId }) => `/albums/${albumId}`),
    ...[family, smart, ownSmart, forAdults, last].map((id) => `/playlists/${id}`),
    ...['/liked', '/folders', `/folders/${ids['folders']!.at(-1)}`],
  ];

  watch.expect(/status of 404/);
  const page = await watch.visit(peer.httpUrl, { name: 'Ben', password: PASSWORD, device: PHONE });
  await page.evaluate("localStorage.setItem('download-quality', 'original')");
  for (const path of pages) {
    await page.goto(peer.httpUrl + path);
    await page.getByRole('button', { name: 'Download to this device' }).first().click();
    await page.locator('main .actions a[href="/downloads"]').waitFor();
  }
  const stored = (): Promise<Stored> => page.evaluate(STORED);
  t.equal(...(await eventually(async () => (await stored()).audio, (await songsOf(peer)).length)));

  // Lists are refreshed in the order of their names, and the first refresh may have begun before the change.
  let renames = 0;
  async function synced(): Promise<Stored> {
    renames += 1;
    for (const name of [`Zz ${renames}`, `Zz ${renames} again`]) {
      await ben.caller.ask('POST /api/playlists/:id/rename', { params: { id: last }, body: { name } });
      const hasName = async () => (await stored()).lists.some((list) => list.name === name);
      t.equal(...(await eventually(hasName, true)));
    }
    return stored();
  }
  const songsIn = ({ lists, audio }: Stored) => ({
    audio,
    lists: Object.fromEntries(lists.map(({ href, songs }) => [href, songs.map(({ id }) => id)])),
  });
  const gone = ({ lists }: Stored): number => lists.filter(({ isGone }) => isGone).length;
  const whole = songsIn(await synced());
  const fetched: string[] = [];
  page.on('request', (request) => request.url().includes('/audio') && fetched.push(request.url()));

  await limitTo(['Kids']);
  const limited = await synced();
  t.strictSame(songsIn(limited), whole, 'with a limit');
  t.ok(gone(limited) > 0, 'the lists that are entirely outside it are marked');

  const machine = new Caller(peer, peer.core.token);
  await machine.ask('POST /api/folders/library', { body: { path: join(music, MARKER.kids), name: null } });
  const listed = async () => (await ben.caller.ask('GET /api/albums')).json.total;
  t.equal(...(await eventually(listed, 0)));
  t.strictSame(songsIn(await synced()), whole, 'without the library');

  await limitTo();
  const lifted = await synced();
  t.strictSame([songsIn(lifted), gone(lifted)], [whole, 0], 'after the limit is lifted');
  t.strictSame(fetched, [], 'no song was downloaded again');
});
