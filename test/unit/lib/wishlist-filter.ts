import t from 'tap';
import type { WishlistAlbumJson } from '../../../lib/api/wishlist.ts';
import { filterWishlist } from '../../../lib/user-data/wishlist-filter.ts';

function row(artist: string, album: string, title: string, songCount = 1): WishlistAlbumJson {
  const counts = { plays: 1, liked: false, playlistEntries: 0 };
  return { id: album, artist, album, likes: 0, ...counts, songCount, songs: [{ title, ...counts }] };
}

const rows = [row('Zoë', 'Salt', 'Low Tide'), row('Zoë', 'Box', 'Kettle', 60), row('Quill', 'Moss', 'High Tide')];
const albumsFor = (q: string): string[] => filterWishlist(rows, { q }).albums.map(({ album }) => album);

t.test('a row is found by its artist, album and songs', async (t) => {
  t.strictSame(albumsFor('ZOE'), ['Salt', 'Box']);
  t.strictSame(albumsFor('mos'), ['Moss']);
  t.strictSame(albumsFor('zoe tide'), ['Salt']);
  t.strictSame(albumsFor('quill kettle'), []);
  t.strictSame(albumsFor('zoe unlisted'), ['Box'], 'a long row may have a song that it does not list');
});

t.test('a compilation is found by each of its artists', async (t) => {
  const compilation = { ...row('Various Artists', 'Hits', 'Owl'), artists: [{ id: 'ida', name: 'Ida Wren' }] };
  t.strictSame(filterWishlist([...rows, compilation], { q: 'wren owl' }).albums, [compilation]);
});

t.test('pages are cut after filtering', async (t) => {
  t.strictSame(filterWishlist(rows, { q: 'tide', offset: 1, limit: 1 }), { matching: 2, albums: [rows[2]] });
});
