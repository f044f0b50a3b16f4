import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { Shutdown } from '../../../lib/async/shutdown.ts';

t.test('steps run in reverse order, and a nested stack keeps its position', async (t) => {
  const shutdown = new Shutdown();
  const ran: string[] = [];
  shutdown.add(() => ran.push('database'));
  const nested = shutdown.nested();
  shutdown.add(() => setImmediate().then(() => ran.push('replica')));
  nested.add(() => ran.push('catalog'));
  await shutdown.run();
  t.same(ran, ['replica', 'catalog', 'database']);
});

t.test('the first steps start at once, and all of them finish before the stack begins', async (t) => {
  const shutdown = new Shutdown();
  const ran: string[] = [];
  shutdown.addFirst(() => setImmediate().then(() => ran.push('roles')));
  shutdown.addFirst(() => Promise.reject(new Error('broken')));
  shutdown.addFirst(() => ran.push('timer'));
  shutdown.add(() => ran.push('stack'));
  const running = shutdown.run();
  t.same(ran, ['timer']);
  await t.rejects(running, /broken/);
  t.same(ran, ['timer', 'roles', 'stack']);
});

t.test('later steps run after a failure, and only once', async (t) => {
  const shutdown = new Shutdown();
  let closed = 0;
  shutdown.add(() => (closed += 1));
  shutdown.add(() => Promise.reject(new Error('second')));
  shutdown.add(() => Promise.reject(new Error('first')));
  const failed = t.rejects(shutdown.run(), /first/);
  await shutdown.run();
  t.equal(closed, 1);
  await failed;
});
