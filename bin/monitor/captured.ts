// Extracts the UDP datagrams from a capture file. Fragments and IPv6 are skipped, because peers send neither.
import { codeOf, messageOf, PeerError } from '../../lib/errors.ts';
import { type Packet, packetsOf } from './capture.ts';
import { FileBytes } from './file-bytes.ts';
import type { Datagram } from './datagram-decoder.ts';
import { RAW, UDP } from './recording.ts';

/** For each link type: the length of the header before the IP packet, and the offset of its protocol field. */
const LINKS: ReadonlyMap<number, { readonly bytes: number; readonly protocolAt?: number }> = new Map([
  [0, { bytes: 4 }], // loopback of macOS
  [1, { bytes: 14, protocolAt: 12 }], // Ethernet, and what Wi-Fi is shown as
  [RAW, { bytes: 0 }],
  [113, { bytes: 16, protocolAt: 14 }], // all interfaces of Linux at once
  [276, { bytes: 20, protocolAt: 0 }], // the same, in newer versions
]);
const IPV4 = 0x0800;
const VLAN = 0x8100;
const VLAN_BYTES = 4;
/** The bits of the IPv4 header that mark a fragment: the "more fragments" flag and the fragment offset. */
const FRAGMENT = 0x3fff;

/** @throws PeerError BAD_FILE with one line that says why the file cannot be shown */
export function* readCapture(path: string): Generator<Datagram> {
  let file: FileBytes | undefined;
  const strange = new Set<number>();
  let count = 0;
  try {
    file = new FileBytes(path);
    for (const packet of packetsOf(file)) {
      if (!LINKS.has(packet.link)) strange.add(packet.link);
      const datagram = datagramOf(packet);
      if (!datagram) continue;
      count += 1;
      yield datagram;
    }
    if (count > 0 || strange.size === 0) return;
    throw new PeerError(
      'BAD_FILE',
      `unsupported link type ${[...strange].join(', ')}; capture on Ethernet or Wi-Fi instead`,
    );
  } catch (cause) {
    if (codeOf(cause) === undefined) throw cause;
    throw new PeerError('BAD_FILE', `cannot replay ${path}: ${messageOf(cause)}`, { cause });
  } finally {
    file?.close();
  }
}

function datagramOf({ at, link, bytes }: Packet): Datagram | undefined {
  const layout = LINKS.get(link);
  if (!layout) return undefined;
  let start = layout.bytes;
  if (layout.protocolAt !== undefined && bytes.byteLength > start + VLAN_BYTES) {
    let protocol = bytes.readUInt16BE(layout.protocolAt);
    if (protocol === VLAN) {
      protocol = bytes.readUInt16BE(start + 2);
      start += VLAN_BYTES;
    }
    if (protocol !== IPV4) return undefined;
  }
  return udpOf(bytes.subarray(start), at);
}

function udpOf(packet: Buffer, at: number): Datagram | undefined {
  if (packet.byteLength < 20 || packet.readUInt8(0) >> 4 !== 4) return undefined;
  const segment = packet.subarray((packet.readUInt8(0) & 0x0f) * 4);
  if (packet.readUInt8(9) !== UDP || (packet.readUInt16BE(6) & FRAGMENT) !== 0 || segment.byteLength < 8)
    return undefined;
  return {
    at,
    from: packet.subarray(12, 16).join('.'),
    fromPort: segment.readUInt16BE(0),
    to: packet.subarray(16, 20).join('.'),
    toPort: segment.readUInt16BE(2),
    // A short frame is padded, so the length in the header decides.
    bytes: segment.subarray(8, segment.readUInt16BE(4)),
  };
}
