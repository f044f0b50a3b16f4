// A person's wishlist: the music in their imports that the library lacks.
import { QUERY_CHARACTERS_MAX } from '../limits.ts';
import { count, id, paging, profile, text, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, number, object, string } from './schema.ts';

const q = string({ maxLength: QUERY_CHARACTERS_MAX, description: 'Words to search for in artists, albums and titles' });
const share = number({ minimum: 0 });

const WishlistAlbumSchema = object(
  {
    id,
    artist: text,
    album: { ...text, description: "Empty in the row for an artist's songs whose album is unknown" },
    plays: count,
    likes: { ...count, description: 'Number of liked songs' },
    playlistEntries: count,
    liked: { ...flag, description: 'Whether the album itself was liked, or the artist in a row without an album' },
    songCount: count,
    songs: array(object({ title: text, plays: count, liked: flag, playlistEntries: count }), {
      description: 'Up to 50 of the missing songs, most played first',
    }),
  },
  {
    otherIds: array(id, { description: 'Further ids of a row that joins several, such as a compilation' }),
    artists: array(object({ id, name: text }), { description: 'Its artists, with the ids that dismiss them' }),
    wholeArtist: { ...flag, description: 'True in the row for all the music of a dismissed artist' },
    libraryAlbum: { ...text, description: 'Id of this album in the library, which lacks the listed songs' },
  },
);
export type WishlistAlbumJson = Infer<typeof WishlistAlbumSchema>;

export const WishlistSchema = object(
  {
    plays: { ...count, description: 'Imported plays, except missing ones of podcasts and dismissed artists' },
    ownedShare: { ...share, description: 'Share of those plays whose songs are in the library; 1 if there are none' },
    shareWithTopTen: { ...share, description: 'What `ownedShare` would be with the first ten wanted albums' },
    total: { ...count, description: 'Number of wanted albums' },
    dismissed: { ...count, description: 'Number of albums that are marked as not wanted' },
    albums: array(WishlistAlbumSchema, { description: 'The top albums, then the rest by plays, likes and entries' }),
  },
  {
    topAlbums: { ...count, description: 'Number of albums in `shareWithTopTen`' },
    unknownAlbumShare: { ...share, description: 'Share of the plays that are in wanted rows without an album' },
    matching: { ...count, description: 'Number of rows that match the query, on all pages' },
    likes: { ...count, description: 'Number of liked songs in all wanted rows' },
  },
);
export type WishlistJson = Infer<typeof WishlistSchema>;

export const wishlistRoutes = {
  'GET /api/wishlist': {
    summary: "List the albums in a profile's imports that the library lacks. Without `limit`, all are listed.",
    audience: 'listener',
    scope: 'none',
    query: input(
      { profile },
      { ...paging, q, dismissed: { ...flag, description: 'True to list the albums that are not wanted instead' } },
    ),
    response: WishlistSchema,
  },
  'GET /api/wishlist.csv': {
    summary: "Download a profile's wishlist as CSV",
    audience: 'listener',
    scope: 'none',
    query: input({ profile }),
    type: 'text/csv',
  },
  'POST /api/wishlist/dismiss': {
    summary: 'Mark an album or artist on your wishlist as not wanted, or put it back',
    audience: 'member',
    scope: 'none',
    body: input({ profile, id, dismissed: flag }),
    response: WrittenSchema,
  },
} as const satisfies Routes;
