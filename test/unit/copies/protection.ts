// The rule for protection, and what it lets a cache evict.
import * as fc from 'fast-check';
import t from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { reliableHolders } from '../../../peer/copies/holders/reliable.ts';
import { decodeLayout, encodeLayout, opaque } from '../../../peer/copies/protection/layout-register.ts';
import {
  hasOnlyMounts,
  isProtected,
  isSpareNeeded,
  keptWithout,
  type Layout,
  sparesFor,
  type View,
  withoutMountsOf,
} from '../../../peer/copies/protection/rule.ts';
import { type Disk, UNKNOWN_DISK } from '../../../storage/disks/disk.ts';
import { anyHouse, PEERS } from '../../fixtures/parts/disk-layouts.ts';

const local = (...ids: string[]): Disk => ({ ids, isShare: false });
const share = (...ids: string[]): Disk => ({ ids, isShare: true });

/** Each computer is a letter, and has one disk of that name unless the case says otherwise. Null is an older release. */
type Case = [claim: string, owners: string, copiers: string, layouts?: Record<string, Partial<Layout> | null>];
const ON_NAS = { music: [share('nas')] };

const PROTECTED: Case[] = [
  ['a spare on another computer', 'a', 'b'],
  ['a spare on an older release', 'a', 'b', { b: null }],
  ['a backup disk', 'a', 'a', { a: { spares: local('usb') } }],
  ['a local spare of a NAS folder', 'ab', 'a', { a: ON_NAS, b: ON_NAS }],
  ['a spare beside one of two mirrors', 'ab', 'a'],
  ['a spare on a known file server', 'a', 'a', { a: { spares: share('nas') } }],
  ['two spares without an original', '', 'ab'],
];
const UNPROTECTED: Case[] = [
  ['originals alone', 'abc', ''],
  ['a spare alone', '', 'a'],
  ["a spare on the music's disk", 'a', 'a'],
  ['a spare on one of two music disks', 'a', 'a', { a: { music: [local('usb'), local('a')] } }],
  ["a volume that spans the music's disk", 'a', 'a', { a: { spares: local('usb', 'a') } }],
  ['an unknown disk of the same computer', 'a', 'a', { a: { spares: UNKNOWN_DISK } }],
  ['two peers on one disk', 'a', 'b', { b: { spares: local('a') } }],
  ['two shares, which may be one server', 'a', 'b', { a: ON_NAS, b: { spares: share('other') } }],
  ['a spare on an unknown server', 'a', 'b', { b: { spares: share() } }],
  ['two spares, one on an unknown server', '', 'ab', { b: { spares: share() } }],
  ['a spare on a share of the owner', 'a', 'b', { b: { spares: share('address of a') } }],
  ['a spare on the server of the originals', 'a', 'b', { a: { music: [share('address of b')] } }],
  ['a spare beside a folder that an older release may mount', 'ab', 'a', { b: null }],
];

/** Counts every computer, and passes each layout through its register, as other computers see it. */
function viewOf(layouts: Case[3] = {}): View {
  const layoutOf: View['layoutOf'] = (peer) => {
    if (layouts[peer] === null) return undefined;
    const layout = opaque({
      music: [local(peer)],
      spares: local(peer),
      addresses: [`address of ${peer}`],
      ...layouts[peer],
    });
    return decodeLayout(encodeLayout({ layout, atMs: 1 })).layout;
  };
  return { layoutOf, includes: () => true };
}

const holdersOf = (owners: string, copiers: string) => ({
  owners: owners.split('') as PeerId[],
  copiers: copiers.split('') as PeerId[],
});

t.test('a song is protected only in two independent places', async (t) => {
  for (const each of [...PROTECTED, ...UNPROTECTED]) {
    const [claim, owners, copiers, layouts] = each;
    t.equal(isProtected(holdersOf(owners, copiers), viewOf(layouts)), PROTECTED.includes(each), claim);
  }
});

t.test('a spare must be apart from every music disk, because the original may be on any of them', async (t) => {
  // The register merges music disks of one kind, so only disks of different kinds reach the rule separately.
  const music = [local('internal'), share('nas')];
  const isProtectedOn = (spares: Disk) => isProtected(holdersOf('a', 'a'), viewOf({ a: { music, spares } }));
  t.notOk(isProtectedOn(local('internal')), 'beside the local music');
  t.notOk(isProtectedOn(share('nas')), 'beside the music on the NAS');
  t.ok(isProtectedOn(local('usb')), 'on a third disk');
});

t.test("a computer that doesn't count protects nothing, with either an original or a spare", async (t) => {
  const without = (absent: string): View => ({ ...viewOf(), includes: (peer) => peer !== absent });
  t.notOk(isProtected(holdersOf('a', 'b'), without('a')));
  t.notOk(isProtected(holdersOf('a', 'b'), without('b')));
  t.ok(isProtected(holdersOf('a', 'b'), without('c')));
});

t.test('an unplugged backup disk counts as one place', async (t) => {
  const backupDisk = { peer: 'a' as PeerId, disk: local('usb') };
  t.ok(isProtected(holdersOf('a', ''), viewOf(), [backupDisk]), 'with an original');
  t.notOk(isProtected(holdersOf('', ''), viewOf(), [backupDisk]), 'alone');
});

t.test("a mount of a leaving computer's folder is not an original of its own", async (t) => {
  const dependsOnA = (music: Disk) =>
    hasOnlyMounts(holdersOf('ab', ''), { ...viewOf({ b: { music: [music] } }), includes: (peer) => peer !== 'a' });
  t.ok(dependsOnA(share('address of a')));
  t.notOk(dependsOnA(local('b')));
});

t.test('every spare that is asked for is then kept', async (t) => {
  const property = fc.property(anyHouse, ({ holders, recent, present }) =>
    sparesFor(holders, PEERS.filter(present.includes), recent).every((peer) =>
      isSpareNeeded(peer, { ...holders, copiers: [...holders.copiers, peer] }, present),
    ),
  );
  await t.resolves(fc.assert(property, { numRuns: 3_000 }));
});

t.test('a song stays protected if all computers evict their surplus at once', async (t) => {
  const property = fc.property(anyHouse, ({ holders, present }) => {
    const copiers = holders.copiers.filter((peer) => isSpareNeeded(peer, holders, present));
    return isProtected({ ...holders, copiers }, present) === isProtected(holders, present);
  });
  await t.resolves(fc.assert(property, { numRuns: 3_000 }));
});

t.test('an original that may be a mount goes with its server', async (t) => {
  const [a, b, c, d] = PEERS as [PeerId, PeerId, PeerId, PeerId];
  const music = { [a]: local('a'), [b]: share('address of a'), [c]: share(), [d]: share('nas') };
  const layoutOf = (peer: PeerId): Layout => ({
    music: [music[peer]!],
    spares: local(peer),
    addresses: [`address of ${peer}`],
  });
  const without = (peer: PeerId) => withoutMountsOf(peer, { owners: PEERS, copiers: [] }, { layoutOf }).owners;
  t.strictSame([without(a), without(d)], [[a, d], PEERS]);
});

t.test('a spare with earlier tags only lets a computer leave that has no newer ones', async (t) => {
  const [a, b, c] = PEERS as [PeerId, PeerId, PeerId];
  const song = {
    owners: [a],
    copiers: [],
    outdated: [b, c],
    stays: (peer: PeerId) => peer === c,
    confirms: () => true,
  };
  t.strictSame([keptWithout(a, song), keptWithout(b, song)], ['no', 'yes']);
});

t.test('each doubt about a computer takes away its originals, its copies or both', async (t) => {
  const isA = (peer: PeerId): boolean => peer === 'a';
  const onlyA = new Set(['a' as PeerId]);
  for (const [doubt, owners, copiers] of [
    [{}, 'ab', 'ab'],
    [{ includes: (peer: PeerId) => !isA(peer) }, 'b', 'b'],
    [{ silent: onlyA }, 'b', 'b'],
    [{ isSuspect: isA }, 'b', 'b'],
    [{ missing: onlyA }, 'b', 'ab'],
    [{ unsure: onlyA }, 'ab', 'b'],
    [{ isRefused: isA }, 'ab', 'b'],
  ] as const) {
    const reliable = reliableHolders(holdersOf('ab', 'ab'), { ...viewOf(), ...doubt });
    t.strictSame(reliable, holdersOf(owners, copiers), Object.keys(doubt).join());
  }
});

t.test("a spare stays needed while its song's owner checks its files", async (t) => {
  const present = { ...viewOf(), isSuspect: (peer: PeerId) => peer === 'a' };
  t.notOk(isProtected(holdersOf('a', 'b'), present));
  t.ok(isSpareNeeded('b' as PeerId, holdersOf('a', 'b'), present));
});
