// What the page knows about who is logged in.
import t from 'tap';
import { errorResponse, pass, webPage } from '../../fixtures/parts/web-page.ts';

const openPage = await webPage('api/session.ts');

t.test("a slow answer from before a login doesn't bring the login form back", async (t) => {
  const slow = Promise.withResolvers<void>();
  let user: object | null = null;
  const web = await openPage(t, async ({ path }) => {
    if (path === '/api/login') user = { name: 'Anna', rank: 'owner' };
    else if (path !== '/api/session') return errorResponse(404, 'NOT_FOUND');

    const response = Response.json({ open: false, owner: false, user });
    if (path === '/api/session') await slow.promise;
    return response;
  });

  const opening = web.openSession();
  await pass(250);
  await web.logIn('Anna', 'her password');
  slow.resolve();
  await opening;
  t.equal(web.needsLogin.value, false);
});
