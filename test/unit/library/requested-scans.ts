import t from 'tap';
import type { PeerId } from '../../../lib/ids.ts';
import { RequestedScans, SCAN_PAUSE_MS } from '../../../peer/library/requested-scans.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';

t.test('requests during the pause share one later scan, and the status waits for other computers', async (t) => {
  const clock = new ManualClock();
  let count = 0;
  let isNasScanning = false;
  const scans = new RequestedScans({
    rescan: async () => void (count += 1),
    isReadingFiles: () => false,
    members: async () => ({
      online: () => new Set(['nas', 'old'] as PeerId[]),
      ask: async (peer) => (peer === 'nas' ? isNasScanning : Promise.reject(new Error('unsupported'))),
    }),
    clock,
    tasks: testTasks({ clock }),
    onError: t.error,
  });
  const state = async () => [count, await scans.isScanning()];
  for (let i = 0; i < 20; i++) await scans.start();
  t.same(await state(), [1, true]);
  await clock.advance(10 * SCAN_PAUSE_MS);
  t.same(await state(), [2, false]);
  isNasScanning = true;
  await scans.start();
  t.same(await state(), [3, true]);
  isNasScanning = false;
  t.same(await state(), [3, false]);
});
