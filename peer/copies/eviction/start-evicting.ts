// Decides when the cache may begin to evict songs after a start. A copy of one of this computer's own songs looks
// expendable, but its file may have been deleted, or its disk unplugged, while the program was stopped.
import type { PayloadId, PeerId } from '../../../lib/ids.ts';
import type { ChunkCache } from '../../../storage/cache/chunk-cache.ts';
import type { EvictionClassifier, EvictionGate } from '../../../storage/cache/songs.ts';
import type { CachedSong } from './eviction.ts';

export interface StartEvictingOptions {
  readonly self: PeerId;
  readonly cache: Pick<ChunkCache, 'hold' | 'judgeWith' | 'payloads' | 'unusedBytes'>;
  readonly keeping: { lookUp(payload: PayloadId): CachedSong; settled(): Promise<void> };
  readonly judge: EvictionClassifier;
  readonly gate: EvictionGate;
  /** Resolves when the library and the trash reflect the first scan of the music folders. */
  readonly scanned: () => Promise<void>;
  readonly isStopped: () => boolean;
  /** Called when eviction begins. Until then, this computer has reported less space than it has. */
  readonly onMoreRoom: () => void;
}

export async function startEvicting(options: StartEvictingOptions): Promise<void> {
  const { self, cache, keeping, judge, gate, scanned, isStopped, onMoreRoom } = options;
  if (isStopped()) return;
  const isOwn = (payload: PayloadId): boolean => keeping.lookUp(payload).holders?.owners.includes(self) ?? false;
  const own = cache.payloads().filter(isOwn);
  if (own.length === 0) {
    void cache.judgeWith(judge, gate);
    if (cache.payloads().length > 0) onMoreRoom();
    return;
  }

  // In a full cache, the copies that must stay are noted before the scan, so that the first eviction spares them.
  const last = cache.unusedBytes > 0 ? [] : cache.payloads().filter((payload) => judge(payload) === 'last');
  await scanned();
  await keeping.settled();
  if (isStopped()) return;
  // Computers that have come online meanwhile may not have scanned yet, so their originals may be gone too. The noted
  // copies, and those whose original here has gone, are therefore held during the first eviction.
  const releases = [...last, ...own.filter((payload) => !isOwn(payload))].map((payload) => cache.hold(payload));
  await cache.judgeWith(judge, gate);
  for (const release of releases) release();
  if (!isStopped()) onMoreRoom();
}
