// Plays and likes stay in the browser until a computer of their own network has taken or refused them.
import t, { type Test } from 'tap';
import { errorResponse, type PageRequest, pass, webPage } from '../../fixtures/parts/web-page.ts';

const RETRY_MS = 30_000;
const PLAY = { kind: 'plays', song: 'heron', listenedMs: 60_000, at: 1 };
const LIKE = { kind: 'songs', ids: ['otter'], starred: true, at: 2 };
const UNLIKE = { ...LIKE, starred: false, at: 3 };

const openPage = await webPage(
  'state/downloads/reports.ts',
  'state/downloads/owner.ts',
  'api/connection.ts',
  'api/offline.ts',
  'api/session.ts',
);

/** Anna's phone, on which these reports were made while it was away. It is back, and has yet to send them. */
async function phoneWith(t: Test, reports: readonly object[]) {
  const computer = {
    networkTag: 'home',
    /** Returns the error for a report that the computer doesn't take. */
    refuse: (_request: PageRequest): Response | undefined => undefined,
    received: [] as any[],
  };
  const web = await openPage(t, (request) => {
    if (request.path === '/api/session') return Response.json({ open: true, networkTags: [computer.networkTag] });
    if (request.method === 'GET') return errorResponse(404, 'NOT_FOUND');
    const refusal = computer.refuse(request);
    if (!refusal) computer.received.push(request.body);
    return refusal ?? Response.json({ id: 'saved' });
  });
  web.setProfile('Anna');
  await web.openSession();
  const { outbox } = web.owner.value;
  web.isConnected.value = false;
  for (const report of reports) await web.offline.report(report);
  await pass();
  web.isConnected.value = true;
  return { web, computer, waiting: () => outbox.all() };
}

t.test('waiting plays and likes are sent once, in order, with the time at which they were made', async (t) => {
  const { computer, waiting } = await phoneWith(t, [PLAY, LIKE, UNLIKE]);
  await pass(2 * RETRY_MS);
  const sender = { profile: 'Anna', networkTag: 'home' };
  t.strictSame(computer.received, [
    { ...sender, song: 'heron', listenedMs: 60_000, at: 1, once: true },
    { ...sender, songs: ['otter'], starred: true, at: 2 },
    { ...sender, songs: ['otter'], starred: false, at: 3 },
  ]);
  t.strictSame(waiting(), []);
});

t.test('plays and likes keep waiting while the computer is busy or failing', async (t) => {
  for (const status of [429, 500, 503]) {
    await t.test(`status ${status}`, async (t) => {
      const { computer, waiting } = await phoneWith(t, [PLAY, LIKE]);
      computer.refuse = () => errorResponse(status, 'BUSY');
      await pass(RETRY_MS);
      t.strictSame(waiting(), [PLAY, LIKE]);
      computer.refuse = () => undefined;
      await pass(RETRY_MS);
      t.match(computer.received, [{ song: 'heron' }, { songs: ['otter'] }], 'they arrive once it has recovered');
    });
  }
});

t.test("a report that its own network refuses is dropped, and doesn't hold up the rest", async (t) => {
  const { computer, waiting } = await phoneWith(t, [PLAY, LIKE]);
  computer.refuse = ({ path }) => (path === '/api/plays' ? errorResponse(404, 'NOT_FOUND') : undefined);
  await pass(RETRY_MS);
  t.match(computer.received, [{ songs: ['otter'] }]);
  t.strictSame(waiting(), []);
});

t.test('another network at the same address is sent nothing', async (t) => {
  const { computer, waiting } = await phoneWith(t, [PLAY, LIKE]);
  computer.networkTag = 'neighbours';
  await pass(RETRY_MS);
  t.strictSame(computer.received, []);
  t.strictSame(waiting(), [PLAY, LIKE]);
});

t.test('a report is kept if the refusal came from another network', async (t) => {
  const { computer, waiting } = await phoneWith(t, [PLAY]);
  computer.refuse = () => {
    computer.networkTag = 'neighbours';
    return errorResponse(403, 'FORBIDDEN');
  };
  await pass(RETRY_MS);
  t.strictSame(waiting(), [PLAY]);
});

t.test("one person's reports are not sent in the name of the next person to use the browser", async (t) => {
  const { web, computer, waiting } = await phoneWith(t, [PLAY, LIKE]);
  web.setProfile('Ben');
  await pass(RETRY_MS);
  t.strictSame(computer.received, []);
  t.strictSame(waiting(), [PLAY, LIKE]);
});

t.test('a new unlike never overtakes the like that is still waiting', async (t) => {
  const { web, computer } = await phoneWith(t, [LIKE]);
  await web.offline.report(UNLIKE);
  await pass(RETRY_MS);
  t.match(computer.received, [{ starred: true }, { starred: false }]);
});

t.test('a new play that the computer fails to save is kept', async (t) => {
  const { web, computer, waiting } = await phoneWith(t, []);
  computer.refuse = () => errorResponse(500, 'INTERNAL');
  await web.offline.report(PLAY);
  await pass();
  t.strictSame(waiting(), [PLAY]);
});

const addition = (playlist: string, item: string, at: number) => ({
  kind: 'addition',
  playlist: { id: playlist, name: playlist },
  item,
  track: { id: 'heron' },
  at,
});

t.test('a playlist addition is repeated with the same item until it is confirmed', async (t) => {
  const { computer, waiting } = await phoneWith(t, [addition('trip', 'a', 1)]);
  const attempts: unknown[] = [];
  computer.refuse = ({ body }) => (attempts.push(body) === 1 ? errorResponse(500, 'INTERNAL') : undefined);
  for (let i = 0; i < 3; i++) await pass(RETRY_MS);
  const body = { profile: 'Anna', networkTag: 'home', songs: ['heron'], items: ['a'] };
  t.strictSame(attempts, [body, body]);
  t.strictSame(waiting(), []);
});

t.test("an addition to a deleted playlist is reported, and doesn't hold up the rest", async (t) => {
  const { web, computer, waiting } = await phoneWith(t, [addition('gone', 'a', 1), addition('trip', 'b', 2)]);
  computer.refuse = ({ path }) => (path.includes('gone') ? errorResponse(404, 'NOT_FOUND') : undefined);
  await pass(RETRY_MS);
  t.match(computer.received, [{ items: ['b'] }]);
  t.equal(web.refusedChange.value.item, 'a');
  t.strictSame(waiting(), []);
});

t.test('additions are stored apart from the keys that the app of release 0.5 reads', async (t) => {
  await phoneWith(t, [addition('trip', 'a', 1), LIKE]);
  const storage = Reflect.get(globalThis, 'localStorage');
  const keys = Object.keys(storage).filter((key) => key.startsWith('unsent/'));
  t.strictSame(
    keys.map((key) => JSON.parse(storage.getItem(key)!)),
    [LIKE],
  );
});

const NEW = { id: 'client', name: 'Picnic', isNew: true };
const CREATION = { kind: 'creation', playlist: NEW, visibility: 'private', at: 0 };
const FIRST_SONG = { ...addition('client', 'a', 1), playlist: NEW };
const REMOVAL = { kind: 'removal', playlist: { id: 'trip', name: 'Trip' }, items: ['b'], at: 1.5 };

t.test('a creation is repeated until its songs have reached the playlist under its new id', async (t) => {
  const { computer, waiting } = await phoneWith(t, [CREATION, FIRST_SONG]);
  const paths: string[] = [];
  computer.refuse = ({ path }) => (paths.push(path) === 2 ? errorResponse(500, 'INTERNAL') : undefined);
  for (let i = 0; i < 3; i++) await pass(RETRY_MS);
  const attempt = ['/api/playlists', '/api/playlists/saved/add'];
  t.strictSame(paths, [...attempt, ...attempt]);
  const body = { profile: 'Anna', networkTag: 'home', clientId: 'client', name: 'Picnic', visibility: 'private' };
  t.strictSame(computer.received.slice(0, 2), [body, body]);
  t.strictSame(waiting(), []);
});

t.test("changes that an older computer doesn't know wait for its update", async (t) => {
  const changes = [CREATION, FIRST_SONG, REMOVAL];
  const { computer, waiting } = await phoneWith(t, changes);
  const error = { code: 'BAD_USAGE', message: 'unknown parameter clientId' };
  computer.refuse = () => Response.json({ error }, { status: 400 });
  await pass(RETRY_MS);
  t.strictSame(waiting(), changes);

  computer.refuse = () => undefined;
  for (let i = 0; i < 3; i++) await pass(RETRY_MS);
  t.match(computer.received, [{ clientId: 'client' }, { items: ['a'] }, { items: ['b'], once: true }]);
  t.strictSame(waiting(), []);
});

t.test('changes to deleted playlists are dropped with one notice for each playlist', async (t) => {
  const { web, computer, waiting } = await phoneWith(t, [REMOVAL, addition('trip', 'c', 2), addition('gone', 'd', 3)]);
  const notices: string[] = [];
  web.refusedChange.subscribe((change: any) => change && notices.push(change.playlist.id));
  computer.refuse = () => errorResponse(404, 'NOT_FOUND');
  await pass(RETRY_MS);
  t.strictSame(notices, ['trip', 'gone']);
  t.strictSame(waiting(), []);
});
