// The settings: finishing a house that was left without an owner, music apps, and the language.
import { privateHouse, PASSWORD } from '../../fixtures/private-house.ts';
import { appTest } from './app-test.ts';
import { modulesOf, modulesOn } from './qr-codes.ts';
import { REFUSED } from './visitor.ts';

appTest('someone becomes the owner of a private house that has none, and lets a music app in', async (t, watch) => {
  const page = await watch.open();
  const peer = await privateHouse(t, { Bo: 'member' }, undefined, { name: 'porch' });
  // The name of a house belongs to machines at the usual port.
  await page.route('**/api/status', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, json: { ...(await response.json()), gatewayName: 'porch.local' } });
  });
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const dialog = page.getByRole('dialog');
  const agree = (name: string): Promise<void> => dialog.getByRole('button', { name, exact: true }).click();

  await watch.visit(`${peer.httpUrl}/house`, { loginLink: peer.loginLink(), page });
  await press('Become the owner');
  await dialog.getByLabel('Name').fill('Ida');
  await dialog.getByLabel('Password').fill(PASSWORD);
  // Requests for Guest's data may still be waiting when Ida logs in, and are rightly refused.
  watch.expect(/status of 403 .*\?profile=Guest$/);
  await agree('Make private');
  await agree('Done');
  await page.getByRole('button', { name: 'More options: Bo' }).waitFor();

  await page.goto(`${peer.httpUrl}/settings#apps`);
  await page.getByLabel('App or device name').fill('Car');
  await press('Create password');
  const password = (await page.locator('.app-password').textContent()) as string;
  const isIn = async (): Promise<boolean> => {
    const login = new URLSearchParams({ u: 'Ida', p: password, v: '1.16.1', c: 'test', f: 'json' });
    const answer: any = await (await fetch(`${peer.httpUrl}/rest/ping?${login}`)).json();
    return answer['subsonic-response'].status === 'ok';
  };
  t.ok(await isIn(), 'the app comes in with its password');
  const link = `/music-app#${new URLSearchParams({ name: 'Ida', password, house: 'porch.local' })}`;
  t.same(await modulesOn(page), modulesOf(`http://porch.local:7700${link}`), 'its QR code holds the login');
  await press('Revoke: Car');
  await agree('Revoke');
  await dialog.waitFor({ state: 'detached' });
  // A refusal comes a second late.
  const afterwards = isIn();

  // Requests that are still in flight are refused after logging out, and so is the wrong password below.
  watch.expect(REFUSED);
  await press('Log out');
  await page.locator('[type=password]').waitFor();
  await page.goto(peer.httpUrl + link);
  await page.getByText(password).waitFor();
  t.notMatch(page.url(), password, 'a phone sees the login without one of its own, and not in the address');
  await watch.visit(`${peer.httpUrl}/house`, { name: 'Bo', password: PASSWORD, page });
  await page.getByText('Only an owner can invite people.').waitFor();
  t.notOk(await afterwards, 'the app is out when its password was taken back');
  t.equal(
    await page.getByRole('button', { name: /Invite a person|More options: Ida/ }).count(),
    0,
    'a member manages nobody',
  );

  await page.goto(`${peer.httpUrl}/settings`);
  await page.getByLabel('Language').selectOption('es');
  await page.getByRole('heading', { name: 'Ajustes' }).waitFor();
  t.equal(await page.locator('html').getAttribute('lang'), 'es', 'the language setting overrides the browser');
  await press('Cerrar sesión');
  await page.locator('[name=name]').fill('Bo');
  await page.locator('[type=password]').fill('not the password');
  await page.keyboard.press('Enter');
  await page.getByRole('alert').getByText('El nombre o la contraseña son incorrectos').waitFor();
  t.pass('it outlasts logging out, and server errors are translated');
});
