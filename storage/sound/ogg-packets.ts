// Packets of an Ogg stream, from any part of it.
import { parseOggPage } from '../scanner/formats/layout-ogg.ts';

const CONTINUED = 0x01;

/** Finds all packets that are whole. @param bytes may begin and end in the middle of a page */
export function packetsIn(bytes: Buffer): Buffer[] {
  const packets: Buffer[] = [];
  /** The segments of the current packet so far. Undefined if that packet began before `bytes`. */
  let parts: Buffer[] | undefined;
  for (let at = bytes.indexOf('OggS'); at >= 0; at = bytes.indexOf('OggS', at)) {
    const page = parseOggPage(bytes.subarray(at));
    if (page === undefined) break;
    if ((page.flags & CONTINUED) === 0) parts = [];
    // The header ends with the lengths of the page's segments, and byte 26 holds their number.
    const table = bytes.subarray(at + page.headerBytes - (bytes[at + 26] as number), at + page.headerBytes);
    at += page.headerBytes;
    for (const length of table) {
      parts?.push(bytes.subarray(at, at + length));
      at += length;
      // A segment of the maximum length means that the packet continues.
      if (length === 255) continue;
      if (parts !== undefined && at <= bytes.byteLength) packets.push(Buffer.concat(parts));
      parts = [];
    }
  }
  return packets;
}
