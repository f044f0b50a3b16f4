// Release 0.8 kept the positions that were reached away from home in the browser, and never sent them.
import t, { type Test } from 'tap';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const AT_HOME = { songIds: ['prologue'], resumeMs: 30_000, audiobook: true, changedAtMs: 1_000 };
const AWAY = { songIds: ['storm'], resumeMs: 80_000, audiobook: true, changedAtMs: 2_000, isLocal: true };
const PLACE = { song: 'storm', positionMs: 80_000, at: 2_000 };

const openPage = await webPage('state/player/bookmarks.ts', 'state/downloads/places.ts', 'api/session.ts');

/** Opens the app in a browser in which release 0.8 has saved Anna's bookmarks. */
async function upgradedPhone(t: Test, { takesPlaces = true, person = 'Anna' } = {}) {
  const computer = { takesPlaces, received: [] as unknown[] };
  const opening = openPage(t, ({ method, path, body }) => {
    if (path === '/api/session') return Response.json({ open: true, networkTags: ['home'] });
    if (method === 'GET') return Response.json({ bookmarks: [AT_HOME] });
    if (!computer.takesPlaces) return errorResponse(404, 'NOT_FOUND');

    computer.received.push(...body.places);
    return Response.json({});
  });
  const saved = JSON.stringify({ listener: 'home/Anna', all: [AWAY, AT_HOME] });
  Reflect.get(globalThis, 'localStorage').setItem('bookmarks', saved);

  const web = await opening;
  web.setProfile(person);
  await web.openSession();
  await pass();
  return { web, computer };
}

t.test('a position that 0.8 saved away from home is sent once, with its time', async (t) => {
  const { web, computer } = await upgradedPhone(t);
  await web.syncBookmarks();
  t.strictSame(computer.received, [PLACE]);
});

t.test('it still applies while the computer has 0.8, and is sent after the upgrade', async (t) => {
  const { web, computer } = await upgradedPhone(t, { takesPlaces: false });
  t.equal(web.progressIn([]).marksOf('storm').bookmark.positionMs, 80_000);

  computer.takesPlaces = true;
  await web.syncBookmarks();
  t.strictSame(computer.received, [PLACE]);
});

t.test("it isn't sent in another person's name", async (t) => {
  const { computer } = await upgradedPhone(t, { person: 'Ben' });
  t.strictSame(computer.received, []);
});
