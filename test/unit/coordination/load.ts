// How busy a computer is, with the system's answers supplied by the tests.
import t from 'tap';
import { createLoadMeter } from '../../../peer/coordination/load.ts';

t.test('on Windows, load follows sustained CPU usage and ignores a short burst', async (t) => {
  const times = { busy: 0, total: 1_000_000 };
  const meter = createLoadMeter('win32', () => ({ ...times }));
  let now = 0;
  const run = (seconds: number, usage: number): number => {
    for (let i = 0; i < seconds; i += 1) {
      times.busy += 1_000 * usage;
      times.total += 1_000;
      meter((now += 1_000));
    }
    return meter(now);
  };
  t.equal(run(60, 0), 0);
  t.ok(run(5, 1) < 0.1);
  t.ok(run(180, 1) > 0.9);
  t.ok(run(180, 0) < 0.1);
});

t.test('processor times that are missing or stand still give a load of 0', async (t) => {
  const meter = createLoadMeter('win32', () => ({ busy: 0, total: 0 }));
  t.same([meter(0), meter(10_000)], [0, 0]);
});
