import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { RETRY_MS, ScanCompletion } from '../../../peer/core/this-computer/scan-completion.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { testTasks } from '../../fixtures/parts/tasks.ts';

class Scan {
  readonly clock = new ManualClock();
  readonly errors: unknown[] = [];
  passes = 0;
  canSave = true;
  duringPass = (): void => undefined;
  readonly completion = new ScanCompletion({
    tasks: testTasks({ clock: this.clock }),
    pass: async () => {
      this.passes += 1;
      this.duringPass();
      return true;
    },
    canSave: () => this.canSave,
    onChange: () => undefined,
    onError: (error) => this.errors.push(error),
  });

  async resume(): Promise<void> {
    this.completion.resume();
    await setImmediate();
  }

  async wait(ms: number): Promise<void> {
    for (let waited = 0; waited < ms; waited += RETRY_MS.first) {
      await this.clock.advance(RETRY_MS.first);
      await setImmediate();
    }
  }
}

t.test('a failure reopens a finished scan, which stays unfinished until the end of the next pass', async (t) => {
  const scan = new Scan();
  await scan.resume();
  t.ok(scan.completion.isFinished);

  scan.completion.failed();
  t.notOk(scan.completion.isFinished);
  scan.duringPass = () => void t.notOk(scan.completion.isFinished);
  await scan.wait(RETRY_MS.first);
  t.match(scan, { passes: 2, completion: { isFinished: true } });
  t.equal(scan.clock.pendingTimers, 0);
});

t.test(
  'nothing is read again while the database refuses writes, and the scan resumes at once afterwards',
  async (t) => {
    const scan = new Scan();
    scan.canSave = false;
    scan.duringPass = () => scan.completion.failed();
    await scan.resume();
    await scan.wait(3 * RETRY_MS.max);
    t.match(scan, { passes: 1, completion: { isFinished: false, hasPassed: true } });

    scan.canSave = true;
    scan.duringPass = () => undefined;
    await scan.resume();
    t.ok(scan.completion.isFinished);
  },
);

t.test('a pass that throws is retried, less and less often', async (t) => {
  const scan = new Scan();
  scan.duringPass = () => {
    throw new Error('the database is not open');
  };
  await scan.resume();
  await scan.wait(RETRY_MS.max);
  t.equal(scan.errors.length, 10);
  t.notOk(scan.completion.isFinished);

  scan.duringPass = () => undefined;
  await scan.wait(RETRY_MS.max);
  t.ok(scan.completion.isFinished);
});
