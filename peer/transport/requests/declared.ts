// Requests between peers, declared once like HTTP routes. Both sides follow from the declaration, so they can't
// disagree about the fields, and no handler can forget to check its caller.
import { PeerError } from '../../../lib/errors.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { PIECE_BYTES_MAX } from '../../../lib/limits.ts';
import type { Release } from '../../../lib/protocol/features.ts';
import type { Millis } from '../../../lib/time.ts';
import type { ChunkLink, SyncLink } from '../paths.ts';
import type { Handler } from '../stream/connection.ts';
import { type Codec, RESPONSE_BYTES_MAX } from './codecs.ts';

export interface PeerRequest {
  /** `connected` is any computer with the network's key. In an open network, that includes other houses on the LAN. */
  readonly audience: 'house' | 'connected';
  /** Earlier releases refuse the request with UNSUPPORTED. */
  readonly since: Release;
  readonly timeoutMs: Millis;
  /** Whether it uses the connection for audio, so that it can't hold up syncing. Its response must fit one frame. */
  readonly isBulk?: boolean;
  readonly params: Codec<unknown>;
  readonly response: Codec<unknown, Uint8Array>;
}

export type RequestTable = Readonly<Record<string, PeerRequest>>;

/** The functions for a table's requests. The client and the server have the same shape. */
export type Calls<Table extends RequestTable> = {
  readonly [Name in keyof Table]: (
    params: ReturnType<Table[Name]['params']['decode']>,
  ) => Promise<ReturnType<Table[Name]['response']['decode']>>;
};

/** The connections to one computer. */
export interface Links {
  sync<T>(work: (link: SyncLink) => Promise<T>): Promise<T>;
  bulk<T>(work: (link: ChunkLink) => Promise<T>): Promise<T>;
}

async function* split(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += PIECE_BYTES_MAX) yield bytes.subarray(at, at + PIECE_BYTES_MAX);
}

async function collect(frames: AsyncIterable<Uint8Array>): Promise<Uint8Array> {
  const parts: Buffer[] = [];
  for await (const frame of frames) {
    parts.push(Buffer.from(frame));
    if (parts.length * PIECE_BYTES_MAX > RESPONSE_BYTES_MAX) throw new PeerError('BAD_MESSAGE', 'response too long');
  }
  return Buffer.concat(parts);
}

export function clientOf<Table extends RequestTable>(table: Table, links: Links): Calls<Table> {
  const calls: Record<string, (value: unknown) => Promise<unknown>> = {};
  for (const [name, { params, response, isBulk, timeoutMs }] of Object.entries(table)) {
    calls[name] = async (value) => {
      const wire = params.encode(value);
      const bytes = isBulk
        ? await links.bulk((link) => link.requestBytes(name, wire, { timeoutMs }))
        : await links.sync((link) => collect(link.requestStream(name, wire, { timeoutMs })));
      return response.decode(bytes);
    };
  }
  return calls as Calls<Table>;
}

/** @param isApart whether a computer may belong to another house */
export function serverOf<Table extends RequestTable>(
  table: Table,
  isApart: (peer: PeerId) => Promise<boolean>,
  calls: Calls<Table>,
): ReadonlyMap<string, Handler> {
  const handlers = new Map<string, Handler>();
  for (const [name, { audience, params, response, isBulk }] of Object.entries(table)) {
    const call = calls[name] as (value: unknown) => Promise<unknown>;
    handlers.set(name, async (wire, { peer }) => {
      if (audience === 'house' && (await isApart(peer)))
        throw new PeerError('FORBIDDEN', 'that computer is not in this house');
      const bytes = response.encode(await call(params.decode(wire)));
      return isBulk ? { kind: 'bytes', bytes } : { kind: 'stream', frames: split(bytes) };
    });
  }
  return handlers;
}
