// Whose chunk is sent first.
import { setMaxListeners } from 'node:events';
import t from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { UPLOADS_AT_ONCE } from '../../../lib/limits.ts';
import type { Urgency } from '../../../peer/sharing/requests.ts';
import { LISTENED_MS, UploadQueue } from '../../../peer/sharing/upload-queue.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

const [ANN, BEN] = ['a', 'b'].map((letter) => letter.repeat(32)) as [PeerId, PeerId];

function setUp() {
  const clock = new ManualClock();
  const queue = new UploadQueue(clock);
  const begun: string[] = [];
  const leaves = new Map<string, () => void>();
  const enter = (name: string, peer: PeerId, urgency: Urgency, signal = new AbortController().signal): Promise<void> =>
    queue.enter(peer, urgency, signal).then((leave) => {
      begun.push(name);
      leaves.set(name, leave);
    });
  return { clock, begun, enter, leave: (name: string) => leaves.get(name)?.() };
}

t.test('a machine whose line takes nothing holds up nobody else, and gets what it needs soon first', async (t) => {
  const { clock, begun, enter, leave } = setUp();
  for (let i = 0; i < UPLOADS_AT_ONCE; i++) void enter(`stuck ${i}`, ANN, 'later');
  void enter('ahead', ANN, 'later');
  void enter('soon', ANN, 'soon');
  void enter('other', BEN, 'later');
  await clock.advance(0);
  t.same(begun.slice(UPLOADS_AT_ONCE), ['other']);
  leave('stuck 0');
  leave('stuck 0');
  await clock.advance(0);
  t.same(begun.slice(UPLOADS_AT_ONCE), ['other', 'soon'], 'one place for one that was given back');
});

t.test('copies wait until nobody listens', async (t) => {
  const { clock, begun, enter } = setUp();
  void enter('song', ANN, 'soon');
  void enter('copy', BEN, 'background');
  await clock.advance(LISTENED_MS - 1);
  void enter('song goes on', ANN, 'later');
  await clock.advance(LISTENED_MS - 1);
  t.same(begun, ['song', 'song goes on']);
  await clock.advance(1);
  t.same(begun, ['song', 'song goes on', 'copy']);
});

t.test('who waits no longer gives the place back, before its turn and after', async (t) => {
  const { clock, begun, enter } = setUp();
  const gone = new AbortController();
  setMaxListeners(0, gone.signal);
  const cancelled = Array.from({ length: UPLOADS_AT_ONCE + 1 }, (_, i) => enter(`gone ${i}`, ANN, 'soon', gone.signal));
  await clock.advance(0);
  gone.abort();
  await Promise.allSettled(cancelled);
  for (let i = 0; i < UPLOADS_AT_ONCE; i++) void enter(`next ${i}`, ANN, 'soon');
  await clock.advance(0);
  t.equal(begun.filter((name) => name.startsWith('next')).length, UPLOADS_AT_ONCE);
});
