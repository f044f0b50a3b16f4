// The charts of a month or a year.
import { useSignal } from '@preact/signals';
import type { ChartsJson } from '../../../lib/api/recommendations.ts';
import { CHART_TOPICS } from '../../api/live.ts';
import { useQuery } from '../../api/use-query.ts';
import { LoadError } from '../../components/empty-state.tsx';
import { Tile, Tiles } from '../../components/lists/tile.tsx';
import { charts as words, common } from '../../locales/texts.ts';
import { ChartSongs, Listeners } from '../../widgets/recommendations/chart-songs.tsx';
import { monthsAgo, PeriodSelect, yearsAgo } from '../../widgets/recommendations/period-select.tsx';

const MONTHS = 12;
const YEARS = 4;
/** Songs and artists to show. */
const MOST = 30;

const Artists = ({ artists }: Pick<ChartsJson, 'artists'>) => (
  <section>
    <div class="heading">
      <h2>{common.artistsPage}</h2>
    </div>
    <Tiles>
      {artists.map(({ id, name, cover, people, times: played }) => (
        <div key={id}>
          <Tile href={`/artists/${id}`} name={name} cover={cover} isPerson={!cover} />
          <Listeners people={people} times={played} />
        </div>
      ))}
    </Tiles>
  </section>
);

export function Charts() {
  const chosen = useSignal(monthsAgo(0));
  const { name, from, to } = chosen.value;
  const { value: charts, error } = useQuery(
    'GET /api/charts',
    { query: { from, to, limit: MOST } },
    CHART_TOPICS,
  ).value;
  return (
    <>
      <section>
        <h1>{words.favourites}</h1>
        <div class="line wrap actions">
          <PeriodSelect
            months={Array.from({ length: MONTHS }, (_, ago) => monthsAgo(ago))}
            years={Array.from({ length: YEARS }, (_, ago) => yearsAgo(ago))}
            chosen={chosen.value}
            onChoose={(period) => (chosen.value = period)}
          />
          <span class="soft" role="status">
            {charts && words.sum(charts.plays, common.length(charts.durationMs))}
          </span>
        </div>
      </section>
      {charts === undefined && error !== undefined && <LoadError error={error} />}
      {charts !== undefined && charts.songs.length > 0 && (
        <section>
          <div class="heading">
            <h2>{common.songsPage}</h2>
          </div>
          <ChartSongs songs={charts.songs} source={{ name: `${words.favourites}, ${name}`, href: `/charts?${from}` }} />
        </section>
      )}
      {charts !== undefined && charts.artists.length > 0 && <Artists artists={charts.artists} />}
    </>
  );
}
