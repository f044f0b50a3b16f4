// Whose chunk is sent first.
import { setMaxListeners } from 'node:events';
import t from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { UPLOADS_AT_ONCE } from '../../../lib/limits.ts';
import type { Urgency } from '../../../peer/sharing/requests.ts';
import { LISTENED_MS, UploadQueue } from '../../../peer/sharing/upload-queue.ts';
import { ManualAlarms } from '../../fixtures/manual-alarms.ts';

const [ANN, BEN] = ['a', 'b'].map((letter) => letter.repeat(32)) as [PeerId, PeerId];

function setUp() {
  const alarms = new ManualAlarms();
  const queue = new UploadQueue(alarms);
  const begun: string[] = [];
  const leaves = new Map<string, () => void>();
  const enter = (name: string, peer: PeerId, urgency: Urgency, signal = new AbortController().signal): Promise<void> =>
    queue.enter(peer, urgency, signal).then((leave) => {
      begun.push(name);
      leaves.set(name, leave);
    });
  return { alarms, begun, enter, leave: (name: string) => leaves.get(name)?.() };
}

t.test('a machine whose line takes nothing holds up nobody else, and gets what it needs soon first', async (t) => {
  const { alarms, begun, enter, leave } = setUp();
  for (let i = 0; i < UPLOADS_AT_ONCE; i++) void enter(`stuck ${i}`, ANN, 'later');
  void enter('ahead', ANN, 'later');
  void enter('soon', ANN, 'soon');
  void enter('other', BEN, 'later');
  await alarms.pass(0);
  t.same(begun.slice(UPLOADS_AT_ONCE), ['other']);
  leave('stuck 0');
  leave('stuck 0');
  await alarms.pass(0);
  t.same(begun.slice(UPLOADS_AT_ONCE), ['other', 'soon'], 'one place for one that was given back');
});

t.test('copies wait until nobody listens', async (t) => {
  const { alarms, begun, enter } = setUp();
  void enter('song', ANN, 'soon');
  void enter('copy', BEN, 'background');
  await alarms.pass(LISTENED_MS - 1);
  void enter('song goes on', ANN, 'later');
  await alarms.pass(LISTENED_MS - 1);
  t.same(begun, ['song', 'song goes on']);
  await alarms.pass(1);
  t.same(begun, ['song', 'song goes on', 'copy']);
});

t.test('who waits no longer gives the place back, before its turn and after', async (t) => {
  const { alarms, begun, enter } = setUp();
  const gone = new AbortController();
  setMaxListeners(0, gone.signal);
  const cancelled = Array.from({ length: UPLOADS_AT_ONCE + 1 }, (_, i) => enter(`gone ${i}`, ANN, 'soon', gone.signal));
  await alarms.pass(0);
  gone.abort();
  await Promise.allSettled(cancelled);
  for (let i = 0; i < UPLOADS_AT_ONCE; i++) void enter(`next ${i}`, ANN, 'soon');
  await alarms.pass(0);
  t.equal(begun.filter((name) => name.startsWith('next')).length, UPLOADS_AT_ONCE);
});
