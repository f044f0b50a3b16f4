// The loaded part of the event log. Older events are fetched with a cursor as the user scrolls.
import { signal } from '@preact/signals';
import type { EventJson, LogJson } from '../../../lib/api/log.ts';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';
import { placeAt, placeOf } from '../../widgets/log/place.ts';
import { entriesOf, type Entry } from '../../widgets/log/entries.ts';

interface Question {
  readonly last: number;
  /** The cursor at the end of an earlier response. */
  readonly before?: string | undefined;
}

const PAGE = 100;
/** Events of the first answer after a change. There are rarely more new ones. */
const NEWS = 30;
/** Answers after a change. If the page slept through more, it reloads the list. */
const ANSWERS_MAX = 4;
/** Rows at the end that say that more is coming. */
const WAITING_ROWS = 8;

/** Each computer's latest change of a thing stays in the log, except that removing a play removes it for all. */
const replaces = (newer: EventJson, older: EventJson): boolean =>
  newer.key === older.key && (newer.origin === older.origin || (newer.kind === 'play' && newer.deleted === true));

export class LogEvents {
  /** Rows, with some that still have to come. */
  readonly total = signal(WAITING_ROWS);
  /** Incremented with each answer. */
  readonly version = signal(0);
  readonly error = signal<Error | undefined>(undefined);
  readonly #ask: (question: Question) => Promise<LogJson>;
  /** The latest first. */
  #events: readonly EventJson[] = [];
  #entries: readonly Entry[] = [];
  /** The cursor for older events; null if there are none. */
  #end: string | null | undefined;
  /** Logical time before which no machine can add anything. */
  #settled = 0;
  /** Events that newer ones have replaced, by their keys. They tell what the newer ones changed. */
  readonly #former = new Map<string, EventJson>();
  readonly #queue = new SerialQueue();
  #isLoading = false;

  constructor(ask: (question: Question) => Promise<LogJson>) {
    this.#ask = ask;
  }

  at(index: number): Entry | undefined {
    return this.#entries[index];
  }

  /** Row that tells an event; -1 if none does any more. */
  rowOf(place: string): number {
    return this.#entries.findIndex(({ events }) => events.some((event) => placeOf(event) === place));
  }

  /** Whether nothing has come yet. */
  get isWaiting(): boolean {
    void this.version.value;
    return this.#end === undefined;
  }

  /** Asks for earlier events, if these rows reach beyond what is there. */
  want(_first: number, last: number): void {
    if (this.#isLoading || this.#end == null || last < this.#entries.length) return;
    this.#isLoading = true;
    void this.#inTurn(async () => {
      try {
        const { events, previous = null } = await this.#ask({ last: PAGE, before: this.#end ?? undefined });
        this.#end = previous;
        this.#events = [...this.#events, ...[...events].reverse()];
      } finally {
        this.#isLoading = false;
      }
    });
  }

  /** Asks for what is new. An event may also come late, and stand before others. So all that was not settled is read
   *  again. */
  refresh(): Promise<void> {
    return this.#inTurn(async () => {
      const known = this.#events;
      const [latest] = known;
      const unsettled = latest && placeAt(Math.min(this.#settled, latest.lamport));

      const news: EventJson[] = [];
      let end: string | null = null;
      for (let answers = 0; answers < ANSWERS_MAX; answers += 1) {
        const answer = await this.#ask({ last: latest && answers === 0 ? NEWS : PAGE, before: end ?? undefined });
        news.push(...[...answer.events].reverse());
        end = answer.previous ?? null;
        if (answers === 0) this.#settled = answer.settled;
        if (end === null || unsettled === undefined || end < unsettled) break;
      }

      const begins = end ?? '';
      const isJoined = latest !== undefined && begins <= placeOf(latest);
      const older = isJoined ? known.filter((event) => placeOf(event) < begins) : [];
      const left = older.filter((event) => !news.some((one) => replaces(one, event)));

      const places = new Set([...news, ...left].map(placeOf));
      for (const event of known) if (!places.has(placeOf(event))) this.#former.set(event.key, event);
      if (left.length === 0) this.#end = end;
      this.#events = [...news, ...left];
    });
  }

  /** Answers change the list one after the other. */
  #inTurn(work: () => Promise<void>): Promise<void> {
    return this.#queue.run(work).then(
      () => {
        this.error.value = undefined;
        this.#entries = entriesOf(this.#events, this.#former);
        this.total.value = this.#entries.length + (this.#end === null ? 0 : WAITING_ROWS);
        this.version.value += 1;
      },
      (error: Error) => void (this.error.value = error),
    );
  }
}
