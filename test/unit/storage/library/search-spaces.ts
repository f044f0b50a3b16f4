// A space more or less: people rarely remember how a compound is written.
import t from 'tap';
import { contentId, type SongId } from '../../../../lib/ids.ts';
import { RESPACINGS_MAX } from '../../../../lib/limits.ts';
import { matcher } from '../../../../lib/music/word-matcher.ts';
import { SongIndex } from '../../../../storage/library/search/song-index.ts';
import { SongSet } from '../../../../storage/library/search/song-set.ts';

type Row = readonly [title: string, artist?: string, album?: string];

const idOf = (title: string): SongId => contentId<SongId>(title);

function indexOf(rows: readonly Row[]): SongIndex {
  const index = new SongIndex();
  for (const [title, artist = '', album = ''] of rows)
    index.put({ id: idOf(title), title, artist, album, albumArtist: '', track: 0, disc: 0 });
  return index;
}

function titlesFound(rows: readonly Row[], words: string): (string | undefined)[] {
  const ids = indexOf(rows).search(words, { limit: 100 });
  return ids.map((id) => rows.find(([title]) => idOf(title) === id)?.[0]);
}

const ROWS: readonly Row[] = [
  ['Sugarcane', 'Marisol Quay', 'Salt Roads'],
  ['Moon Light', 'Marisol Quay', 'Salt Roads'],
  ['Seven Hills', 'Fleetfoot Max', 'Parasols'],
  ['Light of the Moon', 'Jay Z'],
  ['Byebye', 'AC/DC'],
  ['There'],
  ['12'],
];

const EXPECTED: Readonly<Record<string, readonly string[]>> = {
  'sugar cane': ['Sugarcane'],
  moonlight: ['Moon Light'],
  'fleet foot max': ['Seven Hills'],
  saltroads: ['Moon Light', 'Sugarcane'],
  jayz: ['Light of the Moon'],
  'acdc bye bye': ['Byebye'],
  'saltroads sugar cane': ['Sugarcane'],
  'sugar c': ['Sugarcane'],
  moonlig: ['Moon Light'],
  'moonlight parasols': [],
  'cane sugar': [],
  'the r': [],
  '1 2': [],
};

t.test('titles, artists and albums are found with a space more or less', async (t) => {
  for (const [words, titles] of Object.entries(EXPECTED)) t.strictSame(titlesFound(ROWS, words).sort(), titles, words);
});

t.test('the search in downloads forgives the same spaces', async (t) => {
  for (const [words, titles] of Object.entries(EXPECTED)) {
    const found = ROWS.filter(matcher(words, (row) => row.join(' '), { respace: true }));
    t.strictSame(found.map(([title]) => title).sort(), titles, words);
  }
});

t.test('the typed spelling comes first, then the other spacing, and typos last', async (t) => {
  const rows: Row[] = [['Sugar Cone'], ['Sugarcane'], ['Down in the Sugar Cane Fields'], ['Sugarcone']];
  t.strictSame(titlesFound(rows, 'sugar cane'), ['Down in the Sugar Cane Fields', 'Sugarcane', 'Sugar Cone']);
  t.strictSame(titlesFound(rows, 'sugarcane'), ['Sugarcane', 'Down in the Sugar Cane Fields', 'Sugarcone']);
});

t.test('many matches of the typed words neither hide the other spacing nor repeat a song', async (t) => {
  const weak = Array.from({ length: 30 }, (_, i): Row => [`Canes ${i}`, 'Sugar Ray']);
  const index = indexOf([...weak, ['Sugarcane'], ['Sugarcane (Sugar Cane)']]);

  const { ids, total } = index.find('sugar cane', { limit: 100 });
  t.same([total, new Set(ids).size, ids.at(-1)], [32, 32, idOf('Sugarcane')]);
  t.strictSame(index.find('sugar cane', { limit: 5, offset: 30 }).ids, ids.slice(30));

  const all = new SongSet(index.songs);
  index.findAll('sugar cane', all);
  t.equal(all.count(), total, 'the filter of the song list finds the same');
});

t.test('a long query tries only a few spacings', async (t) => {
  const names = [...'bcdfghjk'].map((letter) => `${letter}a ${letter}o`);
  const index = indexOf(names.map((name): Row => [name, name]));
  t.equal(index.respacedNames(names.map((name) => name.replace(' ', '')).join(' ')).length, RESPACINGS_MAX + 1);
});

t.test('the songs that show a spelling follow the library', async (t) => {
  const index = indexOf(ROWS);
  t.strictSame(index.foundDespiteTypos('fleetfot'), [idOf('Seven Hills')]);
  index.delete(idOf('Seven Hills'));
  t.strictSame(index.foundDespiteTypos('fleetfot'), []);
});
