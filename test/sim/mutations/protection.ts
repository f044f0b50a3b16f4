// Faults that would call a song protected when it isn't, or evict the spare that protects it.
import type { Mutation } from '../mutation.ts';

const RULE = 'peer/copies/protection/rule.ts';

export const PROTECTION: readonly Mutation[] = [
  {
    name: 'one-disk-counts-twice',
    why: 'A spare on the same disk as its original counts as protection.',
    patches: [{ file: RULE, find: 'overlap(a.disk.ids, b.disk.ids) || ', replace: '' }],
    trace: { file: 'copies/protection', claim: 'a song is protected only in two independent places' },
  },
  {
    name: 'spares-rely-on-each-other',
    why: 'Two computers evict their spares at once, each relying on the other.',
    patches: [{ file: RULE, find: 'peer < self', replace: 'peer !== self' }],
    trace: { file: 'copies/protection', claim: 'a song stays protected if all computers evict their surplus' },
  },
  {
    name: 'mount-outlasts-server',
    why: 'A computer leaves, relying on a mount of its own folder.',
    patches: [{ file: RULE, find: 'overlap(ids, layout.addresses)', replace: 'false' }],
    trace: { file: 'copies/protection', claim: 'an original that may be a mount goes with its server' },
  },
  {
    name: 'leaves-with-newer-tags',
    why: 'A computer leaves before it has passed on its newer tags.',
    patches: [{ file: RULE, find: '!machinesOf({ owners, copiers }).has(self)', replace: 'true' }],
    trace: { file: 'copies/protection', claim: 'a spare with earlier tags only lets a computer leave' },
  },
];
