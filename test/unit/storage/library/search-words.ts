// "And" in its many spellings: what joins two names must not part a listener from a song.
import t from 'tap';
import { contentId, type SongId } from '../../../../lib/ids.ts';
import { SongIndex } from '../../../../storage/library/search/song-index.ts';

type Row = readonly [title: string, artist?: string];

/** @returns a search that gives titles */
function searchIn(rows: readonly Row[]): (words: string) => string[] {
  const index = new SongIndex();
  const titles = new Map<SongId, string>();
  for (const [title, artist = ''] of rows) {
    const id = contentId<SongId>(`${title} by ${artist}`);
    index.put({ id, title, artist, album: '', albumArtist: '', track: 0, disc: 0 });
    titles.set(id, title);
  }
  return (words) => index.search(words, { limit: 100 }).map((id) => titles.get(id) as string);
}

t.test('a name joined in one way is found by every other', async (t) => {
  const find = searchIn([
    ['Kettle Song', 'Rock & Rye'],
    ['Harbour Song', 'Salt and Silver'],
    ['Gate Song', "Guns N' Petals"],
    ['Mill Song', "Flour'n'Water"],
    ['Tower Song', 'Flora + The Engine'],
    ['Hill Song', 'Berg und Tal'],
    ['Letters', 'R&B'],
  ]);
  for (const [song, ...queries] of [
    [
      'Kettle Song',
      'rock and rye',
      'rock & rye',
      'rock n rye',
      "rock 'n' rye",
      'rock + rye',
      'rock und rye',
      'rock et rye',
      'rock y rye',
      'rock e rye',
      'rock och rye',
      'rock rye',
      'Rock AND Rye kettle',
    ],
    ['Harbour Song', 'salt & silver', 'salt and silver', "salt 'n' silver", 'salt + silver', 'salt silver'],
    ['Gate Song', 'guns and petals', 'guns & petals', 'guns n petals', "guns n' petals"],
    ['Mill Song', 'flour and water', 'flour & water', "flour'n'water", 'flournwater'],
    ['Tower Song', 'flora and the engine', 'flora & the engine', 'flora the engine'],
    ['Hill Song', 'berg & tal', 'berg and tal', 'berg und tal'],
    ['Letters', 'r and b', 'r&b', 'r & b', 'r n b'],
  ] as const)
    for (const query of queries) t.strictSame(find(query), [song], query);
});

t.test('a song stays in sight at every letter of "and"', async (t) => {
  const find = searchIn([
    ['Kettle Song', 'Rock & Rye'],
    ['Gate Song', "Rock 'n' Rye"],
    ['Mill Song', 'Rock and Rye'],
  ]);
  const query = 'rock and rye';
  for (let length = 1; length <= query.length; length++)
    t.equal(find(query.slice(0, length)).length, 3, query.slice(0, length));
});

t.test('a title spelled as typed comes before its other spellings', async (t) => {
  const titles = ['Rock & Roll', 'Rock and Roll', 'Rock n Roll', 'Rock und Roll'];
  for (const rows of [titles, titles.toReversed()]) {
    const find = searchIn(rows.map((title, i): Row => [title, `artist ${i}`]));
    for (const title of titles) {
      t.equal(find(title)[0], title, title);
      t.equal(find(title).length, 4);
    }
  }
});

t.test('"and" alone, in front or behind an article finds titles that have the word', async (t) => {
  const find = searchIn([
    ['And', 'x'],
    ['The And', 'y'],
    ['Salt & Silver', 'z'],
    ['Salt and Pepper', 'z'],
    ['The Salt & The Silver', 'z'],
  ]);
  t.strictSame(find('and'), ['And', 'The And', 'Salt and Pepper']);
  t.equal(find('the and')[0], 'The And');
  t.strictSame(find('and pepper'), ['Salt and Pepper']);
});

t.test('a word that begins like "and" is found before names that are joined', async (t) => {
  const find = searchIn([
    ['Silver & Gold', 'Nora'],
    ['Nevermore', 'Nora'],
    ['Anthem', 'Nora'],
    ['Vitamin E', 'Nora'],
    ['Ever', 'Nora'],
  ]);
  t.strictSame(find('nora ant'), ['Anthem']);
  t.strictSame(find('nora ne'), ['Nevermore']);
  t.equal(find('nora e')[0], 'Vitamin E');
});

t.test('"&" between artists still finds them where a comma stands', async (t) => {
  const find = searchIn([['Duet', 'Nora Feld, Ivo Stern']]);
  t.strictSame(find('nora feld & ivo stern'), ['Duet']);
});
