// Plays an artist's top songs, then their own albums by year, then their other songs.
import type { ArtistJson } from '../../../lib/api/library.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { api } from '../../api/client.ts';
import { profile } from '../../api/session.ts';
import { playWhenLoaded } from '../player/player.ts';

const SONGS = 500;
export const TOP_SONGS = 5;

export const topFirst = (top: readonly SongJson[], songs: readonly SongJson[]): SongJson[] =>
  top.concat(songs.filter((song) => !top.some(({ id }) => id === song.id)));

export const playArtist = ({ id, name }: Pick<ArtistJson, 'id' | 'name'>): Promise<void> =>
  playWhenLoaded(
    Promise.all([
      // The artist's songs can be played without the top songs.
      api('GET /api/artists/:id/top', { params: { id }, query: { limit: TOP_SONGS, profile: profile.peek() } }).catch(
        () => [],
      ),
      api('GET /api/artists/:id/songs', { params: { id }, query: { limit: SONGS } }),
    ]).then(([top, { songs }]) => {
      return {
        songs: topFirst(top, songs),
        source: { name, href: `/artists/${id}` },
        isShuffled: false,
      };
    }),
  );
