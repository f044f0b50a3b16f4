// Formats a wishlist, for `wishlist` and `import`.
import type { WishlistJson } from '../../lib/api/wishlist.ts';
import { NOTABLE_SHARE, TOP_ALBUMS } from '../../lib/user-data/wishlist-summary.ts';
import { type Column, type Look, table } from './table.ts';
import { plural, printable } from './text.ts';

/** Rounding never claims 100% while something is missing. */
const percent = (share: number): string => `${Math.min(Math.round(100 * share), share < 1 ? 99 : 100)}%`;

function headline({
  plays,
  ownedShare,
  shareWithTopTen,
  total,
  topAlbums = Math.min(total, TOP_ALBUMS),
}: WishlistJson): string {
  if (plays === 0) return 'Music from your likes and playlists that is not in your library:';
  const now = percent(ownedShare);
  const then = percent(shareWithTopTen);
  const albums = topAlbums === 1 ? 'album' : plural(topAlbums, 'album');
  const these = `${total > topAlbums ? 'The first' : total === 1 ? 'This' : 'These'} ${albums}`;
  return `You own ${now} of what you played.${now === then ? '' : ` ${these} would make it ${then}.`}`;
}

export function wishlistLines(wishlist: WishlistJson, look: Look): string[] {
  const columns: Column[] = [
    { name: 'ARTIST', share: 2 },
    { name: 'ALBUM', share: 3, paint: look.colors.bold },
    ...['PLAYS', 'LIKES', 'IN PLAYLISTS'].map((name): Column => ({ name, share: 0, align: 'right' })),
  ];
  const rows = wishlist.albums.map(({ artist, album, plays, likes, liked, playlistEntries, libraryAlbum }) => [
    printable(artist),
    libraryAlbum ? `(partly owned) ${printable(album)}` : printable(album) || '(album unknown)',
    ...[plays, likes + Number(liked), playlistEntries].map((count) => count.toLocaleString('en')),
  ]);
  const { unknownAlbumShare: share = 0 } = wishlist;
  const advice = `${percent(share)} of your plays name no album. Spotify's extended streaming history includes albums.`;
  return [headline(wishlist), ...(share >= NOTABLE_SHARE ? [advice] : []), ...table(columns, rows, look)];
}
