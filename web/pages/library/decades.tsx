// All decades, the latest first.
import type { VNode } from 'preact';
import { useQuery } from '../../api/use-query.ts';
import { EmptyList, LoadError } from '../../components/empty-state.tsx';
import { browse as words, genrePages } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { Card } from '../../widgets/library/genre-cards.tsx';

export function Decades(): VNode {
  const { value, error } = useQuery('GET /api/decades', {}).value;
  return (
    <>
      <h1>{words.decades}</h1>
      {value === undefined && (error === undefined ? <div aria-busy="true" /> : <LoadError error={error} />)}
      {value?.decades.length === 0 && <EmptyList title={words.noDecades} text={words.fromTags} />}
      <div class="genre-cards">
        {value?.decades.map(({ decade, albums, covers }) => (
          <Card
            key={decade}
            href={`/decades/${decade}`}
            name={genrePages.decade(decade)}
            detail={common.albums(albums)}
            covers={covers}
          />
        ))}
      </div>
    </>
  );
}
