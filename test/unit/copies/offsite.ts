// Keeping, counting and reporting copies when some members are on other LANs.
import t from 'tap';
import { parseRate } from '../../../bin/options/sizes.ts';
import type { PayloadId, PeerId } from '../../../lib/ids.ts';
import { OFFSITE_RATE } from '../../../lib/limits.ts';
import { Copier, type Job } from '../../../peer/copies/copier.ts';
import { worthOf } from '../../fixtures/parts/copy-facts.ts';
import { isCopiedHere, type Lan } from '../../../peer/copies/holders/lans.ts';
import { type OffsiteFacts, offsiteProgress } from '../../../peer/copies/fetching/offsite.ts';
import type { Holders } from '../../../storage/library/song-view.ts';

const [LAPTOP, SELF, NEAR, FAR, FARTHER] = [...'12345'].map((digit) => digit.repeat(32)) as [
  PeerId,
  PeerId,
  PeerId,
  PeerId,
  PeerId,
];
const lan: Lan = { isDistant: (peer) => peer !== SELF && peer !== NEAR, leaves: () => false, lives: () => true };
const held = (owner: PeerId, ...copiers: PeerId[]): Holders => ({ owners: [owner], copiers });

t.test('a LAN copies its own songs, but not those that were only played there', async (t) => {
  t.ok(isCopiedHere(held(NEAR), lan));
  t.notOk(isCopiedHere(held(FAR, SELF), lan));
  t.ok(isCopiedHere(held(FAR, SELF), { ...lan, leaves: (peer) => peer === FAR }), 'unless their owner has left');
  t.notOk(isCopiedHere(held(NEAR, FAR), { ...lan, lives: (peer) => peer !== NEAR }), 'and only from a nearby source');
});

t.test("a home's spare copy is not given up for a distant one", async (t) => {
  const worth = (holders: Holders, stays: (peer: PeerId) => boolean = () => true): string =>
    worthOf({ ...holders, self: SELF, complete: true, stays, isDistant: lan.isDistant, wanted: 2 });
  t.equal(worth(held(NEAR, LAPTOP, SELF)), 'wanted');
  t.equal(worth(held(FAR, SELF, FARTHER)), 'free', 'a played song that its own home protects takes no space');
  t.equal(
    worth(held(FAR, SELF, FARTHER), (peer) => peer !== FAR),
    'last',
    'without the owner, one copy always stays',
  );
});

t.test('the backup reports its progress and what holds it up', async (t) => {
  const facts: OffsiteFacts = {
    self: SELF,
    lan,
    holderCounts: [
      [held(FAR, SELF), 3, 300],
      [held(FAR), 2, 200],
      [held(NEAR, FAR), 4, 400],
      [held(SELF), 1, 100],
    ],
    isOn: true,
    hasOtherHome: true,
    isQueued: false,
    roomBytes: 1_000,
  };
  const stateWith = (changed: Partial<OffsiteFacts>): string => offsiteProgress({ ...facts, ...changed }).state;
  t.has(offsiteProgress(facts), {
    state: 'copying',
    songs: 5,
    copied: 3,
    bytesLeft: 200,
    homeSongs: 5,
    homeSongsOffsite: 4,
  });
  t.equal(stateWith({ isOn: false }), 'off');
  t.equal(stateWith({ hasOtherHome: false }), 'no-other-home');
  t.equal(stateWith({ roomBytes: 50 }), 'no-space');
  t.equal(stateWith({ lan: { ...lan, lives: (peer) => peer !== FAR } }), 'offline');
  t.equal(stateWith({ holderCounts: [[held(FAR, SELF), 3, 300]] }), 'complete');
});

t.test('a pin interrupts the backup, which resumes afterwards', async (t) => {
  const copier = new Copier();
  const slow: Job = { payload: 'a' as PayloadId, why: 'offsite', bytes: 1 };
  const pin: Job = { payload: 'b' as PayloadId, why: 'pin', bytes: 1 };
  const now = 0;
  copier.step({ kind: 'wanted', job: slow, now });
  t.same(copier.step({ kind: 'wanted', job: pin, now }), [{ kind: 'callOff' }]);
  t.same(copier.step({ kind: 'stopped', payload: slow.payload, now }), [{ kind: 'fetch', job: pin }]);
  t.same(copier.step({ kind: 'fetched', payload: pin.payload, now }), [{ kind: 'fetch', job: slow }]);
});

t.test('a rate needs a unit of bits, and has to be within the limits', async (t) => {
  t.same(
    ['2Mbit', '500 kbit/s', '1gbps'].map((text) => parseRate(text, OFFSITE_RATE)),
    [250_000, 62_500, 125e6],
  );
  for (const text of ['', '5', '5MB', '0Mbit', '-1Mbit', '11Gbit'])
    t.throws(() => parseRate(text, OFFSITE_RATE), { code: 'BAD_USAGE' });
});
