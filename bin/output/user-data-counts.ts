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
  stations = 0,
}: NonNullable<NetworkJson['came']>): string {
  const counts = [
    [stations, 'radio station'],
    [playlists, 'playlist'],
    [stars, 'like'],
    [ratings, 'rating'],
    [corrections, 'song edit'],
    [plays, 'play'],
  ] as const;
  const parts = counts.flatMap(([count, what]) => (count > 0 ? plural(count, what) : []));
  const last = parts.pop();
  const by = people > 0 ? ` by ${plural(people, 'person', 'people')}` : '';
  return `${parts.length > 0 ? `${parts.join(', ')} and ` : ''}${last}${by}`;
}
