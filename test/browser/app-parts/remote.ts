// A phone as the remote control of a speaker. The speaker is only listed here; test/lab has real ones.
import { contentId, type DeviceId, type SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';
import { go } from './accessibility.ts';
import { appTest } from './app-test.ts';
import { machineWith, SALT, WINDOW } from './house.ts';
import { drawn, following, heardTo, hold, PHONE, shows } from './visitor.ts';

const SPEAKER = contentId<DeviceId>('device', 'speaker');

appTest('a phone as a remote control', async (t, watch) => {
  const peer = await machineWith(t, [WINDOW, SALT], { name: 'kitchen' });
  const { remote, party, house } = peer.core;
  house.devices.open({ id: SPEAKER, type: 'speaker', person: '', isHere: true });
  const all = await songsOf(peer);
  const idOf = (title: string): SongId => all.find((song) => song.title === title)?.id as SongId;
  const albumOf = (title: string): string =>
    `${peer.httpUrl}/albums/${all.find((song) => song.title === title)?.albumId}`;
  const playOnSpeaker = (name: string, songs: readonly SongId[], more = {}) =>
    remote.change({ who: profileNamed(name), device: SPEAKER }, { songs, playing: true, devices: [SPEAKER], ...more });
  const onSpeaker = async () => (await remote.queues()).find(({ devices }) => devices.includes(SPEAKER))!;
  const becomes = (what: string, isDone: (queue: Awaited<ReturnType<typeof onSpeaker>>) => unknown) =>
    until(what, onSpeaker, (queue) => Boolean(isDone(queue)));

  const phone = await watch.open(PHONE);
  const player = phone.locator('.player');
  const press = (name: string): Promise<void> => phone.getByRole('button', { name, exact: true }).first().click();
  const controlsSpeaker = (): Promise<void> => phone.locator('.new-source', { hasText: 'on kitchen' }).waitFor();

  await t.test('a phone with nothing playing can pause a speaker', async () => {
    await playOnSpeaker('Ben', [idOf('Kettle')]);
    await watch.visit(albumOf('Low Tide'), { name: 'Anna', page: phone });
    await player.getByRole('button', { name: 'Connect to a device' }).click();
    await press('Control playback on kitchen');
    const listedAsPaused = phone.waitForResponse(
      async (response) => response.url().endsWith('/api/queues') && (await response.text()).includes('"playing":false'),
    );
    await player.getByRole('button', { name: 'Pause' }).click();
    await becomes('the speaker is paused', ({ place }) => !place.playing);
    await listedAsPaused;
  });

  await t.test("taking a speaker that is playing someone else's music asks first, even just after Play", async (t) => {
    const deliverQueues = await hold(phone, '**/api/queues');
    await player.getByRole('button', { name: 'Play', exact: true }).click();
    await becomes('the speaker plays', ({ place }) => place.playing);
    await phone.getByRole('button', { name: 'Play Low Tide' }).click();
    await phone.getByRole('dialog', { name: 'kitchen is in use' }).getByText('Ben is listening').waitFor();
    deliverQueues();
    await press('Cancel');
    t.equal((await onSpeaker()).person, 'Ben');
    await phone.getByRole('button', { name: 'Play Harbour Light' }).click();
    await press('Play anyway');
    await becomes('Anna has the speaker', ({ person, place }) => person === 'Anna' && place.playing);
  });

  await t.test('a reloaded page and a new one control that speaker, without any warning', async (t) => {
    for (const open of [
      () => phone.reload(),
      () => watch.visit(`${peer.httpUrl}/playing`, { name: 'Anna', page: phone }),
    ]) {
      await open();
      await phone.locator('.new-source', { hasText: 'on kitchen' }).waitFor({ state: 'attached' });
      await phone.locator('.lamp[aria-label=Pause]').first().waitFor({ state: 'attached' });
      t.equal(await phone.getByText('Press play once').count(), 0);
    }
    await press('Sleep timer');
    await phone.getByRole('menuitem', { name: '15 minutes' }).click();
    await becomes('the timer is in the queue', ({ queue }) => queue.sleep?.kind === 'at');
    await phone.reload();
    await phone.getByRole('button', { name: 'Sleep timer', pressed: true }).first().waitFor();
    await press('Queue');
    await phone.getByRole('switch', { name: /^Autoplay/, checked: true }).waitFor();
    const [own] = await remote.queues();
    await remote.change({ who: profileNamed('Anna'), device: own!.device }, { clear: true });
    await becomes('autoplay has added songs', ({ queue }) => queue.entries.at(-1)?.reason);
    await phone.getByRole('switch', { name: /^Autoplay/ }).click();
  });

  await t.test(
    'a queue of 10,000 songs is edited, and more added songs than a page holds are cleared and restored',
    async () => {
      const songs = Array.from({ length: 10_000 }, (_, i) => idOf(i % 2 === 0 ? 'Kettle' : 'Blue Plates'));
      await playOnSpeaker('Anna', songs.toSpliced(5_001, 1, idOf('Driftwood')), { index: 5_000 });
      await phone.getByText('song 5,001 of 10,000').waitFor();
      await phone.getByText('and 4,899 more').waitFor();
      await press('Remove Driftwood from queue');
      await becomes('one song is gone', ({ queue }) => queue.songs.length === 9_999);
      await playOnSpeaker('Anna', [idOf('Low Tide'), idOf('Driftwood')], { insert: { songs: songs.slice(0, 1_200) } });
      await phone.getByText('song 1 of 2').waitFor();
      await press('Clear');
      await until(
        'only the list follows',
        () => following(phone),
        (titles) => titles.join() === 'Driftwood',
      );
      await press('Undo');
      await phone.getByText('and 1,101 more').waitFor();
    },
  );

  await t.test('songs that were added by hand survive Clear and Undo, a pause, and another album', async () => {
    await playOnSpeaker('Anna', [idOf('Low Tide'), idOf('Harbour Light')], { insert: { songs: [idOf('Kettle')] } });
    await phone.locator('.queue-next').getByText('Harbour Light').waitFor();
    await press('Clear');
    await press('Undo');
    await becomes('all are back', ({ queue }) => queue.entries.length === 3);
    await remote.change({ who: profileNamed('Anna'), device: SPEAKER }, { playing: false });
    await phone.goto(albumOf('Low Tide'));
    await controlsSpeaker();
    await phone.getByRole('button', { name: 'Play Harbour Light' }).click();
    const wanted = ['Low Tide', 'Harbour Light', 'Kettle', 'Driftwood'].map(idOf).join();
    await becomes('the added song is next', ({ queue }) => queue.songs.join() === wanted);
  });

  await t.test('a listener is told who took the speaker', async () => {
    await playOnSpeaker('Ben', [idOf('Kettle')]);
    await phone.getByText('Ben took over kitchen').waitFor();
  });

  await t.test('at a party, a tap on a song offers to add it', async (t) => {
    await party.begin(profileNamed('Ben'), { songs: [idOf('Kettle'), idOf('Blue Plates')], devices: [SPEAKER] });
    await phone.goto(new URL('/playing', albumOf('Driftwood')).href);
    await phone.locator('main').getByRole('button', { name: 'Connect to a device' }).click();
    await press('Control playback on kitchen');
    await phone.getByRole('dialog').waitFor({ state: 'detached' });
    await go(phone, new URL(albumOf('Driftwood')).pathname);
    await controlsSpeaker();
    await phone.getByRole('button', { name: 'Play Driftwood' }).click();
    await phone.getByRole('dialog', { name: 'Add to party, or play now?' }).waitFor();
    await press('Add to party');
    await becomes('the song is next', ({ queue }) => queue.songs[1] === idOf('Driftwood'));
    t.has(await onSpeaker(), { place: { playing: true } });
    await party.end();
  });

  await t.test('a pause holds while unplayable songs are being skipped', async (t) => {
    await watch.visit(albumOf('Low Tide'), { name: 'Clara', page: phone });
    let fail = (): void => undefined;
    const isPaused = new Promise<void>((resolve) => (fail = resolve));
    await phone.route(`**/api/songs/${idOf('Low Tide')}/**`, async (route) => {
      await isPaused;
      await route.fulfill({ status: 404, json: { error: { code: 'NOT_FOUND', message: 'gone' } } });
    });
    await phone.getByRole('button', { name: 'Play Low Tide' }).click();
    await player.getByRole('button', { name: 'Pause' }).click();
    watch.expect(/status of 404/);
    const skipped = phone.waitForResponse(`**/api/songs/${idOf('Harbour Light')}/audio*`);
    fail();
    await shows(phone, 'Harbour Light');
    await skipped;
    await drawn(phone);
    t.ok(await player.getByRole('button', { name: 'Play', exact: true }).isVisible());
    await player.getByRole('button', { name: 'Play', exact: true }).click();
    await heardTo(phone, 1);
  });
});
