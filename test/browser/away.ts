// The same listening tasks work on a phone at home and away, judged by the sound.
import tap from 'tap';
import { timeLimit } from '../fixtures/effort.ts';
import { Phone } from './away-parts/phone.ts';
import { startLibrary } from './away-parts/tasks-library.ts';
import type { Driver } from './away-parts/tasks-screen.ts';
import { runTasks, STATES } from './away-parts/tasks.ts';
import { withChromium } from './engine-parts/browser.ts';

const timeout = timeLimit({ short: 900_000, long: 1_800_000 });
tap.setTimeout(timeout);

for (const state of STATES) {
  void tap.test(`the listening tasks work ${state.name}`, { ...withChromium, timeout }, async (t) => {
    const library = await startLibrary(t);
    const phone = await Phone.start(t, library);
    const driver: Driver = {
      evaluate: (expression) => phone.page.evaluate(expression),
      tapAt: (x, y) => phone.page.touchscreen.tap(x, y),
      restart: () => phone.restart(),
      heard: () => phone.heard(),
    };
    t.equal(await driver.evaluate('isSecureContext'), false);
    await runTasks(t, state, library, driver, phone.link);
    t.strictSame(phone.errors, [], 'no page throws');
  });
}
