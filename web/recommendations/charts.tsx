// Charts of a month or a year in the house: songs, artists, hours.
import { useSignal } from '@preact/signals';
import type { ChartsJson } from '../../lib/api/recommendations.ts';
import { CHART_TOPICS } from '../api/live.ts';
import { useAnswer } from '../api/use-query.ts';
import { Trouble } from '../components/nothing.tsx';
import { Tile, Tiles } from '../components/tile.tsx';
import { common } from '../i18n/common.ts';
import { month } from '../i18n/language.ts';
import { ChartSongs, Listeners } from './chart-songs.tsx';
import { charts as words } from './words.ts';

const MONTHS = 12;
const YEARS = 4;
/** Songs and artists to show. */
const MOST = 30;

interface Time {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

const now = new Date();
const startOf = (year: number, monthOfYear = 0): number => new Date(year, monthOfYear).getTime();
const months: readonly Time[] = Array.from({ length: MONTHS }, (_, ago) => {
  const [year, at] = [now.getFullYear(), now.getMonth() - ago];
  const from = startOf(year, at);
  return { name: month(from), from, to: startOf(year, at + 1) };
});
const years: readonly Time[] = Array.from({ length: YEARS }, (_, ago) => {
  const year = now.getFullYear() - ago;
  return { name: String(year), from: startOf(year), to: startOf(year + 1) };
});
const times = [...months, ...years];

const Choice = ({ title, of }: { readonly title: string; readonly of: readonly Time[] }) => (
  <optgroup label={title}>
    {of.map((time) => (
      <option key={time.name} value={times.indexOf(time)}>
        {time.name}
      </option>
    ))}
  </optgroup>
);

const Artists = ({ artists }: Pick<ChartsJson, 'artists'>) => (
  <section>
    <div class="heading">
      <h2>{common.artistsPage}</h2>
    </div>
    <Tiles>
      {artists.map(({ id, name, cover, people, times: played }) => (
        <div key={id}>
          <Tile href={`/artists/${id}`} name={name} cover={cover} isPerson />
          <Listeners people={people} times={played} />
        </div>
      ))}
    </Tiles>
  </section>
);

export function Charts() {
  const chosen = useSignal(0);
  const { name, from, to } = times[chosen.value] as Time;
  const { value: charts, error } = useAnswer(
    'GET /api/charts',
    { query: { from, to, limit: MOST } },
    CHART_TOPICS,
  ).value;
  return (
    <>
      <section>
        <h1>{words.favourites}</h1>
        <div class="line wrap actions">
          <select
            class="button"
            aria-label={words.time}
            value={chosen.value}
            onChange={({ currentTarget }) => (chosen.value = Number(currentTarget.value))}
          >
            <Choice title={words.months} of={months} />
            <Choice title={words.years} of={years} />
          </select>
          <span class="soft" role="status">
            {charts && words.sum(charts.plays, common.length(charts.durationMs))}
          </span>
        </div>
      </section>
      {charts === undefined && error !== undefined && <Trouble error={error} />}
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
