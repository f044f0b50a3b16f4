// Faults that would evict a copy that is still needed.
import type { Mutation } from '../mutation.ts';

const VERDICT = 'peer/copies/eviction/verdict.ts';
const STANDING = 'peer/copies/eviction/standing.ts';
const RELIABLE = 'peer/copies/holders/reliable.ts';
const GATE = 'peer/copies/eviction/eviction.ts';

export const EVICTION: readonly Mutation[] = [
  {
    name: 'copies-rely-on-a-failing-disk',
    why: 'A cache evicts the only good copy before the damaged computer has checked its original.',
    patches: [{ file: RELIABLE, find: ' && !isSuspect?.(peer)', replace: '' }],
    trace: { file: 'copies/eviction', claim: 'a copy relies only on the holders' },
  },
  {
    name: 'copies-rely-on-each-other',
    why: 'Two computers evict the last two copies, each relying on the other.',
    patches: [{ file: STANDING, find: 'peer < self', replace: 'peer !== self' }],
    trace: { file: 'copies/eviction', claim: 'no sequence of evictions' },
  },
  {
    name: 'absent-holder-trusted',
    why: 'A copy goes although the only other holder is switched off.',
    patches: [{ file: RELIABLE, find: 'includes(peer) && ', replace: '' }],
    trace: { file: 'copies/eviction', claim: 'a copy relies only on the holders' },
  },
  {
    name: 'old-heartbeat-trusted',
    why: 'A copy goes although its only other holder was unplugged while the house rested.',
    patches: [{ file: GATE, find: 'return unasked.size === 0', replace: 'return true' }],
    trace: { file: 'copies/unplugged-at-rest', claim: 'a full cache keeps the copy' },
  },
  {
    name: 'liked-song-leaves-trash-early',
    why: 'The last copy of a liked song goes after a week in the trash.',
    patches: [{ file: VERDICT, find: ' || deletion.isLiked', replace: '' }],
    trace: { file: 'copies/eviction', claim: 'no sequence of evictions' },
  },
  {
    name: 'unchecked-copy-evicted',
    why: 'A copy goes while its holders are being looked up.',
    patches: [{ file: VERDICT, find: 'isUnsure && wasComplete', replace: 'false' }],
    trace: { file: 'copies/eviction', claim: 'a copy that enough others have' },
  },
];
