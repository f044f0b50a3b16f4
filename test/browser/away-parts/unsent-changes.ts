// Changes that a phone makes while it is away from home, for the tests that upgrade a house in the meantime.
import type { Phone } from './phone.ts';

/** Plays Kettle to its end, likes it and adds it to the playlist Presents, with the labels of releases 0.6 and 0.7. */
export async function makeChanges(phone: Phone): Promise<void> {
  const row = phone.page.locator('main .song', { hasText: 'Kettle' });
  const choose = async (name: RegExp): Promise<void> => {
    await row.locator('[aria-haspopup]').tap();
    await phone.page.getByRole('menuitem', { name }).tap();
  };
  await row.locator('.song-title').tap();
  await choose(/^Like/);
  await choose(/^Add to playlist/);
  await phone.page.getByRole('dialog').getByRole('button', { name: 'Presents' }).tap();
}

/** The kinds of the changes that the phone has yet to send. */
export const unsentOn = (phone: Phone): Promise<string[]> =>
  phone.page.evaluate(`Object.keys(localStorage)
    .filter((key) => key.startsWith('unsent'))
    .map((key) => (key.startsWith('unsent-places/') ? 'place' : JSON.parse(localStorage[key]).kind))
    .sort()`);
