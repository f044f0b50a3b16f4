// Datagrams that say nothing to a member of this network: why, and who sent them.
import { LRUCache } from 'lru-cache';
import { shortId } from '../../lib/ids.ts';
import type { DropReason } from '../../lib/crypto/seal.ts';
import type { WallClock } from '../../lib/time.ts';
import type { DecodedDatagram, DatagramContent } from './datagram-decoder.ts';

const TROUBLES_MAX = 200;

export interface Rejection {
  readonly from: string;
  readonly why: string;
  readonly count: number;
  readonly at: WallClock;
}

const REASONS: Readonly<Record<DropReason, string>> = {
  foreign: 'not from spotify-peer',
  version: 'different protocol version',
  oversized: 'too large',
  cut: 'truncated',
  forged: 'tampered with, or sent without the network key',
  replayed: 'duplicate: received on another interface, or resent',
  own: 'sent by this computer',
};

/** @returns undefined for what can be read */
export function rejectionReason(said: DatagramContent): string | undefined {
  if (said.kind === 'malformed') return `malformed: ${said.why}`;
  if (said.kind === 'unknown') return 'message from another version';
  if (said.kind !== 'dropped') return undefined;
  const { reason, version, elsewhere } = said;
  if (elsewhere) return `from another network (${elsewhere.networkHash}), computer ${shortId(elsewhere.peer)}`;
  return version === undefined ? REASONS[reason] : `${REASONS[reason]}: ${version}`;
}

/** Copies are no trouble: a machine with two interfaces in one LAN hears everything twice. */
export const isDuplicate = (said: DatagramContent): boolean => said.kind === 'dropped' && said.reason === 'replayed';

export class Rejections {
  readonly #known = new LRUCache<string, Rejection>({ max: TROUBLES_MAX });

  /** The latest first. */
  get all(): readonly Rejection[] {
    return [...this.#known.values()];
  }

  hear({ said, from, at }: DecodedDatagram): void {
    const why = isDuplicate(said) ? undefined : rejectionReason(said);
    if (why === undefined) return;
    const key = `${from} ${why}`;
    this.#known.set(key, { from, why, at, count: (this.#known.get(key)?.count ?? 0) + 1 });
  }
}
