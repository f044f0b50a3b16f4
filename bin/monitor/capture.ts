// Reads the packets in a capture from Wireshark, dumpcap or tcpdump: pcapng or the older pcap, in either byte order.
import { PeerError } from '../../lib/errors.ts';
import type { WallClock } from '../../lib/time.ts';
import type { FileBytes } from './file-bytes.ts';
import { BYTE_ORDER, INTERFACE, PACKET, SECTION } from './recording.ts';

export interface Packet {
  readonly at: WallClock;
  /** The link type, such as 1 for Ethernet, which determines where the IP header begins. */
  readonly link: number;
  readonly bytes: Buffer;
}

/** The longest block or packet, as in Wireshark. The limit keeps a damaged length from using up memory. */
const BLOCK_BYTES_MAX = 16 * 1024 * 1024;
/** A limit on the network interfaces ("devices") in one pcapng section. A computer has a few dozen. */
const DEVICES_MAX = 1_000;
/** The size of an empty block, which has its type and two copies of its length. */
const BLOCK_BYTES_LEAST = 12;
/** Latest time that a Date can show in every zone. */
const TIME_MAX: WallClock = 8.64e15 - 86_400_000;

const timeOf = (ms: number): WallClock => Math.min(ms, TIME_MAX);

type Read = (bytes: Buffer, at: number) => number;
interface Numbers {
  readonly u16: Read;
  readonly u32: Read;
}
const LITTLE: Numbers = { u16: (bytes, at) => bytes.readUInt16LE(at), u32: (bytes, at) => bytes.readUInt32LE(at) };
const BIG: Numbers = { u16: (bytes, at) => bytes.readUInt16BE(at), u32: (bytes, at) => bytes.readUInt32BE(at) };

/** A recording whose writer was killed ends within a packet. All packets before it are read.
 *  @throws PeerError BAD_FILE for anything else that is damaged, or no capture at all */
export function* packetsOf(file: FileBytes): Generator<Packet> {
  const magic = file.take(4);
  if (magic?.readUInt32LE(0) === SECTION) return yield* pcapng(file);
  for (const numbers of [LITTLE, BIG]) {
    const ticks = magic && PCAP_TICKS.get(numbers.u32(magic, 0));
    if (ticks) return yield* pcap(file, numbers, ticks);
  }
  throw new PeerError('BAD_FILE', 'not a capture file; use one from monitor --record, Wireshark or tcpdump');
}

/** Maps pcap's magic numbers to timestamp ticks per millisecond: files count in microseconds or nanoseconds. */
const PCAP_TICKS: ReadonlyMap<number, number> = new Map([
  [0xa1b2c3d4, 1e3],
  [0xa1b23c4d, 1e6],
]);

function* pcap(file: FileBytes, { u32 }: Numbers, ticks: number): Generator<Packet> {
  const head = file.take(20);
  if (!head) return;
  const link = u32(head, 16) & 0xffff;
  for (let record = file.take(16); record; record = file.take(16)) {
    const bytes = file.take(checkedLength(u32(record, 8), file));
    if (!bytes) return;
    yield { at: timeOf(u32(record, 0) * 1e3 + u32(record, 4) / ticks), link, bytes };
  }
}

interface Device {
  readonly link: number;
  /** Ticks of its clock in a millisecond. */
  readonly ticks: number;
}

function* pcapng(file: FileBytes): Generator<Packet> {
  let numbers = LITTLE;
  let devices: Device[] = [];
  // The type of the first block was read as the file's magic number.
  for (let type: Buffer | undefined = Buffer.from('0a0d0d0a', 'hex'); type; type = file.take(4)) {
    const isSection = type.readUInt32LE(0) === SECTION;
    const head = file.take(isSection ? 8 : 4);
    if (!head) return;
    if (isSection) {
      numbers = orderOf(head, file);
      devices = [];
    }

    const length = checkedLength(numbers.u32(head, 0), file);
    if (length < BLOCK_BYTES_LEAST || devices.length > DEVICES_MAX) damaged(file);
    const rest = file.take(length - type.byteLength - head.byteLength);
    if (!rest) return;

    const body = rest.subarray(0, -4); // the length once more
    const kind = numbers.u32(type, 0);
    if (kind === INTERFACE) devices.push(deviceOf(body, numbers, file));
    const packet = kind === PACKET ? packetOf(body, { numbers, devices }) : undefined;
    if (packet) yield packet;
  }
}

function orderOf(head: Buffer, file: FileBytes): Numbers {
  const numbers = [LITTLE, BIG].find(({ u32 }) => u32(head, 4) === BYTE_ORDER);
  return numbers ?? damaged(file);
}

function checkedLength(length: number, file: FileBytes): number {
  return length <= BLOCK_BYTES_MAX ? length : damaged(file);
}

function damaged(file: FileBytes): never {
  throw new PeerError('BAD_FILE', `the file is corrupt at byte ${file.offset.toLocaleString('en')}`);
}

/** The code of the option `if_tsresol`. A tick lasts 10^-value seconds, or 2^-value if the value's top bit is set. */
const RESOLUTION = 9;

/** Parses an interface description block. Its timestamps are in microseconds unless an option says otherwise. */
function deviceOf(body: Buffer, { u16 }: Numbers, file: FileBytes): Device {
  if (body.byteLength < 8) damaged(file);
  let ticks = 1e3;
  for (let at = 8; at + 4 < body.byteLength; at += 4 + Math.ceil(u16(body, at + 2) / 4) * 4) {
    const value = body.readUInt8(at + 4);
    if (u16(body, at) === RESOLUTION) ticks = (value & 0x80 ? 2 ** (value & 0x7f) : 10 ** value) / 1e3;
  }
  return { link: u16(body, 0), ticks };
}

/** Parses an enhanced packet block. Its 20-byte header has the interface, the time in two halves, and two lengths. */
function packetOf(
  body: Buffer,
  { numbers: { u32 }, devices }: { readonly numbers: Numbers; readonly devices: readonly Device[] },
): Packet | undefined {
  const device = body.byteLength >= 20 ? devices[u32(body, 0)] : undefined;
  if (!device) return undefined;
  const ticks = u32(body, 4) * 2 ** 32 + u32(body, 8);
  return { at: timeOf(ticks / device.ticks), link: device.link, bytes: body.subarray(20, 20 + u32(body, 12)) };
}
