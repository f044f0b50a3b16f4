// The folder views of music apps in a house with one shown and one private music folder, and a library in each. Anna has
// no limit, and Ben only has Kids.
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { BOOKS, libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import { NO_ARTIST } from '../../../storage/library/other-songs.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { MusicApp, type Values } from '../../fixtures/clients/music-app.ts';
import { Caller } from '../../fixtures/houses/every-role.ts';
import { flacFile } from '../../fixtures/music/tagged-files.ts';
import { asMachine, PASSWORD, privateHouse } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';

const KIDS = libraryIdOf('Kids');
const VARIOUS = { ALBUMARTIST: 'Various Artists', COMPILATION: '1' };
const DUCK = { ARTIST: 'Pip', ALBUM: 'Pond', TITLE: 'Duck' };
const FILES = {
  'shown/Marisol Quay/Salt Roads/1.flac': { ARTIST: 'Marisol Quay', ALBUM: 'Salt Roads', TITLE: 'Salt' },
  'shown/Mix/1.flac': { ARTIST: 'Nora', ALBUM: 'Live', TITLE: 'Encore' },
  'shown/Mix/2.flac': DUCK,
  'shown/Toddlers/1.flac': DUCK,
  'shown/loose.flac': { ARTIST: 'Kit', TITLE: 'Loose' },
  'private/Tides/1.flac': { ARTIST: 'Marisol Quay', ALBUM: 'Tides', TITLE: 'Ebb' },
  'private/Studio/1.flac': { ARTIST: 'Nora', ALBUM: 'Studio', TITLE: 'Take' },
  'private/Memoir/1.flac': { ARTIST: 'Nora', ALBUM: 'Memoir', TITLE: 'Youth', GENRE: 'Audiobook' },
  'private/Club/1.flac': { ...VARIOUS, ARTIST: 'Dee', ALBUM: 'Club Nights', TITLE: 'Bass' },
  'private/Singles/1.flac': { ARTIST: 'Nora', TITLE: 'Whisky' },
  'private/Children/Hits/1.flac': { ...VARIOUS, ARTIST: 'Moo', ALBUM: 'Nursery Hits', TITLE: 'Cow' },
  'private/Children/1.flac': { ARTIST: 'Nora', TITLE: 'Lullaby' },
};

const where = await home(t);
const kinds = [...new Set<Readonly<Record<string, string>>>(Object.values(FILES))];
for (const [path, tags] of Object.entries(FILES)) {
  await mkdir(dirname(join(where.music, path)), { recursive: true });
  await writeFile(join(where.music, path), flacFile(tags, 300 + 50 * kinds.indexOf(tags)));
}

const shownFolder = join(where.music, 'shown');
const folders = [shownFolder, join(where.music, 'private')];
const peer = await privateHouse(t, { Anna: 'owner', Ben: 'member' }, where, { folders });
await asMachine(peer, '/api/folders/show', { path: shownFolder, isShown: true });
for (const path of ['shown/Toddlers', 'private/Children'])
  await asMachine(peer, '/api/folders/library', { path: join(where.music, path), name: 'Kids' });

async function appOf(user: string): Promise<MusicApp> {
  const { json } = await asMachine(peer, '/api/users/app-password', { user, label: 'Phone' });
  return new MusicApp(peer.httpUrl, { u: user, p: json.password, v: '1.16.1', c: 'test' });
}
const anna = await appOf('Anna');
const ben = await appOf('Ben');
const songs = await anna.songs(kinds.length);
const songNamed = (name: string): any => songs.find(({ title }) => title === name);

const login = await new Caller(peer).ask('POST /api/login', { body: { name: 'Anna', password: PASSWORD } });
const limitBen = (libraries?: string[]): Promise<unknown> =>
  new Caller(peer, login.json.pass).ask('POST /api/users/libraries', { body: { user: 'Ben', libraries } });

const entriesOf = async (app: MusicApp, values: Values = {}): Promise<any[]> =>
  (await app.ask('getIndexes', values)).indexes.index.flatMap(({ artist }: any) => artist);
const entryNamed = async (wanted: string, musicFolderId?: number): Promise<any> =>
  (await entriesOf(anna, { musicFolderId })).find(({ name }) => name === wanted);

/** The path to each song below some entries, as an app finds them for Play. */
async function below(app: MusicApp, entries: readonly any[]): Promise<string[]> {
  const paths: string[] = [];
  for (const { id, name, title = name, isDir = true } of entries) {
    const { directory } = isDir ? await app.ask('getMusicDirectory', { id }) : { directory: undefined };
    const children: string[] | undefined = directory && (await below(app, directory.child));
    paths.push(...(children?.map((path) => `${title}/${path}`) ?? [title]));
  }
  return paths;
}
const walk = async (app: MusicApp, musicFolderId?: Values[string]): Promise<string[]> =>
  below(app, await entriesOf(app, { musicFolderId }));

const IN_KIDS = ['Nora/Lullaby', 'Toddlers/Duck', 'Various Artists/Nursery Hits/Cow'];
await eventually(async () => (await asMachine(peer, `/api/tree?library=${KIDS}`)).json.folder.songs > 0, true);
await eventually(async () => (await asMachine(peer, '/api/libraries')).json.libraries.at(-1).songs, IN_KIDS.length);

t.test('an index leads to the songs of its music folders, to each once, and lists nobody twice', async (t) => {
  t.strictSame(await walk(anna, KIDS), IN_KIDS);
  t.strictSame(await walk(anna, BOOKS), ['Nora/Memoir/Youth']);
  t.strictSame(await walk(anna, [KIDS, BOOKS]), ['Nora/Memoir/Youth', ...IN_KIDS]);
  t.strictSame(await walk(anna, MUSIC), [
    'Marisol Quay/Salt Roads/Salt',
    'Marisol Quay/Tides/Ebb',
    'Mix/Encore',
    'Nora/Studio/Take',
    'Nora/Whisky',
    'Other songs/Loose',
    'Various Artists/Club Nights/Bass',
  ]);

  const names = (await entriesOf(anna)).map(({ name }) => name);
  t.strictSame(names, ['Marisol Quay', 'Mix', 'Nora', 'Other songs', 'Toddlers', 'Various Artists']);
  t.notMatch((await walk(anna)).join(), 'Nora/Live');
  t.strictSame(
    (await below(anna, [{ id: KIDS, name: '' }])).sort(),
    IN_KIDS.map((path) => `/${path}`),
  );
});

t.test("an artist's own id still opens all their albums", async (t) => {
  const { directory } = await anna.ask('getMusicDirectory', { id: songNamed('Take').artistId });
  t.strictSame(directory.child.map(({ title }: any) => title).sort(), ['Live', 'Memoir', 'Other songs', 'Studio']);
  t.equal((await entryNamed('Various Artists')).id, songNamed('Cow').albumArtists[0].id);
});

t.test('an entry for a part of an artist works wherever an app sends it', async (t) => {
  const { id } = await entryNamed('Nora', MUSIC);
  const { artistId } = songNamed('Take');
  t.not(id, artistId);

  await anna.ask('star', { id });
  await anna.ask('setRating', { id, rating: 4 });
  t.match((await anna.ask('getArtist', { id })).artist, { id: artistId, starred: String, userRating: 4 });
  t.match(await entryNamed('Nora', MUSIC), { id, starred: String, userRating: 4 });
  t.strictSame(await anna.ask('getArtistInfo', { id }), await anna.ask('getArtistInfo', { id: artistId }));
  t.ok((await anna.ask('getSimilarSongs', { id })).similarSongs.song.length);
  t.match((await anna.send('getCoverArt', { id })).headers.get('content-type'), 'image/');

  const filesIn = async (folder: string): Promise<string[]> => [
    ...new Set((await (await anna.send('download', { id: folder })).text()).match(/(?<=\d\d - [\w ]+ - )\w+/g)),
  ];
  t.strictSame(await filesIn(id), ['Take', 'Whisky']);
  t.strictSame(await filesIn((await entryNamed('Marisol Quay')).id), ['Salt', 'Ebb']);
  t.strictSame(await filesIn((await entryNamed('Other songs')).id), ['Loose']);
  await anna.ask('unstar', { id });
});

t.test('a star or rating is either stored or refused', async (t) => {
  const starred = async (): Promise<string[]> =>
    (await anna.ask('getStarred2')).starred2.artist.map(({ name }: any) => name);
  const marisol = (await entryNamed('Marisol Quay')).id;

  for (const id of [(await entryNamed('Mix')).id, (await entryNamed('Other songs')).id, NO_ARTIST]) {
    t.match(await anna.ask('star', { id: [marisol, id] }), { error: { code: 0, message: /star/ } });
    t.match(await anna.ask('setRating', { id, rating: 3 }), { error: { code: 0 } });
    t.match(await anna.ask('unstar', { id }), { status: 'ok' });
  }
  t.strictSame(await starred(), []);

  await anna.ask('star', { id: `${marisol};${songNamed('Ebb').artistId}` });
  t.strictSame(await starred(), ['Marisol Quay']);
});

t.test("a folder's entry follows each person's own likes and ratings, and the chosen library", async (t) => {
  const entryOf = async (app: MusicApp, values?: Values): Promise<any> =>
    (await entriesOf(app, values)).find(({ name }) => name === 'Toddlers');
  const plain = await entryOf(anna);
  const { lastModified } = (await anna.ask('getIndexes')).indexes;

  await anna.ask('setRating', { id: plain.id, rating: 4 });
  t.strictSame(await entryOf(anna, { ifModifiedSince: lastModified }), { ...plain, userRating: 4 });
  t.strictSame(await entryOf(ben), plain);
  await anna.ask('setRating', { id: plain.id, rating: 0 });
  await ben.ask('star', { id: plain.id });
  t.match(await entryOf(ben), { starred: String });
  t.strictSame(await entryOf(anna), plain);

  // Anna's request is the first that writes these entries, and she likes Marisol Quay.
  const marisolOf = async (app: MusicApp): Promise<any> =>
    (await entriesOf(app, { musicFolderId: [MUSIC, KIDS] })).find(({ name }) => name === 'Marisol Quay');
  t.match([await marisolOf(anna), await marisolOf(ben)], [{ starred: String }, { starred: undefined }]);

  // Ben's limit and Anna's choice cover the same library, but only a choice is part of the ids.
  await ben.ask('unstar', { id: plain.id });
  await limitBen(['Kids']);
  t.equal((await entryOf(anna, { musicFolderId: KIDS })).id, `${plain.id}-${KIDS}`);
  t.strictSame(await entryOf(ben), plain);
  await limitBen();
});

t.test('a limit holds in every folder, list and lookup from the moment that it is set', async (t) => {
  const adult = songNamed('Take');
  const { artistId } = adult;
  await ben.ask('star', { id: [adult.id, adult.albumId, songNamed('Ebb').artistId, songNamed('Cow').id] });
  await ben.ask('createBookmark', { id: songNamed('Youth').id, position: 100 });
  const ids = [...(await entriesOf(ben)), ...(await entriesOf(ben, { musicFolderId: MUSIC }))].map(({ id }) => id);
  const { lastModified } = (await ben.ask('getIndexes')).indexes;
  const albumCount = async (app: MusicApp): Promise<number> =>
    (await app.ask('getArtists')).artists.index.find(({ name }: any) => name === 'N').artist[0].albumCount;
  t.equal(await albumCount(ben), 4);

  await limitBen(['Kids']);
  t.ok((await ben.ask('getIndexes', { ifModifiedSince: lastModified })).indexes.index);
  t.strictSame(await walk(ben), ['Nora/Other songs/Lullaby', ...IN_KIDS.slice(1)]);
  t.strictSame([await albumCount(ben), await albumCount(anna)], [1, 4]);
  t.match((await ben.ask('getStarred2')).starred2, { song: [{ title: 'Cow' }] });
  t.equal((await ben.ask('getScanStatus')).scanStatus.count, 3);

  const answers = [await ben.ask('getStarred2'), await ben.ask('getBookmarks')];
  for (const id of [...ids, adult.id, adult.albumId, artistId]) {
    for (const call of ['getMusicDirectory', 'getArtist', 'getArtistInfo', 'getSimilarSongs'])
      answers.push(await ben.ask(call, { id }));
  }
  t.notMatch(JSON.stringify(answers), /Marisol|Mix|Live|Studio|Take|Memoir|Youth|Club|Whisky|Loose/);

  await limitBen(['Kids', 'Books']);
  t.equal(await albumCount(ben), 2);
});

t.test('the index follows a new file and a new library', async (t) => {
  const hasZoo = async (app: MusicApp): Promise<boolean> => (await entriesOf(app)).some(({ name }) => name === 'Zoo');
  await limitBen(['Kids']);
  t.strictSame([await hasZoo(anna), await hasZoo(ben)], [false, false]);

  await mkdir(join(shownFolder, 'Zoo'));
  await writeFile(join(shownFolder, 'Zoo/1.flac'), flacFile({ ARTIST: 'Leo', ALBUM: 'Cats', TITLE: 'Lion' }, 2_000));
  await asMachine(peer, '/api/folders/rescan', {});
  t.equal(...(await eventually(() => hasZoo(anna), true)));
  t.notOk(await hasZoo(ben));

  await asMachine(peer, '/api/folders/library', { path: join(shownFolder, 'Zoo'), name: 'Kids' });
  t.equal(...(await eventually(() => hasZoo(ben), true)));
});
