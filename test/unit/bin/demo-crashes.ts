// The rules for crashing the demo's computers.
import t from 'tap';
import { demoCrashes } from '../../fixtures/parts/demo-crashes.ts';

t.test('a computer only crashes once its songs have copies', async (t) => {
  const { house, crashes, running } = demoCrashes('a', 'b', 'c');
  house.hasCopies = false;
  await t.rejects(crashes.setRunning('a', false), { code: 'BUSY' });
  await t.rejects(crashes.setRunning('stranger', false), { code: 'NOT_FOUND' });
  t.strictSame(running(), ['a', 'b', 'c']);
  house.hasCopies = true;
  await crashes.setRunning('a', false);
  await crashes.setRunning('a', false);
  t.strictSame(running(), ['b', 'c'], 'a repeated request is harmless');
  await crashes.setRunning('a', true);
  t.strictSame(running(), ['a', 'b', 'c']);
});

t.test('the last computer keeps running, even if all are told to crash at once', async (t) => {
  const { crashes, running } = demoCrashes('a', 'b', 'c');
  await Promise.allSettled(['a', 'b', 'c'].map((id) => crashes.setRunning(id, false)));
  t.strictSame(running(), ['b', 'c']);
  await t.rejects(demoCrashes('only').crashes.setRunning('only', false));
});

t.test('Enter crashes the coordinator, and then restarts whichever computer is down', async (t) => {
  const { crashes, running } = demoCrashes('a', 'b', 'c');
  const press = (coordinator?: string): Promise<void> => crashes.toggleCoordinator(async () => coordinator);
  await t.rejects(press(), { code: 'BUSY' });
  await press('b');
  t.strictSame(running(), ['a', 'c']);
  await Promise.all([press('c'), press('c')]);
  t.strictSame(running(), ['a', 'b'], 'quick presses take turns');
});
