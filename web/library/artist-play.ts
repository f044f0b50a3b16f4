// Plays what an artist made: their own albums by year, then their other songs.
import type { ArtistJson, TracksJson } from '../../lib/api/library.ts';
import { get } from '../api/client.ts';
import { playWhenHere } from '../player/player.ts';
import { withoutHidden } from './marks.ts';

const SONGS = 500;

export const playArtist = ({ id, name }: Pick<ArtistJson, 'id' | 'name'>): Promise<void> =>
  playWhenHere(
    get<TracksJson>(`/api/artists/${id}/songs`, { limit: SONGS }).then(({ songs }) => {
      return { songs: withoutHidden(songs), source: { name, href: `/artists/${id}` }, isShuffled: false };
    }),
  );
