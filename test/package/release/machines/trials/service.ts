// An ordinary user's service. It was installed when the first group began.
import assert from 'node:assert/strict';
import { FIND_UNIT, GUEST_DATA, GUEST_PROGRAM, type Home, switchOn, type Trial } from '../home.ts';

export async function service(home: Home, trial: Trial): Promise<void> {
  const { guest, peer } = home;
  const run = (words: string) => guest.run(`${GUEST_PROGRAM} service ${words}`, { user: 'anna' });
  const { id } = (await peer.client.status()).peer;

  await trial('an ordinary user installs the service', async () => {
    const { kind, running, startsAt } = JSON.parse(await run('status --json'));
    assert.deepEqual({ kind, running, startsAt }, { kind: 'systemd-user', running: true, startsAt: 'boot' });
  });
  for (const [ending, end] of [
    ['a shutdown', () => guest.shutDown()],
    ['a power cut', () => guest.cutPower()],
  ] as const)
    await trial(`it starts without a login after ${ending}`, async () => {
      await end();
      await switchOn(home);
      assert.equal((await peer.client.status()).peer.id, id);
      assert.doesNotMatch(await guest.run('ps -u anna -o comm='), /sshd/);
    });
  await trial('uninstalling stops and removes it, and keeps the data', async () => {
    await run('uninstall');
    await assert.rejects(peer.client.status(), { code: 'NO_PEER' });
    assert.equal(await guest.run(FIND_UNIT), '');
    await guest.run(`test -s ${GUEST_DATA}/identity.pem`);
  });
}
