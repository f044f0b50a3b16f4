// Which files the scanner marks as audiobooks or podcasts, and which stay music.
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { isAudiobookGenre } from '../../../../lib/playback/resumable.ts';
import { mostComplete } from '../../../../storage/library/completeness.ts';
import { fingerprintsOf, hasLapsed } from '../../../../storage/library/replaced-tags.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { flac, mp3 } from '../../../fixtures/audio.ts';
import { file } from '../../../fixtures/parts/library.ts';
import { frame, tag } from '../../../fixtures/music/id3v2-frames.ts';
import { type Fields, flacFile, id3File, mp4File, scannerIn } from '../../../fixtures/music/tagged-files.ts';

const folder = t.testdir({});
const scan = scannerIn(folder);
const genresOf = async (name: string, fields: Fields = {}): Promise<readonly string[]> =>
  (await scan(name, flacFile(fields))).tags.genre;

t.test('a book gets a genre that older releases know, unless it has one', async (t) => {
  const newer = ['Speech', 'Audio Drama', 'Radio Play', 'Spoken & Audio', 'Kinderhörspiel', 'Ljudbok', 'Аудиокнига'];
  for (const GENRE of [...newer, 'Audiobook - Fantasy', 'Audiobook/Crime', 'Crime (Audiobook)'])
    t.strictSame(await genresOf('a.flac', { GENRE }), [GENRE, 'Audiobook']);

  t.strictSame(await genresOf('a.flac', { GENRE: 'Podcast: News' }), ['Podcast: News', 'Podcast']);
  t.strictSame(await genresOf('Audiobooks/a.flac', { GENRE: 'Hörbuch' }), ['Hörbuch']);
  t.strictSame((await scan('a.mp3', await id3File(3, { TCON: '(101)' }))).tags.genre, ['Speech', 'Audiobook']);
});

t.test('genres of music are not taken for books', async (t) => {
  for (const genre of ['', 'Drama', 'Radio', 'Free Speech Punk', 'Speech-Rap', 'Hip-Hop/Rap'])
    t.notOk(isAudiobookGenre(genre), genre);
});

t.test('the release types audiobook and audio drama make a book', async (t) => {
  for (const RELEASETYPE of ['other/audiobook', 'Audio drama'])
    t.strictSame(await genresOf('a.flac', { RELEASETYPE, GENRE: 'Fantasy' }), ['Fantasy', 'Audiobook']);
  t.strictSame(await genresOf('a.flac', { RELEASETYPE: 'album; live' }), []);
});

t.test(
  "Audible's id or OverDrive's markers make a book, and a podcast's flag an episode, in every kind of tag",
  async (t) => {
    const cases = [
      ['AUDIBLE_ASIN', 'B0TIDE0001', ['Audiobook']],
      ['OverDrive MediaMarkers', '<Markers/>', ['Audiobook']],
      ['podcast', '1', ['Podcast']],
      ['podcast', '0', []],
      ['ASIN', 'B0TIDE0001', []],
    ] as const;
    for (const [name, value, genres] of cases) {
      const files = {
        'a.flac': flacFile({ [name]: value }),
        'a.m4a': mp4File({ [`----:${name}`]: value }),
        '3.mp3': await id3File(3, { [`TXXX:${name}`]: value }),
        '4.mp3': await id3File(4, { [`TXXX:${name}`]: value }),
      };
      for (const [path, bytes] of Object.entries(files))
        t.strictSame((await scan(path, bytes)).tags.genre, genres, `${name}=${value} in ${path}`);
    }
  },
);

t.test("Apple's marks make an episode", async (t) => {
  const audio = await mp3({ seconds: 0.2 });
  for (const version of [3, 4] as const) {
    const genresWith = async (flag: string) =>
      (await scan('a.mp3', Buffer.concat([tag(version, [frame(version, 'PCST', Buffer.from(flag))]), audio]))).tags
        .genre;
    for (const flag of ['\0\0\0\0', '\0\0\0\x01', '\x001']) t.strictSame(await genresWith(flag), ['Podcast']);
    t.strictSame(await genresWith('\x000'), []);
  }

  t.strictSame((await scan('a.m4a', mp4File({}, { pcst: 1 }))).tags.genre, ['Podcast']);
  t.strictSame((await scan('a.m4a', mp4File({}, { stik: 21 }))).tags.genre, ['Podcast']);
  t.strictSame((await scan('a.m4a', mp4File({}, { pcst: 0, stik: 1 }))).tags.genre, []);
});

t.test("a podcast's flag outweighs the signs of a book, and its folder outweighs only Spoken Word", async (t) => {
  t.strictSame(await genresOf('a.flac', { PODCAST: '1', GENRE: 'Spoken Word' }), ['Spoken Word', 'Podcast']);
  t.strictSame(await genresOf('Audiobooks/a.flac', { PODCAST: '1', GENRE: 'Podcast' }), ['Podcast']);
  t.strictSame((await scan('a.m4b', mp4File({}, { pcst: 1 }))).tags.genre, ['Podcast']);
  t.strictSame(await genresOf('gPodder/Downloads/Show/a.flac', { GENRE: 'Spoken Word' }), ['Spoken Word', 'Podcast']);
  t.strictSame(await genresOf('Podcasts/Tide/a.flac', { GENRE: 'Audiobook' }), ['Audiobook']);
});

t.test('a folder makes a book, unless its name may be that of an artist or album', async (t) => {
  const cases: readonly (readonly [path: string, genres: readonly string[], fields?: Fields])[] = [
    ['Audiobooks/Ona Quill/Tide/1.flac', ['Fantasy', 'Audiobook'], { GENRE: 'Fantasy' }],
    ['Family/My Audio Books (2)/1.flac', ['Audiobook']],
    ['HÖRBÜCHER/1.flac', ['Audiobook']],
    ['Audiobooks/Podcasts/Show/1.flac', ['Podcast']],
    ['Podcasts/spotify-peer backup/Music/Audiobooks/1.flac', ['Audiobook']],
    ['Podcasts/spotify-peer backup/Music/Ada/1.flac', []],
    ['Speech/Hoopla/1.flac', []],
    ['Ada/Speech/1.flac', []],
    ['Ada/Spoken Word/1.flac', []],
    ['Music and Audiobooks/Ada/1.flac', []],
    ['Ada/Podcast.flac', []],
    ['audiobooks/Now/1.flac', [], { ARTIST: 'Audiobooks' }],
    ['Ada/Audiobook (2023)/1.flac', [], { ALBUM: 'Audiobook' }],
  ];
  for (const [path, genres, fields] of cases) t.strictSame(await genresOf(path, fields), genres, path);
});

t.test('a loose book is an album of its own, and the folder for books is not its author', async (t) => {
  const namesOf = async (path: string, fields: Fields = {}) => {
    const { artist, album } = (await scan(path, flacFile(fields))).tags;
    return [artist, album];
  };
  t.same(await namesOf('Audiobooks/Walden.flac'), ['', 'Walden']);
  t.same(await namesOf('Audiobooks/Walden.flac', { ARTIST: 'Thoreau' }), ['Thoreau', 'Walden']);
  t.same(await namesOf('Audiobooks/Tide/01 Ebb.flac'), ['', 'Tide']);
  t.same(await namesOf('Audiobooks/Ona Quill/Tide/01 Ebb.flac'), ['Ona Quill', 'Tide']);
  t.same(await namesOf('Podcasts/Show/Salt.flac', { ARTIST: 'Kit' }), ['Kit', 'Show']);
  t.same(await namesOf('Walden.flac'), ['', ''], 'a loose song stays on no album');
});

t.test("a book's cue tracks are books, whatever genre their sheet has", async (t) => {
  const tracksIn = async (name: string, genre: string): Promise<unknown> => {
    const tracks = [1, 2].map((n) => `TRACK 0${n} AUDIO\nINDEX 01 00:0${5 * (n - 1)}:00`);
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'a.cue'), [`REM GENRE ${genre}`, 'FILE "a.flac" WAVE', ...tracks].join('\n'));
    writeFileSync(join(folder, name, 'a.flac'), flac({ seconds: 10 }));

    const { cue } = await scanFile(join(folder, name, 'a.flac'), { name: `${name}/a.flac`, sheetStamp: 1 });
    return cue?.tracks.map(({ tags }) => tags.genre.join());
  };
  t.strictSame(await tracksIn('Audiolibros', 'Crime'), ['Crime,Audiobook', 'Crime,Audiobook']);
  t.strictSame(await tracksIn('Talks', 'Speech'), ['Speech,Audiobook', 'Speech,Audiobook']);
  t.strictSame(await tracksIn('Songs', 'Folk'), ['Folk', 'Folk']);
});

t.test('a file is a book if any computer has it in a folder of books, whichever copy is newer', async (t) => {
  const book = await scan('Audiobooks/b.flac', flacFile({ TITLE: 'One' }));
  const loose = await scan('Shelf/b.flac', flacFile({ TITLE: 'One' }));
  const newer = { ...loose, details: { ...loose.details, changedMs: book.details.changedMs + 1 } };
  t.equal(mostComplete([newer, book]), book);
});

t.test('an edited genre outlasts the added genre coming and going, but not a new tag', async (t) => {
  const lapses = (before: string[], after: string[]): boolean =>
    hasLapsed('genre', fingerprintsOf('genre', [file('a', { genre: before })]), [file('a', { genre: after })]);
  t.notOk(lapses(['Folk'], ['Folk', 'Audiobook']));
  t.notOk(lapses([], ['Podcast']));
  t.notOk(lapses(['Folk', 'Audiobook'], ['Folk']));
  t.ok(lapses(['Folk', 'Audiobook'], ['Crime', 'Audiobook']));
});
