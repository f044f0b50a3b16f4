import { once } from 'node:events';
import t from 'tap';
import { Shutdown } from '../../../lib/async/shutdown.ts';
import type { AddedTaskOptions } from '../../../lib/async/tasks.ts';
import { sleep } from '../../../lib/time.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';

const RUN_MS = 10;

/** A task whose runs take `RUN_MS`, even when they are aborted. */
function setUp(options: Partial<AddedTaskOptions> = {}) {
  const clock = new ManualClock();
  const background = new BackgroundControl();
  const shutdown = new Shutdown();
  const seen = { starts: [] as number[], events: [] as string[], errors: [] as unknown[], failures: 0 };
  shutdown.add(() => seen.events.push('database closed'));
  const tasks = testTasks({ clock, background, shutdown });
  const task = tasks.add('chore', { onError: (error) => seen.errors.push(error), ...options }, async (signal) => {
    seen.starts.push(clock.now());
    await sleep(clock, RUN_MS);
    seen.events.push(signal.aborted ? 'aborted' : 'done');
    if (seen.failures-- > 0) throw 'failed';
  });
  return { clock, background, shutdown, tasks, task, seen };
}

t.test('a burst of requests causes one run, at the delay after the first', async (t) => {
  const { clock, task, seen } = setUp({ delayMs: 100 });
  for (let i = 0; i < 3; i++) {
    task.request();
    await clock.advance(30);
  }
  await clock.advance(1_000);
  t.strictSame(seen.starts, [100]);
});

t.test('requests during a run share one more run, which waits for its end', async (t) => {
  const { clock, task, seen } = setUp();
  task.request();
  await clock.advance(0);
  for (let i = 0; i < 3; i++) task.request();
  await clock.advance(1_000);
  t.strictSame(seen.starts, [0, RUN_MS]);
});

t.test('the earliest plan wins, unless the wait is started again', async (t) => {
  const { clock, task, seen } = setUp({ delayMs: 100 });
  task.runWithin(500);
  task.request();
  task.runWithin(300);
  await clock.advance(1_000);
  task.request();
  await clock.advance(50);
  task.debounce();
  await clock.advance(1_000);
  t.strictSame(seen.starts, [100, 1_150]);
});

t.test('a failed run is reported and tried again, until one succeeds', async (t) => {
  const { clock, task, seen } = setUp({ retryMs: 100 });
  seen.failures = 2;
  task.request();
  await clock.advance(0);
  await clock.advance(1_000);
  t.strictSame(seen.starts, [0, 110, 220]);
  t.strictSame(seen.errors, ['failed', 'failed']);
});

t.test('a repeating task goes on after a failure, and is idle between its runs', async (t) => {
  const { clock, tasks, task, seen } = setUp({ repeatMs: 100 });
  seen.failures = 1;
  task.runWithin(100);
  await clock.advance(350);
  t.strictSame(seen.starts, [100, 210, 320]);
  t.strictSame(tasks.busy, []);
});

t.test('a task is busy from the request to the end of the run', async (t) => {
  const { clock, tasks, task } = setUp({ delayMs: 100 });
  task.request();
  t.strictSame(tasks.busy, ['chore']);
  await clock.advance(100);
  t.strictSame(tasks.busy, ['chore']);
  await clock.advance(RUN_MS);
  t.strictSame(tasks.busy, []);
});

t.test('slow work lengthens the delay, and quick work shortens it again', async (t) => {
  const { clock, task, seen } = setUp({ delayMs: 100 });
  for (const tookMs of [25, 1]) {
    task.restAfter(tookMs);
    task.request();
    await clock.advance(1_000);
  }
  t.strictSame(seen.starts, [500, 1_100]);
});

t.test('exclusive work waits for the run, and its failure goes to the caller', async (t) => {
  const { clock, task, seen } = setUp();
  void task.runNow();
  const failing = t.rejects(
    task.exclusive(async () => {
      seen.events.push('exclusive');
      throw new Error('refused');
    }),
    /refused/,
  );
  await clock.advance(0);
  await clock.advance(RUN_MS);
  await failing;
  t.strictSame(seen.events, ['done', 'exclusive']);
  t.strictSame(seen.errors, []);
});

t.test('a cancelled task drops its runs, and takes requests again', async (t) => {
  const { clock, task, seen } = setUp({ repeatMs: 100 });
  task.request();
  await clock.advance(0);
  task.request();
  void task.cancel();
  await clock.advance(1_000);
  task.request();
  await clock.advance(0);
  await clock.advance(RUN_MS);
  t.strictSame(seen.events, ['aborted', 'done']);
});

t.test('a task that is held back is not busy, and runs when it is released', async (t) => {
  const { clock, background, tasks, task, seen } = setUp({ kind: 'copies' });
  background.hold('copies');
  task.request();
  await clock.advance(1_000);
  task.request();
  t.strictSame(tasks.busy, []);
  background.release('copies');
  await clock.advance(0);
  t.strictSame(seen.starts, [1_000]);
});

t.test('a shutdown aborts the run, waits for it, and starts nothing more', async (t) => {
  const { clock, shutdown, tasks, task, seen } = setUp({ retryMs: 100, repeatMs: 100 });
  seen.failures = 1;
  task.request();
  await clock.advance(0);
  task.request();
  const stopping = shutdown.run();
  await clock.advance(0);
  task.request();
  tasks.add('late', { onError: t.error }, () => void seen.events.push('late')).request();
  await clock.advance(RUN_MS);
  await stopping;
  t.strictSame(seen.events, ['aborted', 'database closed']);
  t.strictSame([seen.errors, tasks.busy, clock.pendingTimers], [[], [], 0]);
});

t.test('a task that may hang is only awaited at the very end, and only for a moment', async (t) => {
  const { clock, shutdown, tasks, task, seen } = setUp({ mayHang: true });
  tasks.add('hung', { mayHang: true, onError: t.error }, () => new Promise(() => undefined)).request();
  task.request();
  await clock.advance(0);
  await shutdown.run();
  const ending = tasks.ended();
  await clock.advance(1_000);
  await ending;
  t.strictSame(seen.events, ['database closed', 'aborted']);
  t.strictSame(tasks.busy, ['hung']);
});

t.test("the end of a part stops its tasks, and leaves the peer's others running", async (t) => {
  const { clock, tasks, task } = setUp({ delayMs: 100 });
  const part = new Shutdown();
  const waitForAbort = async (signal: AbortSignal) => void (await once(signal, 'abort'));
  task.request();
  tasks.within(part).add('of the part', { onError: t.error }, waitForAbort).request();
  await clock.advance(0);
  t.strictSame(tasks.busy, ['chore', 'of the part']);
  await part.run();
  t.strictSame(tasks.busy, ['chore']);
});

t.test('skipping delays starts a requested run, but leaves a longer delay and a planned run alone', async (t) => {
  const short = setUp({ delayMs: 100 });
  const long = setUp({ delayMs: 101 });
  const planned = setUp({ delayMs: 100 });
  short.task.request();
  long.task.request();
  planned.task.runWithin(50);

  for (const { tasks, clock } of [short, long, planned]) {
    tasks.skipDelays(100);
    await clock.advance(0);
    await clock.advance(1_000);
  }
  t.strictSame([short.seen.starts, long.seen.starts, planned.seen.starts], [[0], [101], [50]]);
});
