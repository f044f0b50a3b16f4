// Timers of the system clock, and the fixtures with which tests control time and background work.
import t from 'tap';
import { sleep, systemClock, within } from '../../../lib/time.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { ManualClock, SkippingClock } from '../../fixtures/clocks.ts';

const HOUR_MS = 3_600_000;

t.test('a timer that is cancelled, or too long for Node, does not fire', async (t) => {
  const fired: string[] = [];
  systemClock.after(0, () => fired.push('cancelled'))();
  t.teardown(systemClock.after(2 ** 40, () => fired.push('too long')));
  await sleep(systemClock, 5);
  t.strictSame(fired, []);
});

t.test('a timer keeps the process alive unless it has ref: false', async (t) => {
  const timers = (): number => process.getActiveResourcesInfo().filter((kind) => kind === 'Timeout').length;
  const before = timers();
  t.teardown(systemClock.after(HOUR_MS, () => {}, { ref: false }));
  t.equal(timers(), before);
  t.teardown(systemClock.after(HOUR_MS, () => {}));
  t.equal(timers(), before + 1);
});

t.test('an aborted sleep rejects and leaves no timer behind', async (t) => {
  const clock = new ManualClock();
  const controller = new AbortController();
  const sleeping = sleep(clock, HOUR_MS, controller.signal);
  controller.abort(new Error('stopped'));
  await t.rejects(sleeping, /stopped/);
  await t.rejects(sleep(clock, HOUR_MS, controller.signal), /stopped/);
  t.equal(clock.pendingTimers, 0);
});

t.test('a manual clock fires each timer at its own time, including those set meanwhile', async (t) => {
  const clock = new ManualClock();
  const times: number[] = [];
  const note = (): void => void times.push(clock.now());
  clock.after(30, note);
  clock.after(41, note);
  void sleep(clock, 10).then(() => clock.after(5, note));
  await clock.advance(40);
  t.strictSame(times, [15, 30]);
});

t.test('skipping fires the timers that became due, and leaves the others', async (t) => {
  const clock = new SkippingClock();
  const fired: string[] = [];
  clock.after(HOUR_MS, () => fired.push('one hour'));
  t.teardown(clock.after(3 * HOUR_MS, () => fired.push('three hours')));
  await clock.skip(2 * HOUR_MS);
  t.strictSame(fired, ['one hour']);
});

t.test('held work starts only when it is released, and idle waits for it from then on', async (t) => {
  const background = new BackgroundControl().hold('copies');
  const done: string[] = [];
  const work = (name: string) => () => sleep(systemClock, 5).then(() => done.push(name));
  void background.run('copies', work('copy'));
  void background.run('backups', work('backup'));
  await t.rejects(background.run('copies', work('cancelled'), AbortSignal.abort()), { name: 'AbortError' });
  await background.idle();
  t.strictSame(done, ['backup']);
  background.release('copies');
  await background.idle();
  t.strictSame(done, ['backup', 'copy']);
});

t.test('within gives up on slow work, and leaves no timer behind after quick work', async (t) => {
  const clock = new ManualClock();
  t.equal(await within(clock, 10, Promise.resolve('done')), 'done');
  await t.rejects(within(clock, 10, Promise.reject(new Error('failed'))), /failed/);
  t.equal(clock.pendingTimers, 0);
  const slow = within(clock, 10, new Promise(() => {}));
  await clock.advance(10);
  t.equal(await slow, undefined);
});
