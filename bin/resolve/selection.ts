// Finds the songs that somebody names by words, by ids, or by an album or artist.
import type { ArtistJson } from '../../lib/api/library.ts';
import type { SongJson } from '../../lib/api/songs.ts';
import { PeerError } from '../../lib/errors.ts';
import type { Client } from '../client.ts';
import { pageSource, searchSource, type Source } from '../player/queue-source.ts';
import { findOne, isIdOf, type Purpose } from './albums.ts';
import { noteIfIncomplete } from './scans.ts';
import { chooseSongs, looksLikeSongId, SONGS_MAX } from './songs.ts';

export interface SongRequest {
  /** Words of a song, or ids of songs and albums. */
  readonly words: readonly string[];
  readonly album: string | undefined;
  /** Without an album, all songs of the artist. */
  readonly artist: string | undefined;
  /** Whether to take all songs that the words find, or the best alone. */
  readonly all: boolean;
}

export interface Selection {
  readonly songs: readonly SongJson[];
  /** The page that a queue of these songs links to as its source. Undefined if the web app has no page for them. */
  readonly source?: Source;
}

/** @throws PeerError NOT_FOUND, BAD_USAGE */
export async function selectSongs(
  client: Client,
  { words, album, artist, all }: SongRequest,
  purpose: Purpose,
): Promise<Selection> {
  if (album === undefined && artist === undefined) return selectByWords(client, words, { all });
  if (words.length > 0)
    throw new PeerError('BAD_USAGE', "search terms and IDs can't be combined with --album or --artist");
  const person = artist === undefined ? undefined : await findOne(client, 'artists', artist, purpose);
  const found =
    album === undefined
      ? undefined
      : await findOne(client, 'albums', album, purpose, person ? { artist: person.id } : {});

  // The scan of a slow disk may not have found all of the songs yet.
  await noteIfIncomplete(client);
  return found ? selectAlbum(client, found.id) : selectArtist(client, person as ArtistJson);
}

async function selectByWords(
  client: Client,
  words: readonly string[],
  { all }: Pick<SongRequest, 'all'>,
): Promise<Selection> {
  const isAlbum = (word: string): boolean => isIdOf('albums', word);
  const areIds = words.every((word) => isAlbum(word) || looksLikeSongId(word));
  if (!areIds) return { songs: await chooseSongs(client, words, { all }), source: searchSource(words.join(' ')) };
  if (!words.some(isAlbum)) return { songs: await chooseSongs(client, words, { all }) };
  if (words.length === 1) return selectAlbum(client, words[0] as string);
  const songs: SongJson[] = [];
  for (const id of words) {
    songs.push(
      ...(isAlbum(id) ? (await selectAlbum(client, id)).songs : await chooseSongs(client, [id], { all: false })),
    );
  }
  return { songs };
}

/** Reads the songs in the order of discs and tracks. */
async function selectAlbum(client: Client, id: string): Promise<Selection> {
  const { album, tracks } = await client.api('GET /api/albums/:id', { params: { id } });
  return { songs: tracks, source: pageSource('albums', album) };
}

async function selectArtist(client: Client, artist: ArtistJson): Promise<Selection> {
  const { songs } = await client.api('GET /api/artists/:id/songs', {
    params: { id: artist.id },
    query: { limit: SONGS_MAX },
  });
  return { songs, source: pageSource('artists', artist) };
}
