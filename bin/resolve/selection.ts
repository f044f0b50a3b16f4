// Finds the songs that somebody names by words, by ids, or by an album or artist.
import type { ArtistJson, TrackJson } from '../../lib/api/library.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import type { Client } from '../client.ts';
import { findOne, isIdOf } from './albums.ts';
import { chooseSongs, looksLikeSongId, SONGS_MAX } from './songs.ts';

export interface Wish {
  /** Words of a song, or ids of songs and albums. */
  readonly words: readonly string[];
  readonly album: string | undefined;
  /** Without an album, all songs of the artist. */
  readonly artist: string | undefined;
  /** Whether to take all songs that the words find, or the best alone. */
  readonly all: boolean;
}

/** @throws PeerError NOT_FOUND, BAD_USAGE */
export async function songsMeant(client: Client, { words, album, artist, all }: Wish): Promise<readonly SongJson[]> {
  if (album === undefined && artist === undefined) return songsOfWords(client, words, { all });
  if (words.length > 0)
    throw new PeerError('BAD_USAGE', "search terms and IDs can't be combined with --album or --artist");
  const person = artist === undefined ? undefined : await findOne(client, 'artists', artist);
  if (album === undefined) return songsOfArtist(client, person as ArtistJson);
  const { id } = await findOne(client, 'albums', album, person ? { artist: person.id } : {});
  return songsOfAlbum(client, id);
}

async function songsOfWords(
  client: Client,
  words: readonly string[],
  { all }: Pick<Wish, 'all'>,
): Promise<readonly SongJson[]> {
  const isAlbum = (word: string): boolean => isIdOf('albums', word);
  const areIds = words.every((word) => isAlbum(word) || looksLikeSongId(word));
  if (!areIds || !words.some(isAlbum)) return chooseSongs(client, words, { all });
  const songs: SongJson[] = [];
  for (const id of words) {
    songs.push(...(isAlbum(id) ? await songsOfAlbum(client, id) : await chooseSongs(client, [id], { all: false })));
  }
  return songs;
}

/** Reads the songs in the order of discs and tracks. */
async function songsOfAlbum(client: Client, id: string): Promise<readonly TrackJson[]> {
  return (await client.api('GET /api/albums/:id', { params: { id } })).tracks;
}

async function songsOfArtist(client: Client, { id }: ArtistJson): Promise<readonly SongJson[]> {
  return (await client.api('GET /api/artists/:id/songs', { params: { id }, query: { limit: SONGS_MAX } })).songs;
}
