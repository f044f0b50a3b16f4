// Tests every way in to a house with Music, Books and Kids, for Anna, who has no limit, and Ben, who only has Kids.
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { AnyInput, RouteName } from '../../../lib/api/request.ts';
import { contentId } from '../../../lib/ids.ts';
import { BOOKS, libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import { SONGS_MIN } from '../../../peer/recommendations/mixes.ts';
import { genreIdOf } from '../../../storage/library/names.ts';
import { wav } from '../../fixtures/audio.ts';
import { MusicApp, type Values } from '../../fixtures/clients/music-app.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const KIDS = libraryIdOf('Kids');
const POP = genreIdOf('Pop');

/** Every name contains its library's word, so that a response shows which libraries it draws on. */
const WORDS = { music: 'Musical', books: 'Bookish', kids: 'Childish' };
const ALL = 'music books kids';

const where = await home(t);
let frequency = 300;
for (const [word, genre, count] of [
  [WORDS.music, 'Pop', SONGS_MIN + 2],
  [WORDS.kids, 'Pop', SONGS_MIN + 2],
  [WORDS.books, 'Audiobook', 2],
] as const) {
  await mkdir(join(where.music, word));
  for (let track = 1; track <= count; track++) {
    const names = { title: `${word} thing ${track}`, artist: `${word} thing`, album: `${word} things` };
    const tags = { ...names, track, year: 1994, genre: track === 1 && genre === 'Pop' ? `${word} style` : genre };
    await writeFile(join(where.music, word, `${track}.wav`), wav({ seconds: 1, frequency: frequency++, tags }));
  }
}

// The holder of the recommendations role would make the day's mixes before there is a library.
const peer = await privateHouse(t, { Anna: 'owner', Ben: 'member' }, where, { roles: ['users'] });
const machine = new Caller(peer, peer.core.token);

async function get(caller: Caller, route: RouteName, input?: AnyInput): Promise<any> {
  const { status, text, json } = await caller.ask(route, input);
  if (status !== 200) throw new Error(`${route}: ${text}`);
  return json;
}

async function logIn(name: string) {
  const { pass } = await get(new Caller(peer), 'POST /api/login', { body: { name, password: PASSWORD } });
  const { password } = await get(machine, 'POST /api/users/app-password', { body: { user: name, label: 'Phone' } });
  const app = new MusicApp(peer.httpUrl, { u: name, p: password, v: '1.16.1', c: 'test' });
  const caller = new Caller(peer, pass);
  return { profile: name, app, caller, ask: (route: RouteName, input?: AnyInput) => get(caller, route, input) };
}

type Person = Awaited<ReturnType<typeof logIn>>;
const anna = await logIn('Anna');
const ben = await logIn('Ben');

const songs = await songsOf(peer);
const songIn = (library: keyof typeof WORDS) => songs.find(({ title }) => title === `${WORDS[library]} thing 2`)!;

/** The libraries whose names or song ids are in a response. */
function librariesIn(response: unknown): string {
  const text = JSON.stringify(response);
  const isThere = (word: string): boolean =>
    text.includes(word) || songs.some(({ id, title }) => title.startsWith(word) && text.includes(id));
  return Object.entries(WORDS)
    .flatMap(([library, word]) => (isThere(word) ? library : []))
    .join(' ');
}

async function markKids(name: string | null): Promise<void> {
  await get(machine, 'POST /api/folders/library', { body: { path: join(where.music, WORDS.kids), name } });
  const read = () => get(machine, 'GET /api/libraries');
  await until('the library changes', read, ({ libraries }) => libraries.length === (name ? 3 : 2));
}

await markKids('Kids');
await anna.ask('POST /api/users/libraries', { body: { user: 'Ben', libraries: ['Kids'] } });
for (const { app, ask, profile } of [anna, ben]) {
  for (const { id, albumId, artists } of [songIn('music'), songIn('books'), songIn('kids')]) {
    await app.ask('star', { id: `so-${id}`, albumId: albumId!, artistId: artists![0]!.id });
    await app.ask('setRating', { id: albumId!, rating: 5 });
    await ask('POST /api/plays', { body: { profile, song: id, listenedMs: 1_000, at: Date.now() - 1_000 } });
  }
}

const foldersOf = async ({ app }: Person) => (await app.ask('getMusicFolders')).musicFolders.musicFolder;

t.test('people and their music apps are offered the libraries that they may use', async (t) => {
  const kids = { id: KIDS, name: 'Kids', kind: 'named', songs: SONGS_MIN + 2 };
  const all = [
    { id: MUSIC, name: 'Music', kind: 'music', songs: SONGS_MIN + 2 },
    { id: BOOKS, name: 'Books', kind: 'books', songs: 2 },
    kids,
  ];
  t.strictSame(await anna.ask('GET /api/libraries'), { libraries: all });
  t.strictSame(await ben.ask('GET /api/libraries'), { libraries: [kids] });

  t.strictSame(
    await foldersOf(anna),
    all.map(({ id, name }) => ({ id, name })),
  );
  t.strictSame(await foldersOf(ben), [{ id: KIDS, name: 'Kids' }]);
  t.strictSame((await ben.app.ask('getUser')).user.folder, [KIDS]);
});

/** Each list, with the libraries that it can show at all. */
const API_LISTS: readonly (readonly [RouteName, AnyInput, string])[] = [
  ...['artist', 'newest', 'year'].map((order) => ['GET /api/albums', { query: { order } }, ALL] as const),
  ['GET /api/albums', { query: { order: 'played' } }, 'music kids'],
  ['GET /api/albums', { query: { decade: 1990, q: 'things' } }, ALL],
  ['GET /api/albums', { query: { books: 'without' } }, 'music kids'],
  ['GET /api/albums', { query: { books: 'only' } }, 'books'],
  ['GET /api/artists', {}, ALL],
  ['GET /api/artists', { query: { albumArtists: true } }, ALL],
  ['GET /api/artists', { query: { books: 'without' } }, 'music kids'],
  ['GET /api/genres', {}, 'music kids'],
  ['GET /api/genres/:id', { params: { id: POP } }, 'music kids'],
  ['GET /api/genres/:id/songs', { params: { id: POP } }, 'music kids'],
  ['GET /api/songs', {}, ALL],
  ['GET /api/songs', { query: { q: 'thing', order: 'added' } }, ALL],
  ['GET /api/songs/ids', {}, ALL],
  ['GET /api/charts', { query: { from: 0 } }, 'music kids'],
];

/** The person, the library that they name, and the libraries that this covers. */
const REQUESTS: readonly (readonly [Person, number | undefined, string])[] = [
  [anna, undefined, ALL],
  [anna, MUSIC, 'music'],
  [anna, BOOKS, 'books'],
  [anna, KIDS, 'kids'],
  [ben, undefined, 'kids'],
  [ben, KIDS, 'kids'],
];

const inBoth = (some: string, others: string): string =>
  some
    .split(' ')
    .filter((library) => others.includes(library))
    .join(' ');

t.test("the API's lists cover the named library, within the person's limit", async (t) => {
  const coverNothing = [[ben, MUSIC, ''] as const, [anna, 99, ''] as const];
  for (const [route, input, shows] of API_LISTS) {
    for (const [{ ask, profile }, library, covered] of [...REQUESTS, ...coverNothing]) {
      const response = await ask(route, { ...input, query: { ...input.query, library } });
      t.equal(librariesIn(response), inBoth(shows, covered), `${route} ${JSON.stringify(input)} ${profile} ${library}`);
    }
  }

  const { genres } = await ben.ask('GET /api/genres', { query: { q: 'Pop' } });
  t.match(genres, [{ songs: SONGS_MIN + 1, albums: 1 }], 'a genre counts only what is covered');
});

t.test('search finds everything that the person may use', async (t) => {
  for (const query of [{}, { q: 'thing', groups: true }, { q: 'thinng', groups: true }, { q: '1994', groups: true }]) {
    t.equal(librariesIn(await anna.ask('GET /api/search', { query })), ALL, JSON.stringify(query));
    t.equal(librariesIn(await ben.ask('GET /api/search', { query })), 'kids', JSON.stringify(query));
  }
  t.equal((await ben.ask('GET /api/search', { query: { q: 'thing' } })).total, SONGS_MIN + 2);
});

t.test('direct links and likes stay within the limit', async (t) => {
  const { id, albumId, artists } = songIn('music');
  t.equal((await ben.caller.ask('GET /api/songs/:id', { params: { id } })).status, 404);
  t.equal((await ben.caller.ask('GET /api/albums/:id', { params: { id: albumId! } })).status, 404);
  t.equal((await ben.caller.ask('GET /api/artists/:id', { params: { id: artists![0]!.id } })).status, 404);
  const { stars, ...named } = await ben.ask('GET /api/stars', { query: { profile: 'Ben' } });
  t.equal(librariesIn([named, stars.map(({ song }: any) => song)]), 'kids');
});

const ALBUM_LISTS = ['newest', 'alphabeticalByName', 'starred', 'highest'];
const APP_LISTS: readonly (readonly [string, Values, string])[] = [
  ['getIndexes', {}, ALL],
  ['getArtists', {}, ALL],
  ['getAlbumList', { type: 'newest' }, ALL],
  ...ALBUM_LISTS.map((type) => ['getAlbumList2', { type }, ALL] as const),
  ['getAlbumList2', { type: 'recent' }, ALL],
  ['getAlbumList2', { type: 'frequent' }, 'music kids'],
  ['getAlbumList2', { type: 'byYear', fromYear: 1990, toYear: 2000 }, ALL],
  ['getAlbumList2', { type: 'byGenre', genre: 'Pop' }, 'music kids'],
  ['getSongsByGenre', { genre: 'Pop', count: 50 }, 'music kids'],
  ['getStarred', {}, ALL],
  ['getStarred2', {}, ALL],
  ['search2', { query: 'thing', songCount: 50 }, ALL],
  ['search3', { query: '', songCount: 50 }, ALL],
];

t.test("music apps' lists cover the named folder, within the person's limit", async (t) => {
  const withFolder0 = [[anna, 0, ALL] as const, [ben, 0, 'kids'] as const];
  for (const [call, values, shows] of APP_LISTS) {
    for (const [{ app, profile }, musicFolderId, covered] of [...REQUESTS, ...withFolder0]) {
      const title = `${call} ${JSON.stringify(values)} ${profile} ${musicFolderId}`;
      t.equal(librariesIn(await app.ask(call, { ...values, musicFolderId })), inBoth(shows, covered), title);
    }
    t.match(await anna.app.ask(call, { ...values, musicFolderId: 99 }), { error: { code: 70 } }, call);
    t.match(await ben.app.ask(call, { ...values, musicFolderId: MUSIC }), { error: { code: 70 } }, call);
  }

  t.equal(librariesIn(await anna.app.ask('getArtists', { musicFolderId: [BOOKS, KIDS] })), 'books kids');
  t.equal(librariesIn(await ben.app.ask('getGenres')), 'kids');
  t.equal(librariesIn(await ben.app.ask('getMusicDirectory', { id: 0 })), 'kids');
});

t.test('random lists leave out books, unless they are drawn from Books', async (t) => {
  for (const [{ app, ask, profile }, library, covered] of REQUESTS) {
    const drawn = [
      await app.ask('getRandomSongs', { size: 50, musicFolderId: library }),
      await app.ask('getAlbumList2', { type: 'random', musicFolderId: library }),
      await ask('GET /api/albums', { query: { order: 'random', library } }),
    ];
    const expected = covered === ALL ? 'music kids' : covered;
    t.strictSame(drawn.map(librariesIn), [expected, expected, expected], `${profile} ${library}`);
  }
});

t.test("a shuffle plays the named library, or else Music or the person's own libraries", async (t) => {
  for (const [{ ask, profile }, library, covered] of REQUESTS) {
    const params = { person: profile, id: contentId('tablet', profile) };
    const source = { name: 'All songs', href: '', isLibrary: true, library };
    await ask('POST /api/queues/:person/:id', { params, body: { songs: [], source, playing: false } });
    const queue = await ask('GET /api/queues/:person/:id', { params });
    t.equal(librariesIn(queue.songs), covered === ALL ? 'music' : covered, `${profile} ${library}`);
  }

  const forCommand = (profile: string) => get(machine, 'GET /api/songs/ids', { query: { profile, forShuffle: true } });
  t.equal(librariesIn(await forCommand('Anna')), 'music books', 'the command leaves out books by itself');
  t.equal(librariesIn(await forCommand('Ben')), 'kids');
});

t.test('a radio stays in the library that it starts from', async (t) => {
  const { suggestions } = await peer.core.session();
  for (const [{ ask, profile }, seed, expected] of [
    [anna, songIn('music').id, 'music'],
    [anna, songIn('kids').id, 'kids'],
    [anna, POP, 'music'],
    [ben, POP, 'kids'],
  ] as const) {
    const radio = await ask('POST /api/radio', { body: { profile, from: [seed], limit: 30 } });
    const query = { from: [seed], heard: [], liked: [], skipped: [], far: 0, limit: 30, musicOnly: true };
    const autoplay = await suggestions.radio({ ...query, profile: (await peer.core.person(profile)).profile });
    for (const found of [radio, autoplay])
      t.equal(librariesIn(found.map(({ song }: any) => song)), expected, `${profile} ${seed}`);
  }

  const params = { id: songIn('kids').id };
  t.equal(librariesIn(await anna.ask('GET /api/songs/:id/similar', { params, query: { profile: 'Anna' } })), 'kids');
  const values = { id: `so-${params.id}`, count: 50 };
  t.equal(librariesIn(await anna.app.ask('getSimilarSongs', values)), 'music kids', 'a music app names no library');
  t.equal(librariesIn(await ben.app.ask('getSimilarSongs', values)), 'kids');
});

t.test("mixes come from Music, or from a limited person's libraries", async (t) => {
  for (const [{ ask, profile }, expected] of [
    [anna, 'music'],
    [ben, 'kids'],
  ] as const) {
    const { mixes } = await ask('GET /api/mixes', { query: { profile } });
    const read = ({ id }: { id: string }) => ask('GET /api/mixes/:id', { params: { id }, query: { profile } });
    const found = (await Promise.all(mixes.map(read))).flatMap(({ suggestions }) => suggestions);
    t.equal(librariesIn(found.map(({ song }) => song)), expected, profile);
  }
  t.strictSame((await anna.ask('GET /api/mixes', { query: { profile: 'Anna', library: KIDS } })).mixes, []);
});

t.test('a shuffle that names no library, as an alarm does, plays the others while Music is empty', async (t) => {
  const mark = (name: string | null) => peer.core.marks.setLibrary(join(where.music, WORDS.music), name);
  const sizeOfMusic = async () => (await anna.ask('GET /api/libraries')).libraries[0].songs;
  await mark('Anna');
  await until('Music is empty', sizeOfMusic, (size) => size === 0);

  const params = { person: 'Anna', id: contentId('bedroom') };
  const source = { name: '07:00', href: '/alarms', isLibrary: true };
  await anna.ask('POST /api/queues/:person/:id', { params, body: { songs: [], source, playing: false } });
  t.match(librariesIn((await anna.ask('GET /api/queues/:person/:id', { params })).songs), /^(music ?)?(kids)?$/);
  t.equal(librariesIn(await anna.ask('GET /api/songs/ids', { query: { forShuffle: true } })), ALL);

  await mark(null);
  await until('Music has its songs', sizeOfMusic, (size) => size > 0);
});

t.test('the songs of a removed library return to Music, and a limit to it shows nothing', async (t) => {
  await markKids(null);
  for (const route of ['GET /api/albums', 'GET /api/artists', 'GET /api/songs', 'GET /api/genres'] as const) {
    t.equal(librariesIn(await anna.ask(route, { query: { library: MUSIC } })), 'music kids', route);
    t.equal(librariesIn(await ben.ask(route)), '', route);
  }
  t.strictSame(await foldersOf(ben), []);
  t.equal(librariesIn(await ben.app.ask('getRandomSongs')), '');
});
