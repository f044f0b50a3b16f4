// The same listening tasks work on a phone at home and away, judged by the sound.
import tap from 'tap';
import { timeLimit } from '../fixtures/effort.ts';
import { toneHouse } from './away-parts/phone-music.ts';
import { Phone } from './away-parts/phone.ts';
import { startLibrary } from './away-parts/tasks-library.ts';
import { runSampleTasks } from './away-parts/tasks-sample.ts';
import type { Driver } from './away-parts/tasks-screen.ts';
import { runTasks, STATES } from './away-parts/tasks.ts';
import { withChromium } from './engine-parts/browser.ts';

const timeout = timeLimit({ short: 900_000, long: 1_800_000 });
tap.setTimeout(timeout);

const driverOf = (phone: Phone): Driver => ({
  evaluate: (expression) => phone.page.evaluate(expression),
  tapAt: (x, y) => phone.page.touchscreen.tap(x, y),
  restart: () => phone.restart(),
  heard: () => phone.heard(),
});

for (const state of STATES) {
  void tap.test(`the listening tasks work ${state.name}`, { ...withChromium, timeout }, async (t) => {
    const library = await startLibrary(t);
    const phone = await Phone.start(t, library);
    const driver = driverOf(phone);
    t.equal(await driver.evaluate('isSecureContext'), false);
    await runTasks(t, state, library, driver, phone.link);
    t.strictSame(phone.errors, [], 'no page throws');
  });
}

void tap.test('the sample tune of an empty library plays at home only', { ...withChromium, timeout }, async (t) => {
  const phone = await Phone.start(t, await toneHouse(t, []));
  await runSampleTasks(t, driverOf(phone), phone.link);
  t.strictSame(phone.errors, [], 'no page throws');
});
