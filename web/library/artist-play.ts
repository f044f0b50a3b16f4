// Plays what an artist made: their own albums by year, then their other songs.
import type { Artist, Tracks } from '../api/answers.ts';
import { get } from '../api/client.ts';
import { playWhenHere } from '../player/player.ts';
import { withoutHidden } from './marks.ts';

const SONGS = 500;

export const playArtist = ({ id, name }: Pick<Artist, 'id' | 'name'>): Promise<void> =>
  playWhenHere(
    get<Tracks>(`/api/artists/${id}/songs`, { limit: SONGS }).then(({ songs }) => {
      return { songs: withoutHidden(songs), source: { name, href: `/artists/${id}` }, isShuffled: false };
    }),
  );
