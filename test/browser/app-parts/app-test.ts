// Registers tests of the web app. The tests of a process share one Chromium, but each has its own windows and peers.
import type { Browser } from 'playwright-core';
import tap, { type Test } from 'tap';
import { openBrowser, shell, withChromium } from '../engine-parts/browser.ts';
// The labels load asynchronously. Unless every part waits for them, tap may end before the later parts add their tests.
import './labels.ts';
import { Watch } from './visitor.ts';

const LOOPBACK = /^(127\.0\.0\.1|\w+\.localhost):\d+$/;

let browser: Browser | undefined;

tap.teardown(() => browser?.close());

/** The test also fails if a page logs an error that it did not expect, or sends a request to another computer. */
export function appTest(title: string, body: (t: Test, watch: Watch) => Promise<void>): void {
  void tap.test(title, { skip: withChromium.skip }, async (t) => {
    browser ??= await openBrowser(shell as string);
    const watch = new Watch(browser);
    try {
      await body(t, watch);
    } catch (error) {
      for (const page of await watch.describePages()) t.comment(page);
      throw error;
    } finally {
      // An open page would log errors once its peer has stopped.
      await watch.close();
    }
    t.strictSame(watch.errors, [], 'no page has an error in its console');
    const outside = [...watch.asked].filter((host) => !LOOPBACK.test(host));
    t.strictSame(outside, [], 'no request leaves the house');
  });
}
