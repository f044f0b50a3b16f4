// Songs with the people who played them, and how often.
import type { ChartsJson } from '../../../lib/api/recommendations.ts';
import { SongList } from '../song-list/song-list.tsx';
import { Person } from '../../components/person.tsx';
import type { Source } from '../../state/player/queue.ts';
import './charts.css';
import { charts as words } from '../../locales/texts.ts';

/** People to show: those who played it most. */
const PEOPLE = 3;

export const Listeners = ({ people, times }: { readonly people: readonly string[]; readonly times: number }) => (
  <span class="listeners">
    {people.slice(0, PEOPLE).map((name) => (
      <Person key={name} name={name} />
    ))}
    <span class="soft small number">{words.times(times)}</span>
  </span>
);

interface ChartSongsProps {
  readonly songs: ChartsJson['songs'];
  readonly source: Source;
  readonly columns?: string;
}

export const ChartSongs = ({ songs, ...list }: ChartSongsProps) => (
  <SongList
    {...list}
    songs={songs.map(({ song, people, times }) => ({ ...song, people, times }))}
    more={(song) => <Listeners people={song.people} times={song.times} />}
  />
);
