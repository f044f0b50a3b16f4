// When the background check runs, pauses and continues.
import t from 'tap';
import type { PayloadId } from '../../../lib/ids.ts';
import {
  DELAY_MS,
  FIRST_SCAN_COUNTS_MS,
  IDLE_MS,
  MonthlyCheck,
  PERIOD_MS,
} from '../../../peer/verification/monthly-check.ts';
import type { Progress } from '../../../peer/verification/progress-store.ts';
import type { Item } from '../../../peer/verification/stored-audio.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';

const PATHS = ['a', 'b', 'c'];
/** Each file has two blocks, which take a second each. */
const BLOCK_BYTES = 8e6;
const FILE_MS = 2_000;

class Computer {
  readonly clock = new ManualClock(10 * PERIOD_MS);
  /** The files that were read to their end. */
  readonly read: string[] = [];
  saved: Progress = {};
  isOn = true;
  isOnBattery = false;
  busyWith: 'music' | 'scan' | undefined;
  unreadable = '';
  away = '';
  hasOriginals = true;
  hasCopy = false;
  isCopying = false;

  async start(): Promise<MonthlyCheck> {
    const { hasCopy } = this;
    const check = new MonthlyCheck({
      clock: this.clock,
      tasks: testTasks({ clock: this.clock }),
      audio: {
        async *after(last?: Item): AsyncGenerator<Item> {
          for (const path of PATHS) if (last?.kind !== 'original' || path > last.path) yield { kind: 'original', path };
          if (hasCopy) yield { kind: 'copy', payload: 'copy' as PayloadId };
        },
        hasOriginals: async () => this.hasOriginals,
        verify: async (item, pace) => {
          const path = item.kind === 'original' ? item.path : item.payload;
          if (path === this.unreadable) return 'unreadable';
          if (path === this.away) return 'away';
          await pace(BLOCK_BYTES);
          await pace(BLOCK_BYTES);
          this.read.push(path);
          return 'intact';
        },
      },
      store: { load: async () => this.saved, save: async (progress) => void (this.saved = progress) },
      isOn: () => this.isOn,
      busyWith: () => this.busyWith,
      isCopying: async () => this.isCopying,
      isOnBattery: async () => this.isOnBattery,
      onError: (error) => t.fail(String(error)),
    });
    await check.load();
    check.start();
    return check;
  }
}

t.test('the check waits after a start, reads slowly, and repeats after a month', async (t) => {
  const it = new Computer();
  const check = await it.start();
  await it.clock.advance(DELAY_MS + FILE_MS - 1);
  t.strictSame(it.read, []);
  await it.clock.advance(2 * FILE_MS + 1);
  t.strictSame(it.read, PATHS);
  t.strictSame([check.state, check.finished], ['idle', { atMs: it.clock.wall(), skipped: 0 }]);
  await it.clock.advance(PERIOD_MS - 1);
  t.strictSame(it.read, PATHS);
  await it.clock.advance(IDLE_MS);
  t.strictSame(it.read, [...PATHS, ...PATHS]);
});

t.test('it resumes when a disk returns, and skips one that stays away', async (t) => {
  for (const returns of [true, false]) {
    const it = new Computer();
    it.away = 'b';
    const check = await it.start();
    await it.clock.advance(2 * DELAY_MS);
    t.strictSame([it.read, check.finished], [['a'], undefined]);
    if (returns) it.away = '';
    await it.clock.advance(IDLE_MS);
    t.strictSame([it.read, check.finished?.skipped], returns ? [PATHS, 0] : [['a', 'c'], 1]);
  }
});

t.test('it pauses within a file for music or a scan, and does not start on battery', async (t) => {
  for (const reason of ['music', 'scan'] as const) {
    const it = new Computer();
    const check = await it.start();
    await it.clock.advance(DELAY_MS + FILE_MS + 1);
    it.busyWith = reason;
    await it.clock.advance(IDLE_MS);
    t.strictSame([check.state, it.read], [reason, ['a']]);
    [it.busyWith, it.isOnBattery] = [undefined, true];
    await it.clock.advance(IDLE_MS);
    t.strictSame([check.state, it.read, check.finished], ['battery', ['a'], undefined]);
    it.isOnBattery = false;
    await it.clock.advance(2 * DELAY_MS);
    t.strictSame(it.read, PATHS);
  }
});

t.test('it keeps its place and its count of skipped files across a restart', async (t) => {
  const it = new Computer();
  it.unreadable = 'a';
  const first = await it.start();
  await it.clock.advance(DELAY_MS + FILE_MS + 1);
  await first.stop();
  t.equal(it.clock.pendingTimers, 0);
  const second = await it.start();
  await it.clock.advance(2 * DELAY_MS);
  t.strictSame([it.read, second.finished?.skipped], [['b', 'c'], 1]);
});

t.test('it sets no timer while it is off, and ignores a date far in the future', async (t) => {
  const it = new Computer();
  it.isOn = false;
  await it.start();
  t.equal(it.clock.pendingTimers, 0);
  it.isOn = true;
  it.saved = { finished: { atMs: 100 * PERIOD_MS, skipped: 0 } };
  await it.start();
  await it.clock.advance(2 * DELAY_MS);
  t.strictSame(it.read, PATHS);
});

t.test('a first scan counts as the check of the originals, also after a restart, unless it is old', async (t) => {
  for (const offMs of [0, FIRST_SCAN_COUNTS_MS]) {
    const it = new Computer();
    [it.hasOriginals, it.hasCopy] = [false, true];
    await (await it.start()).stop();
    it.hasOriginals = true;
    await it.clock.advance(offMs);
    await it.start();
    await it.clock.advance(2 * DELAY_MS);
    t.strictSame(it.read.splice(0), offMs === 0 ? ['copy'] : [...PATHS, 'copy']);
    await it.clock.advance(PERIOD_MS + IDLE_MS);
    t.strictSame(it.read, [...PATHS, 'copy'], 'the next check reads everything');
  }
});

t.test('it starts no file while songs are being backed up or copied', async (t) => {
  const it = new Computer();
  const check = await it.start();
  await it.clock.advance(DELAY_MS + 1);
  it.isCopying = true;
  await it.clock.advance(IDLE_MS);
  t.strictSame([it.read, check.state, check.finished], [['a'], 'idle', undefined]);
  it.isCopying = false;
  await it.clock.advance(2 * DELAY_MS);
  t.strictSame(it.read, PATHS);
});
