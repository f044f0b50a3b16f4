// Covers that people chose for the whole network. Each picture is cut into pieces, and each piece is a register. So
// every computer has the picture, and none has to stay online for it.
// The id is a hash of the picture, as for all covers.
import { coverId } from '../../../lib/music/sidecars.ts';
import { PeerError } from '../../../lib/errors.ts';
import { CHOSEN_COVER_BYTES_MAX, VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import { checked } from '../../../lib/records/codecs.ts';
import { anyTextPart, defineKey, type KeyPart } from '../../../lib/records/keys.ts';
import { valueOf } from '../../../lib/records/values.ts';
import type { Change } from '../../replication/transaction.ts';
import type { Writer } from './writer.ts';

/** Room for the picture in one register. CBOR puts the length before the bytes. */
const PIECE_BYTES = VALUE_BYTES_MAX - 8;

/** Has three digits, so that the pieces are read in order. */
const pieceNumber: KeyPart<number> = {
  write: (piece) => String(piece).padStart(3, '0'),
  read: (text) => (/^\d{3}$/.test(text) ? Number(text) : undefined),
};

const PIECE_KEY = defineKey('picture', { cover: anyTextPart, piece: pieceNumber });

/** A single piece isn't checked, because the whole picture is compared with its id. */
const PIECE = valueOf(checked((wire) => wire as Uint8Array));

/** @throws PeerError TOO_LARGE */
export function piecesOf(picture: Uint8Array): { readonly cover: string; readonly changes: readonly Change[] } {
  if (picture.byteLength > CHOSEN_COVER_BYTES_MAX) {
    throw new PeerError(
      'TOO_LARGE',
      `this image is larger than ${CHOSEN_COVER_BYTES_MAX / 1024} KiB; make it smaller, or save it as a JPEG`,
    );
  }
  const cover = coverId(picture);
  const changes: Change[] = [];
  for (let at = 0; at < picture.byteLength; at += PIECE_BYTES) {
    const key = PIECE_KEY.of({ cover, piece: changes.length });
    changes.push({ key, value: PIECE.encode(picture.subarray(at, at + PIECE_BYTES)) });
  }
  return { cover, changes };
}

/** @returns null when the picture is not here, or not all of it yet */
export async function readChosenCover(writer: Writer, cover: string): Promise<Uint8Array | null> {
  const pieces = new Map<string, Uint8Array>();
  for await (const operations of writer.registers(PIECE_KEY.prefix({ cover }))) {
    for (const { key, value } of operations) if (value) pieces.set(key, PIECE.decode(value));
  }
  if (pieces.size === 0) return null;
  const picture = Buffer.concat([...pieces.values()]);
  return coverId(picture) === cover ? picture : null;
}
