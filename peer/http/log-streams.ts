// Sends new events of the log to its followers (Server-Sent Events). Unlike the events for pages, none may be left out. So
// each follower has its own queue, which waits until the follower reads. A follower that lags too far behind is cut off,
// and reads the log again.
import { setImmediate } from 'node:timers/promises';
import type { FastifyReply } from 'fastify';
import type { EventJson } from '../../lib/api/log.ts';
import { PeerError } from '../../lib/errors.ts';
import { HTTP_EVENT_STREAMS_MAX, HTTP_LOG_QUEUE_EVENTS_MAX } from '../../lib/limits.ts';
import type { EventLogApi, LoggedEvent } from '../core/event-log.ts';
import { HEARTBEAT_MS, openStream } from './events.ts';

/** Events turned into JSON in one turn of the event loop, which takes a millisecond. */
const EVENTS_PER_TURN = 128;

/** Returns the events that a follower may see. */
export type EventScreen = (events: readonly EventJson[]) => Promise<readonly EventJson[]>;

interface Follower {
  readonly raw: FastifyReply['raw'];
  readonly screen: EventScreen;
  queue: LoggedEvent[];
  sending: boolean;
}

export class LogStreams {
  readonly #log: Pick<EventLogApi, 'follow'>;
  readonly #followers = new Set<Follower>();
  #stop: (() => void) | undefined;

  constructor(log: Pick<EventLogApi, 'follow'>) {
    this.#log = log;
  }

  /** Keeps `reply` open for events. Throws BUSY when too many follow already. */
  follow(reply: FastifyReply, screen: EventScreen): void {
    if (this.#followers.size >= HTTP_EVENT_STREAMS_MAX) throw new PeerError('BUSY', "too many clients are following this computer's event log");
    this.#stop ??= this.#listen();
    const follower: Follower = { raw: openStream(reply), screen, queue: [], sending: false };
    this.#followers.add(follower);
    follower.raw.once('close', () => {
      this.#followers.delete(follower);
      follower.queue = [];
      if (this.#followers.size === 0) this.#rest();
    });
  }

  close(): void {
    this.#rest();
    for (const { raw } of this.#followers) raw.end();
    this.#followers.clear();
  }

  #listen(): () => void {
    const end = this.#log.follow({ came: (events) => this.#add(events), over: () => this.close() });
    const heartbeat = setInterval(() => {
      for (const { raw } of this.#followers) if (!raw.writableNeedDrain) raw.write(': still here\n\n');
    }, HEARTBEAT_MS).unref();
    return () => {
      clearInterval(heartbeat);
      end();
    };
  }

  #add(events: readonly LoggedEvent[]): void {
    for (const follower of this.#followers) {
      if (follower.queue.length + events.length > HTTP_LOG_QUEUE_EVENTS_MAX) {
        follower.raw.destroy();
        continue;
      }
      for (const event of events) follower.queue.push(event);
      if (!follower.sending) this.#send(follower).catch(() => follower.raw.destroy());
    }
  }

  async #send(follower: Follower): Promise<void> {
    const { raw } = follower;
    follower.sending = true;
    while (follower.queue.length > 0 && !raw.destroyed) {
      const some = follower.queue.splice(0, EVENTS_PER_TURN);
      const shown = await follower.screen(some.map((toJson) => toJson()));
      if (raw.writableEnded) break;
      const text = shown.map((event) => `data: ${JSON.stringify(event)}\n\n`).join('');
      if (raw.write(text)) await setImmediate();
      else await roomIn(raw);
    }
    follower.sending = false;
  }

  #rest(): void {
    this.#stop?.();
    this.#stop = undefined;
  }
}

/** Waits until `raw` takes more data, or is closed. */
const roomIn = (raw: FastifyReply['raw']): Promise<void> =>
  new Promise((resolve) => {
    const done = (): void => {
      raw.off('drain', done).off('close', done);
      resolve();
    };
    if (raw.destroyed) resolve();
    else raw.on('drain', done).on('close', done);
  });
