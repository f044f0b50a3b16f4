// Series that only a book's folders name, or the MP4 tags for TV shows.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { decodeHolding, encodeHolding, type FileDescription } from '../../../../../lib/music/song.ts';
import { toAlbumJson } from '../../../../../peer/library/album-json.ts';
import type { Album } from '../../../../../storage/library/album-artist-genre.ts';
import { corrected } from '../../../../../storage/library/correction.ts';
import type { Library } from '../../../../../storage/library/library.ts';
import { scanFile } from '../../../../../storage/scanner/scan-file.ts';
import { flac } from '../../../../fixtures/audio.ts';
import { type Fields, flacFile, mp4File, scannerIn } from '../../../../fixtures/music/tagged-files.ts';
import { file, libraryWith } from '../../../../fixtures/parts/library.ts';

const root = t.testdir({});
const scan = scannerIn(root);

const book = (fields: Fields = {}): Buffer =>
  flacFile({ TITLE: 'Yarrow', ALBUM: 'Yarrow', ARTIST: 'Una Brook', GENRE: 'Audiobook', ...fields });

const albumOf = (library: Library, { song }: FileDescription): Album => library.song(song)?.album?.of as Album;

/** The series that another computer shows for the book of these files. */
function shownSeries(...files: [FileDescription, ...FileDescription[]]): string | undefined {
  const library = libraryWith(
    files.map((each) => ({ ...each, details: decodeHolding(each, encodeHolding(each)).details })),
  );
  const { series } = toAlbumJson(albumOf(library, files[0]), library, undefined);
  return series && `${series.name} ${series.part}`;
}

const seriesIn = async (folder: string, fields?: Fields): Promise<string | undefined> =>
  shownSeries(await scan(`${folder}/a.flac`, book(fields)));

t.test("a book's folder is numbered as people write it", async (t) => {
  const numbers = {
    ...{ 'Book 1 - Yarrow': '1', '1 - Yarrow': '1', '01. Yarrow': '1', '03 Yarrow': '3', 'Vol 2 - Yarrow': '2' },
    ...{ 'Book 2.5 - Yarrow': '2.5', '2.5 - Yarrow': '2.5', 'Vol. 12': '12', '1999 - Book 4 - Yarrow': '4' },
    ...{ '7 - 1984': '7', '1-3 - Omnibus': '1-3', 'Libro 2 - Yarrow': '2' },
    ...{ 'Book 1 - Yarrow/CD 2': '1', 'Book 1 - Yarrow/Part 2/CD 3': '1', 'Book 1 - Yarrow/02': '1' },
  };
  for (const [folder, number] of Object.entries(numbers))
    t.equal(await seriesIn(`Una Brook/Hedge Tales/${folder}`), `Hedge Tales ${number}`, folder);

  const others = [
    'Yarrow',
    '1999 - Yarrow',
    'Book 1999',
    '12 Rules',
    '11.22.63',
    '20,000 Leagues',
    'CD 1',
    'Part 1 - Ebb',
    '2',
  ];
  for (const folder of others) t.equal(await seriesIn(`Una Brook/Hedge Tales/${folder}`), undefined, folder);
});

t.test('the series is found below the folders that uploads and restores add', async (t) => {
  for (const author of ['Audiobooks/Una Brook', 'Restored/Laptop/Books (2)/Una Brook', 'Brook, Una'])
    t.equal(await seriesIn(`${author}/Hedge Tales/1 - Yarrow`), 'Hedge Tales 1', author);

  const read = { ARTIST: 'Nell Ash', ALBUMARTIST: 'Una Brook' };
  t.equal(await seriesIn('Una Brook/Hedge Tales/1 - Yarrow', read), 'Hedge Tales 1');
  t.equal(await seriesIn('Una Brook/Yarrow/1 - Yarrow'), 'Yarrow 1');
});

t.test("any other folder's name stays on its computer", async (t) => {
  const fitting = 'Una Brook/Private/1 - Yarrow';
  const cases: [string, Fields][] = [
    ['Gifts/Private/1 - Yarrow', {}],
    ['Private/1 - Yarrow', {}],
    ['Una Brook/Private/Later/1 - Yarrow', {}],
    ['Una Brook/Audiobooks/1 - Yarrow', {}],
    ['Una Brook/2019/1 - Yarrow', {}],
    ['Una Brook/Yarrow/01 - Prologue', {}],
    [fitting, { ARTIST: [], ALBUM: [] }],
    [fitting, { GENRE: 'Folk' }],
    [fitting, { GENRE: 'Podcast' }],
    [fitting, { SERIES: 'Tidewater' }],
  ];
  for (const [folder, fields] of cases) {
    const { details } = await scan(`${folder}/a.flac`, book(fields));
    t.equal(details.impliedSeries, undefined, `${folder} ${JSON.stringify(fields)}`);
  }
});

t.test('the tags for shows name a series in books, and come before the folders', async (t) => {
  const show = mp4File({ '©nam': 'Aurora', '©alb': 'Aurora', '©ART': 'Ada Reed', tvsh: 'Sky Cycle', tven: '2' });
  const aurora = await scan('Ada Reed/Other/1 - Aurora/Aurora.m4b', show);
  t.equal(shownSeries(aurora), 'Sky Cycle 2');
  t.equal(shownSeries(await scan('Aurora.m4a', show)), undefined);
  t.equal(corrected(aurora, { genre: 'Folk' }).details.impliedSeries, undefined);
  t.equal(corrected(aurora, { genre: 'Hörbuch' }).details.impliedSeries?.name, 'Sky Cycle');
});

t.test('a cue sheet may be all that names the author', async (t) => {
  const name = 'Una Brook/Hedge Tales/5 - Sloe/Sloe.flac';
  await scan(name, flac({ seconds: 3 }));
  const tracks = [1, 2].map((n) => `TRACK 0${n} AUDIO\nTITLE "Night ${n}"\nINDEX 01 00:0${n - 1}:00\n`);
  const sheet = `REM GENRE Audiobook\nPERFORMER "Una Brook"\nTITLE "Sloe"\nFILE "Sloe.flac" WAVE\n${tracks.join('')}`;
  writeFileSync(join(root, name.replace('.flac', '.cue')), sheet);

  const { description, cue } = await scanFile(join(root, name), { name });
  const library = libraryWith([description, ...(cue?.tracks ?? [])]);
  t.same(toAlbumJson(albumOf(library, description), library, undefined).series, { name: 'Hedge Tales', part: '5' });
});

t.test('a copy of the file in another folder neither hides the series nor makes it depend on the order', async (t) => {
  const filed = await scan('Una Brook/Hedge Tales/1 - Yarrow/a.flac', book());
  const other = await scan('Una Brook/Hedges/1 - Yarrow/a.flac', book());
  const loose = await scan('Downloads/a.flac', book());
  t.equal(shownSeries(filed, other, loose), 'Hedge Tales 1');
  t.equal(shownSeries(loose, other, filed), 'Hedge Tales 1');
});

t.test('an implied series regroups no book', async (t) => {
  const chapters = [0, 60_000].map((startMs) => ({ startMs, title: '' }));
  function albumIdsWith(field?: 'impliedSeries' | 'series'): string[] {
    const parts = ['Ebb', 'Flow'].map((title, i) =>
      file(title, {
        genre: ['Audiobook'],
        track: i + 1,
        chapters,
        ...(field && { [field]: { name: 'Tides', part: `${i + 1}` } }),
      }),
    );
    const library = libraryWith(parts);
    return parts.map((part) => albumOf(library, part).id);
  }
  t.strictSame(albumIdsWith('impliedSeries'), albumIdsWith());
  t.strictNotSame(albumIdsWith('series'), albumIdsWith(), 'a tagged one would');
});
