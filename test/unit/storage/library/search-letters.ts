// Letters and digits that keyboards write in two ways.
import t from 'tap';
import { bestNameMatch } from '../../../../bin/resolve/albums.ts';
import { contentId, type SongId } from '../../../../lib/ids.ts';
import { plainName } from '../../../../lib/music/names.ts';
import { isTypedName } from '../../../../lib/music/searched-names.ts';
import { matcher } from '../../../../lib/music/word-matcher.ts';
import { Releases } from '../../../../peer/features/wishlist/releases.ts';
import { findableWords, matching } from '../../../../storage/library/matching.ts';
import { albumKeyOf } from '../../../../storage/library/names.ts';
import { SongIndex } from '../../../../storage/library/search/song-index.ts';

const ARABIC = '\u0639\u0644\u064a \u0643\u0631\u064a\u0645';
const PERSIAN = '\u0639\u0644\u06cc \u06a9\u0631\u06cc\u0645';

const SAME: readonly (readonly [name: string, typed: string])[] = [
  [ARABIC, PERSIAN],
  [PERSIAN, ARABIC],
  ['شب ۱۲', 'شب 12'],
  ['شب 12', 'شب ١٢'],
  ['Öl', 'oel'],
  ['O\u0308l', 'oel'],
  ['Oel', 'öl'],
  ['Über', 'uber'],
  ['Uber', 'über'],
  ['Frühstücksbrötchen', 'fruehstuecksbroetchen'],
  ['Grün-Weiß', 'gruenweiss'],
  ['Die süße Tür', 'die suesse tür'],
];
const DIFFERENT = [
  ['Pot', 'poet'],
  ['Truck', 'true'],
  ['شب ۱۲', 'شب 13'],
] as const;

const findable = (name: string) => ({ name, words: findableWords(name) });

function indexHas(field: 'title' | 'artist', name: string, typed: string): boolean {
  const index = new SongIndex();
  const song = { id: contentId<SongId>(name), title: '', artist: '', album: '', albumArtist: '', track: 0, disc: 0 };
  index.put({ ...song, [field]: name });
  return index.hasWords(typed);
}

const SEARCHES: Readonly<Record<string, (name: string, typed: string) => boolean>> = {
  'songs by title': (name, typed) => indexHas('title', name, typed),
  'songs by artist': (name, typed) => indexHas('artist', name, typed),
  'albums and artists': (name, typed) => matching([findable(name)], typed, 0).length > 0,
  downloads: (name, typed) => matcher(typed, () => name)({}),
  commands: isTypedName,
};

t.test('every search takes both ways of typing as one, without counting a typo', async (t) => {
  for (const [search, finds] of Object.entries(SEARCHES)) {
    for (const [name, typed] of SAME) t.ok(finds(name, typed), `${search}: ${typed} finds ${name}`);
    for (const [name, typed] of DIFFERENT) t.notOk(finds(name, typed), `${search}: ${typed} misses ${name}`);
  }
});

t.test('the whole name comes first in either spelling', async (t) => {
  for (const [name, typed] of SAME) {
    const things = [`${typed} again`, name].map(findable);
    t.equal(matching(things, typed, 0)[0]?.name, name);
    t.equal(bestNameMatch(things, typed).best?.name, name);
  }
});

t.test('ids are still derived from the letters as they are written', async (t) => {
  const arabicKey = ARABIC.replace(' ', '');
  t.equal(plainName('Über ۱۲'), 'uber۱۲');
  t.equal(albumKeyOf(ARABIC, 'Öl'), `${arabicKey}\0ol`);
  t.equal(new Releases().of({ artist: ARABIC, album: 'Öl ۱۲' }).id, contentId('wishlist', `${arabicKey}\nol۱۲`));
  t.equal(new Releases().of({ artist: ARABIC, album: '' }).id, contentId('wishlist', arabicKey));
});
