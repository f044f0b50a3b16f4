import t from 'tap';
import { SecondTicker } from '../../../lib/clocks/every-second.ts';
import { ManualClock } from '../../fixtures/clocks.ts';

t.test('checks that were added at different times share one timer, which ends with the last of them', async (t) => {
  const clock = new ManualClock();
  const ticker = new SecondTicker(clock);
  const calls: string[] = [];
  const add = (name: string) => ticker.add(() => calls.push(`${name} ${clock.now()}`));
  const pass = async (ms: number): Promise<void> => {
    for (let i = 0; i < ms; i += 100) await clock.advance(100);
  };
  await pass(200);
  const stopA = add('a');
  await pass(500);
  const stopB = add('b');
  await pass(1_300);
  t.equal(clock.pendingTimers, 1);
  stopA();
  stopA();
  await pass(1_000);
  stopB();
  t.equal(clock.pendingTimers, 0);
  add('c');
  await pass(1_000);
  t.same(calls, ['a 1000', 'b 1000', 'a 2000', 'b 2000', 'b 3000', 'c 4000']);
});

t.test('a check can stop itself, and seconds that were missed are not made up for', async (t) => {
  const clock = new ManualClock();
  let calls = 0;
  const stop = new SecondTicker(clock).add(() => ++calls === 2 && stop());
  await clock.skip(60_000);
  await clock.advance(0);
  t.equal(calls, 1);
  await clock.advance(1_000);
  t.equal(calls, 2);
  t.equal(clock.pendingTimers, 0);
});
