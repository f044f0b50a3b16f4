// The Cast wire format: a 32-bit length, then a Protocol Buffers message with two addresses, a namespace and JSON.
import { CAST_FRAME_BYTES_MAX } from '../../../lib/limits.ts';

export interface Frame {
  readonly from: string;
  readonly to: string;
  readonly namespace: string;
  /** Empty for a binary message. */
  readonly payload: string;
}

export const CONNECTION = 'urn:x-cast:com.google.cast.tp.connection';
export const HEARTBEAT = 'urn:x-cast:com.google.cast.tp.heartbeat';
export const RECEIVER = 'urn:x-cast:com.google.cast.receiver';
export const MEDIA = 'urn:x-cast:com.google.cast.media';

const HEADER_BYTES = 4;
const FIELD = { version: 1, from: 2, to: 3, namespace: 4, payloadType: 5, payload: 6 } as const;
const WIRE = { varint: 0, bytes: 2 } as const;

const varint = (value: number): number[] => (value < 128 ? [value] : [(value & 127) | 128, ...varint(value >>> 7)]);

export function encodeFrame(frame: Frame): Buffer {
  const zero = (field: number): Buffer => Buffer.of((field << 3) | WIRE.varint, 0);
  const text = (name: keyof Frame): Buffer => {
    const bytes = Buffer.from(frame[name]);
    return Buffer.concat([Buffer.of((FIELD[name] << 3) | WIRE.bytes, ...varint(bytes.length)), bytes]);
  };
  const head = [Buffer.alloc(HEADER_BYTES), zero(FIELD.version), text('from'), text('to'), text('namespace')];
  const bytes = Buffer.concat([...head, zero(FIELD.payloadType), text('payload')]);
  bytes.writeUInt32BE(bytes.length - HEADER_BYTES);
  return bytes;
}

function decodeFrame(bytes: Buffer): Frame {
  let at = 0;
  const readVarint = (): number => {
    for (let value = 0, shift = 0; shift < 64; shift += 7) {
      const byte = bytes.readUInt8(at++);
      value += (byte & 127) * 2 ** shift;
      if (byte < 128) return value;
    }
    throw new RangeError('number too long');
  };
  const texts = new Map<number, string>();
  while (at < bytes.length) {
    const tag = readVarint();
    const value = readVarint();
    if ((tag & 7) === WIRE.varint) continue;
    if ((tag & 7) !== WIRE.bytes || at + value > bytes.length) throw new RangeError('invalid field');
    texts.set(tag >>> 3, bytes.toString('utf8', at, (at += value)));
  }
  if (!texts.has(FIELD.namespace)) throw new RangeError('no namespace');
  const text = (name: keyof Frame): string => texts.get(FIELD[name]) ?? '';
  return { from: text('from'), to: text('to'), namespace: text('namespace'), payload: text('payload') };
}

export class FrameReader {
  #rest = Buffer.alloc(0);

  /** Returns the frames that these bytes complete. @throws RangeError if one is broken or too large */
  read(bytes: Buffer): Frame[] {
    const frames: Frame[] = [];
    this.#rest = Buffer.concat([this.#rest, bytes]);
    while (this.#rest.length >= HEADER_BYTES) {
      const end = HEADER_BYTES + this.#rest.readUInt32BE();
      if (end > HEADER_BYTES + CAST_FRAME_BYTES_MAX) throw new RangeError('frame too large');
      if (end > this.#rest.length) break;
      frames.push(decodeFrame(this.#rest.subarray(HEADER_BYTES, end)));
      this.#rest = this.#rest.subarray(end);
    }
    return frames;
  }
}
