// Artists, history and suggestions in a house where one artist, one album and one recording are in both Music and Kids.
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { AnyInput, RouteName } from '../../../lib/api/request.ts';
import { contentId, type SongId } from '../../../lib/ids.ts';
import { libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import type { Mix } from '../../../peer/recommendations/mixes.ts';
import { isTitleWithin } from '../../../peer/recommendations/shown.ts';
import { genreIdOf } from '../../../storage/library/names.ts';
import { flac } from '../../fixtures/audio.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const KIDS = libraryIdOf('Kids');
const ADULT = { GENRE: 'Horror', DATE: '1975', DISCSUBTITLE: 'Nightmares' };

const where = await home(t);
let frequency = 300;
for (const [folder, TITLE, tags] of [
  ['Rex/After Dark', 'Curses', ADULT],
  ['Rex/After Dark', 'Yellow Boat', { GENRE: 'Shanty', DATE: '1995' }],
  ['Rex/After Dark', 'Oaths', ADULT],
  ['Kids/Lullabies', 'Hush', {}],
  ['Kids/Lullabies', 'Moon', {}],
  ['Vera/Smoke', 'Ashes', { ARTIST: 'Vera Vice' }],
  ['Spoken/The Long Walk', 'Walking', { ARTIST: 'Ann Author', GENRE: 'Audiobook' }],
] as const) {
  const fields = {
    TITLE,
    ALBUM: folder.split('/')[1] as string,
    ARTIST: 'Rex Grim',
    TRACKNUMBER: `${frequency - 299}`,
  };
  const comments = Object.entries({ ...fields, ...tags });
  await mkdir(join(where.music, folder), { recursive: true });
  const audio = flac({ seconds: 1, audible: true, frequency: frequency++, tags: { comments } });
  await writeFile(join(where.music, folder, `${TITLE}.flac`), audio);
}
await copyFile(join(where.music, 'Rex/After Dark/Yellow Boat.flac'), join(where.music, 'Kids/Yellow Boat.flac'));

const peer = await privateHouse(t, { Anna: 'owner', Ben: 'member' }, where);

async function logIn(name: string) {
  const { json } = await new Caller(peer).ask('POST /api/login', { body: { name, password: PASSWORD } });
  const caller = new Caller(peer, json.pass);
  return async (route: RouteName, input?: AnyInput): Promise<any> => (await caller.ask(route, input)).json;
}
const anna = await logIn('Anna');
const ben = await logIn('Ben');

await peer.core.marks.setLibrary(join(where.music, 'Kids'), 'Kids');
const sizes = async () => (await anna('GET /api/libraries')).libraries.map(({ songs }: any) => songs).join();
await until('Kids has its songs', sizes, (all) => all === '3,1,3');
await anna('POST /api/users/libraries', { body: { user: 'Ben', libraries: ['Kids'] } });

const songs = await songsOf(peer);
const song = (name: string) => songs.find(({ title }) => title === name)!;
const rex = { id: song('Hush').artists![0]!.id };

const START = Date.now() - 100_000;
for (const [i, title] of ['Ashes', 'Curses', 'Hush', 'Hush', 'Hush', 'Yellow Boat', 'Walking'].entries()) {
  const body = { profile: 'Anna', song: song(title).id, listenedMs: 1_000, at: START + 10_000 * i };
  await anna('POST /api/plays', { body });
}

const titles = (list: readonly any[]): string[] => list.map((one) => (one.song ?? one).title);

t.test('a copied song brings only itself, and none of the tags of the others, into a limit', async (t) => {
  const params = { id: song('Curses').albumId! };
  const { album, tracks } = await ben('GET /api/albums/:id', { params });
  t.strictSame([titles(tracks), album.songs, album.year, album.genres], [['Yellow Boat'], 1, 1995, ['Shanty']]);
  t.equal((await anna('GET /api/albums/:id', { params })).tracks.length, 3);

  const finds = async (ask: typeof ben, query: object) =>
    (await ask('GET /api/albums', { query })).albums.some(({ id }: any) => id === params.id);
  for (const query of [
    { genre: genreIdOf('Horror') },
    { decade: 1970 },
    { q: 'nightmares' },
    { q: 'nightmres', respell: true },
  ])
    t.strictSame([await finds(anna, query), await finds(ben, query)], [true, false], JSON.stringify(query));
  for (const query of [
    { genre: genreIdOf('Shanty') },
    { decade: 1990 },
    { q: 'dark' },
    { q: 'aftre dark', respell: true },
  ])
    t.ok(await finds(ben, query), JSON.stringify(query));

  t.match((await ben('GET /api/decades')).decades, [{ decade: 1990, albums: 1 }]);
  const shanty = await anna('GET /api/genres/:id', { params: { id: genreIdOf('Shanty') }, query: { library: MUSIC } });
  t.match(shanty, { genre: { songs: 0, albums: 0 }, total: 0 });
});

t.test("an artist's page counts and ranks the chosen library's songs", async (t) => {
  const pageOf = async (ask: typeof ben, library?: number) => {
    const input = { params: rex, query: { library } };
    return [
      (await ask('GET /api/artists/:id', input)).artist.songs,
      titles(await ask('GET /api/artists/:id/top', input)),
    ];
  };
  t.strictSame(await pageOf(anna, MUSIC), [2, ['Curses']]);
  t.strictSame(await pageOf(anna, KIDS), [3, ['Hush', 'Yellow Boat']]);
  t.strictSame(await pageOf(ben), [3, ['Hush', 'Yellow Boat']]);
});

t.test("Most played counts only the chosen library, and only what is within the viewer's limit", async (t) => {
  const topOf = async (ask: typeof ben, library?: number) => {
    const top = await ask('GET /api/history/top', { query: { profile: 'Anna', library } });
    return {
      totals: [top.plays, top.durationMs],
      songs: titles(top.songs).sort(),
      artists: top.artists.map(({ artist, times }: any) => `${artist.name} ${times}/${artist.songs}`).sort(),
      albums: top.albums.map(({ album, times }: any) => `${album.name} ${times}/${album.songs}`).sort(),
    };
  };
  t.match(await topOf(anna), { totals: [6, 6_000] });
  t.strictSame(await topOf(anna, MUSIC), {
    totals: [2, 2_000],
    songs: ['Ashes', 'Curses'],
    artists: ['Rex Grim 1/2', 'Vera Vice 1/1'],
    albums: ['After Dark 1/3', 'Smoke 1/1'],
  });
  t.strictSame(await topOf(ben), {
    totals: [4, 4_000],
    songs: ['Hush', 'Yellow Boat'],
    artists: ['Rex Grim 4/3'],
    albums: ['After Dark 1/1', 'Lullabies 3/2'],
  });
  t.match(await topOf(ben, MUSIC), { totals: [0, 0] });
});

t.test('Recently played follows the chosen library, and keeps books with Music', async (t) => {
  for (const title of ['Ashes', 'Hush']) {
    const { id, albumId, artists } = song(title);
    for (const href of [`/albums/${albumId}`, `/artists/${artists![0]!.id}`]) {
      const body = { songs: [id], source: { name: title, href }, playing: true };
      await anna('POST /api/queues/:person/:id', { params: { person: 'Anna', id: contentId(href) }, body });
    }
  }

  const recentOf = async (ask: typeof ben, library?: number) => {
    const recent = await ask('GET /api/history/recent', { query: { profile: 'Anna', library } });
    return [titles(recent.songs), recent.sources.map(({ name }: any) => name).sort(), recent.firstPlayedAtMs - START];
  };
  const ofKids = [['Yellow Boat', 'Hush'], ['Lullabies', 'Rex Grim'], 20_000];
  t.strictSame(await recentOf(anna, MUSIC), [['Walking', 'Curses', 'Ashes'], ['Rex Grim', 'Smoke', 'Vera Vice'], 0]);
  t.strictSame(await recentOf(anna, KIDS), ofKids);
  t.strictSame(await recentOf(ben), ofKids);
});

t.test("a seed outside the limit isn't found, and naming another profile doesn't lift the limit", async (t) => {
  const outside = song('Ashes').id;
  const inside = song('Hush').id;
  for (const [route, input] of [
    ['GET /api/songs/:id/similar', { params: { id: outside } }],
    ['GET /api/songs/:id/path', { params: { id: inside }, query: { to: outside } }],
    ['POST /api/radio', { body: { from: [outside, song('Ashes').albumId] } }],
  ] as const)
    t.match(await ben(route, input), { error: { code: 'NOT_FOUND' } }, route);

  const radio = await ben('POST /api/radio', { body: { from: [rex.id] } });
  t.match(titles(radio).join(), /^((Hush|Moon|Yellow Boat),?)+$/);
  const similar = await ben('GET /api/songs/:id/similar', { params: { id: inside }, query: { profile: 'Anna' } });
  t.strictSame(titles(similar).sort(), ['Moon', 'Yellow Boat']);
  t.equal((await ben('GET /api/songs/ids', { query: { profile: 'Anna', forShuffle: true } })).total, 3);
});

t.test("neither a reason nor a mix's title names music outside the limit", async (t) => {
  const { suggestions, catalog } = await peer.core.session();
  const { profile } = await peer.core.person('Ben');
  const query = { from: [song('Curses').id], heard: [], liked: [], skipped: [], far: 0, limit: 9, musicOnly: true };
  const autoplay = await suggestions.radio({ ...query, profile });
  t.ok(autoplay.length > 0, 'without a scope, any song may be a seed');
  t.notMatch(JSON.stringify(autoplay), new RegExp(`Curses|${song('Curses').id}`));

  const library = await catalog.library();
  const like = [song('Ashes').id, song('Hush').id] as SongId[];
  const isShown = ([kind, about]: readonly [Mix['kind'], string]): boolean =>
    isTitleWithin({ kind, about, like, songs: like, times: 0 }, library, { ids: [KIDS] });
  const mixes = [
    ['artist', 'Rex Grim'],
    ['artist', 'Vera Vice'],
    ['genre', 'Shanty'],
    ['genre', 'Horror'],
  ] as const;
  t.strictSame(mixes.map(isShown), [true, false, true, false]);
});
