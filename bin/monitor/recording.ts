// Writes received datagrams to a file for Wireshark: pcapng (draft-ietf-opsawg-pcapng) with raw IPv4 packets. Sockets
// don't deliver the IP and UDP headers, so those are reconstructed here. Encrypted payloads stay encrypted.
import { createWriteStream, type WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import { MDNS_ADDRESS } from '../../discovery/mdns-socket.ts';
import { messageOf, PeerError } from '../../lib/errors.ts';
import type { Datagram } from './datagram-decoder.ts';

// pcapng's block types for a section header, an interface and a packet, and its byte-order mark.
export const SECTION = 0x0a0d0d0a;
export const BYTE_ORDER = 0x1a2b3c4d;
export const INTERFACE = 1;
export const PACKET = 6;
/** LINKTYPE_RAW: a packet begins with its IP header. */
export const RAW = 101;

const IPV4_BYTES = 20;
const UDP_BYTES = 8;
export const UDP = 17;
/** The peers' multicast is sent with a TTL of 1, so that it crosses no router. */
const TTL = 1;
/** mDNS is sent with a TTL of 255, which shows the receiver that it crossed no router (RFC 6762, section 11). */
const MDNS_TTL = 255;

/** A block: type, length, body padded to 32 bits, length again. All numbers are little-endian. */
function block(type: number, body: Uint8Array): Buffer {
  const length = 12 + Math.ceil(body.byteLength / 4) * 4;
  const bytes = Buffer.alloc(length);
  bytes.writeUInt32LE(type, 0);
  bytes.writeUInt32LE(length, 4);
  bytes.set(body, 8);
  bytes.writeUInt32LE(length, length - 4);
  return bytes;
}

/** First bytes of a recording: a section of unknown length, and one interface without a limit of packet size. */
export function recordingHead(): Buffer {
  const section = Buffer.alloc(16, 0xff);
  section.writeUInt32LE(BYTE_ORDER, 0);
  section.writeUInt16LE(1, 4);
  section.writeUInt16LE(0, 6);

  const device = Buffer.alloc(8);
  device.writeUInt16LE(RAW, 0);

  return Buffer.concat([block(SECTION, section), block(INTERFACE, device)]);
}

/** Bytes of a packet's block before the packet, and after it. */
const HEAD_BYTES = 28;
const TAIL_BYTES = 4;

/** Block of a datagram, with its time in microseconds. */
export function recorded(datagram: Datagram): Buffer {
  const packetBytes = IPV4_BYTES + UDP_BYTES + datagram.bytes.byteLength;
  const length = HEAD_BYTES + Math.ceil(packetBytes / 4) * 4 + TAIL_BYTES;
  const bytes = Buffer.alloc(length);
  const time = Math.round(datagram.at * 1_000);

  bytes.writeUInt32LE(PACKET, 0);
  bytes.writeUInt32LE(length, 4);
  bytes.writeUInt32LE(Math.floor(time / 2 ** 32), 12);
  bytes.writeUInt32LE(time % 2 ** 32, 16);
  bytes.writeUInt32LE(packetBytes, 20);
  bytes.writeUInt32LE(packetBytes, 24);

  writePacket(bytes.subarray(HEAD_BYTES, HEAD_BYTES + packetBytes), datagram);
  bytes.writeUInt32LE(length, length - TAIL_BYTES);
  return bytes;
}

function writePacket(packet: Buffer, { from, fromPort, to, toPort, bytes }: Datagram): void {
  const udpBytes = UDP_BYTES + bytes.byteLength;

  packet.writeUInt8(0x45, 0); // version 4, header of five words
  packet.writeUInt16BE(packet.byteLength, 2);
  packet.writeUInt8(to === MDNS_ADDRESS ? MDNS_TTL : TTL, 8);
  packet.writeUInt8(UDP, 9);
  packet.set([...from.split('.'), ...to.split('.')].map(Number), 12);
  packet.writeUInt16BE(checksum(packet.subarray(0, IPV4_BYTES)), 10);

  packet.writeUInt16BE(fromPort, IPV4_BYTES);
  packet.writeUInt16BE(toPort, IPV4_BYTES + 2);
  packet.writeUInt16BE(udpBytes, IPV4_BYTES + 4);
  packet.set(bytes, IPV4_BYTES + UDP_BYTES);
  // UDP's checksum also covers both addresses, the protocol and the length. 0 means "no checksum", hence 0xffff.
  packet.writeUInt16BE(checksum(packet.subarray(12), UDP + udpBytes) || 0xffff, IPV4_BYTES + 6);
}

/** Checksum of the internet protocols (RFC 1071). */
function checksum(bytes: Buffer, start = 0): number {
  let sum = start;
  for (let i = 0; i < bytes.length; i++) sum += (bytes[i] as number) << (i % 2 === 0 ? 8 : 0);
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
  return ~sum & 0xffff;
}

/** Time that datagrams wait to be written together. */
const WRITE_EVERY_MS = 100;
/** Datagrams are dropped while more bytes than this are waiting for a slow disk. */
const WAITING_BYTES_MAX = 16 * 1024 * 1024;

export class Recording {
  count = 0;
  /** Datagrams left out because the disk was too slow. */
  missed = 0;
  /** Rejects when the file cannot be written. */
  readonly failed: Promise<never>;
  readonly #path: string;
  readonly #file: WriteStream;
  readonly #timer = setInterval(() => this.#write(), WRITE_EVERY_MS).unref();
  #waiting: Buffer[] = [];

  constructor(path: string) {
    this.#path = path;
    this.#file = createWriteStream(path);
    this.failed = new Promise((_, reject) => this.#file.once('error', (error) => reject(this.#refusal(error))));
    this.failed.catch(() => undefined); // avoids an unhandled rejection; callers that await it still get the error
    this.#file.write(recordingHead());
  }

  add(datagram: Datagram): void {
    if (this.#file.writableLength > WAITING_BYTES_MAX) {
      this.missed += 1;
      return;
    }
    this.#waiting.push(recorded(datagram));
    this.count += 1;
  }

  #write(): void {
    if (this.#waiting.length > 0) this.#file.write(Buffer.concat(this.#waiting));
    this.#waiting = [];
  }

  /** @throws PeerError BAD_FILE */
  async close(): Promise<void> {
    clearInterval(this.#timer);
    this.#write();
    this.#file.end();
    await finished(this.#file).catch((error: unknown) => {
      throw this.#refusal(error);
    });
  }

  #refusal(cause: unknown): PeerError {
    return new PeerError('BAD_FILE', `cannot write ${this.#path}: ${messageOf(cause)}`, { cause });
  }
}
