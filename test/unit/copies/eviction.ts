// The rules of eviction. In the tables, computer b judges its copy.
import * as fc from 'fast-check';
import t from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { LAST_COPY_KEPT_MS } from '../../../lib/limits.ts';
import { holdersAhead } from '../../../peer/copies/eviction/standing.ts';
import { type CachedCopy, UNKNOWN_MS, verdictOn } from '../../../peer/copies/eviction/verdict.ts';
import { copyAmong, houseOf } from '../../fixtures/parts/copy-facts.ts';
import { anyHouse, PEERS } from '../../fixtures/parts/disk-layouts.ts';

const peers = (letters: string) => letters.split('') as PeerId[];

function held({ owners = '', copiers = 'b', absent = '', distant = '', unlinked = '', unreadable = '', suspect = '' }) {
  const holders = { owners: peers(owners), copiers: peers(copiers) };
  const house = houseOf('b' as PeerId, (peer) => !absent.includes(peer));
  return copyAmong(unreadable ? { ...holders, unreadable: peers(unreadable) } : holders, {
    ...house,
    present: { ...house.present, isSuspect: (peer) => suspect.includes(peer) },
    isDistant: (peer) => distant.includes(peer),
    isLinked: (peer) => !unlinked.includes(peer),
  });
}

t.test('a copy relies only on the holders that rank ahead of it', async (t) => {
  for (const [title, house, worth] of [
    ['the only copy', {}, 'last'],
    ['the first of two copies', { copiers: 'bc' }, 'last'],
    ['the second of two copies', { copiers: 'ab' }, 'ordinary'],
    ['the first copy of an original', { owners: 'c' }, 'ordinary'],
    ['the second copy of an original', { owners: 'c', copiers: 'ab' }, 'free'],
    ['an owner with a copy is one computer', { owners: 'a', copiers: 'ab' }, 'ordinary'],
    ['the only copy of two originals', { owners: 'ac' }, 'spare'],
    ["a copy of this computer's own file", { owners: 'b' }, 'free'],
    ["a copy that isn't announced", { copiers: 'c' }, 'free'],
    ['the owner is off', { owners: 'a', absent: 'a' }, 'last'],
    ['the owner has found damage', { owners: 'a', suspect: 'a' }, 'last'],
    ['the other copier may rely on that owner', { owners: 'c', copiers: 'ab', suspect: 'c' }, 'last'],
    [
      'nobody relies on that owner while it is off',
      { owners: 'c', copiers: 'ab', suspect: 'c', absent: 'c' },
      'ordinary',
    ],
    ['the other copier has found damage', { copiers: 'ab', suspect: 'a' }, 'last'],
    ['one of two owners has found damage', { owners: 'ac', suspect: 'a' }, 'ordinary'],
    ['an unrelated computer has found damage', { owners: 'a', suspect: 'c' }, 'ordinary'],
    ['this computer is leaving', { owners: 'ac', absent: 'b' }, 'last'],
    ['the other copy is in another home', { copiers: 'ab', distant: 'a' }, 'last'],
    [
      'the other copier has only been heard, and a file is unreadable',
      { copiers: 'ab', unreadable: 'c', unlinked: 'a' },
      'last',
    ],
  ] as const)
    t.equal(verdictOn(held(house)).worth, worth, title);
});

t.test('a copy that enough others have may still have a use', async (t) => {
  const surplus = held({ owners: 'c', copiers: 'ab' });
  for (const [facts, worth] of [
    [{ isFavourite: true }, 'free'],
    [{ hasWipedTags: true }, 'trash'],
    [{ isInFullCopy: true }, 'ordinary'],
    [{ wanted: 3, isFavourite: true }, 'wanted'],
    [{ isPinned: true }, 'last'],
    [{ mayLackOriginal: true }, 'last'],
    [{ song: 'unchecked' }, 'last'],
    [{ standing: { ...surplus.standing, outlastsMounts: true } }, 'last'],
  ] as const)
    t.equal(verdictOn({ ...surplus, ...facts }).worth, worth, JSON.stringify(facts));
});

t.test('a song outside the library goes as the trash allows', async (t) => {
  const deletion = { ageMs: LAST_COPY_KEPT_MS, isLast: true, isLiked: false };
  for (const [title, facts, worth] of [
    ['deleted a week ago', { deletion }, 'trash'],
    ['deleted more recently', { deletion: { ...deletion, ageMs: LAST_COPY_KEPT_MS - 1 } }, 'last'],
    ['deleted but liked', { deletion: { ...deletion, isLiked: true } }, 'last'],
    ['the new song has a copy already', { deletion, isUrgent: false }, 'last'],
    ['deleted, with another copy', { deletion: { ageMs: 0, isLast: false, isLiked: true } }, 'redundantTrash'],
    ['never fetched whole', { deletion, wasComplete: false }, 'free'],
    ['no longer in the trash', { song: 'expired' }, 'free'],
    ['unknown for less than an hour', { song: 'unknown', unknownMs: UNKNOWN_MS - 1 }, 'last'],
    ['unknown for an hour', { song: 'unknown', unknownMs: UNKNOWN_MS }, 'trash'],
  ] as const)
    t.equal(verdictOn({ ...held({ copiers: '' }), song: 'inTrash', ...facts }).worth, worth, title);
});

t.test('emptying the trash and leaving a network spare what may still be needed', async (t) => {
  const left = { kind: 'leftBehind', wasComplete: true, isElsewhere: false, isDeleted: false } as const;
  for (const [facts, worth] of [
    [{ kind: 'emptied', mayBeInLibrary: true }, 'last'],
    [{ kind: 'emptied', mayBeInLibrary: false }, 'free'],
    [left, 'last'],
    [{ ...left, isDeleted: true }, 'trash'],
    [{ ...left, isElsewhere: true }, 'spare'],
    [{ ...left, wasComplete: false }, 'spare'],
  ] as const)
    t.equal(verdictOn(facts).worth, worth, JSON.stringify(facts));
});

t.test("no sequence of evictions takes a song's last copy, except as the trash allows", async (t) => {
  const some = fc.subarray(PEERS);
  // Each computer has its own idea of who is present, and may not have heard of earlier evictions.
  const step = fc.record({
    self: fc.constantFrom(...PEERS),
    present: fc.oneof(fc.constant(PEERS), some),
    distant: some,
    heardFrom: some,
    wanted: fc.integer({ min: 1, max: 3 }),
  });
  const anyDeletion = fc.option(fc.record({ ageMs: fc.nat(2 * LAST_COPY_KEPT_MS), isLiked: fc.boolean() }), {
    freq: 2,
  });
  const steps = fc.array(step, { minLength: 8 });
  const property = fc.property(anyHouse, anyDeletion, steps, ({ holders, present: { layoutOf } }, deleted, turns) => {
    // The owners' files have become unreadable, so only the copies are left.
    const remaining = new Set(holders.copiers);
    for (const { self, present, distant, heardFrom, wanted } of turns) {
      const copiers = holders.copiers.filter((peer) => remaining.has(peer) || !heardFrom.includes(peer));
      const known = { owners: [], copiers, unreadable: holders.owners };
      const house = {
        self,
        present: { layoutOf, includes: (peer: PeerId) => present.includes(peer) },
        isDistant: (peer: PeerId) => distant.includes(peer),
        isLinked: () => true,
      };
      const isLast = holdersAhead(known, house, { isDeleted: true }) === 0;
      const trashed: Partial<CachedCopy> = deleted ? { song: 'inTrash', deletion: { ...deleted, isLast } } : {};
      if (verdictOn({ ...copyAmong(known, house), ...trashed, wanted }).worth !== 'last') remaining.delete(self);
    }
    const mayGo = deleted !== null && deleted.ageMs >= LAST_COPY_KEPT_MS && !deleted.isLiked;
    return remaining.size > 0 || holders.copiers.length === 0 || mayGo;
  });
  await t.resolves(fc.assert(property, { numRuns: 1_000 }));
});
