// Picks the things of a heavy listener's house that the sweep's requests are about. They are the same in every run.
import type { Client } from '../../bin/client.ts';
import { LISTENER, NAMES } from './heavy-house.ts';
import { RULES } from './private-house.ts';

export interface Samples {
  readonly song: string;
  /** Up to a hundred songs, which are spread over the library. */
  readonly songs: readonly string[];
  readonly album: string;
  readonly albumSongs: readonly string[];
  readonly podcast: string;
  readonly artist: { readonly id: string; readonly name: string };
  readonly composer: string;
  readonly genre: { readonly id: string; readonly name: string };
  readonly playlist: string;
  readonly longPlaylist: string;
  /** By their names. */
  readonly smartPlaylists: Readonly<Record<string, string>>;
  /** Playlist entries, in their order. */
  readonly items: readonly string[];
  readonly mix: string;
  readonly folder: string;
  readonly library: string;
  readonly computer: string;
  readonly music: string;
}

export const SEARCH_WORD = 'love';
/** Searches that find nothing as they are, so that they are tried again in plainer forms. */
export const RETRIED_SEARCHES = {
  pasted: 'Orchestra 0 - Symphony No. 1 (Official Video) [2011 Remaster]',
  nothing: 'Qzxv feat. Wkjq - Xqzj (Official Video) [2011 Remaster]',
} as const;

const SONGS = 100;

function first<T>(values: readonly (T | null | undefined)[], what: string): T {
  const value = values.find((each) => each !== null && each !== undefined);
  if (value === undefined || value === null) throw new Error(`the house has no ${what}`);
  return value;
}

const named = <T extends { readonly name: string }>(all: readonly T[], wanted: string): T =>
  first(
    all.filter(({ name }) => name === wanted),
    wanted,
  );

/** @param client the computer's own login, which sees everything
 *  @param libraryName the library from which the music is taken */
export async function samplesOf(client: Client, music: string, libraryName: string): Promise<Samples> {
  const { libraries } = await client.api('GET /api/libraries');
  const libraryId = (wanted: string): number => named(libraries, wanted).id;
  const library = libraryId(libraryName);

  const playlists = await client.api('GET /api/playlists', { query: { countSmart: false } });
  const longPlaylist = named(playlists, NAMES.longPlaylist).id;
  const { items } = await client.api('GET /api/playlists/:id', { params: { id: longPlaylist }, query: { limit: 100 } });

  const all = (await client.api('GET /api/songs/ids', { query: { library, order: 'title' } })).songs;
  const step = Math.ceil(all.length / SONGS);
  const songs = all.filter((_, i) => i % step === 0);
  const { albums } = await client.api('GET /api/albums', { query: { library, order: 'year', decade: 1970 } });
  const album = first(albums, 'album').id;
  const { tracks } = await client.api('GET /api/albums/:id', { params: { id: album } });
  const song = first(tracks, 'song');

  const podcasts = await client.api('GET /api/albums', { query: { q: NAMES.podcast, books: 'only' } });
  const { genres } = await client.api('GET /api/genres', { query: { library } });
  const { composers } = await client.api('GET /api/composers', { query: { library } });
  const { mixes } = await client.api('GET /api/mixes', { query: { profile: LISTENER } });
  return {
    song: song.id,
    songs,
    album,
    albumSongs: tracks.map(({ id }) => id),
    podcast: first(podcasts.albums, 'podcast').id,
    artist: first(song.artists ?? [], 'artist'),
    composer: first(composers, 'composer').id,
    genre: first(
      genres.toSorted((a, b) => b.songs - a.songs),
      'genre',
    ),
    playlist: named(playlists, 'Short 0').id,
    longPlaylist,
    smartPlaylists: Object.fromEntries(
      [NAMES.smartPlaylist, ...Object.keys(RULES)].map((name) => [name, named(playlists, name).id]),
    ),
    items: items.map(({ id }) => id),
    mix: String(first(mixes, 'mix').id),
    folder: first((await client.api('GET /api/tree', { query: { library } })).folders, 'folder').id,
    library: String(libraryId(NAMES.library)),
    computer: (await client.api('GET /api/status')).peer.id,
    music,
  };
}
