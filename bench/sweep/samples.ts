// Picks the things of a heavy listener's house that the sweep's requests are about. They are the same in every run.
import type { Client } from '../../bin/client.ts';
import { LISTENER, NAMES } from './heavy-house.ts';

export interface Samples {
  readonly song: string;
  /** A hundred songs from one long playlist, which are spread over the library. */
  readonly songs: readonly string[];
  readonly album: string;
  readonly podcast: string;
  readonly artist: { readonly id: string; readonly name: string };
  readonly genre: { readonly id: string; readonly name: string };
  readonly playlist: string;
  readonly longPlaylist: string;
  readonly smartPlaylist: string;
  /** Playlist entries, in their order. */
  readonly items: readonly string[];
  readonly mix: string;
  readonly folder: string;
  readonly library: string;
  readonly computer: string;
  readonly music: string;
}

export const SEARCH_WORD = 'love';

function first<T>(values: readonly (T | null | undefined)[], what: string): T {
  const value = values.find((each) => each !== null && each !== undefined);
  if (value === undefined || value === null) throw new Error(`the house has no ${what}`);
  return value;
}

export async function samplesOf(client: Client, music: string): Promise<Samples> {
  const playlists = await client.api('GET /api/playlists', { query: { countSmart: false } });
  const playlist = (wanted: string): string =>
    first(
      playlists.map(({ id, name }) => (name === wanted ? id : null)),
      wanted,
    );
  const longPlaylist = playlist(NAMES.longPlaylist);
  const { items } = await client.api('GET /api/playlists/:id', { params: { id: longPlaylist }, query: { limit: 100 } });
  const song = first(
    items.map((item) => (item.song?.albumId && item.song.year ? item.song : null)),
    'song',
  );

  const podcasts = await client.api('GET /api/albums', { query: { q: NAMES.podcast, books: 'only' } });
  const { genres } = await client.api('GET /api/genres');
  const { mixes } = await client.api('GET /api/mixes', { query: { profile: LISTENER } });
  const { libraries } = await client.api('GET /api/libraries');
  return {
    song: song.id,
    songs: items.map(({ songId }) => songId),
    album: song.albumId as string,
    podcast: first(podcasts.albums, 'podcast').id,
    artist: first(song.artists ?? [], 'artist'),
    genre: first(
      genres.toSorted((a, b) => b.songs - a.songs),
      'genre',
    ),
    playlist: playlist('Short 0'),
    longPlaylist,
    smartPlaylist: playlist(NAMES.smartPlaylist),
    items: items.map(({ id }) => id),
    mix: String(first(mixes, 'mix').id),
    folder: first((await client.api('GET /api/tree')).folders, 'folder').id,
    library: String(
      first(
        libraries.filter(({ name }) => name === NAMES.library),
        'library',
      ).id,
    ),
    computer: (await client.api('GET /api/status')).peer.id,
    music,
  };
}
