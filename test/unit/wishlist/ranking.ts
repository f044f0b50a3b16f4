// Grouping, counting and ordering the missing music on a wishlist.
import { parse } from 'csv-parse/sync';
import t from 'tap';
import { contentId, type SongId } from '../../../lib/ids.ts';
import { wishlistCsv } from '../../../lib/user-data/wishlist-csv.ts';
import type { Entry } from '../../../peer/user-data/imports/entries.ts';
import type { Profile } from '../../../peer/user-data/base/profile.ts';
import { MissingMusic, type Ranking } from '../../../peer/features/wishlist/missing-music.ts';
import { rankingCache, wishlistPage } from '../../../peer/features/wishlist/wishlists.ts';

const START = Date.UTC(2020, 0);
const tagsOf = (title: string, album: string, artist = 'Ida Wren') => ({ artist, title, album, durationMs: 0 });
type Tags = ReturnType<typeof tagsOf>;

const timesAt = (minutes: number[]): number[] => minutes.flatMap((minute) => [START + minute * 60_000, 60_000]);
const played = (tags: Tags, minutes: number[], format = 'Spotify extended history'): Entry => ({
  type: 'waitingPlays',
  tags,
  format,
  times: timesAt(minutes),
});
const counted = (tags: Tags, count: number): Entry => ({ type: 'waitingCount', tags, count, lastAt: undefined });

function musicOf(...imports: Entry[][]): MissingMusic {
  const music = new MissingMusic((song) => song);
  for (const [i, entries] of imports.entries()) music.addEntries(entries, { id: String(i), atMs: Date.UTC(2025, i) });
  return music;
}

const listOf = (ranking: Ranking, ...dismissed: string[]) => wishlistPage(ranking, new Set(dismissed));
const rowsOf = (ranking: Ranking, ...dismissed: string[]): string[] =>
  listOf(ranking, ...dismissed).albums.map((row) => `${row.artist}/${row.album}/${row.plays}`);

t.test('editions and guests share a row, but a live album and a namesake do not', async (t) => {
  const entries = [
    played(tagsOf('Pier - 2011 Remaster', 'Tides (Deluxe Edition) [Remastered]'), [0]),
    played(tagsOf('Pier', 'Tides'), [10]),
    played(tagsOf('Gull', 'Tides', 'Ida Wren, Ivo'), [20]),
    played(tagsOf('Pier', 'Tides (Live)'), [30]),
    played(tagsOf('Pier', 'Tides', 'Nora Feld'), [40]),
  ];
  const ranking = await musicOf(entries).rank();
  t.strictSame(rowsOf(ranking), ['Ida Wren/Tides/3', 'Ida Wren/Tides (Live)/1', 'Nora Feld/Tides/1']);
  t.match(listOf(ranking).albums[0], { songCount: 2, songs: [{ title: 'Pier', plays: 2 }, { title: 'Gull' }] });
  t.strictSame(listOf(await musicOf(entries.toReversed()).rank()), listOf(ranking));
  t.equal(listOf(ranking).albums[0]?.id, '3a0708f94e6f654a48eebdfee016439d', 'stored marks depend on this id');
});

t.test('a play that several exports list counts once, whichever album they name', async (t) => {
  const owned: Entry = { type: 'plays', song: 'a' as SongId, format: 'Last.fm', times: timesAt([90]) };
  const spotify = [played(tagsOf('Pier', 'Tides'), [0, 10]), owned];
  const lastFm = [played(tagsOf('Pier', 'Singles'), [1], 'Last.fm'), played(tagsOf('Pier', ''), [11, 50], 'Last.fm')];
  const ranking = await musicOf(spotify, spotify, lastFm).rank();
  t.strictSame([ranking.plays, ranking.ownedPlays, rowsOf(ranking)], [4, 1, ['Ida Wren/Tides/3']]);
});

t.test('each album keeps the play count of its own "Intro"', async (t) => {
  const counts = [counted(tagsOf('Intro', 'Tides'), 5), counted(tagsOf('Intro', 'Thaw'), 3)];
  t.strictSame(rowsOf(await musicOf(counts, counts).rank()), ['Ida Wren/Tides/5', 'Ida Wren/Thaw/3']);
});

t.test('plays rank first, then likes and playlist entries, and a liked artist is listed only once', async (t) => {
  const music = musicOf([
    played(tagsOf('Pier', 'Tides'), [0]),
    played(tagsOf('Nameless', '', ''), [10]),
    { type: 'waitingLike', artist: 'Ida Wren' },
    { type: 'waitingLike', artist: 'Ivo' },
    { type: 'waitingLike', artist: 'Ida Wren', album: 'Ash' },
    { type: 'lateLike', tags: tagsOf('Arrived', 'Here'), at: 1, isOwned: true },
  ]);
  for (const reason of ['like', 'playlist'] as const) music.addSong(tagsOf('Icicle', 'Thaw'), reason);
  t.strictSame(rowsOf(await music.rank()), ['Ida Wren/Tides/1', 'Ida Wren/Thaw/0', 'Ida Wren/Ash/0', 'Ivo//0']);
});

t.test('the promised share is that of the first ten wanted albums, on every page', async (t) => {
  const entries = Array.from({ length: 12 }, (_, i) => counted(tagsOf(`Song ${i}`, `Album ${i}`), 12 - i));
  const owned: Entry = { type: 'playCount', song: 'a' as SongId, count: 22, lastAt: undefined };
  const ranking = await musicOf([...entries, owned]).rank();
  t.hasStrict(wishlistPage(ranking, new Set([listOf(ranking).albums[0]!.id]), { offset: 1, limit: 2 }), {
    plays: 100,
    ownedShare: 0.22,
    shareWithTopTen: 0.87,
    total: 11,
    matching: 11,
    likes: 0,
    dismissed: 1,
    albums: listOf(ranking).albums.slice(2, 4),
  });
});

t.test('names stay text in a CSV file', async (t) => {
  for (const [name, shown] of [
    ['=1+1', "'=1+1"],
    ['+44', "'+44"],
    ['-M-', "'-M-"],
    ['\t@home', "' @home"],
    ['a;=1', "a;'=1"],
    ['Café, "Night"\n2', 'Café, "Night" 2'],
  ] as const) {
    const { albums } = listOf(await musicOf([counted(tagsOf(name, name, name), 2)]).rank());
    t.strictSame(parse(wishlistCsv(albums)).slice(1), [[shown, shown, '2', '0', '0', shown]]);
  }
});

let day = 0;
function streamed(plays: number, path: string, minutes = 3): Entry {
  const [artist, album = '', title = ''] = path.split('/');
  const times = Array.from({ length: plays }, () => [START + ++day * 86_400_000, minutes * 60_000]).flat();
  const format = album ? 'Spotify extended history' : 'Spotify history';
  return { type: 'waitingPlays', tags: tagsOf(title, album, artist), format, times };
}
const rank = (...entries: Entry[]): Promise<Ranking> => musicOf(entries).rank();
/** The id that release 0.6 gave a row. */
const idOf = (artist: string, album: string): string => contentId('wishlist', `${artist}\n${album}`);
const CAST = ['Cal', 'Eva', 'Gus', 'Ida'];
const byCast = (album: string): Entry[] => CAST.map((artist, i) => streamed(5, `${artist}/${album}/Scene ${i}`));

t.test("an artist's row is not counted as an album, and follows the top albums", async (t) => {
  const ballads = Array.from({ length: 40 }, (_, i) => streamed(2, `Cal//Ballad ${i}`));
  const music = musicOf([...ballads, streamed(20, 'Bo//Pine')]);
  music.addSong(tagsOf('Pine', 'Wood', 'Bo'), 'like');
  const ranking = await music.rank();
  t.hasStrict(listOf(ranking), { topAlbums: 1, shareWithTopTen: 0.2, unknownAlbumShare: 0.8 });
  t.strictSame(rowsOf(ranking), ['Bo/Wood/20', 'Cal//80']);
});

t.test('a compilation is one row, which the mark on any of its parts dismisses', async (t) => {
  const hits = [streamed(8, 'Bo/Greatest Hits/Pine'), streamed(7, 'Cal/Greatest Hits/Ballad')];
  const ranking = await rank(...byCast('Night Ferry'), ...hits);
  const others = ['Bo/Greatest Hits/8', 'Cal/Greatest Hits/7'];
  t.strictSame(rowsOf(ranking), ['Various Artists/Night Ferry/20', ...others]);
  for (const artist of CAST) t.strictSame(rowsOf(ranking, idOf(artist.toLowerCase(), 'nightferry')), others);
});

t.test('albums that share a name by chance stay apart', async (t) => {
  for (const album of [
    'Greatest Hits, Vol. 2',
    'The Definitive Collection',
    'Number Ones',
    'Freedom',
    'Let Go',
    'MTV Unplugged',
    '',
  ])
    t.equal(listOf(await rank(...byCast(album))).total, 4, album);
  t.equal(listOf(await rank(...byCast('Night Ferry').slice(2))).total, 2);
  t.equal(listOf(await rank(...CAST.map((artist) => streamed(1, `${artist}/Goldberg Variations/Aria`)))).total, 4);
});

t.test('a joined row is named after its main artist, if it has one', async (t) => {
  const solos = Array.from({ length: 6 }, (_, i) => streamed(1, `Cal/Night Ferry/Solo ${i}`));
  const cast = byCast('Night Ferry');
  t.strictSame(rowsOf(await rank(...cast, ...solos)), ['Cal/Night Ferry/26']);
  t.strictSame(rowsOf(await rank(...cast, ...solos.slice(3))), ['Various Artists/Night Ferry/23']);
  const paths = ['Cal, Eva//Dock', 'CAL & EVA//Deck', 'Cal//Fog', 'Bo/Wood - EP/Pine', 'Bo/Wood/Oak'];
  t.strictSame(rowsOf(await rank(...paths.map((path) => streamed(1, path)))), ['Bo/Wood/2', 'Cal, Eva//2', 'Cal//1']);
});

t.test('a single counts for its album', async (t) => {
  const ranking = await rank(
    streamed(30, 'Ada/Ember/Ember'),
    streamed(10, 'Ada/Hearth/Ember'),
    streamed(5, 'Ada/Hearth (Deluxe)/Ash'),
    streamed(20, 'Bo/Wood/Pine'),
  );
  t.strictSame(rowsOf(ranking), ['Ada/Hearth/45', 'Bo/Wood/20']);
  t.strictSame(rowsOf(ranking, idOf('ada', 'hearth')), ['Bo/Wood/20']);
  t.strictSame(rowsOf(ranking, idOf('ada', 'ember')), ['Bo/Wood/20', 'Ada/Hearth/15']);
});

t.test('a dismissed collection takes no song from a wanted album, and no album takes an "Intro"', async (t) => {
  const paths = ['Hits/Ember', 'Hits/Ash', 'Hits/Soot', 'Hits/Intro', 'Hearth/Ember', 'Hearth/Intro'];
  const ranking = await rank(...paths.map((path) => streamed(1, `Ada/${path}`)));
  t.strictSame(rowsOf(ranking), ['Ada/Hits/5', 'Ada/Hearth/1']);
  t.strictSame(rowsOf(ranking, idOf('ada', 'hits')), ['Ada/Hearth/2']);
});

t.test('podcasts and unknown songs are hidden, but long music is not', async (t) => {
  const talks = [45, 45, 2].map((minutes, i) => streamed(1, `The Long Chat//Talk ${i}`, minutes));
  const ranking = await rank(...talks, streamed(3, 'Bo//Pine'), streamed(2, 'Unknown Artist//Unknown Track'));
  t.strictSame([listOf(ranking).plays, rowsOf(ranking)], [3, ['Bo//3']]);

  const pieces = [25, 4, 5, 6].map((minutes, i) => streamed(1, `Gus//Piece ${i}`, minutes));
  const music = musicOf([...pieces, streamed(2, 'Eva/Ragas/Dawn', 45), streamed(1, 'Cal//Drone', 45)]);
  music.addSong(tagsOf('Drone', 'Hum', 'Cal'), 'like');
  t.strictSame(rowsOf(await music.rank()), ['Eva/Ragas/2', 'Cal/Hum/1', 'Gus//4']);
});

t.test('a dismissed artist stays away after later imports, and leaves the totals', async (t) => {
  const first = [streamed(9, 'Cal//Duck'), streamed(8, 'Cal/Bath 2/Soap'), streamed(3, 'Cal, Eva & Gus/Wood/Pine')];
  const row = listOf(await rank(...first)).albums.at(-1)!;
  const { id } = row.artists![0]!;
  t.equal(id, contentId('unwanted artist', 'cal'), 'stored marks depend on this id');
  const ranking = await rank(...first, streamed(2, 'Cal, Bo/Bath 3/Boat'), ...byCast('Night Ferry'));
  t.strictSame(rowsOf(ranking, id), ['Various Artists/Night Ferry/15', 'Cal, Eva & Gus/Wood/3']);
  t.hasStrict(wishlistPage(ranking, new Set([id]), { dismissed: true }), {
    plays: 18,
    dismissed: 1,
    albums: [{ id, artist: 'Cal', plays: 24, wholeArtist: true }],
  });
  t.hasStrict(listOf(ranking, row.id), { plays: 42, total: 4 }, "dismissing the artist's row leaves their albums");
});

t.test('a very long list stays cached when someone else opens theirs', async (t) => {
  const cache = rankingCache();
  const short = await rank(streamed(1, 'Bo/Wood/Pine'));
  const long = { ...short, albums: Array.from({ length: 30_000 }, () => short.albums[0]!) };
  for (const [name, ranking] of Object.entries({ anna: long, ben: short, cleo: long }))
    cache.set(name as Profile, { ranking });
  t.equal(cache.size, 3);
});
