// The shared app password after a computer has adopted another network id.
import t from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const shownBy = async (peer: Peer): Promise<string | null | undefined> =>
  (await peer.core.status()).network.appPassword;

const passwordOf = async (peer: Peer): Promise<string> =>
  (await until('a password is shown', () => shownBy(peer), Boolean)).value as string;

const accepts = async (peer: Peer, password: string): Promise<boolean> =>
  (await new MusicApp(peer.httpUrl, { u: 'Anna', p: password }).ask('ping')).status === 'ok';

const waitUntil = (what: string, check: () => Promise<boolean>): Promise<unknown> => until(what, check, Boolean);

for (const wasAlone of [true, false]) {
  const history = wasAlone ? 'a computer that was alone' : 'a computer that drops its shared state';
  t.test(`the password of ${history} still works everywhere after it adopts another network id`, async (t) => {
    const laptopHome = await home(t);
    const deskHome = await home(t);
    let laptop = await settledPeer(t, laptopHome);
    const old = await passwordOf(laptop);
    if (!wasAlone) {
      const other = await settledPeer(t, await home(t));
      await passwordOf(other);
      await (await other.core.session()).ownRegisters.setLeaving(true);
      await waitUntil('the other computer has written something', async () =>
        (await laptop.core.session()).replica.origins.has(other.core.id),
      );
      await other.stop();
    }
    await laptop.stop();

    // A network with a playlist never gives way.
    const desk = await settledPeer(t, deskHome);
    const current = await passwordOf(desk);
    await desk.core.people(({ playlists }) => playlists.create(profileNamed('Anna'), { name: 'Road trip' }));
    t.notOk(await accepts(desk, old), 'the networks are separate at first');

    laptop = await settledPeer(t, laptopHome);
    await waitUntil('both show the same password', async () => (await shownBy(laptop)) === current);
    t.ok(await accepts(laptop, old));
    t.ok(await accepts(laptop, current));
    await waitUntil('the other computer accepts it too', async () => (await desk.core.appPasswords()).includes(old));
    await laptop.stop();
    t.ok(await accepts(desk, old), 'even while the laptop is offline');
    t.equal(await shownBy(desk), current);

    await desk.stop();
    laptop = await settledPeer(t, laptopHome);
    t.ok(await accepts(laptop, old), 'and after a restart');
  });
}
