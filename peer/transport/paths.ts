// How a peer is asked: for music over the bulk connection, for everything else over the control connection. TCP takes many
// seconds to report a dead line, so silence is noticed here.
import { setTimeout as sleep } from 'node:timers/promises';
import { codeOf, PeerError } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { Connection } from './stream/connection.ts';

/** What synchronising needs of a connection to another peer. */
export type SyncLink = Pick<Connection, 'request' | 'requestStream' | 'notify'>;

/** A connection to one provider. */
export interface ChunkLink {
  readonly peer: PeerId;
  /** Whether the connection leaves this LAN. */
  readonly distant?: boolean;
  /** Whether the provider's heartbeat is overdue, so that it may have been unplugged. */
  readonly isOverdue?: () => boolean;
  requestBytes(method: string, params: unknown, options?: { readonly signal?: AbortSignal; readonly timeoutMs?: number }): Promise<Uint8Array>;
}

/** An answer is waited for until the connection has brought nothing for so long, not even the answer to a ping. */
const SILENT_MS: Millis = 2_000;
/** Looks within that time. One alone could come before what has arrived is read. */
const LOOKS = 4;
/** A connection that is being made is looked for this often. */
const AGAIN_MS: Millis = 20;
/** How long to wait for a replacement connection to a peer that seems to be offline. A peer that is still heard gets
 *  SILENT_MS: after an outage its multicasts arrive at once, but connecting can take a second longer, until ARP retries. */
const ANEW_MS: Millis = 500;
/** After an outage, each of two peers dials up to five times at once and abandons the spare connections. The other may
 *  find out that those and the earlier ones are closed only by using them, one after another. */
const ATTEMPTS_MAX = 16;

/** The connection has ended, and says nothing of what was asked. */
const ENDED: ReadonlySet<string | undefined> = new Set(['CLOSED', 'CONNECTION_LOST']);

export interface PathsOptions {
  /** The connection for music, if there is one. Asking for it has one made. */
  readonly bulkTo: (peer: PeerId) => Connection | undefined;
  readonly controlTo: (peer: PeerId) => Connection | undefined;
  readonly isOnline: (peer: PeerId) => boolean;
}

export class Paths {
  readonly #options: PathsOptions;

  constructor(options: PathsOptions) {
    this.#options = options;
  }

  /** For music; undefined while the peer is not connected. */
  chunkLink(peer: PeerId): ChunkLink | undefined {
    const connection = this.#options.bulkTo(peer);
    return (
      connection && {
        peer,
        distant: connection.distant,
        requestBytes: (method, params, options) =>
          unlessSilent(connection, connection.requestBytes(method, params, options)),
      }
    );
  }

  /** Carries out `work` with the peer, and again on another connection if one ends meanwhile, so the work must be safe to
   *  repeat. Ends early when the peer falls silent, because another may know the same.
   *  @throws PeerError CONNECTION_LOST, TIMED_OUT, or what the work failed with */
  async sync<T>(peer: PeerId, work: (link: SyncLink) => Promise<T>): Promise<T> {
    let connection = await this.#connected(peer);
    for (let attempt = 1; ; attempt++) {
      try {
        return await unlessSilent(connection, work(connection));
      } catch (error) {
        if (!ENDED.has(codeOf(error)) || attempt === ATTEMPTS_MAX) throw error;
        connection = await this.#connected(peer, connection);
      }
    }
  }

  /** Waits for a connection that is being made. @param ended one that does not count */
  async #connected(peer: PeerId, ended?: Connection): Promise<Connection> {
    const limitMs = (): Millis => (ended && !this.#options.isOnline(peer) ? ANEW_MS : SILENT_MS);
    for (let waitedMs = 0; waitedMs < limitMs(); waitedMs += AGAIN_MS) {
      const connection = this.#options.controlTo(peer);
      if (connection && connection !== ended) return connection;
      await sleep(AGAIN_MS);
    }
    throw new PeerError('CONNECTION_LOST', 'there is no connection to that computer');
  }
}

/** A bulk connection that falls silent is closed, so that a fresh one takes its place. Membership decides about the others. */
function unlessSilent<T>(connection: Connection, answer: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    let { bytesIn } = connection;
    let silentLooks = 0;
    const watch = setInterval(() => {
      silentLooks = connection.bytesIn === bytesIn ? silentLooks + 1 : 0;
      bytesIn = connection.bytesIn;
      if (silentLooks === 1) connection.probe();
      if (silentLooks < LOOKS) return;
      clearInterval(watch);
      const error = new PeerError('TIMED_OUT', 'the other computer is not responding');
      if (connection.purpose === 'bulk') connection.close(error);
      reject(error);
    }, SILENT_MS / LOOKS);
    answer.then(resolve, reject).finally(() => clearInterval(watch));
  });
}
