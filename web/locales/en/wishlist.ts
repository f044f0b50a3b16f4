// Texts of the wishlist.
import { counted, number, plural } from './intl.ts';

export const wishlist = {
  title: 'Wishlist',
  about: 'Music from your imports that isn’t in your library. When you add it, its plays and likes come with it.',
  owned: (share: string): string => `You own ${share} of what you played.`,
  withTop: (albums: number, share: string): string =>
    plural(albums, {
      one: `The top album would make it ${share}.`,
      other: `The top ${number(albums)} albums would make it ${share}.`,
    }),
  unknownAlbums: (share: string): string =>
    `${share} of your plays name no album. Spotify’s extended streaming history includes albums.`,
  albumUnknown: 'Album unknown',
  wholeArtist: 'All music by this artist',
  partlyOwned: 'Partly in your library',
  goToAlbum: 'Go to album',
  artistNotWanted: 'Remove this artist',
  open: 'Show wishlist',
  save: 'Save as CSV',
  notWanted: 'Not wanted',
  putBack: 'Put back',
  removed: (name: string): string => `Removed ${name} from your wishlist`,
  restored: (name: string): string => `${name} is back on your wishlist`,
  plays: counted({ one: 'play', other: 'plays' }),
  likes: counted({ one: 'liked song', other: 'liked songs' }),
  /** Several entries may be in the same playlist. */
  playlistEntries: (entries: number): string =>
    plural(entries, { one: 'in 1 playlist', other: `${number(entries)} times in playlists` }),
  likedAlbum: 'Liked album',
  likedArtist: 'Liked artist',
  searchShops: 'Search on',
  previous: 'Previous',
  next: 'Next',
  none: 'Nothing on your wishlist',
  noneMore: 'Music that you played or liked in another app appears here if your library doesn’t have it.',
  filter: 'Find in wishlist',
  onList: 'On your wishlist',
  onlyTop: (rows: number): string => `Showing the top ${number(rows)} while you’re offline.`,
  waitingLikes: counted({ one: 'liked song is on your wishlist', other: 'liked songs are on your wishlist' }),
  waitingLikesMore: 'Your imported likes will appear here when you add their music.',
};
