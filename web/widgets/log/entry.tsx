// An entry in the event log.
import type { VNode } from 'preact';
import type { EventJson } from '../../../lib/api/log.ts';
import { closeSheet, openSheet, Sheet } from '../../components/sheet.tsx';
import { Icon } from '../../components/icon.tsx';
import { Person } from '../../components/person.tsx';
import { day, timeOrDate } from '../../locales/format.ts';
import './entry.css';
import type { Part, Sentence } from './sentence.ts';
import { entriesOf, type Entry } from './entries.ts';

const Name = ({ part }: { readonly part: Part }): VNode => {
  if ('text' in part) {
    const { text, plays } = part;
    if (!plays) return <Told sentence={part} />;
    return (
      <button type="button" aria-haspopup="dialog" onClick={() => openSheet(<Plays title={text} plays={plays} />)}>
        {text}
      </button>
    );
  }
  return part.href === undefined ? (
    <b dir="auto">{part.name}</b>
  ) : (
    <a href={part.href} dir="auto">
      {part.name}
    </a>
  );
};

/** A sentence with its names. */
const Told = ({ sentence: { text, parts } }: { readonly sentence: Sentence }): VNode => (
  <>
    {text.split(/\{(\w+)\}/).map((piece, i) => {
      const part = parts[piece];
      return i % 2 === 0 || part === undefined ? piece : <Name key={i} part={part} />;
    })}
  </>
);

const When = ({ atMs }: { readonly atMs: number | undefined }) => {
  if (atMs === undefined) return <span />;
  const isToday = new Date(atMs).toDateString() === new Date().toDateString();
  return (
    <time class="number soft" dateTime={new Date(atMs).toISOString()}>
      {timeOrDate(atMs)}
      {!isToday && <span class="entry-day">{day(atMs)}</span>}
    </time>
  );
};

const Plays = ({ title, plays }: { readonly title: string; readonly plays: readonly EventJson[] }): VNode => (
  <Sheet title={title} onClose={closeSheet} worksOffline>
    <ul onClick={({ target }) => (target as Element).closest('a') && closeSheet()}>
      {plays
        .flatMap((play) => entriesOf([play]))
        .map((entry) => (
          <li key={entry.place} class="entry">
            <EntryLine entry={entry} />
          </li>
        ))}
    </ul>
  </Sheet>
);

export const EntryLine = ({ entry: { atMs, person, icon, sentence } }: { readonly entry: Entry }) => (
  <>
    <When atMs={atMs} />
    <span class="entry-who" aria-hidden="true">
      {person === undefined ? <Icon name={icon} /> : <Person name={person} />}
    </span>
    <span class="entry-told">
      <Told sentence={sentence} />
    </span>
  </>
);
