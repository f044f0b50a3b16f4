// The latest of what happened, for the page of the house.
import { useMemo } from 'preact/hooks';
import { useQuery } from '../../api/use-query.ts';
import type { QueryOf } from '../../api/client.ts';
import { EntryLine } from './entry.tsx';
import { kindsOf } from './kinds.ts';
import { entriesOf } from './entries.ts';
import { log as words } from '../../locales/later-texts.ts';

const SHOWN = 5;
/** Many events may make one line. */
const ASKED = 60;
const QUERY: QueryOf<'GET /api/log'> = {
  names: true,
  kinds: ['playlists', 'listening', 'loved', 'corrections', 'settings'].map(kindsOf).join(),
  last: ASKED,
};

export function LatestEvents() {
  const { value } = useQuery('GET /api/log', { query: QUERY }, ['userData', 'members']).value;
  const entries = useMemo(() => entriesOf([...(value?.events ?? [])].reverse()).slice(0, SHOWN), [value]);
  if (entries.length === 0) return null;
  return (
    <section class="latest-events">
      <div class="heading">
        <h2>{words.title}</h2>
        <a href="/log">{words.everything}</a>
      </div>
      <ol>
        {entries.map((entry) => (
          <li key={entry.place} class="entry">
            <EntryLine entry={entry} />
          </li>
        ))}
      </ol>
    </section>
  );
}
