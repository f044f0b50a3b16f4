// Counts the datagrams that a member of this network would reject, by sender and reason.
import { LRUCache } from 'lru-cache';
import { shortId } from '../../lib/ids.ts';
import type { DropReason } from '../../lib/crypto/seal.ts';
import type { WallClock } from '../../lib/time.ts';
import type { DecodedDatagram, DatagramContent } from './datagram-decoder.ts';

const REJECTIONS_MAX = 200;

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
  forged: "tampered with, or sent without the house's key",
  replayed: 'duplicate: received on another interface, or resent',
  own: 'sent by this computer',
};

/** @returns undefined for a valid datagram */
export function rejectionReason(content: DatagramContent): string | undefined {
  if (content.kind === 'malformed') return `malformed: ${content.why}`;
  if (content.kind === 'unknown') return 'message from another version';
  if (content.kind !== 'dropped') return undefined;
  const { reason, version, elsewhere } = content;
  if (elsewhere) return `from another house (${elsewhere.networkHash}), computer ${shortId(elsewhere.peer)}`;
  return version === undefined ? REASONS[reason] : `${REASONS[reason]}: ${version}`;
}

/** Duplicates are harmless: a machine with two interfaces on one LAN receives everything twice. */
export const isDuplicate = (content: DatagramContent): boolean =>
  content.kind === 'dropped' && content.reason === 'replayed';

export class Rejections {
  readonly #known = new LRUCache<string, Rejection>({ max: REJECTIONS_MAX });

  /** Newest first. */
  get all(): readonly Rejection[] {
    return [...this.#known.values()];
  }

  hear({ content, from, at }: DecodedDatagram): void {
    const why = isDuplicate(content) ? undefined : rejectionReason(content);
    if (why === undefined) return;
    const key = `${from} ${why}`;
    this.#known.set(key, { from, why, at, count: (this.#known.get(key)?.count ?? 0) + 1 });
  }
}
