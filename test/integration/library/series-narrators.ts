// Series, narrators and disc titles in the API, in Search and in the web app's lists.
import t from 'tap';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { seriesShelf } from '../../fixtures/music/series-shelf.ts';
import { id3File } from '../../fixtures/music/tagged-files.ts';
import { webModules } from '../../fixtures/parts/web-module.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { addSongTags } from '../../../peer/http/subsonic/song-tags.ts';

const where = await home(t);
await fill(where.music, await seriesShelf());
const anna = new Listener((await settledPeer(t, where)).httpUrl, where);

for (const name of ['Wake', 'Neap', 'Bore', 'Dunes']) await anna.album(name, 1, 'mp3');
const [ebb] = await anna.album('Ebb', 1, 'mp3');
await anna.album('Kitchen Science', 3, 'mp3');
await anna.album('Box', 3, 'flac');

const web = await webModules('pages/library/series-order.ts', 'state/downloads/library/search.ts');
const namesOf = (items: any[]): string[] => items.map(({ name, title }) => name ?? title);

t.test('a book has its series and narrators, and music apps get them as contributors', async (t) => {
  const { album } = await anna.get(`albums/${ebb?.albumId}`);
  t.strictSame([album.series, album.narrators], [{ name: 'Tidewater', part: '2' }, ['Rob Birch']]);

  const shown = {};
  addSongTags(shown, await anna.get(`songs/${ebb?.id}`));
  t.match(shown, { contributors: [{ role: 'narrator', artist: { name: 'Rob Birch' } }] });
});

t.test('Search finds songs and albums by series, narrator and disc title, but not by a mere label', async (t) => {
  const { albums: all } = await anna.get('albums');
  const series = ['Wake', 'Ebb', 'Neap', 'Bore'];
  const cases: [query: string, songs: string[], albums: string[]][] = [
    ['tidewater', series.toSorted(), series],
    ['nell ash', ['Wake'], ['Wake']],
    ['rob birch', ['Ebb'], ['Ebb']],
    ['harbour nights', ['Song Y'], ['Box']],
    ['side', [], []],
    ['disc', [], []],
  ];
  for (const [query, songs, albums] of cases) {
    const found = await anna.get(`search?groups=true&q=${encodeURIComponent(query)}`);
    t.strictSame([namesOf(found.songs).sort(), namesOf(found.albums)], [songs, albums], query);
    t.strictSame(namesOf(web.named(all, query)).sort(), albums.toSorted(), `${query}, among downloads`);
  }
  t.strictSame(namesOf((await anna.get('search?groups=true&q=tidewtaer')).albums), series, 'despite a typo');
});

t.test('Search starts a long series at its first book, and keeps a book with exactly that name', async (t) => {
  const titles = ['Zinc', 'Yew', 'Wren', 'Vale', 'Urn', 'Tor', 'Sedge', 'Moor'];
  const other = await home(t);
  for (const [i, title] of titles.entries()) {
    const tags = { TIT2: title, TALB: title, TPE1: 'Ona Quill', MVNM: 'Moorland', MVIN: String(i + 1) };
    await fill(other.music, { [`Audiobooks/${title}/${title}.mp3`]: await id3File(4, tags, 300 + 50 * i) });
  }
  const listener = new Listener((await settledPeer(t, other)).httpUrl, other);
  for (const title of titles) await listener.album(title, 1, 'mp3');

  const found = async (query: string) => namesOf((await listener.get(`search?groups=true&q=${query}`)).albums);
  t.strictSame(await found('moorland'), titles.slice(0, 6));
  t.strictSame(await found('moor'), ['Moor', ...titles.slice(0, 5)]);
});

t.test('Books lists a series together in its order, and podcasts apart', async (t) => {
  const { albums } = await anna.get('albums?books=only&order=name');
  const shelves = (list: unknown[]): string[][] => Object.values<any[]>(web.shelvesOf(list)).map(namesOf);
  t.strictSame(shelves(albums), [[], ['Wake', 'Ebb', 'Neap', 'Bore', 'Dunes'], ['Kitchen Science']]);

  const begun = albums.map((album: any) => (/Ebb|Dunes/.test(album.name) ? { ...album, leftMs: 1 } : album));
  t.strictSame(shelves(begun), [['Dunes', 'Ebb'], ['Wake', 'Ebb', 'Neap', 'Bore'], ['Kitchen Science']]);
});
