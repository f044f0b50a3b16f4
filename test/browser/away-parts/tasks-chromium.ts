// Registers the listening tasks as tests that run in Chromium.
import tap from 'tap';
import { withChromium } from '../engine-parts/browser.ts';
import { Phone } from './phone.ts';
import { startLibrary } from './tasks-library.ts';
import type { Driver } from './tasks-screen.ts';
import { runTasks, type State } from './tasks.ts';

export const OPTIONS = withChromium;

export const driverOf = (phone: Phone): Driver => ({
  evaluate: (expression) => phone.page.evaluate(expression),
  tapAt: (x, y) => phone.page.touchscreen.tap(x, y),
  restart: () => phone.restart(),
  heard: () => phone.heard(),
});

export function testTasks(state: State): void {
  void tap.test(`the listening tasks work ${state.name}`, OPTIONS, async (t) => {
    const library = await startLibrary(t);
    const phone = await Phone.start(t, library);
    const driver = driverOf(phone);
    t.equal(await driver.evaluate('isSecureContext'), false);
    await runTasks(t, state, library, driver, phone.link);
    t.strictSame(phone.errors, [], 'no page throws');
  });
}
