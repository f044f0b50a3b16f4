// A book's narrators and series, from the tags of its file to the description that other computers receive.
import t from 'tap';
import { decodeHolding, encodeHolding, type FileDescription } from '../../../../../lib/music/song.ts';
import { corrected } from '../../../../../storage/library/correction.ts';
import { narratorsOf, seriesOf } from '../../../../../storage/library/spoken/book-facts.ts';
import { albumTagsOf } from '../../../../../storage/library/table/shared-tags.ts';
import { type Fields, flacFile, id3File, mp4File, scannerIn } from '../../../../fixtures/music/tagged-files.ts';

const scan = scannerIn(t.testdir({}));

function factsOf(description: FileDescription) {
  const { narrators, series } = albumTagsOf(description);
  return { narrators, series };
}

async function read(file: Buffer) {
  const description = await scan('song.bin', file);
  return factsOf({ ...description, details: decodeHolding(description, encodeHolding(description)).details });
}

const book = (fields: Fields): Buffer =>
  flacFile({ TITLE: 'Ebb', ALBUM: 'Ebb', ARTIST: 'Ona Quill', GENRE: 'Audiobook', ...fields });

const NEAP = { narrators: ['Rob Birch'], series: { name: 'Tidewater', part: '2.5' } };
const NOTHING = { narrators: undefined, series: undefined };

t.test('every kind of tag gives the same series and narrator', async (t) => {
  const mp3 = { TCON: 'Audiobook' };
  const mp4 = { '©gen': 'Audiobook' };
  const files = [
    book({ SERIES: 'Tidewater', 'SERIES-PART': '2.5', NARRATOR: 'Rob Birch' }),
    id3File(3, { ...mp3, 'TXXX:SERIES': 'Tidewater', 'TXXX:PART': '2.5', 'TXXX:NARRATEDBY': 'Rob Birch' }),
    id3File(4, { ...mp3, MVNM: 'Tidewater', MVIN: '2.5', TCOM: 'Rob Birch' }),
    mp4File({ ...mp4, '----:SERIES': 'Tidewater', '----:SERIES-PART': '2.5', '©nrt': 'Rob Birch' }),
    mp4File({ ...mp4, '©grp': 'Tidewater #2.5; Coast #7', '©wrt': 'Rob Birch' }),
  ];
  for (const [i, file] of files.entries()) t.strictSame(await read(await file), NEAP, `file ${i}`);
});

t.test('the number in a series is read as people write it', async (t) => {
  const parts = { '02': '2', 'Book 10': '10', '2/7': '2', '2,5': '2.5', '0.5': '0.5', '1-3': '1-3', last: '' };
  for (const [written, part] of Object.entries(parts))
    t.strictSame((await read(book({ SERIES: 'Tidewater', PART: written }))).series, { name: 'Tidewater', part });
  t.equal((await read(book({ GROUPING: 'Holidays', PART: '2' }))).series, undefined);
});

t.test('the narrator tag comes first, then the composer, then an artist who is not the author', async (t) => {
  const byAsh = { ARTIST: 'Nell Ash', ALBUMARTIST: 'Ona Quill' };
  const cases: [Fields, string[] | undefined][] = [
    [{ ...byAsh, COMPOSER: 'Bo Tamm', NARRATOR: 'Rob Birch' }, ['Rob Birch']],
    [{ ...byAsh, COMPOSER: 'Bo Tamm' }, ['Bo Tamm']],
    [{ ...byAsh, COMPOSER: 'Ona Quill' }, ['Nell Ash']],
    [byAsh, ['Nell Ash']],
    [{ COMPOSER: 'Ona Quill' }, ['Ona Quill']],
    [{ COMPOSER: 'Read by Nell Ash, Rob Birch' }, ['Nell Ash', 'Rob Birch']],
    [{ NARRATOR: 'Ash, Nell' }, ['Ash, Nell']],
    [{}, undefined],
    [{ ALBUMARTIST: 'Quill, Ona' }, undefined],
    [{ ALBUMARTIST: 'Ona Quill & Bo Tamm' }, undefined],
    [{ ALBUMARTIST: 'Various Artists' }, undefined],
  ];
  for (const [fields, names] of cases)
    t.strictSame((await read(book(fields))).narrators, names, JSON.stringify(fields));
});

t.test('music and podcasts have no series and no narrator, until their genre is edited', async (t) => {
  const fields = { MOVEMENTNAME: 'Tidewater', MOVEMENT: '2', COMPOSER: 'Rob Birch' };
  for (const GENRE of ['Classical', 'Podcast']) t.strictSame(await read(book({ ...fields, GENRE })), NOTHING, GENRE);

  const music = await scan('song.bin', book({ ...fields, GENRE: 'Fiction' }));
  t.strictSame(factsOf(corrected(music, { genre: 'Audiobook' })), { ...NEAP, series: { ...NEAP.series, part: '2' } });
  t.strictSame(factsOf(corrected(await scan('song.bin', book(fields)), { genre: 'Classical' })), NOTHING);
});

t.test('a book has the series that its files agree on, and all of their narrators', async (t) => {
  const file = (name: string, part: string, ...narrators: string[]) => ({
    name: '',
    artist: '',
    series: { name, part },
    narrators,
  });
  t.strictSame(seriesOf([file('Tide', '2'), file('Tide', '2'), file('Tide', '')]), { name: 'Tide', part: '2' });
  t.strictSame(seriesOf([file('Tide', '1'), file('Tide', '2')]), { name: 'Tide', part: '' });
  t.equal(seriesOf([file('Prologue', '1'), file('Storm', '2')]), undefined);
  t.strictSame(narratorsOf([file('', '', 'Rob', 'Nell'), file('', '', 'Bo'), file('', '', 'Rob', 'Nell')]), [
    'Rob',
    'Nell',
    'Bo',
  ]);
});
