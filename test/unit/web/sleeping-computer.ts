// When a page that has failed over checks its own address. A check can wake a computer that is asleep.
import t, { type Test } from 'tap';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const HALL = { id: 'a'.repeat(32), name: 'hall', url: 'http://computer' };
const ATTIC = { id: 'b'.repeat(32), name: 'attic', url: 'http://attic' };
const SESSION = { open: true, owner: false, user: null, networkTags: ['home'] };
const MINUTE_MS = 60_000;

const openPage = await webPage('api/status.ts', 'api/machines.ts', 'api/session.ts');

/** A page from hall that now uses attic, which reports hall as offline. Only the checks ask for a session. */
async function failedOverPage(t: Test, gatewayName = 'spotify-peer.local') {
  const hall = { state: 'dead', checks: 0 };
  const page = await openPage(t, ({ path }) => {
    const members = [{ ...HALL, state: hall.state }];
    if (path === '/api/status') return Response.json({ peer: ATTIC, members, gatewayName });
    if (path === '/api/machines') return Response.json({ machines: [HALL, ATTIC], pass: null });
    if (path !== '/api/session') return errorResponse(404, 'NOT_FOUND');

    hall.checks += 1;
    return hall.state === 'alive' ? Response.json(SESSION) : Promise.reject(new TypeError('Failed to fetch'));
  });
  page.session.value = SESSION;
  await pass();

  page.networkTags.value = SESSION.networkTags;
  page.machines.value = [ATTIC, HALL];
  void page.watchOwnComputer(page.needsLogin);
  return { page, hall };
}

t.test('a computer is left alone while it is reported as offline, and the page returns afterwards', async (t) => {
  const { page, hall } = await failedOverPage(t);
  await pass(MINUTE_MS);
  t.equal(hall.checks, 0);
  t.equal(page.ownAddressState.value, 'offline');

  hall.state = 'alive';
  page.refreshStatus();
  await pass(MINUTE_MS);
  t.ok(page.isAtOwnAddress.value);
});

t.test('the shared address is still checked, because another computer takes it over', async (t) => {
  const { hall } = await failedOverPage(t, 'computer');
  await pass(MINUTE_MS);
  t.ok(hall.checks > 0);
});

t.test('a page that is logged out keeps checking, because its status is no longer updated', async (t) => {
  const { page, hall } = await failedOverPage(t);
  page.session.value = { ...SESSION, open: false };
  await pass(MINUTE_MS);
  t.ok(hall.checks > 0);
});
