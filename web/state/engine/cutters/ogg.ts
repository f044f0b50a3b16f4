// Ogg with Vorbis or Opus: pages that tell the sample with which they end (RFC 3533, RFC 7845). Every slice begins
// with the pages of the header. Decoders are not exact at first, so some sound before a slice is decoded too.
import {
  type Cutter,
  NotCut,
  type Point,
  pointBefore,
  SEARCH_BYTES,
  textAt,
  viewOf,
  type Bytes,
  joined,
} from './cutter.ts';

const PAGE_HEADER_BYTES = 27;
/** A page holds up to 255 pieces of 255 bytes. */
const PAGE_BYTES_MAX = PAGE_HEADER_BYTES + 255 + 255 * 255;
/** Longest header, which may hold a picture. Every slice repeats it, so larger ones are left to the audio element. */
const HEADER_BYTES_MAX = 4 * 1024 * 1024;
/** Decoded before a slice and thrown away. Opus needed 114 ms in tests. */
const LEAD_SECONDS = 0.2;

interface Page {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly serial: number;
  /** Samples up to the end of the last packet that ends here; undefined if none does. */
  readonly end: number | undefined;
  readonly packetsEnded: number;
}

async function pageAt(bytes: Bytes, at: number): Promise<Page | undefined> {
  const window = await bytes.read(at, at + PAGE_HEADER_BYTES + 255);
  if (window.length < PAGE_HEADER_BYTES || textAt(window, 0) !== 'OggS' || window[4] !== 0) return undefined;

  const view = viewOf(window);
  const sizes = window.subarray(PAGE_HEADER_BYTES, PAGE_HEADER_BYTES + view.getUint8(26));
  const length = PAGE_HEADER_BYTES + sizes.length + sizes.reduce((sum, size) => sum + size, 0);
  const page = await bytes.read(at, at + length);
  if (page.length < length) return undefined;

  const high = view.getInt32(10, true);
  return {
    bytes: page,
    serial: view.getUint32(14, true),
    end: high < 0 ? undefined : high * 2 ** 32 + view.getUint32(6, true),
    packetsEnded: sizes.filter((size) => size < 255).length,
  };
}

/** The next page from `from` on. */
async function findPage(bytes: Bytes, from: number): Promise<number | undefined> {
  const window = await bytes.read(from, from + PAGE_BYTES_MAX + SEARCH_BYTES);
  for (let at = window.indexOf(0x4f); at >= 0; at = window.indexOf(0x4f, at + 1)) {
    if (textAt(window, at, 5) === 'OggS\0') return from + at;
  }
  return undefined;
}

interface Header {
  /** The serial number of the audio stream. Pages of other streams are ignored. */
  readonly serial: number | undefined;
  readonly samplesPerSecond: number;
  /** The samples that Opus drops at the start. */
  readonly skipped: number;
  readonly pages: readonly Uint8Array[];
  /** The offset of the first page with audio. */
  readonly offset: number;
}

async function readHeader(bytes: Bytes): Promise<Header> {
  const first = await pageAt(bytes, 0);
  const packet = first?.bytes.subarray(PAGE_HEADER_BYTES + (first.bytes[26] as number));
  const isOpus = packet !== undefined && textAt(packet, 0, 8) === 'OpusHead';
  const isVorbis = packet !== undefined && textAt(packet, 0, 7) === '\x01vorbis';
  if (packet === undefined || packet.length < 19 || !(isOpus || isVorbis)) throw new NotCut('neither Vorbis nor Opus');

  const view = viewOf(packet);
  const samplesPerSecond = isOpus ? 48_000 : view.getUint32(12, true);
  const skipped = isOpus ? view.getUint16(10, true) : 0;

  const pages: Uint8Array[] = [];
  let offset = 0;
  // Opus has two header packets, and Vorbis has three.
  for (let left = isOpus ? 2 : 3; left > 0;) {
    const page = await pageAt(bytes, offset);
    if (page === undefined || page.serial !== first?.serial || offset > HEADER_BYTES_MAX)
      throw new NotCut('the header cannot be used');
    pages.push(page.bytes);
    offset += page.bytes.length;
    left -= page.packetsEnded;
  }

  return { serial: first?.serial, samplesPerSecond, skipped, pages, offset };
}

/** Finds the end of the next page of this stream that states its last sample, from the byte `from` on. */
async function pageEnd(bytes: Bytes, from: number, serial: Header['serial']): Promise<Point | undefined> {
  for (let at = await findPage(bytes, from); at !== undefined;) {
    const page = await pageAt(bytes, at);
    if (page === undefined) at = await findPage(bytes, at + 1);
    else if (page.end === undefined || page.serial !== serial) at += page.bytes.length;
    else return { offset: at + page.bytes.length, sample: page.end };
  }
  return undefined;
}

export const cutOgg: Cutter = async (bytes, seconds) => {
  const { serial, samplesPerSecond, skipped, pages: header, offset } = await readHeader(bytes);

  return {
    samplesPerSecond,
    async *slices(bytes, from, length) {
      const begin = { offset, sample: 0 };
      const last = { offset: bytes.size, sample: seconds * samplesPerSecond + skipped };
      const wanted = from * samplesPerSecond + skipped - LEAD_SECONDS * samplesPerSecond;
      let { offset: at, sample } = await pointBefore(wanted, {
        first: begin,
        last,
        near: samplesPerSecond,
        after: (guess) => pageEnd(bytes, guess, serial),
      });

      /** Pages before the slice, with the sample at which each ends. */
      let lead: { readonly bytes: Uint8Array; readonly end: number }[] = [];
      let isLead = at > offset;
      for (let isOver = false; !isOver;) {
        const start = sample;
        const pages: typeof lead = [];
        const seconds = isLead ? LEAD_SECONDS : length();
        while (sample - start < seconds * samplesPerSecond) {
          const page = await pageAt(bytes, at);
          const next = page === undefined ? await findPage(bytes, at + 1) : at + page.bytes.length;
          if (page !== undefined && page.serial === serial) {
            sample = Math.max(sample, page.end ?? 0);
            pages.push({ bytes: page.bytes, end: sample });
          }
          isOver = next === undefined || next >= bytes.size;
          if (next === undefined || isOver) break;
          at = next;
        }

        const place = Math.max(0, start - skipped);
        if (!isLead && sample > start) {
          const file = joined([...header, ...[...lead, ...pages].map((page) => page.bytes)]);
          yield { file, at: place, samples: sample - skipped - place, after: 0 };
        }

        isLead = false;
        const before = [...lead, ...pages];
        const firstLead = before.findLastIndex(({ end }) => end <= sample - LEAD_SECONDS * samplesPerSecond);
        lead = before.slice(Math.max(0, firstLead));
      }
    },
  };
};
