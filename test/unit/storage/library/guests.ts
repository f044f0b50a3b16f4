// A guest may be credited in the title or in the artist.
import t from 'tap';
import { deleted, file, type FileOptions, libraryWith } from '../../../fixtures/parts/library.ts';

const IN_TITLE = { title: 'Rope (feat. Sam Vale)' };
const IN_ARTIST = { title: 'Rope', artist: 'Ida Marsh feat. Sam Vale', codec: 'flac' };
const SINGLE = { album: '', track: 0 };

type Pairs = Record<string, readonly [FileOptions, FileOptions]>;

t.test('a file that credits the same guests elsewhere takes over the id and its user data', async (t) => {
  const pairs: Pairs = {
    'from the title to the artist': [IN_TITLE, IN_ARTIST],
    'from the artist to the title': [IN_ARTIST, IN_TITLE],
    'a list of artists': [IN_TITLE, { title: 'Rope', artists: ['Ida Marsh', 'Sam Vale'] }],
    'another abbreviation': [IN_TITLE, { title: 'Rope ft. Sam Vale' }],
    'two guests': [
      { title: 'Rope [feat. The Kits & Sam]' },
      { title: 'Rope', artist: 'Ida Marsh feat. Sam, The Kits' },
    ],
    'two live versions': [{ title: 'Rope feat. Sam Vale (Live)' }, { ...IN_ARTIST, title: 'Rope (Live)' }],
    'no album': [
      { ...IN_TITLE, ...SINGLE },
      { ...IN_ARTIST, ...SINGLE },
    ],
  };
  for (const [name, [a, b]] of Object.entries(pairs)) {
    const before = file('a', a);
    const after = file('b', b);
    const solo = file('solo', { title: 'Rope', track: 2 });
    const { recordings } = libraryWith([deleted(before), after, solo]);
    t.equal(recordings.trackOf(before.song), after.song, name);
    t.strictSame(recordings.storedIds(after.song), [after.song, before.song]);
    const both = libraryWith([before, file('b', { ...b, folder: 'retagged' }), solo]);
    t.equal(both.size, 2);
    for (const { song } of [before, after, solo]) t.equal(both.song(song)?.id, song);
  }
});

t.test('a recording with a guest stays apart from other versions', async (t) => {
  const pairs: Pairs = {
    'the solo version': [IN_TITLE, { title: 'Rope' }],
    'the solo single': [
      { ...IN_TITLE, ...SINGLE },
      { title: 'Rope', ...SINGLE },
    ],
    'the solo version on another edition': [IN_TITLE, { title: 'Rope', album: 'Reeds (Deluxe Edition)' }],
    'another guest in the title': [IN_TITLE, { title: 'Rope (feat. Kit)' }],
    'another guest in the artist': [IN_TITLE, { title: 'Rope', artist: 'Ida Marsh feat. Kit' }],
    'a live version': [{ title: 'Rope (feat. Sam Vale) [Live]' }, IN_ARTIST],
    'a remix': [{ title: 'Rope feat. Sam Vale - Remix' }, IN_ARTIST],
    'another length': [IN_TITLE, { ...IN_ARTIST, durationMs: 190_000 }],
    'an ordinary word': [{ title: 'No Feat of Mine' }, { title: 'No' }],
  };
  for (const [name, [a, b]] of Object.entries(pairs)) {
    const one = file('a', a);
    const other = file('b', b);
    t.strictSame(libraryWith([one, other]).recordings.storedIds(one.song), [one.song], name);
    t.equal(libraryWith([deleted(one), other]).song(one.song), undefined, name);
  }
  const duet = file('a', IN_TITLE);
  const solo = file('b', { title: 'Rope' });
  const { recordings } = libraryWith([duet, solo, file('c', { ...IN_ARTIST, durationMs: 179_900 })]);
  t.not(recordings.idOf(duet.song), recordings.idOf(solo.song), 'a file that resembles both does not link them');
});

t.test('an album of duets can be replaced, and keeps its id', async (t) => {
  const titles = ['Rope', 'Knot', 'Sail'];
  const before = titles.map((title, i) => file(`${title} (feat. Sam Vale)`, { track: i + 1 }));
  const after = titles.map((title, i) => file(title, { ...IN_ARTIST, title, track: i + 1 }));
  const library = libraryWith([...before.map((each) => deleted(each)), ...after]);
  t.strictSame(
    before.map(({ song }) => library.song(song)?.id),
    after.map(({ song }) => song),
  );
  t.strictSame(
    library.albums('name').map(({ id }) => id),
    libraryWith(before)
      .albums('name')
      .map(({ id }) => id),
  );
});
