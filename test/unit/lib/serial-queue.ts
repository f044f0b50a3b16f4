import { setImmediate } from 'node:timers/promises';
import t from 'tap';
import { SerialQueue } from '../../../lib/async/serial-queue.ts';

function gate(): { readonly opened: Promise<void>; readonly open: () => void } {
  let open = (): void => {};
  const opened = new Promise<void>((resolve) => (open = resolve));
  return { opened, open };
}

t.test('a task starts only after the one before it has finished, and returns its own result', async (t) => {
  const queue = new SerialQueue();
  const { opened, open } = gate();
  const started: string[] = [];
  const first = queue.run(async () => {
    started.push('first');
    await opened;
    return 1;
  });
  const second = queue.run(() => {
    started.push('second');
    return 2;
  });
  t.same(started, [], 'no task starts synchronously');
  await setImmediate();
  t.same(started, ['first']);
  open();
  t.same(await Promise.all([first, second]), [1, 2]);
});

t.test('a failure reaches only its caller, whose handler runs before the next task', async (t) => {
  const queue = new SerialQueue();
  const events: string[] = [];
  const report = (error: Error): void => void events.push(error.message);
  queue.run(() => Promise.reject(new Error('rejected'))).catch(report);
  queue
    .run(() => {
      throw new Error('thrown');
    })
    .catch(report);
  await queue.run(() => events.push('next'));
  t.same(events, ['rejected', 'thrown', 'next']);
});

t.test('settled() waits for earlier tasks, even failing ones, but not for later ones', async (t) => {
  const queue = new SerialQueue();
  const earlier = gate();
  const later = gate();
  let isSettled = false;
  const failure = t.rejects(queue.run(() => earlier.opened.then(() => Promise.reject(new Error('failed')))));
  void queue.settled().then(() => (isSettled = true));
  const last = queue.run(() => later.opened);
  await setImmediate();
  t.notOk(isSettled);
  earlier.open();
  await setImmediate();
  t.ok(isSettled);
  later.open();
  await Promise.all([failure, last]);
});
