// The event log as the web address serves it: read in pages, and followed.
import { type EventJson, type LogJson, PEER_FIELDS } from '../../lib/api/log.ts';
import type { PeerId, PlaylistId } from '../../lib/ids.ts';
import type { Lamport } from '../../lib/lamport.ts';
import { isEvent, isUserData, kindOf } from '../../lib/protocol/kinds.ts';
import { compareStamps, type Operation, type Stamp } from '../../lib/protocol/operation.ts';
import { stampToText } from '../../lib/protocol/stamp-text.ts';
import type { EventFilter, EventLog } from '../../storage/event-log.ts';
import { describeEvent, type EventFacts } from '../user-data/describe-event.ts';
import { adderOf, hasMoveMark, ITEM, PLAYLIST, rulesIn } from '../user-data/playlists/playlist-records.ts';
import type { Profile } from '../user-data/base/profile.ts';
import type { People } from '../user-data/user-data.ts';

/** Selects events of the log: at most `limit` events after a stamp (null: from the first event on), or the latest
 *  `count`, if need be before a stamp. */
export type LogQuery =
  | { readonly kind: 'after'; readonly stamp: Stamp | null; readonly limit: number }
  | { readonly kind: 'last'; readonly count: number; readonly before?: Stamp | undefined; readonly only?: LogChoice };

/** Events to read. What is undefined is not asked for. */
export interface LogChoice {
  readonly kinds?: readonly string[] | undefined;
  /** Person who did it. */
  readonly profile?: Profile | undefined;
  /** Machine on which it happened, or which it is about. */
  readonly peer?: PeerId | undefined;
}

/** Makes the JSON of an event at the moment when it is sent, so that `settled` is up to date. */
export type LoggedEvent = () => EventJson;

export interface LogFollower {
  /** Receives new events, from here or from others, in the order of their stamps. */
  came(events: readonly LoggedEvent[]): void;
  /** Called when the log ends: this peer is about to change to another network, with another log. */
  over(): void;
}

type Playlists = Pick<People['playlists'], 'deleted'>;

/** The part of a session that is needed here. */
export interface LoggingSession {
  readonly eventLog: EventLog;
  /** Events up to this time are settled. */
  readonly settledTime: Lamport;
  readonly people: Pick<People, 'settled'> & {
    readonly plays: Pick<People['plays'], 'isCleared' | 'isRemoved'>;
    readonly playlists: Playlists;
  };
}

export interface EventLogApiOptions {
  /** Waits for one that still starts. */
  readonly session: () => Promise<LoggingSession>;
  /** Empty where it is not known. */
  readonly nameOf: (peer: PeerId) => string;
}

export class EventLogApi {
  readonly #options: EventLogApiOptions;
  readonly #followers = new Set<LogFollower>();

  constructor(options: EventLogApiOptions) {
    this.#options = options;
  }

  /** @param shows whether the reader may see an event. Default: all events.
   *  @param mayShowKey false if the key alone tells that the reader may not, which saves reading the event */
  async read(query: LogQuery, shows?: (event: EventFacts) => boolean, mayShowKey?: (key: string) => boolean): Promise<LogJson> {
    const { eventLog, settledTime: settled, people } = await this.#options.session();
    await people.settled();
    const told = async (events: readonly Operation[]): Promise<EventJson[]> => {
      const shown: EventJson[] = [];
      for (const event of events) {
        if (people.plays.isCleared(event) || shows?.(factsOf(event)) === false || (await people.plays.isRemoved(event))) continue;
        shown.push(withDeletion(this.#toJson(event, settled), people.playlists));
      }
      return shown;
    };
    if (query.kind === 'last') {
      const { events, end } = await eventLog.before(query.before ?? null, { limit: query.count, filter: filterOf(query.only ?? {}, people.playlists, shows, mayShowKey) });
      const next = events[0] ? stampToText(events[0]) : null;
      return { events: (await told(events)).reverse(), next, settled, previous: end && stampToText(end) };
    }
    const events = await eventLog.after(query.stamp, query.limit);
    const end = events.at(-1) ?? query.stamp;
    return { events: await told(events), next: end && stampToText(end), settled };
  }

  /** Name of a machine; empty where it is not known. */
  nameOf(peer: PeerId): string {
    return this.#options.nameOf(peer);
  }

  /** @returns a function that ends it */
  follow(follower: LogFollower): () => void {
    this.#followers.add(follower);
    return () => this.#followers.delete(follower);
  }

  /** Registers have these winners now. Only sorted and told when somebody listens: a new machine's hundred thousand songs go by here too. */
  applied(operations: readonly Operation[], settledTime: () => Lamport): void {
    if (this.#followers.size === 0) return;
    const events = operations.filter(({ key }) => isEvent(key)).sort(compareStamps);
    if (events.length === 0) return;
    const told = events.map((event) => () => this.#toJson(event, settledTime()));
    for (const follower of this.#followers) follower.came(told);
  }

  /** Whoever follows one network's log is let go before another's begins. */
  over(): void {
    for (const follower of [...this.#followers]) follower.over();
  }

  #toJson({ lamport, origin, epoch, seq, key, value }: Operation, settledTime: Lamport): EventJson {
    const { at, kind, ...facts } = factsOf({ key, value });
    return { lamport, origin, epoch, seq, at, kind, ...facts, settled: lamport <= settledTime, name: this.#options.nameOf(origin) };
  }
}

/** The facts of an event. For playlists, they also say who added a song, whether it was moved, and whether rules choose
 *  the songs. */
function factsOf(operation: Pick<Operation, 'key' | 'value'>): EventFacts {
  const facts = describeEvent(operation);
  const { value } = operation;
  // Without a time, the value is one of a newer version.
  if (value === null || facts['playlist'] === undefined || facts.at === null) return facts;
  if (facts.kind === 'playlist') return rulesIn(PLAYLIST.decode(value)) === null ? facts : { ...facts, smart: true };
  if (facts.kind !== 'item') return facts;
  const item = ITEM.decode(value);
  const profile = adderOf(item);
  return { ...facts, ...(profile !== undefined && { profile }), ...(hasMoveMark(item) && { moved: true }) };
}

/** The deletion of a playlist has no value of its own. This adds its name, and who deleted it when. */
export function withDeletion<Event extends Pick<EventFacts, 'kind' | 'at'> & Readonly<Record<string, unknown>>>(
  event: Event,
  playlists: Playlists,
): Event {
  const playlist = event.kind === 'playlist' && event['deleted'] ? playlists.deleted(event['playlist'] as PlaylistId) : undefined;
  if (!playlist) return event;
  const { at, by } = playlist.deletion;
  return { ...event, playlistName: playlist.name, at: new Date(at).toJSON(), ...(by && { profile: by }) };
}

function filterOf({ kinds, profile, peer }: LogChoice, playlists: Playlists, shows?: (event: EventFacts) => boolean, mayShowKey?: (key: string) => boolean): EventFilter | undefined {
  if (kinds === undefined && profile === undefined && peer === undefined && shows === undefined) return undefined;
  const isOf = (facts: EventFacts): boolean => profile === undefined || facts['profile'] === profile;
  return {
    mayHave({ origin, key }) {
      if (kinds && !kinds.includes(kindOf(key))) return false;
      if (peer !== undefined && origin !== peer && isUserData(key)) return false;
      if (mayShowKey?.(key) === false) return false;
      if (profile === undefined) return true;
      // Most keys name the person. The values of the others do.
      const parts = describeEvent({ key, value: null });
      return parts['profile'] === undefined || isOf(parts);
    },
    has(event) {
      const facts = withDeletion(factsOf(event), playlists);
      if (shows?.(facts) === false) return false;
      return isOf(facts) && (peer === undefined || event.origin === peer || PEER_FIELDS.some((field) => facts[field] === peer));
    },
  };
}
