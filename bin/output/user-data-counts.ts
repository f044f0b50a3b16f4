// Summarises user data in one line: '3 playlists, 12 likes and 240 plays by 2 people'.
import type { NetworkJson } from '../../lib/api/network.ts';
import { plural } from './text.ts';

export function userDataCountsText({
  playlists,
  stars,
  ratings,
  corrections,
  plays,
  people,
}: NonNullable<NetworkJson['came']>): string {
  const counts = [
    [playlists, 'playlist'],
    [stars, 'like'],
    [ratings, 'rating'],
    [corrections, 'song edit'],
    [plays, 'play'],
  ] as const;
  const parts = counts.flatMap(([count, what]) => (count > 0 ? plural(count, what) : []));
  const last = parts.pop();
  return `${parts.length > 0 ? `${parts.join(', ')} and ` : ''}${last} by ${plural(people, 'person', 'people')}`;
}
