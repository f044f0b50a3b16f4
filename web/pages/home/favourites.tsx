// The most played songs of recent days, on Home.
import { ErrorBoundary, lazy } from 'preact-iso';
import { CHART_TOPICS } from '../../api/live.ts';
import { useQuery } from '../../api/use-query.ts';
import { lazyModule } from '../../components/lazy-module.ts';
import { charts as words } from '../../locales/texts.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';
import '../../components/lists/long-list.css';
import '../../widgets/song-list/drag.css';
import '../../widgets/song-list/row.css';
import '../../widgets/song-list/selection-bar.css';
import '../../widgets/song-list/column-heads.css';
import '../../widgets/recommendations/charts.css';

// Lists of songs are too large for the first script. Their styles stay in it, because Home's own have to follow them.
const loadSongs = lazyModule(() => import('../../widgets/recommendations/chart-songs.tsx'));
const ChartSongs = lazy(() => loadSongs().then((module) => module.ChartSongs));

const SONGS = 6;
const DAYS = 30;

/** Days rather than the month, which is empty when it begins. */
function daysAgo(days: number): number {
  const now = new Date();
  return new Date(now.getFullYear(), now.getMonth(), now.getDate() - days).getTime();
}

/** Renders nothing before something was played. */
export function Favourites() {
  const query = { from: daysAgo(DAYS), limit: SONGS };
  const songs = useQuery('GET /api/charts', { query }, CHART_TOPICS).value.value?.songs ?? [];
  if (songs.length === 0 || lacksComputer()) return null;
  return (
    <section>
      <div class="heading">
        <h2>{words.favourites}</h2>
        <span class="soft small">{words.lately}</span>
        <a href="/charts">{words.all}</a>
      </div>
      <ErrorBoundary>
        <ChartSongs songs={songs} source={{ name: words.favourites, href: '/' }} columns="home-favourites" />
      </ErrorBoundary>
    </section>
  );
}
