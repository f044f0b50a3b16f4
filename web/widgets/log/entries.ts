// Groups related events into log entries, such as six songs added to a playlist, or the roles that moved when a
// computer went offline.
import type { EventJson } from '../../../lib/api/log.ts';
import { placeOf } from './place.ts';
import type { Group, Read, Sentence } from './sentence.ts';
import { type EventFormat, EVENT_FORMATS } from './event-formats.ts';

export interface Entry {
  /** Place of its first event, which stays the same when more happens. */
  readonly place: string;
  /** The latest first. */
  readonly events: readonly EventJson[];
  readonly icon: EventFormat['icon'];
  /** Person who did it; undefined for what computers do, and where only the computer is known. */
  readonly person: string | undefined;
  readonly sentence: Sentence;
  /** Time by the clock of a machine, for people to read; undefined if nothing tells it. */
  readonly atMs: number | undefined;
}

/** Logical times between the birth of a playlist and its first event: what others wrote meanwhile. */
const BIRTH_MAX = 100;
/** Events of one command carry times that differ by less. */
const COMMAND_MS = 2_000;

const timeOf = ({ at }: EventJson): number => (at === null ? 0 : Date.parse(at));

/** Plays that are further apart were heard on two occasions. Few songs or movements are as long. */
const BREAK_MS = 45 * 60_000;

/** Neighbours in the log may be days apart, in either direction, because apps report offline plays late. */
const isAfterBreak = ({ event }: Read, neighbour: Read): boolean =>
  event.kind === 'play' && Math.abs(timeOf(event) - timeOf(neighbour.event)) > BREAK_MS;

/** Pairs each event with the previous one about the same thing. Playlists and their songs keep their creation time
 *  forever, and imports bring old times too. So an old time doesn't prove an edit, and isn't the event's time either.
 *  @param events the latest first */
export function readAll(
  events: readonly EventJson[],
  former: ReadonlyMap<string, EventJson> = new Map(),
): readonly Read[] {
  const last = new Map(former);
  const clocks = new Map<string, number>();
  const read = [...events].reverse().map((event): Read => {
    const known = last.get(event.key);
    const before = known?.deleted ? undefined : known;
    const clock = clocks.get(event.origin) ?? 0;
    const isEdit = isEditOf(event, before);
    const hasOldTime = isEdit || (isMade(event) && timeOf(event) + COMMAND_MS < clock);
    last.set(event.key, event);
    clocks.set(event.origin, Math.max(clock, timeOf(event)));
    return { event, before, isEdit, hasOldTime };
  });
  return read.reverse();
}

const isMade = ({ kind, deleted }: EventJson): boolean => (kind === 'item' || kind === 'playlist') && !deleted;

function isEditOf(event: EventJson, before: EventJson | undefined): boolean {
  if (event.kind === 'item') return event.moved === true;
  return isMade(event) && (before !== undefined || event.lamport > Number(event['born']) + BIRTH_MAX);
}

/** @param events the latest first
 *  @param former what the page knows of events that others have replaced, by their keys */
export function entriesOf(events: readonly EventJson[], former?: ReadonlyMap<string, EventJson>): readonly Entry[] {
  const groups: { readonly together: string; readonly group: [Read, ...Read[]] }[] = [];
  for (const read of readAll(events, former)) {
    const { kind } = read.event;
    const values = Object.hasOwn(EVENT_FORMATS, kind) ? EVENT_FORMATS[kind]?.together(read) : undefined;
    if (values === undefined) continue;
    const together = JSON.stringify(values);
    const last = groups.at(-1);
    if (last?.together === together && !isAfterBreak(read, last.group.at(-1) ?? read)) last.group.push(read);
    else groups.push({ together, group: [read] });
  }
  return groups.map(({ group }) => entryOf(group));
}

function entryOf(group: Group): Entry {
  const [{ event, hasOldTime }] = group;
  const { icon, sentence: describe } = EVENT_FORMATS[event.kind] as EventFormat;
  const sentence = describe(group);
  const who = sentence.parts['who'];
  const events = group.map((read) => read.event);
  return {
    place: placeOf(events.at(-1) ?? event),
    events,
    icon,
    person: who !== undefined && 'name' in who ? who.name : undefined,
    sentence,
    atMs: hasOldTime || event.at === null ? undefined : timeOf(event),
  };
}
