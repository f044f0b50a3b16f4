// Decodes datagrams. Those from live sockets and those from a recording are treated alike from here on.
import { groupAddress } from '../../discovery/group.ts';
import { MDNS_ADDRESS, MDNS_PORT } from '../../discovery/mdns-socket.ts';
import { messageOf } from '../../lib/errors.ts';
import type { BootId, PeerId } from '../../lib/ids.ts';
import type { Keyring } from '../../lib/crypto/keyring.ts';
import { decodeMessage, type Message } from '../../lib/protocol/messages.ts';
import { type DropReason, type Elsewhere, Opener } from '../../lib/crypto/seal.ts';
import type { WallClock } from '../../lib/time.ts';
import { decodeNames, type NamesPacket } from './names-text.ts';

export interface Datagram {
  readonly at: WallClock;
  readonly from: string;
  readonly fromPort: number;
  readonly to: string;
  readonly toPort: number;
  readonly bytes: Uint8Array;
}

/** A place is the channel that a datagram was sent on: one of the peers' multicast groups, or mDNS (`names`). */
export const LIVE_PLACES = ['members', 'catalog', 'names'] as const;
/**
 * `checks` and `unicast` only occur in captures made by other programs. The monitor receives no unicast, and doesn't
 * join `checks`, because `doctor` measures how network switches treat that group.
 */
export const PLACES = [...LIVE_PLACES, 'checks', 'unicast'] as const;
export type Place = (typeof PLACES)[number];

/** Sender of a sealed datagram. */
export interface Sender {
  readonly peer: PeerId;
  readonly bootId: BootId;
  readonly counter: number;
}

export type DatagramContent =
  | { readonly kind: 'message'; readonly sender: Sender; readonly message: Message }
  | { readonly kind: 'names'; readonly packet: NamesPacket }
  /** A message of another version. */
  | { readonly kind: 'unknown'; readonly sender: Sender }
  | { readonly kind: 'malformed'; readonly sender?: Sender; readonly why: string }
  | {
      readonly kind: 'dropped';
      readonly reason: DropReason;
      readonly version?: number;
      readonly elsewhere?: Elsewhere;
    };

export interface DecodedDatagram {
  readonly at: WallClock;
  readonly place: Place;
  readonly from: string;
  readonly size: number;
  readonly content: DatagramContent;
}

export interface DatagramDecoderOptions {
  readonly keys: Keyring;
  /** The base address of the multicast groups, and their port. */
  readonly group: { readonly host: string; readonly port: number };
}

/** Decrypts and decodes datagrams. Never throws on any input, and remembers a bounded number of senders. */
export class DatagramDecoder {
  readonly #opener: Opener;
  readonly #places: ReadonlyMap<string, Place>;

  constructor({ keys, group: { host, port } }: DatagramDecoderOptions) {
    this.#opener = new Opener({ keys });
    this.#places = new Map<string, Place>([
      [`${groupAddress(host, 'members')}:${port}`, 'members'],
      [`${groupAddress(host, 'catalog')}:${port}`, 'catalog'],
      [`${groupAddress(host, 'checks')}:${port}`, 'checks'],
      [`${MDNS_ADDRESS}:${MDNS_PORT}`, 'names'],
    ]);
  }

  /** @returns undefined for the traffic of other programs, which is common in captures */
  read({ at, from, fromPort, to, toPort, bytes }: Datagram): DecodedDatagram | undefined {
    const place =
      this.#places.get(`${to}:${toPort}`) ?? (fromPort === MDNS_PORT || toPort === MDNS_PORT ? 'names' : 'unicast');
    const content = place === 'names' ? readNames(bytes) : this.#open(bytes);
    if (place === 'unicast' && isOtherProgram(content)) return undefined;
    return { at, place, from, size: bytes.byteLength, content };
  }

  #open(bytes: Uint8Array): DatagramContent {
    const opened = this.#opener.open(bytes);
    if (opened.kind === 'dropped') {
      const { reason } = opened;
      if (reason === 'version') return { kind: 'dropped', reason, version: opened.version };
      return {
        kind: 'dropped',
        reason,
        ...(reason === 'foreign' && opened.elsewhere && { elsewhere: opened.elsewhere }),
      };
    }
    const { sender: peer, bootId, counter, payload } = opened;
    const sender = { peer, bootId, counter };
    try {
      const message = decodeMessage(payload);
      return message ? { kind: 'message', sender, message } : { kind: 'unknown', sender };
    } catch (error) {
      return { kind: 'malformed', sender, why: messageOf(error) };
    }
  }
}

/** Whether the datagram doesn't even start like one from a peer. */
const isOtherProgram = (content: DatagramContent): boolean =>
  content.kind === 'dropped' && ['foreign', 'cut', 'oversized'].includes(content.reason) && !content.elsewhere;

function readNames(bytes: Uint8Array): DatagramContent {
  try {
    return { kind: 'names', packet: decodeNames(bytes) };
  } catch (error) {
    return { kind: 'malformed', why: messageOf(error) };
  }
}

/** The name by which `--kind` selects a datagram. */
export const kindOfDatagram = ({ content }: DecodedDatagram): string =>
  content.kind === 'message' ? content.message.kind : content.kind === 'names' ? content.packet.kind : content.kind;
