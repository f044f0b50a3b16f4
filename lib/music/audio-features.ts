// The sound of a song, as machines tell each other: 32 numbers (storage/sound/ makes them). The machine that described
// a song owns the register `holding/sound/<song>`. Machines of earlier versions skip such a key, and drop it with the
// rest of `holding/`, because the numbers can be made again.
//
// `holding/sound/<song>` -> [version, 32 numbers of 16 bits]
import { checker } from '../check.ts';
import { decodeTuple, encode } from '../codec.ts';
import { isId, type SongId } from '../ids.ts';
import type { Value } from '../protocol/operation.ts';

export const SOUND_PREFIX = 'holding/sound/';
/** Numbers of one song. */
export const SOUND_NUMBERS = 32;
/** Numbers of different versions cannot be compared. */
const VERSION = 1;

/** Songs sound alike when the dot product of their numbers is large. */
export type Sound = Int16Array;

const check = checker('BAD_OPERATION');

export const soundKey = (song: SongId): string => `${SOUND_PREFIX}${song}`;

export function parseSoundKey(key: string): SongId | undefined {
  const song = key.startsWith(SOUND_PREFIX) ? key.slice(SOUND_PREFIX.length) : undefined;
  return isId(song) ? (song as string as SongId) : undefined;
}

export function encodeSound(sound: Sound): Value {
  const bytes = Buffer.alloc(2 * SOUND_NUMBERS);
  sound.forEach((number, i) => bytes.writeInt16LE(number, 2 * i));
  return encode([VERSION, bytes]);
}

/** Undefined for numbers of another version, and for what cannot be read. */
export function decodeSound(value: Value): Sound | undefined {
  try {
    const [version, numbers] = decodeTuple(value, 2);
    if (version !== VERSION) return undefined;
    const bytes = Buffer.from(check.bytes(numbers, { exactly: 2 * SOUND_NUMBERS }));
    return Int16Array.from({ length: SOUND_NUMBERS }, (_, i) => bytes.readInt16LE(2 * i));
  } catch {
    return undefined;
  }
}
