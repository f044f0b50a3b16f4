// The playlists, mixes and stations that a search finds. The app matches most of them itself, because their names
// depend on its language, and a computer's few playlists may leave out the listener's own.
import type { VNode } from 'preact';
import type { PlaylistJson } from '../../../lib/api/playlists.ts';
import type { StationJson } from '../../../lib/api/stations.ts';
import { isGuest, profile } from '../../api/session.ts';
import { useQuery } from '../../api/use-query.ts';
import { EVERY_LIBRARY } from '../../api/chosen-library.ts';
import { Cover } from '../../components/cover.tsx';
import { PageMark } from '../../components/download-mark.tsx';
import { Highlighted } from '../../components/highlighted.tsx';
import { displayName } from '../../components/names.ts';
import { lacksComputer } from '../../components/needs-computer.tsx';
import { beginsWords, containsWords } from '../../components/search-matches.ts';
import { search as words } from '../../locales/later-texts.ts';
import { common, home } from '../../locales/texts.ts';
import { usePlaylists } from '../../state/playlists/use-playlists.ts';
import { inLibraryOrder, isMine, mineFirst } from '../../state/playlists/your-library.ts';
import { nameOf } from '../../widgets/recommendations/mixes-shelf.tsx';
import { StationButton } from '../../widgets/player/station-button.tsx';

/** How many own playlists, and how many stations, are shown. */
const SHOWN = 6;

interface List {
  readonly href: string;
  readonly name: string;
  readonly detail: string;
  readonly cover?: string | undefined;
}

export interface FoundLists {
  readonly lists: readonly List[];
  readonly stations: readonly StationJson[];
  /** Whether more may be found in a moment. */
  readonly isWaiting: boolean;
}

const listOf = ({ id, name, owner, cover, covers }: PlaylistJson): List => ({
  href: `/playlists/${id}`,
  name,
  detail: displayName(owner),
  cover: cover ?? covers?.[0],
});

/** @param suggested the playlists that the computer's search has found, including fuzzy matches */
export function useFoundLists(query: string, suggested: readonly PlaylistJson[] = []): FoundLists {
  const isAway = lacksComputer();
  const playlists = usePlaylists({ countSmart: true });
  const stations = useQuery('GET /api/stations', isAway ? null : {}, ['stations']).value;
  const mixes = useQuery(
    'GET /api/mixes',
    isAway ? null : { query: { profile: profile.value, ...EVERY_LIBRARY } },
  ).value;

  const matches = ({ name }: { readonly name: string }): boolean => beginsWords(name, query);
  const own = inLibraryOrder((playlists.value ?? []).filter((one) => isMine(one) && matches(one))).slice(0, SHOWN);
  const liked = { href: '/liked', name: common.likedPage, detail: home.kinds.liked };
  const mixLists = (mixes.value?.mixes ?? []).map((mix) => ({
    href: `/mixes/${mix.key ?? mix.id}`,
    name: nameOf(mix),
    detail: home.kinds.mix,
    cover: mix.covers[0],
  }));

  return {
    lists: [
      ...(isGuest.value ? [] : [liked].filter(matches)),
      ...[...own, ...mineFirst(suggested).filter(({ id }) => !own.some((one) => one.id === id))].map(listOf),
      ...mixLists.filter(({ name, detail }) => beginsWords(`${name} ${detail}`, query)),
    ],
    // Stations often run words together, as in "SomaFM".
    stations: (stations.value ?? []).filter(({ name }) => containsWords(name, query)).slice(0, SHOWN),
    isWaiting: !isAway && [playlists, stations, mixes].some(({ value, error }) => !value && !error),
  };
}

export const ListResults = ({ lists, stations, query }: FoundLists & { readonly query: string }): VNode => (
  <>
    {lists.length > 0 && (
      <section class="found-playlists">
        <h2>{words.playlists}</h2>
        <ul>
          {lists.map(({ href, name, detail, cover }) => (
            <li key={href}>
              <a class="line" href={href}>
                <Cover id={cover} name={name} pixels={96} />
                <span class="cut">
                  <b class="cut" dir="auto">
                    <Highlighted text={name} words={query} />
                  </b>
                  <span class="soft small" dir="auto">
                    <PageMark href={href} />
                    {detail}
                  </span>
                </span>
              </a>
            </li>
          ))}
        </ul>
      </section>
    )}
    {stations.length > 0 && (
      <section class="found-stations">
        <h2>{common.stationsPage}</h2>
        <ul>
          {stations.map((station) => (
            <li key={station.id} class="line">
              <StationButton station={station} />
              <b class="cut" dir="auto">
                <Highlighted text={station.name} words={query} />
              </b>
            </li>
          ))}
        </ul>
      </section>
    )}
  </>
);
