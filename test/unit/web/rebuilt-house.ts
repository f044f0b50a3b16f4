// A phone's downloads and unsent changes outlast the restore of a rebuilt house.
import t, { type Test } from 'tap';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const TRIP = { id: 'trip', name: 'Trip', owner: 'Ben', createdAtMs: 5 };
const RESTORED_TRIP = { ...TRIP, id: 'restored', owner: 'Ben-2' };
const like = (ids: string[], at: number, starred = true) => ({ kind: 'songs', ids, starred, at });

const openPage = await webPage(
  'state/downloads/reports.ts',
  'state/downloads/lists.ts',
  'state/downloads/owner.ts',
  'state/downloads/restored-playlists.ts',
  'state/downloads/take-over.ts',
  'api/live.ts',
  'api/offline.ts',
  'api/session.ts',
);

/** Anna's phone has these unsent reports, and finds an empty house at the old address. */
async function phoneWith(t: Test, reports: readonly object[]) {
  const house = { tag: 'old', songs: [] as string[], liked: [] as string[], playlists: [] as (typeof TRIP)[] };
  const attempts: unknown[] = [];
  const received: any[] = [];
  const web = await openPage(t, ({ method, path, body }) => {
    if (path === '/api/session') return Response.json({ open: true, networkTags: [house.tag] });
    if (path === '/api/playlists') return Response.json(house.playlists);
    if (path === '/api/playlists/deleted-once') return Response.json({ ...RESTORED_TRIP, items: [] });
    if (path === '/api/stars/ids') return Response.json({ songs: house.liked, albums: [], artists: [] });
    if (method === 'GET' && path === '/api/stars')
      return Response.json({ stars: house.liked.map((id) => ({ songId: id, song: { id } })) });
    if (method === 'GET') return errorResponse(404, 'NOT_FOUND');
    attempts.push(body);
    const hasSongs = (body.songs ?? [body.song]).every((id: string) => house.songs.includes(id));
    const hasPlaylist = !body.items || house.playlists.some(({ id }) => path.includes(id));
    if (!hasSongs || !hasPlaylist) return errorResponse(404, 'NOT_FOUND');
    received.push(body);
    return Response.json({});
  });
  web.setProfile('Anna');
  await web.openSession();
  await pass();
  const { outbox, store } = web.owner.value;
  for (const report of reports) outbox.add(report);
  house.tag = 'new';
  await web.openSession();
  const accept = async () => {
    outbox.takeOver(web.owner.value.outbox, [TRIP]);
    web.switchStore(web.owner.value, store.name);
    await pass();
  };
  const restore = async (back: Partial<typeof house>) => {
    Object.assign(house, back);
    web.changes.catalog.value += 1;
    web.sendWaiting();
    await pass();
  };
  return { web, outbox, store, attempts, received, accept, restore };
}

t.test('only the same person gets the offer, and nothing is sent unasked', async (t) => {
  const { web, store, attempts, restore } = await phoneWith(t, [like(['otter'], 1)]);
  await restore({ songs: ['otter'] });
  t.strictSame(web.storesElsewhere(), [store.name]);
  t.strictSame(attempts, []);
  web.setProfile('Ben');
  t.strictSame(web.storesElsewhere(), []);
});

t.test("what was taken to a friend's house by mistake is offered at home", async (t) => {
  const { web, store, accept, restore } = await phoneWith(t, []);
  await accept();
  await restore({ tag: 'old' });
  await web.openSession();
  t.strictSame(web.storesElsewhere(), [store.name]);
});

t.test('each like and play waits for its own song, and is only retried after a change', async (t) => {
  const play = { kind: 'plays', song: 'heron', at: 2 };
  const { web, outbox, attempts, received, accept, restore } = await phoneWith(t, [like(['heron', 'otter'], 1), play]);
  await accept();
  web.sendWaiting();
  await pass();
  t.equal(attempts.length, 3);
  await restore({ songs: ['otter'] });
  t.match(received, [{ songs: ['otter'], networkTag: 'new', at: 1 }]);
  await restore({ songs: ['otter', 'heron'] });
  t.equal(received.length, 3);
  t.strictSame(outbox.all(), []);
});

t.test('an unlike waits for the restored like, and replaces an earlier unsent like', async (t) => {
  const { received, accept, restore } = await phoneWith(t, [like(['otter'], 1), like(['otter'], 2, false)]);
  await accept();
  await restore({ songs: ['otter'] });
  t.strictSame(received, []);
  await restore({ liked: ['otter'] });
  t.match(received, [{ starred: false }]);
});

t.test('a new like replaces a waiting unlike, and passes other waiting reports', async (t) => {
  const { web, outbox, accept, restore } = await phoneWith(t, [like(['otter'], 1, false), like(['heron'], 2)]);
  await accept();
  await restore({ songs: ['otter'] });
  await web.offline.report(like(['otter'], 3));
  t.strictSame(outbox.all(), [{ ...like(['heron'], 2), isTakenOver: true }]);
});

t.test('an addition and a download follow their playlist to its new id', async (t) => {
  const addition = { kind: 'addition', playlist: { id: 'trip', name: 'Trip' }, item: 'a', track: { id: 'otter' } };
  const { web, received, accept, restore } = await phoneWith(t, [addition]);
  await accept();
  await restore({ songs: ['otter'], playlists: [{ ...TRIP, id: 'namesake', createdAtMs: 6 }] });
  t.strictSame(received, []);
  await restore({ playlists: [RESTORED_TRIP] });
  t.match(received, [{ items: ['a'] }]);
  t.equal(web.followRestore({ playlist: TRIP, awaited: [] }, [RESTORED_TRIP]).href, '/playlists/restored');
  t.equal(web.followRestore({ playlist: TRIP }, [RESTORED_TRIP]).href, '/playlists/trip', 'only after a rebuild');
});

t.test('a download moves to the playlist that its old address leads to', async (t) => {
  const { web } = await phoneWith(t, []);
  const lists = await web.currentLists({ href: '/playlists/deleted-once', songs: [] }, { songs: [] });
  t.match(lists, [{ href: '/playlists/restored' }]);
});

t.test('a download keeps each song until the house has listed it, and then follows the house', async (t) => {
  const { web, restore } = await phoneWith(t, []);
  let list = { href: '/liked', songs: [{ id: 'heron' }, { id: 'otter' }], awaited: ['heron', 'otter'] };
  const songsWith = async (liked: string[]) => {
    await restore({ liked });
    list = await web.currentList(list, { songs: [] });
    return list.songs.map(({ id }) => id);
  };
  t.strictSame(await songsWith([]), ['heron', 'otter']);
  t.strictSame(await songsWith(['otter']), ['otter', 'heron']);
  t.strictSame(await songsWith([]), ['heron']);
});

t.test('a book that was downloaded from the new house keeps all its parts when the stores are merged', async (t) => {
  const { web, store } = await phoneWith(t, []);
  const to = web.owner.value;
  const copied: string[] = [];
  Object.assign(to.store, { all: async () => [['book', {}]], clear: async () => undefined });
  const earlier = {
    name: store.name,
    get: async () => undefined,
    set: async (kind: string) => void copied.push(kind),
    lists: async () => [],
  };

  await Promise.all([web.takeOver({ to, store: earlier }), pass()]);
  t.strictSame(copied.sort(), ['audio', 'chapters', 'covers', 'list', 'lyrics']);
});
