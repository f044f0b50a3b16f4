// The rules of the demo's power switch.
import t from 'tap';
import { demoPower } from '../../fixtures/parts/demo-power.ts';

t.test('a computer only loses power once its songs have copies', async (t) => {
  const { house, power, running } = demoPower('a', 'b', 'c');
  house.hasCopies = false;
  await t.rejects(power.setPower('a', false), { code: 'BUSY' });
  await t.rejects(power.setPower('stranger', false), { code: 'NOT_FOUND' });
  t.strictSame(running(), ['a', 'b', 'c']);
  house.hasCopies = true;
  await power.setPower('a', false);
  await power.setPower('a', false);
  t.strictSame(running(), ['b', 'c'], 'a repeated request is harmless');
  await power.setPower('a', true);
  t.strictSame(running(), ['a', 'b', 'c']);
});

t.test('the last computer keeps running, even if all are switched off at once', async (t) => {
  const { power, running } = demoPower('a', 'b', 'c');
  await Promise.allSettled(['a', 'b', 'c'].map((id) => power.setPower(id, false)));
  t.strictSame(running(), ['b', 'c']);
  await t.rejects(demoPower('only').power.setPower('only', false));
});

t.test('Enter switches the coordinator off, and then whichever computer is off back on', async (t) => {
  const { power, running } = demoPower('a', 'b', 'c');
  const press = (coordinator?: string): Promise<void> => power.toggleCoordinator(async () => coordinator);
  await t.rejects(press(), { code: 'BUSY' });
  await press('b');
  t.strictSame(running(), ['a', 'c']);
  await Promise.all([press('c'), press('c')]);
  t.strictSame(running(), ['a', 'b'], 'quick presses take turns');
});
