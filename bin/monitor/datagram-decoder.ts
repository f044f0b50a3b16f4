// Reads what a datagram says. Some come from sockets and some out of a recording; from here on both are the same.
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

export const LIVE_PLACES = ['members', 'catalog', 'names'] as const;
/** The last two come out of recordings of other programs only. The monitor joins neither the group of `doctor`, which
 *  measures what switches do with it, nor takes anybody's unicast. */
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
  readonly said: DatagramContent;
}

export interface DatagramDecoderOptions {
  readonly keys: Keyring;
  /** Base address of the groups, and their port. */
  readonly group: { readonly host: string; readonly port: number };
}

/** Opens and decodes datagrams. Never throws, whatever the bytes, and remembers a bounded number of senders. */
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

  /** @returns undefined for traffic of other programs, which recordings are full of */
  read({ at, from, fromPort, to, toPort, bytes }: Datagram): DecodedDatagram | undefined {
    const place =
      this.#places.get(`${to}:${toPort}`) ?? (fromPort === MDNS_PORT || toPort === MDNS_PORT ? 'names' : 'unicast');
    const said = place === 'names' ? readNames(bytes) : this.#open(bytes);
    if (place === 'unicast' && isOfOthers(said)) return undefined;
    return { at, place, from, size: bytes.byteLength, said };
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

/** Not even the first bytes are those of a peer. */
const isOfOthers = (said: DatagramContent): boolean =>
  said.kind === 'dropped' && ['foreign', 'cut', 'oversized'].includes(said.reason) && !said.elsewhere;

function readNames(bytes: Uint8Array): DatagramContent {
  try {
    return { kind: 'names', packet: decodeNames(bytes) };
  } catch (error) {
    return { kind: 'malformed', why: messageOf(error) };
  }
}

/** Word that `--kind` knows a datagram by. */
export const kindOfDatagram = ({ said }: DecodedDatagram): string =>
  said.kind === 'message' ? said.message.kind : said.kind === 'names' ? said.packet.kind : said.kind;
