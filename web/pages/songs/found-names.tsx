// The shown folders that a search finds, and the songs that it only finds by the names of their files.
import type { VNode } from 'preact';
import type { FoundNamesJson } from '../../../lib/api/search.ts';
import { Cover } from '../../components/cover.tsx';
import { Highlighted } from '../../components/highlighted.tsx';
import { search as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { playInItsBook } from '../../widgets/library/album-play.ts';
import { SongList } from '../../widgets/song-list/song-list.tsx';

interface NameResultsProps {
  readonly found: FoundNamesJson;
  readonly query: string;
}

/** The search, as the place that its songs are played from. */
export const sourceOf = (q: string): { name: string; href: string } => ({
  name: words.source,
  href: `/search?${new URLSearchParams({ q })}`,
});

export const NameResults = ({ found: { folders, byFileName }, query }: NameResultsProps): VNode => (
  <>
    {folders && (
      <section class="found-playlists">
        <h2>{words.folders}</h2>
        <ul>
          {folders.map(({ id, name, cover, songs, parents }) => (
            <li key={id}>
              <a class="line" href={`/folders/${id}`}>
                <Cover id={cover} name={name} pixels={96} />
                <span class="cut">
                  <b class="cut" dir="auto">
                    <Highlighted text={name} words={query} />
                  </b>
                  <span class="soft small" dir="auto">
                    {parents.map((parent) => parent.name).join(' / ') || common.songs(songs)}
                  </span>
                </span>
              </a>
            </li>
          ))}
        </ul>
      </section>
    )}
    {byFileName && (
      <section>
        <h2>{words.byFileName}</h2>
        <SongList songs={byFileName} source={sourceOf(query)} marked={query} playElsewhere={playInItsBook} />
      </section>
    )}
  </>
);
