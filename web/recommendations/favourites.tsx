// Favourites of the house lately, on the first page.
import type { ChartsJson } from '../../lib/api/recommendations.ts';
import { useAnswer } from '../api/use-query.ts';
import { pathOf } from '../api/client.ts';
import { ChartSongs } from './chart-songs.tsx';
import { charts as words } from './words.ts';

const SONGS = 6;
const DAYS = 30;

/** Days rather than the month, which is empty when it begins. */
function daysAgo(days: number): number {
  const now = new Date();
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() - days).getTime();
}

/** Draws nothing before something was played. */
export function Favourites() {
  const path = pathOf('/api/charts', { from: daysAgo(DAYS), limit: SONGS });
  const songs = useAnswer<ChartsJson>(path, ['catalog', 'userData']).value.value?.songs ?? [];
  if (songs.length === 0) return null;
  return (
    <section>
      <div class="heading">
        <h2>{words.favourites}</h2>
        <span class="soft small">{words.lately}</span>
        <a href="/charts">{words.all}</a>
      </div>
      <ChartSongs songs={songs} source={{ name: words.favourites, href: '/' }} columns="home-favourites" />
    </section>
  );
}
