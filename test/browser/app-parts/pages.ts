// Every page of the app in a closed house: who may enter, what guests see, and whether everybody can use it.
import type { Peer } from '../../../peer/peer.ts';
import { asMachine, PASSWORD } from '../../fixtures/private-house.ts';
import { isLong } from '../../fixtures/effort.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, MARKUP, ODD, SALT, WINDOW } from './house.ts';
import { logInWithForm, makePrivate } from './login.ts';
import { drawn, heardTo, REFUSED } from './visitor.ts';
import { faultsOf, go } from './accessibility.ts';

/** Smallest control that a thumb hits. */
const THUMB_PIXELS = 40;
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } as const;
const LAPTOP = { viewport: { width: 1440, height: 900 } } as const;

const idOf = (things: readonly any[], name: string): string => things.find((one) => one.name === name).id;

/** Makes the network private, and gives Nora a playlist. @returns what the addresses of the pages are made of */
async function privateLibrary(peer: Peer) {
  await makePrivate(peer);
  const ask = async (path: string, body?: object): Promise<any> => (await asMachine(peer, path, body)).json;
  const { id: playlist } = await ask('/api/playlists', { profile: 'Nora', name: MARKUP });
  const { songs } = await ask('/api/search?q=');
  await ask(`/api/playlists/${playlist}/add`, { profile: 'Nora', songs: songs.map(({ id }: any) => id) });
  const { albums } = await ask('/api/albums');
  const { artists } = await ask('/api/artists');
  const { genres } = await ask('/api/genres');
  return { ask, playlist, songs, albums, artists, genres, album: idOf(albums, WINDOW.name) };
}

appTest('an open page shows the door when the house is closed, and a guest changes nothing', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT]);
  const page = await watch.open();
  await page.goto(peer.httpUrl);
  await page.locator('main h2').first().waitFor();
  // Requests are refused when the network becomes private, and after logging out.
  watch.expect(REFUSED);
  const { ask, playlist, album } = await privateLibrary(peer);
  await page.getByRole('heading', { name: 'Log in' }).waitFor();
  const refusal = page.waitForResponse('**/api/login');
  await logInWithForm(page, 'Gast', 'wrong boats');
  await page.getByRole('alert').getByText('Incorrect name or password').waitFor();
  t.match(String((await refusal).status()), /40[13]/);
  await logInWithForm(page, 'Gast');
  await page.getByRole('button', { name: 'Gast: settings and more' }).waitFor();
  t.notMatch(page.url(), /boats|Gast/);
  const CHANGES = /\blike\b|playlist|edit info|hide song|rename|delete|remove from|^new$|add songs|smart/i;
  for (const path of ['/', `/albums/${album}`, '/songs', '/playlists', `/playlists/${playlist}`]) {
    await go(page, path);
    const controls = page.locator('button, [contenteditable]');
    const names = await controls.evaluateAll((all) => all.map((one) => one.ariaLabel ?? one.textContent ?? ''));
    t.same(
      names.filter((name) => CHANGES.test(name)),
      [],
      `nothing changes anything on ${path}`,
    );
  }
  await go(page, `/albums/${album}`);
  await page.getByRole('button', { name: 'More options for Kettle' }).click();
  const items = await page.getByRole('menuitem').allTextContents();
  const PLAYS = ['Play nextN', 'Add to queue', 'Start radio'];
  t.same(items, [...PLAYS, 'Go to artist', 'Copy link', 'Details']);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Play Kettle' }).click();
  await heardTo(page, 1);
  await go(page, '/settings');
  await page.getByRole('button', { name: 'Log out' }).click();
  await page.getByRole('radio', { name: 'Gast' }).waitFor();
  await page.getByText('Someone else').click();
  // Nobody goes on where another person stopped, also when the house takes its time and lets them change nothing.
  const queues = '**/api/queues/*/*';
  const isChange = (asked: { method(): string }): boolean => asked.method() === 'POST';
  let refuse = (): void => undefined;
  const isLoggedIn = new Promise<void>((resolve) => (refuse = resolve));
  await page.route(queues, async (route) => {
    if (!isChange(route.request())) return route.continue();
    await isLoggedIn;
    return route.fulfill({ status: 403, json: { error: { code: 'FORBIDDEN', message: 'only for owners' } } });
  });
  let isRefused = false;
  page.on('response', (answer) => (isRefused ||= /queues/.test(answer.url()) && isChange(answer.request())));
  await logInWithForm(page, 'Nora');
  await page.getByRole('button', { name: 'Nora: settings and more' }).waitFor();
  // House polls this route once a second, by when the page has also fetched the queues.
  await page.locator('.side a[href="/house"]').click();
  const nextPoll = (): Promise<unknown> => page.waitForResponse('**/api/house');
  await nextPoll();
  refuse();
  // If logging in takes long, the house pauses the queue first, and the page has nothing to ask for.
  const isOver = async (): Promise<boolean> =>
    isRefused || !(await ask('/api/queues')).some(({ playing }: any) => playing);
  await until('the page or the house has tried to pause the queue', isOver, Boolean);
  await nextPoll();
  await nextPoll();
  await drawn(page);
  t.ok(await page.getByText('Nothing is playing').isVisible());
});

appTest('texts of tags and people stay texts', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, ODD]);
  const { playlist, albums, artists } = await privateLibrary(peer);
  const page = await watch.visit(peer.httpUrl, { name: 'Nora', password: PASSWORD });
  await page.locator('main h2').first().waitFor();
  const album = idOf(albums, ODD.name);
  const artist = idOf(artists, ODD.artist);
  for (const path of [`/albums/${album}`, `/artists/${artist}`, `/playlists/${playlist}`]) {
    await go(page, path);
    await page.locator('main h1', { hasText: MARKUP }).waitFor();
  }
  await page.getByRole('button', { name: `Play ${MARKUP}` }).click();
  await until(
    'the tab is named after the song',
    () => page.title(),
    (title) => title.includes(` · ${MARKUP}`),
  );
  await go(page, `/search?q=${encodeURIComponent(MARKUP)}`);
  await page.locator('main .song-title', { hasText: MARKUP }).waitFor();
  t.equal(await page.locator('[src=x]').count(), 0);
});

const looks = [
  { name: 'a laptop by day', ...LAPTOP, colorScheme: 'light', locale: 'en' },
  { name: 'a phone by night, in Spanish', ...PHONE, colorScheme: 'dark', locale: 'es' },
  { name: 'a laptop by night', ...LAPTOP, colorScheme: 'dark', locale: 'en' },
  { name: 'a phone by day', ...PHONE, colorScheme: 'light', locale: 'en' },
] as const;
for (const { name, ...look } of isLong ? looks : looks.slice(0, 2)) {
  appTest(`everybody can use each page on ${name}`, async (t, watch) => {
    const peer = await machineWith(t, [WINDOW, SALT, ODD]);
    const { playlist, songs, artists, genres, album } = await privateLibrary(peer);
    const pages = [
      [
        '/',
        `/albums/${album}`,
        '/albums',
        `/artists/${idOf(artists, SALT.artist)}`,
        '/artists',
        '/songs',
        '/search?q=k',
      ],
      [`/like/${songs[0].id}`, `/radio/${songs[0].id}?name=Kettle`, '/charts', '/liked', '/history', '/history/top'],
      ['/genres', `/genres/${idOf(genres, 'Folk')}`, '/playlists', `/playlists/${playlist}`, '/playlists/smart'],
      ['/playing', '/party', '/house', '/log', '/import', '/upload', '/restore', '/nowhere'],
      ['/settings', '/house/this-computer'],
    ].flat();
    /** Pages that differ most on a phone. */
    const phonePages = ['/', `/albums/${album}`, '/songs', '/playing'];
    const isPhone = 'isMobile' in look;
    const page = await watch.open(look);
    const check = async (what: string): Promise<void> => {
      if (isLong || !isPhone) t.same(await faultsOf(page), [], `axe finds nothing: ${what}`);
      if (!isPhone) return;
      const beyond = await page.evaluate('document.documentElement.scrollWidth - innerWidth');
      t.equal(beyond, 0, `${what} does not scroll sideways`);
      const small = await page.locator('button, a.button, select').evaluateAll((all, least) => {
        const seen = all.filter((one) => one.checkVisibility());
        return seen.filter((one) => Math.max(one.clientWidth, one.clientHeight) < least).map((one) => one.outerHTML);
      }, THUMB_PIXELS);
      t.same(small, [], `${what} has nothing that is too small for a thumb`);
    };
    await page.goto(peer.httpUrl);
    const question = look.locale === 'es' ? 'Iniciar sesión' : 'Log in';
    await page.getByRole('heading', { name: question }).waitFor();
    await check('login');
    await logInWithForm(page, 'Nora');
    await page.locator('main h2').first().waitFor();
    await go(page, `/albums/${album}`);
    await page.locator('.song-play').first().click();
    await heardTo(page, 1);
    await page.keyboard.press(' ');
    for (const path of isPhone && !isLong ? phonePages : pages) {
      await go(page, path);
      await check(path);
    }
    await go(page, `/albums/${album}`);
    await page.locator('.song [aria-haspopup]').first().click();
    await check('a menu');
    await page.keyboard.press('Escape');
    for (const key of ['a', 'e', '?']) {
      await page.locator('.song-play').first().focus();
      await page.keyboard.press(key);
      await page.getByRole('dialog').waitFor();
      await check(`the dialog of ${key}`);
      await page.keyboard.press('Escape');
      await page.getByRole('dialog').waitFor({ state: 'detached' });
    }
  });
}
