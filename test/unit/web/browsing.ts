// The rules by which the library's pages recognise decades, singles and letters, and list downloaded folders.
import t from 'tap';
import { letterOffsets } from '../../../lib/music/letters.ts';
import { webModules } from '../../fixtures/parts/web-module.ts';

const { decadeIn, kindOf, routeFor, StoredLibrary } = await webModules(
  'pages/songs/decade-words.ts',
  'pages/library/releases.ts',
  'state/downloads/library/routes.ts',
  'state/downloads/library/library.ts',
);

t.test('a decade is recognised in English and Spanish, but a bare number is not one', async (t) => {
  for (const words of ['90s', '1990s', "'90s", '’90s', "90's", 'The 90S', 'años 90', 'los anos  90', 'década de 1990'])
    t.equal(decadeIn(words), 1990, words);
  t.strictSame(['00s', '20s', '1920s', '30s'].map(decadeIn), [2000, 2020, 1920, 1930]);
  for (const words of ['', '90', '1990', '95s', '990s', '90s hits']) t.equal(decadeIn(words), undefined, words);
});

t.test('a release type decides what is a single or EP, and otherwise the songs and the length do', async (t) => {
  const isShort = (songs: number, minutes: number, ...releaseTypes: string[]): boolean =>
    kindOf({ name: 'Reeds', songs, durationMs: minutes * 60_000, releaseTypes }) === 'singles';
  t.strictSame([isShort(6, 29), isShort(9, 50, 'EP'), isShort(2, 8, 'live')], [true, true, true]);
  t.strictSame([isShort(7, 20), isShort(2, 30), isShort(2, 8, 'album', 'live')], [false, false, false]);
});

t.test('live albums and compilations are known by their type, and an untyped concert by its name', async (t) => {
  const kind = (name: string, ...releaseTypes: string[]): string => kindOf({ name, songs: 12, releaseTypes });
  t.strictSame(
    [kind('Vienna', 'album', 'Live'), kind('Live at Vienna'), kind('Hits', 'compilation')],
    ['live', 'live', 'compilations'],
  );
  t.strictSame([kind('Long Live', 'album'), kind('Live Wires')], ['albums', 'albums']);
});

t.test('each letter is listed once, and a missing name has none', async (t) => {
  const letters = letterOffsets(['', '2 pac', 'abba', 'air', 'ŋa', 'ash', 'кино']);
  t.equal(letters.map(({ letter, offset }) => letter + offset).join(' '), '#1 A2 …4 ая6');
});

t.test('offline, the top folder lists the downloaded folders, and each has its songs in their order', async (t) => {
  const list = (href: string, name: string, ids: string[]) => ({
    href,
    name,
    songs: ids.map((id) => ({ id, album: '', cover: null })),
  });
  const lists = [
    list('/folders/fo-1', 'Bootlegs', ['b', 'a']),
    list('/folders/fo-2', '1977', ['a']),
    list('/liked', 'Liked', ['c']),
  ];
  const get = (path: string) => routeFor(`/api/${path}`)(new StoredLibrary(lists, () => true));
  const idsOf = (items: { id: string }[]): string => items.map(({ id }) => id).join();

  const top = await get('tree');
  t.strictSame([idsOf(top.folders), top.folder.songs, top.totalSongs], ['fo-1,fo-2', 2, 0]);
  t.match(await get('tree?folder=fo-1&offset=1'), { folder: { name: 'Bootlegs' }, songs: [{ id: 'a' }] });
  t.equal(idsOf((await get('tree/songs?folder=fo-1')).songs), 'b,a');
  t.equal(await get('tree?folder=fo-3'), undefined);
});
