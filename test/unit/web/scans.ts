// When the web app asks which computers are scanning.
import t, { type Test } from 'tap';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const NAS = { computer: 'a'.repeat(32), name: 'nas', online: true, progress: { done: 1, total: 900 }, disk: 'ok' };
const MINUTE_MS = 60_000;

const openPage = await webPage(
  'state/library/scans.ts',
  'api/session.ts',
  'api/live.ts',
  'api/visibility.ts',
  'api/connection.ts',
);

async function pageOf(t: Test, scans: readonly object[]) {
  const computer = { scans, requests: 0 };
  const page = await openPage(t, ({ path }) => {
    if (path !== '/api/scans') return errorResponse(404, 'NOT_FOUND');

    computer.requests += 1;
    return Response.json({ scans: computer.scans });
  });
  page.session.value = { open: true, owner: false, user: null };

  /** Counts the requests of the next minute. */
  const requestsWhile = async (eachHalfSecond = (): unknown => undefined): Promise<number> => {
    const before = computer.requests;
    for (let ms = 0; ms < MINUTE_MS; ms += 500) {
      eachHalfSecond();
      await pass(500);
    }
    return computer.requests - before;
  };
  const changeCatalog = (): number => (page.changes.catalog.value += 1);
  return { page, computer, requestsWhile, changeCatalog };
}

t.test('a complete library is asked about once, and then only after changes', async (t) => {
  const { page, computer, requestsWhile, changeCatalog } = await pageOf(t, []);
  t.equal(await requestsWhile(changeCatalog), 0, 'no page could show the notice');

  page.followScans();
  await requestsWhile();
  t.equal(computer.requests, 1);

  const requests = await requestsWhile(changeCatalog);
  t.ok(requests > 10 && requests <= 21, `120 changes cause ${requests} requests`);
});

t.test('the progress is polled until the scan ends', async (t) => {
  const { page, computer, requestsWhile } = await pageOf(t, [NAS]);
  page.followScans();
  await pass();
  t.strictSame(page.scans.value, [NAS]);

  computer.scans = [];
  t.equal(await requestsWhile(), 1);
  t.strictSame(page.scans.value, []);
});

t.test('nothing is asked while the page is hidden or offline, or has no notice', async (t) => {
  const { page, requestsWhile, changeCatalog } = await pageOf(t, [NAS]);
  const stop = page.followScans();
  await pass();

  page.isVisible.value = false;
  t.equal(await requestsWhile(changeCatalog), 0, 'hidden');
  page.isVisible.value = true;
  t.ok((await requestsWhile()) > 10, 'shown again');

  page.isConnected.value = false;
  t.strictSame(page.scans.value, [], 'offline, the notice is gone');
  t.equal(await requestsWhile(), 0, 'offline');
  page.isConnected.value = true;

  stop();
  t.equal(await requestsWhile(changeCatalog), 0, 'no notice');
});
