// The mixes of the day, on the first page.
import type { MixesJson } from '../../../lib/api/recommendations.ts';
import { useQuery } from '../../api/use-query.ts';
import { profile } from '../../api/session.ts';
import type { IconName } from '../../components/icon.tsx';
import { ArchedTile } from '../playlists/arched-tile.tsx';
import { ArchedWindow } from '../playlists/arched-window.tsx';
import './mixes-shelf.css';
import { mixes as words } from '../../locales/texts.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';

type Mix = MixesJson['mixes'][number];

export const nameOf = ({ kind, name }: Mix): string => words.names[kind](name);

const ICONS: Readonly<Record<Mix['kind'], IconName>> = {
  artist: 'artist',
  forgotten: 'clock',
  together: 'wave',
  new: 'spark',
  genre: 'genre',
};

/** Shown on a mix whose songs have no covers. */
export const iconOf = ({ kind }: Mix): IconName => ICONS[kind];

const aboutOf = ({ kind, times }: Mix): string => (kind === 'artist' ? words.about.artist(times) : words.about[kind]);

const MIXES = 5;

/** As high as a mix, so that nothing moves under a finger when they come. */
const Waiting = () => (
  <>
    <ArchedWindow covers={[]} isWaiting />
    <p class="mix-waiting">
      <span class="waiting">{words.names.new()}</span>
    </p>
  </>
);

/** Renders nothing if the library is too small for mixes. */
export function MixesShelf() {
  const { value, error } = useQuery('GET /api/mixes', { query: { profile: profile.value } }).value;
  const mixes = value?.mixes ?? (error === undefined ? Array.from({ length: MIXES }, () => undefined) : []);
  if (mixes.length === 0 || lacksComputer()) return null;
  return (
    <section>
      <div class="heading">
        <h2>{words.made}</h2>
        <span class="soft small">{words.madeMore}</span>
      </div>
      <ul class="arched-tiles mixes">
        {mixes.map((mix, i) => (
          <li key={i}>
            {mix === undefined ? (
              <Waiting />
            ) : (
              <ArchedTile
                href={`/mixes/${mix.key ?? mix.id}`}
                name={nameOf(mix)}
                detail={aboutOf(mix)}
                covers={mix.covers.slice(0, 1)}
                icon={iconOf(mix)}
              />
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
