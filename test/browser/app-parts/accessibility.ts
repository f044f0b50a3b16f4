// Visits pages and checks them with axe-core.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { AxeResults } from 'axe-core';
import type { Page } from 'playwright-core';

const AXE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');
/** Of a fault. */
const CHARACTERS_MAX = 300;

/** Goes to a page without loading the app again. */
export const go = async (page: Page, path: string): Promise<void> => {
  await page.evaluate(`history.pushState(null, '', ${JSON.stringify(path)})`);
  await page.evaluate("dispatchEvent(new PopStateEvent('popstate'))");
  await page.locator('main h1, main h2').first().waitFor();
  await page.locator('main :is([aria-busy=true], .waiting)').first().waitFor({ state: 'detached' });
};

export const faultsOf = async (page: Page): Promise<string[]> => {
  if (!(await page.evaluate('"axe" in window'))) await page.evaluate(AXE);
  // The frame is the same around all pages but the first.
  const isFirst = new URL(page.url()).pathname === '/';
  const exclude = isFirst ? [] : ['.side', '.player'];
  const options = { resultTypes: ['violations'], preload: false };
  const call = `axe.run(${JSON.stringify({ exclude })}, ${JSON.stringify(options)})`;
  const { violations } = await page.evaluate<AxeResults>(call);
  const found = violations.flatMap(({ id, nodes }) => nodes.map(({ html, target }) => `${id}: ${target} ${html}`));
  return found.map((fault) => fault.slice(0, CHARACTERS_MAX));
};
