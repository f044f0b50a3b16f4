// Searches for what people paste or dictate.
import t from 'tap';
import { plainerQueries, withRetries } from '../../../lib/music/plainer-query.ts';
import { SongLookup } from '../../../peer/library/song-lookup.ts';
import { findNamed } from '../../../storage/library/search/find-named.ts';
import { SongSet } from '../../../storage/library/search/song-set.ts';
import { file, libraryWith, putFiles } from '../../fixtures/parts/library.ts';
import { webModules } from '../../fixtures/parts/web-module.ts';

const SONGS = [
  { title: 'Rosanne', artist: 'The Wardens', album: 'Outland' },
  { title: 'Stay by Me', artist: 'Ben Kite', album: 'Songs' },
  { title: 'Stay with Me', artist: 'Ben Kite', album: 'Stay Near Me' },
  { title: 'Velvet', artist: 'Sandoval', album: 'Natural' },
  { title: '1979', artist: 'Gourds', album: 'Melon' },
  { title: 'Zero', artist: 'Gourds', album: 'Melon' },
];
const library = libraryWith(SONGS.map((tags, i) => file(tags.title, { ...tags, track: i + 1 })));
const loaded = async () => library;
const lookup = new SongLookup(async () => ({
  catalog: { library: loaded, soFar: loaded },
  members: { isOnline: () => true },
  people: { stations: { get: () => undefined } },
}));

const EXPECTED: Readonly<Record<string, readonly string[]>> = {
  'rosanne by the wardens': ['Rosanne'],
  'stay by me': ['Stay by Me'],
  'Rosanne - 2011 Remaster': ['Rosanne'],
  'Rosanne (Radio Edit)': ['Rosanne'],
  'rosanne remastered the wardens': ['Rosanne'],
  'rosanne 2003 digital remaster by the wardens': ['Rosanne'],
  'sandoval velvet feat rob tomlin': ['Velvet'],
  'velvet ft. rob tomlin by sandoval': ['Velvet'],
  'Velvet (feat. Rob Tomlin) [Explicit] - Sandoval': ['Velvet'],
  'gourds 1979 remastered': ['1979'],
  'rosanne by sandoval': [],
  'Rosanne (Live at Leeds)': [],
  remastered: [],
  '- (feat. Nobody)': [],
};

t.test('a computer and the downloads find the same songs', async (t) => {
  const { routeFor, StoredLibrary } = await webModules(
    'state/downloads/library/routes.ts',
    'state/downloads/library/library.ts',
  );
  const { songs } = await lookup.search('', { limit: 10, offset: 0 });
  const stored = new StoredLibrary([{ href: '/liked', name: 'Liked', songs }], () => true);
  const titlesOf = (found: { readonly songs: readonly { readonly title: string }[] }) =>
    found.songs.map(({ title }) => title);

  for (const [q, titles] of Object.entries(EXPECTED)) {
    t.strictSame(titlesOf(await lookup.search(q, { limit: 10, offset: 0 })), titles, q);
    for (const route of ['search', 'songs'])
      t.strictSame(
        titlesOf(await routeFor(`/api/${route}?${new URLSearchParams({ q })}`)(stored)),
        titles,
        `offline: ${q}`,
      );
  }
});

t.test('albums are found likewise, unless the query finds a song as it is', async (t) => {
  const albums = (query: string): string[] => findNamed(library.albums('name'), query, library).map(({ name }) => name);
  t.strictSame(albums('Outland (Deluxe Edition) by The Wardens'), ['Outland']);
  t.strictSame(albums('stay by me'), []);
});

t.test('the search for albums repeats no search for songs, whatever its readings or limit', async (t) => {
  const own = libraryWith(SONGS.map((tags) => file(tags.title, tags)));
  const { index } = own;
  const only = new SongSet(index.parts.songs.end);
  only.add(index.parts.songs.find(file('Velvet').song));
  const searches = t.capture(index, 'find', index.find);
  const searchedBy = (query: string, among?: SongSet): unknown[] => {
    withRetries(
      query,
      (words) => index.find(words, { limit: 10 }, among),
      ({ total }) => total,
    );
    searches();
    findNamed(own.albums('name'), query, own);
    return searches().map(({ args }) => args[0]);
  };

  t.strictSame(searchedBy('quagga by nobody (remastered)'), []);
  t.strictSame(searchedBy('velvet', only), []);
  t.strictSame(searchedBy('rosanne', only), ['rosanne'], 'unless the limit has kept a song out');
  t.ok(index.finds('rosanne'));

  t.notOk(index.finds('quagga'));
  putFiles(own, file('Quagga').song, [file('Quagga')]);
  t.ok(index.finds('quagga'), 'or the songs have changed');
});

t.test('a search that finds something runs once, and so does an ordinary one that finds nothing', async (t) => {
  const asked: string[] = [];
  withRetries(
    'stay by me (remastered)',
    (words) => asked.push(words),
    (count) => count,
  );
  t.strictSame(asked, ['stay by me (remastered)']);
  t.strictSame(['baby blue', 'by the way', '50 ft queen', ' two  words '].flatMap(plainerQueries), []);
});
