// Cuts MP3, whose frames each state their length (ISO/IEC 11172-3). A frame uses bytes of earlier frames, so a few
// frames before each slice are decoded too.
import { type Cutter, NotCut, SEARCH_BYTES, textAt, trimmed, type Bytes, joined } from './cutter.ts';

/** Bitrates by their index in a frame header: for MPEG-1, and for MPEG-2 and 2.5. */
const KBIT = [
  [0, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320],
  [0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160],
] as const;
const RATES = [44_100, 48_000, 32_000];
/** Frames before a slice that are decoded and thrown away. Three were enough in tests. */
const LEAD_FRAMES = 10;
/** Samples that every decoder adds in front. */
const DECODER_DELAY = 529;
/** The padding at the end lies within so many bytes. A slice never ends in them. */
const TAIL_BYTES = 6_000;
/** Longest frame: 320 kbit/s at 32 kHz. */
const FRAME_BYTES_MAX = 1_441;

interface Frame {
  readonly bytes: number;
  readonly samples: number;
  readonly samplesPerSecond: number;
  readonly kbit: number;
  /** Place of the Xing header, if the frame has one. */
  readonly xingAt: number;
}

export function frameAt(bytes: Uint8Array, at: number): Frame | undefined {
  const [b0 = 0, b1 = 0, b2 = 0, b3 = 0] = bytes.subarray(at, at + 4);
  const version = (b1 >> 3) & 3;
  const rate = RATES[(b2 >> 2) & 3];
  // The version code is 3 for MPEG-1, 2 for MPEG-2 and 0 for MPEG-2.5; 1 is reserved.
  const isFirst = version === 3;
  const kbit = KBIT[isFirst ? 0 : 1][b2 >> 4];

  // Layer III has the code 1.
  if (b0 !== 0xff || b1 < 0xe0 || version === 1 || ((b1 >> 1) & 3) !== 1 || rate === undefined || !kbit)
    return undefined;

  const samplesPerSecond = isFirst ? rate : version === 2 ? rate / 2 : rate / 4;
  const samples = isFirst ? 1152 : 576;
  const bytesLong = Math.floor((samples * 125 * kbit) / samplesPerSecond) + ((b2 >> 1) & 1);
  const isMono = b3 >> 6 === 3;
  return {
    bytes: bytesLong,
    samples,
    samplesPerSecond,
    kbit,
    xingAt: 4 + (isFirst ? (isMono ? 17 : 32) : isMono ? 9 : 17),
  };
}

/** Finds the offset of a frame. Other data can look like a header, so it takes three frames in a row, or fewer that
 *  reach the end of the file. */
async function findFrame(bytes: Bytes, from: number): Promise<number | undefined> {
  const window = await bytes.read(from, from + SEARCH_BYTES);
  const isEnd = from + window.length >= bytes.size;
  for (let at = window.indexOf(0xff); at >= 0; at = window.indexOf(0xff, at + 1)) {
    const first = frameAt(window, at);
    let next = at;
    let frames = 0;
    for (let frame = first; frame && frame.samplesPerSecond === first?.samplesPerSecond && frames < 3; frames += 1) {
      next += frame.bytes;
      frame = frameAt(window, next);
    }
    if (frames === 3 || (frames > 0 && isEnd && next === window.length)) return from + at;
  }
  return undefined;
}

/** Length of the tags in front of the music. */
async function tagBytes(bytes: Bytes): Promise<number> {
  const head = await bytes.read(0, 10);
  if (textAt(head, 0, 3) !== 'ID3') return 0;
  return 10 + head.subarray(6, 10).reduce((size, byte) => size * 128 + (byte & 127), 0);
}

interface Tag {
  readonly isVariable: boolean;
  /** The seek table: for each percent of the duration, the position in the file, in 256ths of its length. */
  readonly places: Uint8Array | undefined;
  /** Samples that the encoder added in front and behind, if it says so. */
  readonly added: readonly [front: number, behind: number] | undefined;
}

/** Reads the header that encoders put into a first, silent frame. */
function tagOf(frame: Uint8Array, at: number): Tag | undefined {
  const name = textAt(frame, at);
  if ((name !== 'Xing' && name !== 'Info') || frame.length < at + 8) return undefined;
  const flags = frame[at + 7] as number;
  // Each flag announces an optional field: frame count (4 bytes), byte count (4), seek table (100), quality (4).
  const placesAt = at + 8 + (flags & 1) * 4 + (flags & 2) * 2;
  const encoderAt = placesAt + (flags & 4) * 25 + (flags & 8) / 2;
  const [a = 0, b = 0, c = 0] = frame.subarray(encoderAt + 21, encoderAt + 24);
  return {
    isVariable: name === 'Xing',
    places: flags & 4 ? frame.slice(placesAt, placesAt + 100) : undefined,
    added: frame[encoderAt] === 0x4c /* LAME, Lavf, Lavc */ ? [(a << 4) | (b >> 4), ((b & 15) << 8) | c] : undefined,
  };
}

/** The facts about a file that seeking and trimming need. */
interface Layout extends Pick<Frame, 'samples' | 'samplesPerSecond'> {
  /** The offset of the first frame with audio. */
  readonly first: number;
  /** The samples to drop at the start and at the end. */
  readonly front: number;
  readonly behind: number;
  /** The average length of a frame, unless the bit rate is variable. */
  readonly frameBytes: number;
  readonly isVariable: boolean;
  readonly guess: (index: number) => number;
}

async function readLayout(bytes: Bytes, seconds: number): Promise<Layout> {
  const start = await findFrame(bytes, await tagBytes(bytes));
  if (start === undefined) throw new NotCut('no MP3 frames');

  const head = await bytes.read(start, start + FRAME_BYTES_MAX + 4);
  const frame = frameAt(head, 0) as Frame;
  const { samples, samplesPerSecond } = frame;
  const tag = tagOf(head.subarray(0, frame.bytes), frame.xingAt);
  const isVbri = textAt(head, 36) === 'VBRI';

  const first = start + (tag || isVbri ? frame.bytes : 0);
  const front = tag?.added ? tag.added[0] + DECODER_DELAY : 0;
  const behind = tag?.added ? Math.max(0, tag.added[1] - DECODER_DELAY) : 0;

  // ffmpeg may give the frame with the tag a lower bit rate than the audio has.
  const { kbit } = frameAt(head, first - start) ?? frame;
  const frameBytes = (samples * 125 * kbit) / samplesPerSecond;
  const framesLong = (bytes.size - first) / frameBytes;
  // Without a Xing, Info or VBRI tag, the bitrate counts as constant if it predicts the length to within 2%.
  const isAsLong = Math.abs((framesLong * samples) / samplesPerSecond - seconds) < seconds / 50;
  const isVariable = tag ? tag.isVariable : isVbri || !isAsLong;

  /** Byte near which a frame begins: exact for a constant bit rate, else by the table or the length of the song. */
  const guess = (index: number): number => {
    if (!isVariable) return first + Math.floor(index * frameBytes) - 1;
    const percent = Math.min(99.9, (index * samples * 100) / samplesPerSecond / seconds);
    const place = (i: number): number => (i > 99 ? 256 : (tag?.places?.[i] ?? i * 2.56) + (i > 0 ? 0.5 : 0));
    const low = place(Math.floor(percent));
    const high = place(Math.floor(percent) + 1);
    return start + Math.floor(((low + (high - low) * (percent % 1)) / 256) * (bytes.size - start));
  };

  return { samples, samplesPerSecond, first, front, behind, frameBytes, isVariable, guess };
}

export const cutMp3: Cutter = async (bytes, seconds) => {
  const { samples, samplesPerSecond, first, front, behind, frameBytes, isVariable, guess } = await readLayout(
    bytes,
    seconds,
  );

  return {
    samplesPerSecond,
    async *slices(bytes, from, length) {
      const wanted = Math.max(0, Math.floor((from * samplesPerSecond + front) / samples));
      let index = Math.max(0, wanted - LEAD_FRAMES);
      let at = first;
      if (index > 0) {
        const found = await findFrame(bytes, guess(index));
        if (found === undefined) return;
        at = found;
        if (!isVariable) index = Math.round((at - first) / frameBytes);
      }

      let lead: Uint8Array[] = [];
      for (; index < wanted; index += 1) {
        const next = frameAt(await bytes.read(at, at + 4), 0);
        if (next === undefined) break;
        lead.push(await bytes.read(at, at + next.bytes));
        at += next.bytes;
      }

      for (let isOver = false; !isOver;) {
        const frames: Uint8Array[] = [];
        const count = (length() * samplesPerSecond) / samples;
        while (frames.length < count || bytes.size - at < TAIL_BYTES) {
          const next = frameAt(await bytes.read(at, at + 4), 0);
          if (next === undefined) {
            // Damage in the middle, or tags at the end.
            const found = await findFrame(bytes, at + 1);
            if (found === undefined) isOver = true;
            else at = found;
          } else if (at + next.bytes > bytes.size) isOver = true;
          else {
            frames.push(await bytes.read(at, at + next.bytes));
            at += next.bytes;
          }
          if (isOver) break;
        }

        const begin = index * samples - front;
        index += frames.length;
        const end = index * samples - front;
        if (frames.length > 0)
          yield trimmed({ file: joined([...lead, ...frames]), start: begin, end }, isOver ? end - behind : Infinity);
        lead = [...lead, ...frames].slice(-LEAD_FRAMES);
      }
    },
  };
};
