// Uses the menu and the filter chips of the library's pages.
import type { Locator, Page } from 'playwright-core';
import { labels } from './labels.ts';

export const openLibraryMenu = (page: Page): Promise<void> => page.locator('.library-menu').click();

export async function chooseInLibraryMenu(page: Page, name: string): Promise<void> {
  await openLibraryMenu(page);
  await page.getByRole('menu').getByText(name, { exact: true }).click();
}

/** The chip that shows a filter while it is on, and clears it. */
export const activeFilter = (page: Page, name: string): Locator =>
  page.getByRole('button', { name: labels.lists.clearFilter(name), exact: true });
