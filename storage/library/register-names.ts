// Names of the registers that describe a song. With them a page of songs is one read of the database. Looking for the
// registers takes an iterator for each song, and ten times as long.
import { type FileId, ID_BYTES, type PayloadId, type PeerId, type SongId } from '../../lib/ids.ts';
import { copyKey, holdingKey } from '../../lib/music/song.ts';
import type { RegisterId } from '../operation-batch.ts';
import type { Holding } from './song-view.ts';

const ID_DIGITS = 2 * ID_BYTES;

/** Files and holders of a song in one text, 32 bytes for each file of each machine. */
export const packHoldings = (holdings: readonly Holding[]): string =>
  Buffer.from(
    holdings
      .map(({ description: { file }, origin }) => `${file}${origin}`)
      .sort()
      .join(''),
    'hex',
  ).toString('latin1');

export function holdingsIn(packed: string, song: SongId): RegisterId[] {
  const ids = Buffer.from(packed, 'latin1').toString('hex').match(ID_PAIRS) ?? [];
  return ids.map((pair) => ({
    key: holdingKey(song, pair.slice(0, ID_DIGITS) as FileId),
    origin: pair.slice(ID_DIGITS) as PeerId,
  }));
}

const ID_PAIRS = new RegExp(`.{${2 * ID_DIGITS}}`, 'g');

/** Bits that JavaScript keeps in a number without an object. */
const BITS = 30;

/** Machines that may have copied a payload, in one small number for each payload. A machine that is named in vain costs
 *  a look for a row that is not there. */
export class Copiers {
  readonly #peers: PeerId[] = [];
  /** Bits of machines, by the first digits of payloads. */
  readonly #bits = new Map<number, number>();

  add(payload: PayloadId, peer: PeerId): void {
    const known = this.#peers.indexOf(peer);
    const number = known >= 0 ? known : this.#peers.push(peer) - 1;
    const start = startOf(payload);
    this.#bits.set(start, (this.#bits.get(start) ?? 0) | (1 << (number % BITS)));
  }

  /** Registers to read, in order of their machines. */
  of(payload: PayloadId): RegisterId[] {
    const bits = this.#bits.get(startOf(payload)) ?? 0;
    if (bits === 0) return [];
    const peers = this.#peers.filter((_, number) => (bits & (1 << (number % BITS))) !== 0);
    return peers.sort().map((origin) => ({ key: copyKey(payload), origin }));
  }
}

const startOf = (payload: PayloadId): number => Number.parseInt(payload.slice(0, 7), 16);
