// The options that list books apart from music, on a computer and in the web app's downloads.
import t from 'tap';
import { mp3 } from '../../fixtures/audio.ts';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { partsOf, podcast } from '../../fixtures/music/book-shelf.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { webModules } from '../../fixtures/parts/web-module.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';

const where = await home(t);
await fill(where.music, {
  ...(await partsOf({ album: 'Tide', artist: 'Ida Wren', seconds: [60, 61, 62], frequency: 300 })),
  ...(await partsOf({ album: 'Memoir', artist: 'Kit', seconds: [63], frequency: 300 })),
  ...(await partsOf({ album: 'Live', artist: 'Kit', genre: 'Folk', seconds: [1], frequency: 300 })),
  ...(await podcast()),
  'loose.mp3': await mp3({ tags: { title: 'Lecture', artist: 'Radio Nine', genre: 'Audiobook' } }),
});
const anna = new Listener((await settledPeer(t, where)).httpUrl, where);
const tide = await anna.album('Tide', 3, 'mp3');
const memoir = await anna.album('Memoir', 1, 'mp3');
const episodes = await anna.album('Kitchen Science', 3, 'mp3');

const namesIn = ({ albums, artists }: any): string[] => (albums ?? artists).map(({ name }: any) => name);
const listed = async (path: string): Promise<string[]> => namesIn(await anna.get(path));

t.test('lists have both books and music, unless they are asked for one of them', async (t) => {
  t.same(await listed('albums?order=name'), ['Kitchen Science', 'Lecture', 'Live', 'Memoir', 'Tide']);
  t.same(await listed('artists'), ['Ida Wren', 'Kit', 'Radio Nine']);
  t.same(await listed('albums?books=without'), ['Live']);
  t.match(await anna.get('albums?books=only&order=name&offset=3'), { total: 4, albums: [{ name: 'Tide' }] });
  t.same((await listed('albums?books=only&order=random')).sort(), ['Kitchen Science', 'Lecture', 'Memoir', 'Tide']);
  t.same(await listed('albums?books=only&q=kit&order=name'), ['Kitchen Science', 'Memoir']);
  t.same(await listed('artists?books=without'), ['Kit'], 'an author who also has music is an artist');
  await t.rejects(anna.get('albums?books=some'), /books/);
});

t.test('episodes have the date of their tags or their file name', async (t) => {
  t.match(episodes, [{ date: '2026-01-05' }, { date: '2026-02-09' }, { date: '2026-03-14' }]);
  t.notOk(tide.some((part) => 'date' in part));
});

t.test('downloads give the same lists', async (t) => {
  const web = await webModules(
    ...['library', 'listener', 'routes'].map((name) => `state/downloads/library/${name}.ts`),
  );
  const library = new web.StoredLibrary([{ href: '/liked', songs: (await anna.get('songs')).songs }], () => true);

  for (const path of ['albums', 'albums?books=only', 'albums?books=without', 'artists', 'artists?books=without']) {
    const stored = await web.routeFor(`/api/${path}`)(library, async () => web.listenerOf({}, [], []));
    t.same(namesIn(stored), await listed(path), path);
  }
});

t.test("a person's unfinished books come first, with the time left", async (t) => {
  const books = async (person: string): Promise<unknown[]> =>
    (await anna.get(`albums?books=only&order=name&progressOf=${person}`)).albums.map(({ name, leftMs }: any) => [
      name,
      leftMs,
    ]);
  const save = (song: { readonly id: string } | undefined, place: object): Promise<unknown> =>
    anna.act('bookmarks', { places: [{ song: song?.id, positionMs: 0, ...place }] });

  await save(episodes[1], { isFinished: true });
  await save(tide[1], { positionMs: 20_000 });
  await save(memoir[0], { isFinished: true });

  t.strictSame(await books('Anna'), [
    ['Tide', tide[1]!.durationMs - 20_000 + tide[2]!.durationMs],
    ['Kitchen Science', episodes[0]!.durationMs + episodes[2]!.durationMs],
    ['Lecture', undefined],
    ['Memoir', 0],
  ]);
  t.strictSame(
    await books('Ben'),
    ['Kitchen Science', 'Lecture', 'Memoir', 'Tide'].map((name) => [name, undefined]),
  );
  t.same(await listed('albums?books=only&q=memoir&progressOf=Anna'), ['Memoir'], 'filters apply to begun books too');
});

t.test('an author joins the artists with their first music', async (t) => {
  const songs = await partsOf({ album: 'Shanties', artist: 'Ida Wren', genre: 'Folk', seconds: [2], frequency: 300 });
  await fill(where.music, songs);

  t.same(...(await eventually(() => listed('artists?books=without'), ['Ida Wren', 'Kit'])));
  t.same(await listed('albums?books=without'), ['Shanties', 'Live']);
});
