// Network speakers in the device list, the player and Settings. They are only listed here; test/lab has real ones.
import { ListedSpeaker } from '../../fixtures/speakers/listed-speaker.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT } from './house.ts';

appTest('network speakers are chosen, muted and hidden', async (t, watch) => {
  const peer = await machineWith(t, [SALT], { name: 'kitchen' });
  const amplifier = new ListedSpeaker(peer, 'Amplifier', { isDriven: true });
  new ListedSpeaker(peer, 'Bedroom TV', { volume: undefined });
  const page = await watch.visit(`${peer.httpUrl}/albums/${(await songsOf(peer))[0]?.albumId}`, { name: 'Anna' });
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const player = page.locator('.player');
  const sheet = page.getByRole('dialog');
  const openPicker = (): Promise<void> => player.getByRole('button', { name: 'Connect to a device' }).click();
  const volumeChanges = (count: number): Promise<unknown> =>
    until(
      'the volume changes',
      async () => amplifier.volumes,
      ({ length }) => length >= count,
    );

  await button('Play Low Tide').click();
  await openPicker();
  await sheet.getByText('can’t play in sync with other rooms').waitFor();
  t.equal(await button(/^Also play on/).count(), 0, 'network speakers cannot be added to other devices');
  t.equal(await sheet.getByRole('slider', { name: 'Volume on Amplifier' }).inputValue(), '0.23');
  t.equal(await sheet.getByRole('slider', { name: 'Volume on Bedroom TV' }).count(), 0);

  await button('Play on Amplifier').click();
  await player.locator('.source', { hasText: 'on Amplifier' }).waitFor();
  t.same(amplifier.volumes, [], 'moving the music leaves the volume alone');
  await button('Mute').click();
  await volumeChanges(1);
  await button('Mute').click();
  await volumeChanges(2);
  t.same(amplifier.volumes, [0, 23], 'unmuting returns to the previous volume');
  amplifier.update({ volume: 0 });
  await page.getByRole('button', { name: 'Mute', disabled: true }).waitFor();

  amplifier.update({ problem: 'Amplifier stopped responding.' });
  await page.locator('.toast', { hasText: 'Amplifier stopped responding.' }).waitFor();
  await openPicker();
  await sheet.getByRole('list').getByText('Amplifier stopped responding.').waitFor();
  t.equal(await button(/^Also play on/).count(), 0, 'other devices cannot join a network speaker');

  await button('Rename or hide Bedroom TV').click();
  await button('Hide this speaker').click();
  const toast = page.locator('.toast', { hasText: 'Bedroom TV is hidden' });
  t.equal(await toast.getByRole('link', { name: 'Speakers' }).getAttribute('href'), '/house#network-speakers');
  await page.goto(`${peer.httpUrl}/house#network-speakers`);
  await button('Unhide Bedroom TV').click();
  await button('Unhide Bedroom TV').waitFor({ state: 'detached' });
  await page.getByRole('switch', { name: 'Look for speakers', checked: true }).click();
  const isOn = (): Promise<boolean> => peer.core.people(({ devices }) => devices.findsNetworkSpeakers());
  await until('discovery is off', isOn, (on) => !on);

  amplifier.update({ problem: 'another app has taken over this speaker', problemCode: 'taken' });
  await page.evaluate("localStorage.setItem('language', 'es')");
  await page.reload();
  await player.getByRole('button', { name: 'Conectar a un dispositivo' }).click();
  await sheet.getByText('Otra aplicación está usando este altavoz.').waitFor();
});
