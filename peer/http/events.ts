// Tells open pages that something changed (Server-Sent Events). An event only names the data, and the page then asks for
// it as usual. So a lost event costs nothing, and a scan of 100,000 files causes two events a second.
import type { FastifyReply } from 'fastify';
import type { ApiEvent, ApiEventData, ApiEventKind } from '../../lib/api/events.ts';
import { PeerError } from '../../lib/errors.ts';
import { HTTP_EVENT_QUEUE_BYTES_MAX, HTTP_EVENT_STREAMS_MAX } from '../../lib/limits.ts';
import type { Millis } from '../../lib/time.ts';
import type { Core } from '../core/core.ts';
import { Changes } from '../user-data/changes.ts';
import type { Identity } from '../user-data/viewer.ts';
import { VisibleChanges } from '../user-data/visible-changes.ts';

/** Time between signs of life. A page that misses them goes on to another machine. Home routers and proxies drop
 *  connections only after longer silence. */
export const HEARTBEAT_MS: Millis = 5_000;
/** Time in which at most one event of a kind is sent. The last one always arrives. */
const COALESCE_MS: Millis = 500;
/** A device follows its remote control at once. */
const COALESCE_PLAYING_MS: Millis = 30;
/** Pause before a browser connects again. */
const RETRY_MS: Millis = 2_000;

/** Turns `reply` into a stream of events. The first line arrives at once, and from then on the client misses
 *  nothing. */
export function openStream(reply: FastifyReply): FastifyReply['raw'] {
  reply.headers({ 'content-type': 'text/event-stream; charset=utf-8', 'cache-control': 'no-store', 'x-accel-buffering': 'no' });
  reply.hijack();
  const { raw } = reply;
  raw.writeHead(200, reply.getHeaders() as Record<string, string>);
  raw.write(`retry: ${RETRY_MS}\n\n`);
  return raw;
}

type Stream = FastifyReply['raw'];

const eventText = (kind: ApiEventKind, data: ApiEventData): string => `event: ${kind}\ndata: ${JSON.stringify(data)}\n\n`;

export class EventStreams {
  readonly #peer: Pick<Core, 'onEvent' | 'people'>;
  readonly #streams = new Map<Stream, VisibleChanges>();
  readonly #pending = new Map<ApiEventKind, NodeJS.Timeout>();
  readonly #due = new Set<ApiEventKind>();
  /** Changes of user data that have yet to be sent; undefined if anything may have changed. */
  #changes: Changes | undefined = new Changes();
  #stop: (() => void) | undefined;
  #heartbeat: NodeJS.Timeout | undefined;

  constructor(peer: Pick<Core, 'onEvent' | 'people'>) {
    this.#peer = peer;
  }

  get size(): number {
    return this.#streams.size;
  }

  /** Keeps `reply` open for events. Throws BUSY when too many follow already. */
  follow(reply: FastifyReply, identity: Identity): void {
    if (this.#streams.size >= HTTP_EVENT_STREAMS_MAX) throw new PeerError('BUSY', 'too many web apps are connected to this computer');
    const raw = openStream(reply);
    raw.once('close', () => {
      this.#streams.delete(raw);
      if (this.#streams.size === 0) this.#rest();
    });
    const visible = new VisibleChanges(identity);
    this.#streams.set(raw, visible);
    this.#peer.people((people) => visible.start(people)).catch(() => raw.destroy());
    this.#stop ??= this.#peer.onEvent((event) => this.#hear(event));
    this.#heartbeat ??= setInterval(() => this.#write(': still here\n\n'), HEARTBEAT_MS).unref();
  }

  close(): void {
    this.#rest();
    for (const raw of this.#streams.keys()) raw.end();
    this.#streams.clear();
  }

  #hear({ kind, changes }: ApiEvent): void {
    if (kind === 'userData' && changes === undefined) this.#changes = undefined;
    for (const change of changes ?? []) this.#changes?.add(change);
    this.#announce(kind);
  }

  #announce(kind: ApiEventKind): void {
    if (this.#pending.has(kind)) {
      this.#due.add(kind);
      return;
    }
    if (kind === 'userData') this.#announceUserData();
    else this.#write(eventText(kind, {}));
    const again = (): void => {
      this.#pending.delete(kind);
      if (this.#due.delete(kind)) this.#announce(kind);
    };
    this.#pending.set(kind, setTimeout(again, kind === 'playing' ? COALESCE_PLAYING_MS : COALESCE_MS).unref());
  }

  /** A page gets no event at all for changes that its user may not see, because even their timing is private. */
  #announceUserData(): void {
    const all = this.#changes?.all();
    this.#changes = new Changes();
    for (const [raw, visible] of this.#streams) {
      this.#peer
        .people((people) => {
          const changes = visible.of(all, people);
          if (changes?.length !== 0 && this.#streams.has(raw)) this.#write(eventText('userData', { changes }), [raw]);
        })
        // The page reconnects, and then fetches everything.
        .catch(() => raw.destroy());
    }
  }

  #write(text: string, streams: Iterable<Stream> = this.#streams.keys()): void {
    for (const raw of streams) {
      // A page that does not read is cut off; it reconnects when it wakes.
      if (raw.writableLength > HTTP_EVENT_QUEUE_BYTES_MAX) raw.destroy();
      else raw.write(text);
    }
  }

  /** Stops listening to the peer when nobody follows any more. */
  #rest(): void {
    this.#stop?.();
    this.#stop = undefined;
    clearInterval(this.#heartbeat);
    this.#heartbeat = undefined;
    for (const timer of this.#pending.values()) clearTimeout(timer);
    this.#pending.clear();
    this.#due.clear();
    this.#changes = new Changes();
  }
}
