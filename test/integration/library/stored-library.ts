// The answers that the web app gives from its downloads, compared with those of a real peer.
import t from 'tap';
import { toneHouse } from '../../browser/away-parts/phone-music.ts';
import { webModules } from '../../fixtures/parts/web-module.ts';

const web = await webModules(...['library', 'listener', 'routes'].map((name) => `state/downloads/library/${name}.ts`));
const house = await toneHouse(t, [
  { name: 'The Window', artist: 'The Lanterns', genre: 'Folk', songs: { Kettle: 1, 'The Blue Plate': 2, '7 Up': 3 } },
  { name: 'Salt (Disc 2)', artist: 'Björk', genre: 'Ambient', songs: { Éclair: 4, "Don't Go": 5 } },
  { name: 'Volts', artist: 'AC/DC', genre: 'Folk', songs: { Zebra: 6, Ночь: 7, 東京の夜: 8 } },
]);
const fromPeer = async (path: string): Promise<any> => (await fetch(`${house.peer.httpUrl}/api/${path}`)).json();
const [kettle, zebra, eclair] = ['Kettle', 'Zebra', 'Éclair'].map(house.songId);
const trip = `playlists/${(await house.api('playlists', { name: 'Trip', songs: [zebra, kettle, eclair, zebra] })).id}`;
const [{ albums }, { artists }, genres] = await Promise.all(['albums', 'artists', 'genres'].map(fromPeer));

/** In the format of release 0.4. */
const lists = [{ href: `/${trip}`, name: 'Trip', songs: (await fromPeer(trip)).items.map(({ song }: any) => song) }];
for (const { id, name } of albums)
  lists.push({ href: `/albums/${id}`, name, songs: (await fromPeer(`albums/${id}`)).tracks });
const whole = new web.StoredLibrary(lists, () => true);

const fromStore = (path: string, library = whole, listener = web.listenerOf({ genres }, [], [])): Promise<any> =>
  web.routeFor(`/api/${path}`)(library, async () => listener);

/** Reduces songs to their titles and playlists to their names, and drops what only a computer knows. */
const comparable = (answer: unknown): unknown =>
  JSON.parse(JSON.stringify(answer), (key, value) => {
    if (key === 'addedBy' || key === 'version') return undefined;
    return (
      value?.title ??
      value?.song ??
      (value?.owner === undefined ? value : [value.name, value.songs, value.matching, value.items])
    );
  });

t.test('a fully downloaded library gives the same answers as its peer', async (t) => {
  const bothWays = (path: string): string[] => [path, `${path}&descending=true`];
  const paths = [
    ...['artist', 'name', 'newest', 'year'].map((order) => `albums?order=${order}`),
    ...['albums', 'artists', 'genres', 'songs', trip].flatMap((list) =>
      ['', '?offset=1&limit=1', '?q=bjo'].map((query) => list + query),
    ),
    ...albums.map(({ id }: any) => `albums/${id}`),
    ...artists.flatMap(({ id }: any) => [`artists/${id}`, `artists/${id}/songs`, `albums?artist=${id}`]),
    ...genres.genres.flatMap(({ id }: any) => [`genres/${id}`, `albums?genre=${id}`]),
    ...['title', 'artist', 'album', 'length'].flatMap((order) => bothWays(`songs?order=${order}`)),
    ...['title', 'artist', 'album'].flatMap((order) => bothWays(`songs/letters?order=${order}`)),
    ...['title', 'artist', 'album', 'duration'].flatMap((sort) => bothWays(`${trip}?sort=${sort}`)),
    ...['ECLAIR', 'dont', 'acdc zeb', 'ночь', '京の', 'trip', 'xyzzy'].map((q) => `search?groups=true&q=${q}`),
    'songs/ids?offset=2',
    `songs/${kettle}`,
    'playlists',
  ];
  for (const path of paths) t.strictSame(comparable(await fromStore(path)), comparable(await fromPeer(path)), path);
});

t.test('only songs whose audio has arrived are in the library', async (t) => {
  const library = new web.StoredLibrary(lists.slice(0, 1), (id: string) => id === kettle);
  t.same((await fromStore('songs/ids', library)).songs, [kettle]);
  t.equal(await fromStore(house.albumPath('Volts').slice(1), library), undefined);
  t.same([library.pages.get(`/${trip}`), whole.pages.get(`/${trip}`)], ['partial', 'downloaded']);
  t.equal(web.routeFor('/api/session'), undefined);
});

t.test('genres open from a store of release 0.4, which lacks their ids', async (t) => {
  const listener = web.listenerOf(undefined, undefined, []);
  const [ambient] = (await fromStore('genres', whole, listener)).genres;
  t.equal((await fromStore(`genres/${ambient.id}/songs`, whole, listener)).total, 2);
});

t.test('unsent likes and unlikes show in Liked Songs, the latest first', async (t) => {
  const listener = web.listenerOf(
    {},
    [kettle, zebra],
    [
      { kind: 'songs', ids: [zebra], starred: false, at: 1 },
      { kind: 'plays', song: zebra, at: 2 },
      { kind: 'songs', ids: [eclair], starred: true, at: 3 },
      { kind: 'albums', ids: [albums[0].id], starred: true, at: 4 },
    ],
  );
  t.same(comparable((await fromStore('stars', whole, listener)).stars), ['Éclair', 'Kettle']);
  t.same(await fromStore('stars/ids', whole, listener), {
    songs: [kettle, eclair],
    albums: [albums[0].id],
    artists: [],
  });
});
