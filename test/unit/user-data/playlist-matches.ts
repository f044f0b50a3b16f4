// Which songs a playlist means: files here by the ends of their paths, and songs of other machines by their tags.
import t, { type Test } from 'tap';
import { type PeerId, randomEpochId, type SongId } from '../../../lib/ids.ts';
import { encodeHolding, type FileDescription, holdingKey } from '../../../lib/music/song.ts';
import type { PlaylistEntry } from '../../../peer/user-data/playlists/files/entries.ts';
import { knownSongs } from '../../../peer/user-data/playlists/files/known-songs.ts';
import { matchEntries } from '../../../peer/user-data/playlists/files/match.ts';
import { readPlaylistFile } from '../../../peer/user-data/playlists/files/read.ts';
import { FileStore } from '../../../storage/file-store.ts';
import { Catalog } from '../../../storage/library/catalog.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { describeFile } from '../../fixtures/description.ts';
import { openReplica } from '../../fixtures/replica.ts';
import { putFile } from '../../fixtures/file-store.ts';

/** A song by the path of its file here, or by any other name where another machine has it. */
type Songs = Readonly<Record<string, Partial<FileDescription['tags']> & { readonly seconds?: number }>>;

interface House {
  /** The name of the song that each entry means, or undefined. */
  find(entries: readonly PlaylistEntry[], folder?: string): Promise<readonly (string | undefined)[]>;
}

async function house(t: Test, songs: Songs): Promise<House> {
  const { self, database, store, replica } = await openReplica(t, OperationStore);
  const files = new FileStore(database);
  const catalog = new Catalog({ store, self, onError: (error) => t.fail(String(error)) });
  t.teardown(() => catalog.settled());
  const names = new Map<SongId, string>();
  const epoch = randomEpochId();
  const operations = [];
  for (const [name, { seconds = 0, ...tags }] of Object.entries(songs)) {
    const description = { ...describeFile({ album: '', ...tags }), durationMs: seconds * 1_000 };
    names.set(description.song, name);
    const seq = names.size;
    operations.push({
      origin: 'a'.repeat(32) as PeerId,
      epoch,
      seq,
      lamport: seq,
      key: holdingKey(description.song, description.file),
      value: encodeHolding(description),
    });
    const stamp = { sizeBytes: 1, mtimeMs: 1, ctimeMs: 1, inode: seq, readAs: '', disk: '', problem: null };
    if (name.startsWith('/')) await putFile(files, { path: name, ...stamp, description }, null);
  }
  await replica.append(operations);
  catalog.load();
  await catalog.loaded;
  const known = await knownSongs({ files, catalog });
  return {
    async find(entries, folder) {
      const matches = await matchEntries(entries, { songs: known, ...(folder !== undefined && { folder }) });
      t.strictSame(
        matches.map(({ entry }) => entry),
        entries,
        'every entry stays, in its place',
      );
      return matches.map(({ song }) => song && names.get(song));
    },
  };
}

const paths = (...all: readonly string[]): readonly PlaylistEntry[] => all.map((path) => ({ path }));

t.test('a path of another computer means the file here whose path ends like it', async (t) => {
  const file = '/home/ann/Music/Nora Feld/Blue Hour/01 Café.mp3';
  const { find } = await house(t, {
    [file]: { title: 'x' },
    '/home/ann/Music/Ivo Stern/Boats/01 Café.mp3': { title: 'y' },
  });
  const written = [
    file,
    'C:\\Users\\Ann\\Music\\Nora Feld\\Blue Hour\\01 Café.mp3',
    'd:/MUSIK/NORA FELD/BLUE HOUR/01 CAFÉ.MP3',
    '/Volumes/Disk/Nora Feld/Blue Hour/01 Cafe\u0301.m4a',
    '..\\Nora_Feld\\Blue Hour\\01 Café.mp3',
    '//nas/Nora%20Feld/Blue%20Hour/01%20Café.mp3',
    'Blue Hour/01 Café.mp3',
    'Blue\u00a0Hour/01\u00a0Café.mp3',
  ];
  t.strictSame(
    await find(paths(...written)),
    written.map(() => file),
  );
  t.strictSame(await find(paths('01 Café.mp3')), [undefined], 'two files have this name');
  t.strictSame(
    await find(paths('01 Café.mp3', '../Blue Hour/01 Café.mp3'), '/home/ann/Music/Nora Feld/Blue Hour'),
    [file, file],
    'from the folder of the playlist',
  );
});

t.test("a file's name alone is enough if only one file has it, and if it says anything", async (t) => {
  const { find } = await house(t, {
    '/music/a/Lantern Street.mp3': { title: 'x' },
    '/music/a/Track 01.mp3': { title: 'y' },
    '/music/b/CD1/02.mp3': { title: 'z' },
  });
  t.strictSame(
    await find(
      paths(
        'D:\\Lantern Street.wma',
        'D:\\b\\Track 01.mp3',
        'D:\\a\\Track 01.mp3',
        'D:\\c\\CD1\\02.mp3',
        'D:\\b\\CD1\\02.mp3',
      ),
    ),
    ['/music/a/Lantern Street.mp3', undefined, '/music/a/Track 01.mp3', undefined, '/music/b/CD1/02.mp3'],
  );
});

t.test("a file's name alone does not make another artist's song of it", async (t) => {
  const { find } = await house(t, { '/music/01 Intro.mp3': { title: 'Intro', artist: 'Ivo Stern' } });
  t.strictSame(
    await find([
      { path: 'D:\\01 Intro.mp3', artist: 'Nora Feld' },
      { path: 'D:\\01 Intro.mp3', artist: 'Ivo Stern & Nora Feld' },
    ]),
    [undefined, '/music/01 Intro.mp3'],
  );
  t.strictSame(await find(paths('D:\\Nora Feld\\Blue Hour\\01 Intro.mp3', 'D:\\Party\\01 Intro.mp3')), [
    undefined,
    '/music/01 Intro.mp3',
  ]);
});

t.test('of files with one name the one in the same format is meant, then the one of the same length', async (t) => {
  const { find } = await house(t, {
    '/flac/Blue Hour/Boats.flac': { title: 'Boats', seconds: 200 },
    '/mp3/Blue Hour/Boats.mp3': { title: 'Boats', seconds: 200 },
    '/live/Greatest Hits/Harbour.mp3': { title: 'Harbour', artist: 'Ivo Stern', seconds: 300 },
    '/old/Greatest Hits/Harbour.mp3': { title: 'Harbour', artist: 'Nora Feld', seconds: 200 },
  });
  t.strictSame(await find(paths('Blue Hour/Boats.mp3', 'Blue Hour/Boats.flac')), [
    '/mp3/Blue Hour/Boats.mp3',
    '/flac/Blue Hour/Boats.flac',
  ]);
  t.strictSame(await find([{ path: 'Greatest Hits/Harbour.mp3', durationMs: 201_000 }]), [
    '/old/Greatest Hits/Harbour.mp3',
  ]);
  t.strictSame(
    await find([{ path: 'Greatest Hits/Harbour.mp3', title: 'Rain', durationMs: 90_000 }]),
    [undefined],
    'another title and another length are another song',
  );
});

t.test('songs of other machines are found by artist and title, however both are written', async (t) => {
  const { find } = await house(t, {
    boats: { title: 'Boats & Birds', artist: 'The Lanterns', seconds: 200 },
    harbour: { title: 'Harbour (feat. Ivo Stern)', artist: 'Nora Feld', seconds: 180 },
    rain: { title: 'Rain - Part 2', artist: 'Jay-Z - Live', seconds: 100 },
    alone: { title: 'Only One', artist: '', seconds: 100 },
  });
  t.strictSame(
    await find([
      { title: 'boats and birds', artist: 'LANTERNS', durationMs: 203_000 },
      { title: 'The Lanterns', artist: 'Boats & Birds' },
      { title: 'Harbour', artist: 'Nora Feld' },
      { title: 'Harbour', artist: 'Nora Feld & Ivo Stern' },
      { title: 'Live - Rain - Part 2', artist: 'Jay-Z' },
      { title: 'Only One' },
      { title: 'Only One', artist: 'Ivo Stern' },
    ]),
    ['boats', 'boats', 'harbour', 'harbour', 'rain', 'alone', undefined],
  );
});

t.test('a path says artist and title where nothing else does', async (t) => {
  const { find } = await house(t, {
    boats: { title: 'Boats', artist: 'Nora Feld', album: 'Blue Hour' },
    other: { title: 'Boats', artist: 'Ivo Stern' },
  });
  t.strictSame(
    await find(
      paths(
        'C:\\Users\\Ann\\Music\\Nora Feld\\Blue Hour\\03 Boats.mp3',
        'E:\\Ivo Stern - Boats.mp3',
        'E:\\Boats.mp3',
        'E:\\Cat Hill\\Red\\01 Boats.mp3',
      ),
    ),
    ['boats', 'other', undefined, undefined],
  );
  t.strictSame(
    await find([{ path: 'C:\\Music\\Nora Feld\\Blue Hour\\03 Boats.mp3', title: '03 Boats.mp3' }]),
    ['boats'],
    'as Windows Media Player names them',
  );
});

t.test('another recording is another song; of equal ones the album decides, then the length', async (t) => {
  const { find } = await house(t, {
    single: { title: 'Boats', artist: 'Nora Feld', album: 'Boats', seconds: 180 },
    album: { title: 'Boats', artist: 'Nora Feld', album: 'Blue Hour', seconds: 182 },
    live: { title: 'Boats', artist: 'Nora Feld', album: 'On Stage', seconds: 300 },
  });
  const boats = { title: 'Boats', artist: 'Nora Feld' };
  t.strictSame(
    await find([
      { ...boats, durationMs: 240_000 },
      { ...boats, durationMs: 299_000 },
      { ...boats, durationMs: 179_000 },
      { ...boats, durationMs: 183_000 },
      { ...boats, durationMs: 180_000, album: 'blue hour' },
      { ...boats, path: 'D:\\Nora Feld\\Blue Hour\\01.mp3', durationMs: 180_000 },
    ]),
    [undefined, 'live', 'single', 'album', 'album', 'album'],
  );
});

t.test('the notes that stores add to titles and artists are understood, and other recordings stay apart', async (t) => {
  const titles = [
    'Pier',
    'Dunes (Radio Edit)',
    'Dunes',
    'Buoy (2011 Remaster)',
    'Tide (Live)',
    'Foam (Sam Quill Remix)',
  ];
  const { find } = await house(t, {
    ...Object.fromEntries(titles.map((title) => [title, { title, artist: 'Nell Harrow', seconds: 200 }])),
    duet: { title: 'Gulls', artist: 'Nell Harrow & Sam Quill' },
    concert: { title: 'Cliff', artist: 'Nell Harrow', album: 'Live at the Harbour' },
  });
  const cases: readonly (readonly [title: string, found: string | undefined, artist?: string])[] = [
    ['Pier - 2011 Remaster', 'Pier'],
    ['Pier (with Sam Quill) - Remastered 2009', 'Pier'],
    ['Pier - Radio Edit', 'Pier'],
    ['Pier', 'Pier', 'Nell Harrow, Sam Quill'],
    ['Pier', 'Pier', 'Nell Harrow;Sam Quill'],
    ['Dunes - Radio Edit', 'Dunes (Radio Edit)'],
    ['Dunes - Remastered', 'Dunes'],
    ['Buoy', 'Buoy (2011 Remaster)'],
    ['Tide - Live / 2011 Remaster', 'Tide (Live)'],
    ['Foam - Sam Quill Remix', 'Foam (Sam Quill Remix)'],
    ['Gulls', 'duet'],
    ['Gulls', 'duet', 'Sam Quill, Nell Harrow'],
    ['Cliff - Live', 'concert'],
    ['Cliff', undefined],
    ['Pier - Live', undefined],
    ['Pier (feat. Sam Quill) - Live', undefined],
    ['Pier - Acoustic', undefined],
    ['Pier (With You)', undefined],
    ['Pier', undefined, 'Sam Quill, Nell Harrow'],
    ['Tide', undefined],
    ['Foam', undefined],
  ];
  for (const [title, found, artist = 'Nell Harrow'] of cases)
    t.strictSame(await find([{ title, artist }]), [found], `${artist}: ${title}`);
  const pier = { artist: 'Nell Harrow', durationMs: 200_000 };
  t.strictSame(
    await find([{ ...pier, title: 'Pier - Live' }, { ...pier, title: 'Pier - Radio Edit', durationMs: 150_000 }, {}]),
    [undefined, undefined, undefined],
  );
});

t.test('a whole file: what nobody has stays with its text', async (t) => {
  const { find } = await house(t, {
    '/music/Nora Feld/Boats.mp3': { title: 'Boats', artist: 'Nora Feld' },
    harbour: { title: 'Harbour', artist: 'Ivo Stern' },
  });
  const file =
    '#EXTM3U\r\n#EXTINF:-1,Nora Feld - Boats\r\nE:\\Nora Feld\\Boats.mp3\r\n#EXTINF:-1,Cat Hill - Gone\r\nE:\\Gone.mp3\r\n#EXTINF:-1,Ivo Stern - Harbour\r\nE:\\1.mp3\r\nE:\\Nora Feld\\Boats.mp3';
  const { entries } = readPlaylistFile(Buffer.from(file), 'a.m3u');
  t.strictSame(await find(entries), ['/music/Nora Feld/Boats.mp3', undefined, 'harbour', '/music/Nora Feld/Boats.mp3']);
});

t.test("the same album and file name under another artist's folder is another song", async (t) => {
  const titles = {
    'Greatest Hits/01 Stay': 'Stay',
    'Christmas/02 Silent Night': 'Silent Night',
    'Unknown Album/01 Track 1': 'Demo Song',
    'Box/CD1/01 Lid': 'Lid',
  };
  const below = (folder: string) => Object.keys(titles).map((path) => `${folder}/${path}.mp3`);
  const files = below('/music/Ada Reed');
  const songs = Object.values(titles).map((title, i) => [files[i], { title, artist: 'Ada Reed' }]);
  const { find } = await house(t, Object.fromEntries(songs));
  for (const folder of ['D:\\Music\\Bo Lund', '../Bo Lund'])
    t.strictSame(await find(paths(...below(folder))), Array(4).fill(undefined), folder);
  for (const folder of ['D:\\Music', 'D:\\Reed, Ada', '/Ada Reed/Studio', '/Compilations', '/Unknown Artist', '.'])
    t.strictSame(await find(paths(...below(folder)), '/home/ann/Desktop'), files, folder);
  t.strictSame(await find(below('/Car').map((path) => ({ path, artist: 'Ada Reed' }))), files);
});

const byAda = (album: string, title: string) => ({ artist: 'Ada Reed', album, title });
const albumOf = (album: string, titles: readonly string[]): Songs =>
  Object.fromEntries(titles.map((title, i) => [title, { ...byAda(album, title), track: i + 1, seconds: 300 }]));

t.test('a song may be a little longer on another edition of its album', async (t) => {
  const { find } = await house(t, albumOf('Fells', ['Ridge', 'Scree']));
  const found = await find([
    { ...byAda('Fells', 'Ridge'), durationMs: 309_000 },
    { ...byAda('Fells (Remastered)', 'Scree - 2011 Remaster'), durationMs: 309_000 },
    { ...byAda('Fells (Remastered)', 'Scree'), durationMs: 400_000 },
    { ...byAda('Fells (Remastered)', 'Scree - Radio Edit'), durationMs: 291_000 },
    { ...byAda('Dusk', 'Scree'), durationMs: 309_000 },
  ]);
  t.strictSame(found, ['Ridge', 'Scree', undefined, undefined, undefined]);
});

t.test('within an album, one side may lack a subtitle', async (t) => {
  const others = ['Fig (Demo)', 'Sloe (Dawn)', 'Sloe (Dusk)', 'Lime (Dawn)', 'Skit'];
  const { find } = await house(t, albumOf('Orchard', ['Plum', 'Pear', 'IV. Quince', 'Fig', ...others]));
  const onOrchard = (titles: readonly string[]) => find(titles.map((title) => byAda('Orchard', title)));
  const owned = ['Plum (Say So)', 'Pear - Interlude', 'Quince', 'Fig', 'Fig (Ripe)'];
  t.strictSame(await onOrchard(owned), ['Plum', 'Pear', 'IV. Quince', 'Fig', 'Fig']);
  const notes = ['Remix', 'Live', 'Acoustic', 'Reprise', 'Pt. 2', 'II', "Ada's Version", 'Sped Up', 'ライブ'];
  for (const title of [...notes.map((note) => `Fig - ${note}`), 'Sloe', 'Lime (Dusk)', 'II. Quince', 'Skit (Rain)'])
    t.strictSame(await onOrchard([title]), [undefined], title);
  t.strictSame(await find([byAda('Dusk', 'Plum (Say So)'), byAda('', 'Plum (Say So)')]), [undefined, undefined]);
});

t.test('a dash may divide a remaster from its year', async (t) => {
  const { find } = await house(t, albumOf('Dusk', ['Owl', 'Bat']));
  const notes = ['Remaster', 'Remastered', 'Digital Remaster', 'Remastered Version', 'Remasterizado'];
  const titles = notes.flatMap((note) => [`Bat - 2012 - ${note}`, `Bat - ${note} - 2012`, `Bat (${note} - 2012)`]);
  for (const album of ['Dusk', '']) {
    for (const title of titles) t.strictSame(await find([byAda(album, title)]), ['Bat'], title);
    const others = ['Owl - 2012 Remaster', 'Bat - 2012', 'Bat - Remix - 2012'];
    t.strictSame(await find(others.map((title) => byAda(album, title))), ['Owl', undefined, undefined]);
  }
});

t.test('a file with the same path and size is the song, however a server read its tags', async (t) => {
  const { find } = await house(t, { '/music/Dusk/a.mp3': { title: 'Owl', seconds: 10 } });
  const garbled = { path: 'Dusk/a.mp3', title: '½ÇÂä', artist: 'ËÕÔÆ', durationMs: 90_000 };
  t.strictSame(await find([1, 2].map((sizeBytes) => ({ ...garbled, sizeBytes }))), ['/music/Dusk/a.mp3', undefined]);
});

t.test('names match with their umlauts written out, and from a Persian or an Arabic keyboard', async (t) => {
  const { find } = await house(t, {
    oil: { artist: 'Jörg Bär', title: 'Öl', album: 'Grün' },
    over: { artist: 'Mueller', title: 'Ueber' },
    night: { artist: 'علي كريم', title: 'شب ۱۲' },
    pot: { artist: 'Ada Reed', title: 'Pot' },
  });
  const entries = [
    { artist: 'Joerg Baer', title: 'Oel', album: 'Gruen' },
    { artist: 'Jorg Bar', title: 'Ol' },
    { artist: 'Müller', title: 'Über' },
    { artist: 'علی کریم', title: 'شب 12' },
    { title: 'Oel' },
    { artist: 'Ada Reed', title: 'Poet' },
  ];
  t.strictSame(await find(entries), ['oil', 'oil', 'over', 'night', 'oil', undefined]);
});
