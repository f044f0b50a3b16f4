// The replicated form of a song's audio analysis: 32 numbers that storage/sound/ computes, for finding similar songs.
// The computer that analysed a song owns the register `holding/sound/<song>`. It isn't user data, because the numbers
// can be computed again.
import { isId, type SongId } from '../ids.ts';
import type { Value } from '../protocol/operation.ts';
import * as codec from '../records/codecs.ts';
import { defineValue } from '../records/values.ts';

export const SOUND_PREFIX = 'holding/sound/';
/** How many numbers describe one song. */
export const SOUND_NUMBERS = 32;
/** Numbers of different versions cannot be compared. */
const VERSION = 1;

/** Songs sound alike when the dot product of their numbers is large. */
export type Sound = Int16Array;

// This key is built and parsed by hand, because startup reads it for every song, and `defineKey` is measurably slower.
export const soundKey = (song: SongId): string => `${SOUND_PREFIX}${song}`;

export function parseSoundKey(key: string): SongId | undefined {
  const song = key.startsWith(SOUND_PREFIX) ? key.slice(SOUND_PREFIX.length) : undefined;
  return isId(song) ? (song as string as SongId) : undefined;
}

/** Numbers of 16 bits, little-endian. */
const soundField: codec.Codec<Sound> = {
  encode(sound) {
    const bytes = Buffer.alloc(2 * SOUND_NUMBERS);
    sound.forEach((number, i) => bytes.writeInt16LE(number, 2 * i));
    return bytes;
  },
  decode(wire) {
    const bytes = Buffer.from(codec.check.bytes(wire, { exactly: 2 * SOUND_NUMBERS }));
    return Int16Array.from({ length: SOUND_NUMBERS }, (_, i) => bytes.readInt16LE(2 * i));
  },
};

const SOUND = defineValue({ version: codec.oneOf([VERSION]), sound: soundField });

export const encodeSound = (sound: Sound): Value => SOUND.encode({ version: VERSION, sound });

/** Undefined for numbers of another version, and for a value that can't be read. */
export function decodeSound(value: Value): Sound | undefined {
  try {
    return SOUND.decode(value).sound;
  } catch {
    return undefined;
  }
}
