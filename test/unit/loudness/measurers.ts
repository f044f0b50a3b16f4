// The choice of the computers that may measure a song.
import t from 'tap';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { Measurers } from '../../../peer/loudness/measurers.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

const named = (name: string): PeerId => contentId<PeerId>(name);
const self = named('self');
const able = named('able');
const old = named('old');
const distant = named('distant');
const offline = named('offline');

t.test('a song is only read over the LAN, and only if no holder can measure it', async (t) => {
  const clock = new ManualClock();
  let looks = 0;
  const measurers = new Measurers({
    self,
    clock,
    register: { having: async () => [able, offline] },
    online: () => [able, old, distant],
    isNearby: (peer) => [self, able, old].includes(peer),
    graceMs: 100,
    onGraceOver: () => (looks += 1),
  });
  const of = (owners: PeerId[], copiers: PeerId[] = []): readonly PeerId[] => measurers.for({ owners, copiers });
  await measurers.readAnnouncements();
  measurers.startGracePeriods();
  t.strictSame(of([old]), [old], 'a computer that has just come may still announce that it measures');
  await clock.advance(100);
  t.equal(looks, 2);
  t.strictSame(of([old]), [self, able]);
  t.strictSame(of([old, able], [self]), [able]);
  t.strictSame(of([self, able]), [self, able]);
  t.strictSame(of([offline], [self]), [self]);
  t.strictSame([of([offline]), of([distant])], [[], []]);
});
