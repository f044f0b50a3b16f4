// A downloaded album that the library splits or renames keeps all its songs on the phone.
import t from 'tap';
import { webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage('state/downloads/lists.ts');

const page = (id: string, addedAtMs: number) => ({
  album: { id, name: 'Live', addedAtMs },
  tracks: [{ id: `song of ${id}` }],
});
const PAGES: Record<string, object> = {
  old: { ...page('first', 1), splitInto: ['first', 'second', 'later'] },
  first: page('first', 1),
  second: page('second', 2),
  later: page('later', 3),
};

t.test('each half becomes a download, but an album that was added later does not', async (t) => {
  const web = await openPage(t, ({ path }) => Response.json(PAGES[path.replace('/api/albums/', '')] ?? {}));
  const songs = [{ id: 'song of first' }, { id: 'song of second' }];
  const download = { href: '/albums/old', name: 'Live', songs, album: { addedAtMs: 2 } };

  const lists = await web.currentLists(download, { songs: [] });
  t.same(
    lists.map((list: any) => [list.href, ...list.songs]),
    [
      ['/albums/first', songs[0]],
      ['/albums/second', songs[1]],
    ],
  );
  t.same(await web.currentLists(lists[1], { songs: [] }), [lists[1]]);
});

t.test('a renamed album moves to its new address, with its new name', async (t) => {
  const web = await openPage(t, () => Response.json(PAGES['second']));
  const lists = await web.currentLists({ href: '/albums/misspelt', name: 'Lvie', songs: [] }, { songs: [] });
  t.match(lists, [{ href: '/albums/second', name: 'Live' }]);
  t.equal(lists.length, 1);
});
