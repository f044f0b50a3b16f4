// The texts of ID3v2 frames as they were written. music-metadata cuts some of them at every '/' and trims the parts,
// after which "AC/DC" and "Lena Voss / Ray Olm" look alike. It also skips several frames that taggers write.
import type { Frame } from './id3v2-frames.ts';

/** One value of a tag. Frames with a description or role have it in their id: 'TXXX:MOOD', 'TMCL:piano'. */
export interface TagText {
  readonly id: string;
  readonly value: string;
}

const PLAIN = /^(?:T...?|GRP1|GP1|MVNM?|MVIN?|XSO[APT]|XDOR)$/;
const DESCRIBED = /^TXXX?$/;
const COMMENT = /^COMM?$/;
/** Lists of a role, a name, a role, a name and so on. */
const PEOPLE = /^(?:TIPL|TMCL|IPLS?)$/;
/** Apple's podcast flag is set by being there: iTunes fills it with zero bytes. Some taggers write a digit instead. */
const PODCAST_FLAG = /^PCST?$/;
const LANGUAGE_BYTES = 3;
/** Far more than is kept of any frame. */
const FRAME_BYTES_MAX = 16 * 1024;
const UTF_16BE = new TextDecoder('utf-16be');
const UTF_16LE = new TextDecoder('utf-16le');

/** Splits a frame's text into its values. Encoding 0 is Latin-1, 1 is UTF-16, 2 is UTF-16BE and 3 is UTF-8. */
function valuesOf(bytes: Buffer, encoding: number | undefined, decode: (bytes: Uint8Array) => string): string[] {
  if (encoding === 3) return bytes.toString().split('\0');

  if (encoding === 1 || encoding === 2) {
    const isBigEndian =
      encoding === 2 || (bytes.includes('\xfe\xff', 0, 'latin1') && !bytes.includes('\xff\xfe', 0, 'latin1'));
    // Each value may have its own byte order mark.
    return (isBigEndian ? UTF_16BE : UTF_16LE).decode(bytes).replaceAll('\ufeff', '').split('\0');
  }

  const values = bytes.toString('latin1').split('\0');
  return values.map((value) => (/[\x80-\xff]/.test(value) ? decode(Buffer.from(value, 'latin1')) : value));
}

/** @param decode reads what claims to be Latin-1 */
export function textsOfFrame({ id, content }: Frame, decode: (bytes: Uint8Array) => string): TagText[] {
  if (PODCAST_FLAG.test(id)) return [{ id, value: content().includes('0') ? '0' : '1' }];

  const isComment = COMMENT.test(id);
  if (!isComment && !PLAIN.test(id) && !PEOPLE.test(id)) return [];

  const bytes = content();
  const start = 1 + (isComment ? LANGUAGE_BYTES : 0);
  const values = valuesOf(bytes.subarray(start, start + FRAME_BYTES_MAX), bytes[0], decode);

  if (PEOPLE.test(id))
    return values.flatMap((value, i) => (i % 2 === 1 ? { id: `${id}:${values[i - 1]}`, value } : []));
  if (!isComment && !DESCRIBED.test(id)) return values.map((value) => ({ id, value }));
  const [description, ...texts] = values;
  return texts.map((value) => ({ id: `${id}:${description}`, value }));
}
