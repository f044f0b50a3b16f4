// Plays what an artist made: their own albums by year, then their other songs.
import type { ArtistJson } from '../../../lib/api/library.ts';
import { api } from '../../api/client.ts';
import { playWhenLoaded } from '../player/player.ts';
import { withoutHidden } from './marks.ts';

const SONGS = 500;

export const playArtist = ({ id, name }: Pick<ArtistJson, 'id' | 'name'>): Promise<void> =>
  playWhenLoaded(
    api('GET /api/artists/:id/songs', { params: { id }, query: { limit: SONGS } }).then(({ songs }) => {
      return { songs: withoutHidden(songs), source: { name, href: `/artists/${id}` }, isShuffled: false };
    }),
  );
