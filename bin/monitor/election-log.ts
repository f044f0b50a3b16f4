// Collects the events of the elections tab. One event reaches the monitor in several forms: a new coordinator announces
// itself three times, shows it in its next pulse, and writes the reason to the event log. Each is listed only once.
import type { PeerId } from '../../lib/ids.ts';
import { ELECTION, HANDOVER } from '../../lib/protocol/coordination-events.ts';
import { kindOf } from '../../lib/protocol/kinds.ts';
import type { Message } from '../../lib/protocol/messages.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import type { Role, Term } from '../../lib/protocol/roles.ts';
import type { Millis, WallClock } from '../../lib/time.ts';
import type { ClusterEvent } from './machines.ts';

/** The length of the list: many screens of scrollback. */
const EVENTS_MAX = 500;
/** Peers repeat a message within this time. The same message after it belongs to a new attempt. */
const REPEAT_MS: Millis = 2_000;

/** The messages that lead up to a new coordinator or a role's new holder. */
const STEPS: readonly Message['kind'][] = [
  'suspect',
  'died',
  'election',
  'answer',
  'promised',
  'grant',
  'revoke',
  'release',
];

interface Source {
  /** The time and sender of the first datagram that revealed the event. */
  readonly at: WallClock;
  readonly sender: PeerId;
}

interface Step extends Source {
  readonly kind: 'step';
  readonly message: Message;
}

interface Victory extends Source {
  readonly kind: 'victory';
  readonly peer: PeerId;
  readonly term: Term;
  /** The previous coordinator and the reason. Only the event log has them. */
  readonly before?: PeerId | undefined;
  readonly reason?: string;
}

interface HandOver extends Source {
  readonly kind: 'hand-over';
  readonly roles: readonly Role[];
  readonly from: PeerId | undefined;
  readonly to: PeerId;
  /** Only the event log has the reason. */
  readonly reason?: string;
}

export type ElectionEvent = Step | Victory | HandOver;

export interface Evidence {
  readonly message: Message;
  readonly news: readonly ClusterEvent[];
  /** The message's operations that weren't received before. */
  readonly operations: readonly Operation[];
}

export class ElectionLog {
  /** Each hand-over here has a single role, so that its reason can be added later. */
  readonly #events: ElectionEvent[] = [];

  /** The events, oldest first. Roles that moved together are one event. */
  get all(): readonly ElectionEvent[] {
    const events: ElectionEvent[] = [];
    for (const event of this.#events) {
      const last = events.at(-1);
      if (last?.kind === 'hand-over' && event.kind === 'hand-over' && movedTogether(last, event))
        events[events.length - 1] = { ...last, roles: [...last.roles, ...event.roles] };
      else events.push(event);
    }
    return events;
  }

  hear({ message, news, operations }: Evidence, source: Source): void {
    if (STEPS.includes(message.kind)) this.#addStep({ kind: 'step', message, ...source });
    if (message.kind === 'coordinator')
      this.#addVictory({ kind: 'victory', peer: source.sender, term: message.term, ...source });

    for (const change of news) {
      if (change.kind === 'coordinates')
        this.#addVictory({ kind: 'victory', peer: change.peer, term: change.term, ...source });
      else
        this.#addHandOver({ kind: 'hand-over', roles: [change.role], from: change.from, to: change.peer, ...source });
    }

    for (const operation of operations) {
      const event = loggedEvent(operation, source);
      if (event?.kind === 'victory') this.#addVictory(event);
      else if (event) this.#addHandOver(event);
    }
  }

  #addStep(step: Step): void {
    const text = JSON.stringify(step.message);
    const isRepeated = this.#events.some(
      (known) =>
        known.kind === 'step' &&
        known.sender === step.sender &&
        step.at - known.at < REPEAT_MS &&
        JSON.stringify(known.message) === text,
    );
    if (!isRepeated) this.#append(step);
  }

  #addVictory(victory: Victory): void {
    const known = this.#events.findLast(
      (event) => event.kind === 'victory' && event.peer === victory.peer && event.term === victory.term,
    );
    if (!known) this.#append(victory);
    else if (victory.reason !== undefined) this.#complete(known, victory);
  }

  #addHandOver(handOver: HandOver): void {
    const known = this.#events.findLast(
      (event): event is HandOver => event.kind === 'hand-over' && event.roles[0] === handOver.roles[0],
    );
    // The log has one entry for each grant, so a second reason means a second hand-over.
    const isSecondGrant = known?.reason !== undefined && handOver.reason !== undefined;
    if (known?.to !== handOver.to || isSecondGrant) this.#append(handOver);
    else if (handOver.reason !== undefined) this.#complete(known, handOver);
  }

  /** Replaces an event with the event log's fuller version of it, in the same place. */
  #complete(known: ElectionEvent, logged: Victory | HandOver): void {
    this.#events[this.#events.indexOf(known)] = { ...logged, at: known.at, sender: known.sender };
  }

  #append(event: ElectionEvent): void {
    this.#events.push(event);
    if (this.#events.length > EVENTS_MAX) this.#events.shift();
  }
}

const movedTogether = (first: HandOver, second: HandOver): boolean =>
  first.from === second.from &&
  first.to === second.to &&
  first.reason === second.reason &&
  second.at - first.at < REPEAT_MS;

/** @returns undefined for other operations, and for those that this version can't read */
function loggedEvent({ key, value }: Operation, source: Source): Victory | HandOver | undefined {
  if (value === null) return undefined;
  try {
    if (kindOf(key) === 'election') {
      const { coordinator, before, term, reason } = ELECTION.decode(value);
      return { kind: 'victory', peer: coordinator, term, before: before ?? undefined, reason, ...source };
    }
    if (kindOf(key) !== 'handover') return undefined;
    const { role, from, to, why } = HANDOVER.decode(value);
    return { kind: 'hand-over', roles: [role], from: from ?? undefined, to, reason: why, ...source };
  } catch {
    return undefined;
  }
}
