// Opens collapsed sections as a person does.
import type { Page } from 'playwright-core';

/** Expands a section of the current page, unless it is expanded already. */
export async function expand(page: Page, id: string): Promise<void> {
  const opener = page.locator(`#${id} > :is(h2, h3) > button`);
  if ((await opener.getAttribute('aria-expanded')) === 'false') await opener.click();
}

export async function expandAll(page: Page): Promise<void> {
  const collapsed = page.locator('.setting-opener[aria-expanded=false]');
  while ((await collapsed.count()) > 0) await collapsed.first().click();
}
