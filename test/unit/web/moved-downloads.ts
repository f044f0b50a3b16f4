// A downloaded album keeps all its songs on the phone when the library renames or splits it, or gives its id away.
import t, { type Test } from 'tap';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage(
  'state/downloads/downloader.ts',
  'state/downloads/owner.ts',
  'api/connection.ts',
  'api/session.ts',
);

const song = (id: string) => ({ id, genre: [], durationMs: 1_000, files: [] });
const page = (id: string, songs: string[]) => ({ album: { id, name: id }, tracks: songs.map(song) });

/** The songs of each album, by its id. */
type Albums = Record<string, string[]>;

/** A phone that comes home with these downloads, stored as release 0.4 did: with nothing but a name and songs.
 *  @param house requests about the song `unlucky` fail, as all do on a computer with release 0.10 */
async function phoneWith(t: Test, downloads: Albums, house: Albums) {
  const web = await openPage(t, ({ path, body }) => {
    if (path === '/api/session') return Response.json({ open: true, networkTags: ['home'] });
    if (path === '/api/hidden') return Response.json({ hidden: [], songs: [] });
    if (path !== '/api/albums/find' || body.songs.includes('unlucky')) return errorResponse(404, 'NOT_FOUND');

    const found = Object.entries(house).filter(([, songs]) => songs.some((id) => body.songs.includes(id)));
    const isIdTaken = body.id in house && found.every(([id]) => id !== body.id);
    return Response.json({ found: found.map(([id, songs]) => page(id, songs)), isIdTaken });
  });
  web.setProfile('Anna');
  await web.openSession();
  await pass();
  web.isConnected.value = true;

  const lists = new Map<string, any>();
  const audio = new Map<string, unknown>();
  for (const [id, songs] of Object.entries(downloads)) {
    lists.set(`/albums/${id}`, { href: `/albums/${id}`, name: id, songs: songs.map(song) });
    for (const one of songs) audio.set(one, { blob: new Blob(['x']), isAhead: false });
  }

  const kinds: Record<string, Map<string, unknown>> = { audio, list: lists };
  const of = (kind: string) => (kinds[kind] ??= new Map());
  Object.assign(web.owner.value.store, {
    all: async (kind: string) => new Map(of(kind)),
    ids: async (kind: string) => [...of(kind).keys()],
    lists: async () => [...lists.values()],
    get: async (kind: string, id: string) => of(kind).get(id),
    set: async (kind: string, id: string, value: unknown) => void of(kind).set(id, value),
    delete: async (kind: string, ids: string[]) => ids.forEach((id) => of(kind).delete(id)),
    async moveLists(moves: Map<string, { href: string }[]>) {
      for (const href of moves.keys()) lists.delete(href);
      for (const list of [...moves.values()].flat()) lists.set(list.href, list);
    },
  });
  const downloader = new web.Downloader(web.owner.value);
  t.teardown(() => downloader.close());

  /** The downloads after a refresh, which must not have deleted any audio. */
  return async function refreshed(): Promise<Albums> {
    downloader.invalidate();
    await pass(5_000);
    t.same([...audio.keys()], Object.values(downloads).flat());

    const nameOf = ({ href, formerAlbumId, isGone }: any): string =>
      (formerAlbumId ? `once ${formerAlbumId}` : href.replace('/albums/', '')) + (isGone ? ', gone' : '');
    return Object.fromEntries([...lists.values()].map((list) => [nameOf(list), list.songs.map(({ id }: any) => id)]));
  };
}

for (const [claim, downloads, house] of [
  ['a renamed album moves to its new address', { lvie: ['a'] }, { live: ['a'] }],
  ['each half of a split album becomes a download', { live: ['a', 'b'] }, { first: ['a'], second: ['b'] }],
  ['two albums that swap names keep their songs', { one: ['a'], two: ['b'] }, { one: ['b'], two: ['a'] }],
] as [string, Albums, Albums][])
  t.test(claim, async (t) => {
    const refreshed = await phoneWith(t, downloads, house);
    t.strictSame(await refreshed(), house);
  });

t.test('a deleted album leaves its address to the album that has its id, and is found again', async (t) => {
  const house: Albums = { one: ['b'] };
  const refreshed = await phoneWith(t, { one: ['a'], two: ['b'], three: ['c'] }, house);
  t.strictSame(await refreshed(), { 'once one, gone': ['a'], one: ['b'], 'three, gone': ['c'] });

  house['four'] = ['a'];
  t.strictSame(await refreshed(), { four: ['a'], one: ['b'], 'three, gone': ['c'] });
});

t.test('a download that could not be refreshed is neither overwritten nor marked as gone', async (t) => {
  const refreshed = await phoneWith(t, { one: ['unlucky'], two: ['b'] }, { one: ['b'] });
  t.strictSame(await refreshed(), { 'once one': ['unlucky'], one: ['b'] });
});
