// A computer that was shut down stays in the house.
import { settledPeer } from '../../fixtures/peer.ts';
import { asMachine } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, WINDOW } from './house.ts';
import { carryOut } from '../../fixtures/command.ts';

appTest(
  'a computer that was shut down shows as offline, also after a restart, until it is forgotten',
  async (t, watch) => {
    const where = await home(t);
    const first = await settledPeer(t, where, { name: 'desk' });
    const laptop = await machineWith(t, [WINDOW], { name: 'laptop' });
    const { household } = await first.core.session();
    await until(
      'they have met',
      () => household.remembered,
      ({ length }) => length === 1,
    );
    await laptop.stop();
    const {
      value: [offline],
    } = await until(
      'it is offline',
      async () => (await asMachine(first, '/api/status')).json.offline,
      ({ length }) => length === 1,
    );
    await first.stop();

    const desk = await settledPeer(t, where, { name: 'desk' });
    t.match((await carryOut({ args: ['status', '--data', where.data], input: '' })).stdout, /^laptop +offline .*seen/m);
    const page = await watch.visit(`${desk.httpUrl}/house`, { name: 'Anna' });
    await page.locator('.window', { hasText: 'laptop' }).getByText('Offline since').waitFor();
    t.notMatch(await page.locator('main').innerText(), /coordinator|gateway/i);
    await page.getByText('Technical details').click();
    await page.getByText('Coordinator', { exact: true }).waitFor();
    t.match(await asMachine(desk, '/api/forget', { peer: offline.id }), { status: 200 });
    await page.getByText('1 computer online').waitFor();
  },
);
