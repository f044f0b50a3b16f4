// A composer's works, with a row for each recording.
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { WorkJson } from '../../../lib/api/composers.ts';
import type { AlbumPageJson } from '../../../lib/api/library.ts';
import { api } from '../../api/client.ts';
import { Cover } from '../../components/cover.tsx';
import { FilterField } from '../../components/filter-field.tsx';
import { NoMatches } from '../../components/no-matches.tsx';
import { beginsWords } from '../../components/search-matches.ts';
import { clock } from '../../locales/format.ts';
import { browse as words } from '../../locales/later-texts.ts';
import { playWhenLoaded } from '../../state/player/player.ts';
import { PlayButton } from '../../widgets/library/play-button.tsx';
import { workSource } from './work-play.ts';
import './works.css';

/** A shorter list needs no filter. */
const FILTERED_WORKS_MIN = 10;

function Recording({ work, ...recording }: WorkJson['recordings'][number] & { readonly work: string }): VNode {
  const { albumId, album, artist, year, cover, durationMs, songs } = recording;
  const source = workSource(albumId, work, songs[0]);
  const requestOf = ({ tracks }: AlbumPageJson) => ({
    songs: tracks.filter(({ id }) => songs.includes(id)),
    source,
    isShuffled: false,
  });
  const play = (): Promise<void> =>
    playWhenLoaded(api('GET /api/albums/:id', { params: { id: albumId } }).then(requestOf));

  return (
    <li class="line">
      <a class="line" href={`/albums/${albumId}`}>
        <Cover id={cover} name={album} pixels={96} />
        <span class="cut" dir="auto">
          <b class="cut">{artist}</b>
          <span class="soft small">{[year, clock(durationMs / 1000), album].filter(Boolean).join(' · ')}</span>
        </span>
      </a>
      <PlayButton source={source} play={play} isOnCover />
    </li>
  );
}

export function Works({ works }: { readonly works: readonly WorkJson[] }): VNode {
  const [filter, setFilter] = useState('');
  const shown = filter.trim() ? works.filter(({ name }) => beginsWords(name, filter)) : works;
  return (
    <div class="works">
      {works.length >= FILTERED_WORKS_MIN && (
        <FilterField label={words.filterWorks} value={filter} onInput={setFilter} />
      )}
      {shown.length === 0 && <NoMatches text={filter} />}
      {shown.map(({ name, recordings }) => (
        <div key={name}>
          <h2 dir="auto">{name}</h2>
          <ul>
            {recordings.map((recording) => (
              <Recording key={recording.songs[0]} work={name} {...recording} />
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}
