// The "Start at login" switch, on the real program with a stand-in for systemd.
import t from 'tap';
import { notLinux, serviceComputer } from '../fixtures/service-computer.ts';
import { PATIENCE_MS } from '../lab/patience.ts';
import { until } from '../lab/until.ts';
import { openBrowser, shell, withChromium } from './engine-parts/browser.ts';

const UNIT = '.config/systemd/user/spotify-peer.service';
const OPTIONS = { skip: notLinux || withChromium.skip };

t.test('Start at login is turned on in setup and off on House, and explains a failure', OPTIONS, async (t) => {
  const { run, read, standIn } = serviceComputer(t);
  const [link = ''] = /http:\S+/.exec((await run('open')).stdout) ?? [];
  const browser = await openBrowser(shell as string);
  t.teardown(() => browser.close());
  const page = await browser.newPage({ locale: 'en-GB' });
  page.setDefaultTimeout(PATIENCE_MS);
  const toggle = (checked: boolean) => page.getByRole('switch', { name: 'Start at login', checked });
  const house = new URL('/house/this-computer', link).href;

  await page.goto(link);
  await toggle(false).click();
  await until('the unit is written', () => read(UNIT), Boolean);
  await page.goto(house);
  await toggle(true).waitFor();
  const saved = page.waitForResponse(
    (response) => response.url().endsWith('/start-at-login') && response.request().method() === 'POST',
  );
  await toggle(true).click();
  await saved;
  t.equal(read(UNIT), '');
  await toggle(false).waitFor();

  standIn('systemctl', '[ "$2" != enable ]');
  await toggle(false).click();
  await page.getByText('The system refused this change').waitFor();
  t.equal(await toggle(false).count(), 1);

  const macPermissions = page.getByText('Local Network, Media & Apple Music');
  t.equal(await macPermissions.count(), 0);
  await page.route('**/api/start-at-login', (route) =>
    route.fulfill({ json: { state: 'off', needsPermissions: true } }),
  );
  await page.reload();
  await macPermissions.waitFor();
});
