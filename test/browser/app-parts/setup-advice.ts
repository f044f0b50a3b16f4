// Advice in the setup forms that depends on what the computer reports.
import { join } from 'node:path';
import { startLonePeer } from '../../fixtures/houses/lone-peer.ts';
import { appTest } from './app-test.ts';
import { PHONE } from './visitor.ts';

appTest('a refused folder and the firewall of Windows are explained in Spanish', async (t, watch) => {
  const { peer, music } = await startLonePeer(t);
  const page = await watch.visit(`${peer.httpUrl}/house/this-computer#folders`, {
    name: 'Anna',
    loginLink: peer.loginLink(),
    device: { ...PHONE, locale: 'es' },
  });
  await page.getByRole('button', { name: 'Añadir carpeta' }).click();
  await page.getByRole('list', { name: 'Carpetas', exact: true }).waitFor();
  watch.expect(/status of 400.*\/api\/folders/);
  const field = page.getByRole('dialog').getByRole('textbox');
  const file = join(music, '0.wav');
  await field.fill(file);
  await field.press('Enter');
  await page.getByText('Eso no es una carpeta.').waitFor();

  await page.goto(`${peer.httpUrl}/house#add`);
  for (const isWindows of [false, true]) {
    await page.route('**/api/addresses', (route) => route.fulfill({ json: [{ url: peer.httpUrl, isWindows }] }));
    await page.reload();
    t.equal((await page.locator('.add-phone').innerText()).includes('Firewall de Windows'), isWindows);
  }
});
