// Tests which data stays with Guest when a listener enters a name. The browser's record of what it saved as Guest is
// written directly here; app-parts/phones.ts creates one through the interface.
import t from 'tap';
import { asMachine } from '../fixtures/private-house.ts';
import { PATIENCE_MS } from '../lab/patience.ts';
import { machineWith, WINDOW } from './app-parts/house.ts';
import { openBrowser, shell, withChromium } from './engine-parts/browser.ts';

t.test("other guests' plays and a playlist whose name is taken stay with Guest", { ...withChromium }, async (t) => {
  const peer = await machineWith(t, [WINDOW], { name: 'hall' });
  const browser = await openBrowser(shell as string);
  t.teardown(() => browser.close());
  const api = async (path: string, body?: object): Promise<any> => (await asMachine(peer, path, body)).json;
  const [{ id: song }] = (await api('/api/search?q=')).songs;
  const playsOf = (...names: string[]): Promise<number[]> =>
    Promise.all(names.map(async (name) => (await api(`/api/history?profile=${name}`)).plays));

  const playAsGuest = async (): Promise<object> => {
    const body = { profile: 'Guest', song, listenedMs: 1_000, at: Date.now() };
    await api('/api/plays', body);
    return { route: 'POST /api/plays', body };
  };
  const createAsGuest = async (name: string): Promise<object> => {
    const { id } = await api('/api/playlists', { profile: 'Guest', name, songs: [song] });
    return { route: 'POST /api/playlists', id };
  };
  const enterName = async (
    name: string,
    actions: readonly object[],
    toast: string,
    url = peer.httpUrl,
  ): Promise<void> => {
    const page = await browser.newPage({ reducedMotion: 'reduce' });
    page.setDefaultTimeout(PATIENCE_MS);
    await page.addInitScript(`localStorage.setItem('guest-activity', ${JSON.stringify(JSON.stringify({ actions }))})`);
    await page.addInitScript(`localStorage.setItem('welcome', 'done')`);
    await page.goto(url);
    await page.getByRole('button', { name: 'Enter your name' }).click();
    await page.getByRole('textbox', { name: 'Your name' }).fill(name);
    await page.keyboard.press('Enter');
    await page.getByText(toast).waitFor();
    await page.close();
  };

  await api('/api/playlists', { profile: 'Ben', name: 'Road trip' });
  await createAsGuest('Somebody else’s');
  const bens = [await playAsGuest(), await createAsGuest('Road trip'), await createAsGuest('Gym')];
  await playAsGuest();
  await enterName('Ben', bens, 'couldn’t be moved to Ben');
  t.strictSame(await playsOf('Ben', 'Guest'), [1, 2]);
  t.strictSame((await api('/api/playlists')).map(({ owner, songs }: any) => `${owner} ${songs}`).sort(), [
    'Ben 0',
    'Ben 1',
    'Guest 1',
    'Guest 1',
  ]);

  await api('/api/history/forget', { profile: 'Guest' });
  await enterName('Cleo', [await playAsGuest()], 'Moved what you saved as Guest to Cleo', peer.loginLink());
  t.strictSame(await playsOf('Cleo', 'Guest'), [1, 0], 'the only guest takes her plays along');
  await enterName('Dora', [await playAsGuest()], 'Moved what you saved as Guest to Dora');
  t.strictSame(await playsOf('Dora', 'Guest'), [1, 1], "without the computer's login, no history is cleared");
});
