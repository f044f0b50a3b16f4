// The event log page, newest first.
import { useSignal, useSignalEffect } from '@preact/signals';
import { useLocation } from 'preact-iso';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { useQuery } from '../../api/use-query.ts';
import { api, type QueryOf, urlOf } from '../../api/client.ts';
import { changes, reconnections } from '../../api/live.ts';
import { oneAtATime } from '../../api/one-at-a-time.ts';
import { computers, status } from '../../api/status.ts';
import { LongList } from '../../components/lists/long-list.tsx';
import { withQuery } from '../../components/navigate.ts';
import { EmptyState, LoadError } from '../../components/empty-state.tsx';
import { log as words } from '../../locales/later-texts.ts';
import { common } from '../../locales/texts.ts';
import { EntryLine } from '../../widgets/log/entry.tsx';
import { CHOICES, type Choice, kindsOf } from '../../widgets/log/kinds.ts';
import { LogEvents } from './log-events.ts';
import { isNarrow } from '../../components/media-query.ts';
import './log.css';

const ROW_PIXELS = 48;
const PHONE_ROW_PIXELS = 66;

/** The filters in the URL. */
interface Chosen {
  readonly kind?: Choice | undefined;
  readonly person?: string | undefined;
  /** Id of a computer. */
  readonly computer?: string | undefined;
}

type LogQuery = QueryOf<'GET /api/log'>;

interface Kept {
  /** The address of the request, which includes the filters. */
  readonly question: string;
  /** Each network has a log of its own. Undefined until a machine has said which one this is. */
  network: string | undefined;
  readonly events: LogEvents;
}

/** The list that was open last, for somebody who goes back to it. */
let kept: Kept | undefined;

function keptFor(question: string, filter: LogQuery, network: string | undefined): LogEvents {
  // A network that is still unknown, on either side, counts as the same one.
  const isSame = kept?.question === question && (kept.network ?? network) === (network ?? kept.network);
  if (kept === undefined || !isSame) {
    const ask = ({ last, before }: { readonly last: number; readonly before?: string | undefined }) =>
      api('GET /api/log', { query: { ...filter, last, before: before || undefined } });
    kept = { question, network, events: new LogEvents(ask) };
  }
  kept.network ??= network;
  return kept.events;
}

function useEvents({ kind, person, computer }: Chosen): LogEvents {
  const filter: LogQuery = { names: true, kinds: kindsOf(kind), profile: person, peer: computer };
  const question = urlOf('GET /api/log', { query: filter });
  const network = status.value?.network.id;
  const events = useMemo(() => keptFor(question, filter, network), [question, network]);

  const refresh = useMemo(() => oneAtATime(() => events.refresh()), [events]);
  const current = useSignal(refresh);
  current.value = refresh;
  useSignalEffect(() => {
    void [changes.userData.value, changes.members.value, reconnections.value];
    current.value();
  });

  return events;
}

/**
 * Keeps the same rows in view when others are inserted above. At the top of the page, new rows push them down, unless
 * the list is hovered or focused. A row is recognised by its `place`, its event's position in the log.
 */
function useStillRows(events: LogEvents, rowPixels: number) {
  const top = useSignal(0);
  const box = useRef<HTMLDivElement>(null);
  const read = useRef<{ readonly events: LogEvents; readonly place: string; readonly row: number }>(undefined);
  const version = events.version.value;

  useLayoutEffect(() => {
    if (read.current?.events !== events) return;
    const { place, row } = read.current;
    const now = events.rowOf(place);
    const isRead = scrollY > 0 || box.current?.matches(':hover, :focus-within');
    if (now >= 0 && isRead) scrollBy({ top: (now - row) * rowPixels, behavior: 'instant' });
  }, [events, version]);

  useLayoutEffect(() => {
    const entry = events.at(top.value);
    read.current = entry && { events, place: entry.place, row: top.value };
  }, [events, version, top.value]);

  return { top, box };
}

/** Choice of a person or a computer. */
function Who({
  chosen: { person, computer },
  choose,
}: {
  readonly chosen: Chosen;
  readonly choose: (who: Chosen) => void;
}) {
  const people = useQuery('GET /api/profiles', {}, ['userData']).value.value ?? [];
  const value = person === undefined ? (computer ?? '') : `person ${person}`;
  return (
    <select
      class="button"
      aria-label={words.who}
      value={value}
      onChange={({ currentTarget }) => {
        const kind = currentTarget.value.slice(0, 7);
        const name = currentTarget.value.slice(7);
        const isPerson = kind === 'person ';
        choose({
          person: isPerson ? name : undefined,
          computer: isPerson ? undefined : currentTarget.value || undefined,
        });
      }}
    >
      <option value="">{words.everybody}</option>
      <optgroup label={words.people}>
        {people.map(({ name }) => (
          <option key={name} value={`person ${name}`}>
            {name}
          </option>
        ))}
      </optgroup>
      <optgroup label={words.computers}>
        {computers.value.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </optgroup>
    </select>
  );
}

export function Log() {
  const { path, query, route } = useLocation();
  const chosen = query as Chosen;
  const choose = (change: Chosen): void => route(withQuery(path, { ...chosen, ...change }), true);

  const events = useEvents(chosen);
  const rowPixels = isNarrow.value ? PHONE_ROW_PIXELS : ROW_PIXELS;
  const { top, box } = useStillRows(events, rowPixels);
  const isEmpty = events.total.value === 0;
  const isNarrowed = [chosen.kind, chosen.person, chosen.computer].some((choice) => choice !== undefined);

  return (
    <>
      <a class="link" href="/house">
        {common.housePage}
      </a>
      <div class="log-title">
        <h1>{words.title}</h1>
        <Who chosen={chosen} choose={choose} />
      </div>
      <div class="log-kinds">
        {[undefined, ...(Object.keys(CHOICES) as Choice[])].map((kind) => (
          <button
            key={kind}
            type="button"
            class="chip"
            aria-pressed={kind === chosen.kind}
            onClick={() => choose({ kind })}
          >
            {kind === undefined ? words.all : words.kinds[kind]}
          </button>
        ))}
      </div>
      {events.isWaiting && events.error.value !== undefined ? (
        <LoadError error={events.error.value} />
      ) : isEmpty ? (
        <EmptyState
          title={isNarrowed ? words.noneChosen : words.none}
          text={isNarrowed ? words.noneChosenMore : words.noneMore}
        />
      ) : (
        <div class="log-rows" ref={box} style={{ '--row': `${rowPixels}px` }} aria-busy={events.isWaiting}>
          <LongList
            pages={events}
            top={top}
            rowPixels={rowPixels}
            role="list"
            label={words.title}
            row={(entry, index) => (
              <div key={entry?.place ?? index} class="entry" role="listitem">
                {entry === undefined ? <span class="waiting" /> : <EntryLine entry={entry} />}
              </div>
            )}
          />
          <p class="soft small log-order">{words.order}</p>
        </div>
      )}
    </>
  );
}
