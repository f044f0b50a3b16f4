// Playing a list of albums, one after the other.
import t from 'tap';
import { errorResponse, webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage('state/library/album-list.ts', 'state/library/marks.ts', 'state/player/hidden-songs.ts');

t.test('the first 40 albums are queued in order, without hidden music unless there is no other', async (t) => {
  const web = await openPage(t, ({ path }) => {
    const id = /^\/api\/albums\/(.+)/.exec(path)?.[1];
    return id ? Response.json({ tracks: [{ id: `${id} a` }, { id: `${id} b` }] }) : errorResponse(404, 'NOT_FOUND');
  });
  web.notSuggested.value = new Set(['al-1']);
  web.notShuffled.value = new Set(['al-1 a', 'al-1 b', 'al-2 b']);
  const albums = Array.from({ length: 50 }, (_, i) => ({ id: `al-${i}` }));
  const queued = async (some: readonly object[]): Promise<string[]> =>
    (await web.albumByAlbum(some, { name: 'Albums', href: '/albums' })).songs.map(({ id }: { id: string }) => id);

  const all = await queued(albums);
  t.strictSame([...all.slice(0, 4), all.at(-1)], ['al-0 a', 'al-0 b', 'al-2 a', 'al-3 a', 'al-40 b']);
  t.strictSame(await queued(albums.slice(1, 2)), ['al-1 a', 'al-1 b']);
});
