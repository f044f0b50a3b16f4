// The alarms page, and snoozing from another page.
import { alarmHouse, eventually } from '../../fixtures/houses/alarm-house.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { appTest } from './app-test.ts';
import { makePrivate } from './login.ts';
import { chooseInPersonMenu } from './visitor.ts';

appTest('an alarm is added, snoozed, stopped and removed', async (t, watch) => {
  const { peer, client, skipTo, mock } = await alarmHouse(t, 1);
  const page = await watch.visit(`${peer.httpUrl}/alarms`, { name: 'Anna' });
  const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await click('Add alarm');
  await page.getByText('A sleeping computer can’t ring').waitFor();
  await click('Mon');
  await page.getByRole('combobox', { name: 'Music' }).selectOption({ label: 'Album: Something' });
  await click('Save');
  await page.getByText('Next: Monday').waitFor();
  const [alarm] = await client.api('GET /api/alarms', { query: { profile: 'Anna' } });
  t.match(alarm, { time: '07:00', days: [1], musicName: 'Something' });
  await page.getByRole('link', { name: 'Library', exact: true }).click();
  skipTo(alarm?.nextAtMs ?? 0);
  await eventually('it plays', () => mock.state === 'PLAYING');
  t.notMatch(await page.locator('.player').textContent(), 'Sunrise', 'the page keeps its own queue');
  await click('Snooze');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await chooseInPersonMenu(page, 'Alarms');
  await page.getByText('Snoozed until').waitFor();
  await click('Stop');
  await page.getByText('Snoozed until').waitFor({ state: 'detached' });
  await page.getByRole('switch').click();
  await page.getByRole('switch', { checked: false }).waitFor();
  await click('Edit');
  await page.getByRole('slider', { name: /^Volume: / }).fill('10');
  await click('Save');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  t.match(await client.api('GET /api/alarms', { query: { profile: 'Anna' } }), [{ volume: 10, isOn: false }]);
  await click('Edit');
  await click('Remove');
  await page.getByText('No alarms yet').waitFor();
  await page.locator('.alarms :focus').waitFor();
});

appTest('a missed alarm says why', async (t, watch) => {
  const { peer, add, skipTo } = await alarmHouse(t, 1);
  skipTo((await add()).dueMs + 3_600_000);
  const page = await watch.visit(`${peer.httpUrl}/alarms`, { name: 'Anna' });
  await page.getByText('Missed: ').waitFor();
  t.ok(await page.getByText('No computer that was awake could reach the speaker.').isVisible());
});

appTest('without a speaker, Add alarm leads to the speaker setting', async (t, watch) => {
  const peer = await settledPeer(t, await home(t));
  const page = await watch.visit(`${peer.httpUrl}/alarms`, { name: 'Anna', loginLink: peer.loginLink() });
  await page.getByRole('button', { name: 'Add alarm' }).click();
  await page.getByRole('link', { name: 'Speaker settings' }).click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await page
    .locator('#computer')
    .getByRole('switch', { name: /speaker/i })
    .waitFor();
});

appTest('a guest is told why there are no alarms to set', async (t, watch) => {
  const peer = await settledPeer(t, await home(t));
  await makePrivate(peer);
  const page = await watch.visit(`${peer.httpUrl}/alarms`, { name: 'Gast', password: PASSWORD });
  await page.getByText('Guests can’t set alarms').waitFor();
  t.equal(await page.getByRole('button', { name: 'Add alarm' }).count(), 0);
});
