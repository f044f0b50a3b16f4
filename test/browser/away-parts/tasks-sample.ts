// The sample tune's button in each state. It only appears while the library is empty, so it needs a house of its own.
import type { Test } from 'tap';
import { SAMPLE_TUNE } from '../../../lib/music/wav.ts';
import type { Link } from './phone-link.ts';
import { type Driver, Screen } from './tasks-screen.ts';

const BUTTON = ['.first-steps button', 'Play test sound'] as const;
const AUDIO = "document.querySelector('.first-steps audio')";

/** @param phone shows the welcome page of an empty library */
export async function runSampleTasks(t: Test, phone: Driver, link: Link): Promise<void> {
  const screen = new Screen(phone);
  await screen.sees(...BUTTON);

  for (const state of ['refuse', 'drop'] as const) {
    link.set(state);
    // The browser's hint makes the page probe now, instead of after a missed keep-alive.
    await phone.evaluate("dispatchEvent(new Event('online'))");
    await screen.sees('.no-answer');
    t.notOk(await screen.has(...BUTTON), `it is hidden while the link is set to ${state}`);
    link.set('pass');
    await screen.becomes(() => screen.has('.no-answer'), false);
  }

  await screen.tap(...BUTTON);
  await screen.until('the tune to start', () => phone.evaluate(`${AUDIO}?.currentTime > 0 && !${AUDIO}.paused`));
  // The element started by itself, and `heard` only listens to those on which `play` was called.
  await phone.evaluate(`${AUDIO}.play()`);
  await screen.until('a sound', () => phone.heard());
  t.equal(await phone.evaluate(`${AUDIO}.duration`), SAMPLE_TUNE.seconds, 'the tune plays at home');

  const isStored = await phone.evaluate("'offline-player' in localStorage");
  t.equal(isStored, false, 'without downloads, there is no app to open with no network');
}
