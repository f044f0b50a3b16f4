// The current person's top songs, artists and albums of a month, a year or all time.
import type { ComponentChildren } from 'preact';
import { useLocation } from 'preact-iso';
import type { TopJson } from '../../../lib/api/plays.ts';
import { profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { LoadError } from '../../components/empty-state.tsx';
import { Tile, Tiles } from '../../components/lists/tile.tsx';
import { history as words } from '../../locales/later-texts.ts';
import { charts, common } from '../../locales/texts.ts';
import { AlbumTile } from '../../widgets/library/album-tile.tsx';
import { SongList } from '../../widgets/song-list/song-list.tsx';
import { monthsAgo, type Period, PeriodSelect, yearsAgo } from '../../widgets/recommendations/period-select.tsx';

/** Length of each list. */
const TOP = 12;
/** Limits the menu, also when a device with a wrong clock reported a play in 1970. */
const MONTHS_MAX = 36;
const YEARS_MAX = 30;

/** The address keeps the period, so that Back returns to it. */
const hrefOf = ({ name }: Period): string => `/history/top?${new URLSearchParams({ period: name })}`;

const Part = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <section>
    <div class="heading">
      <h2>{title}</h2>
    </div>
    {children}
  </section>
);

const Lists = ({ top: { songs, artists, albums }, period }: { readonly top: TopJson; readonly period: Period }) => (
  <>
    {songs.length > 0 && (
      <Part title={words.topSongs}>
        <SongList
          songs={songs.map(({ song, times }) => ({ ...song, times }))}
          source={{ name: `${words.topSongs}, ${period.name}`, href: hrefOf(period) }}
          more={({ times }) => <span class="history-note soft small number">{charts.times(times)}</span>}
        />
      </Part>
    )}
    {artists.length > 0 && (
      <Part title={words.topArtists}>
        <Tiles>
          {artists.map(({ artist: { id, name, cover }, times }) => (
            <Tile
              key={id}
              href={`/artists/${id}`}
              name={name}
              detail={charts.times(times)}
              cover={cover}
              isPerson={!cover}
            />
          ))}
        </Tiles>
      </Part>
    )}
    {albums.length > 0 && (
      <Part title={words.topAlbums}>
        <Tiles>
          {albums.map(({ album, times }) => (
            <AlbumTile
              key={album.id}
              album={album}
              detail={`${charts.times(times)} · ${album.artist || common.unknownArtist}`}
            />
          ))}
        </Tiles>
      </Part>
    )}
  </>
);

/** `since` and `latest` are the times of the person's first and last play. The page opens on the month of the last. */
export function MostPlayed({ since, latest }: { readonly since: number; readonly latest: number }) {
  const { query, route } = useLocation();

  const sinceThen = (length: number, periodOf: (ago: number) => Period): readonly Period[] =>
    Array.from({ length }, (_, ago) => periodOf(ago)).filter(({ to }, ago) => ago === 0 || to > since);
  const allTime = { name: words.allTime, from: 0, to: yearsAgo(0).to };
  const months = sinceThen(MONTHS_MAX, monthsAgo);
  const years = [allTime, ...sinceThen(YEARS_MAX, yearsAgo)];

  const initial = months.find(({ from }) => from <= latest) ?? allTime;
  const period = [...months, ...years].find(({ name }) => name === query['period']) ?? initial;

  const { value: top, error } = useQuery(
    'GET /api/history/top',
    { query: { profile: profile.value, from: period.from, to: period.to, limit: TOP } },
    ['catalog', 'ownPlays'],
  ).value;

  return (
    <>
      <div class="line wrap">
        <PeriodSelect months={months} years={years} chosen={period} onChoose={(one) => route(hrefOf(one), true)} />
        <span class="soft" role="status">
          {top && charts.sum(top.plays, common.length(top.durationMs))}
        </span>
      </div>
      {top === undefined ? error !== undefined && <LoadError error={error} /> : <Lists top={top} period={period} />}
    </>
  );
}
