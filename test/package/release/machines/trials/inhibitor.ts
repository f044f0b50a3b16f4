// Staying awake, as the real logind sees it while nobody is logged in.
import assert from 'node:assert/strict';
import { ANNAS_SYSTEMCTL, GUEST_DATA, type Home, HOSTS, type Trial } from '../home.ts';
import { makeSong } from '../songs.ts';
import { eventually } from '../wait.ts';

const FOLDER = '/srv/music';

export async function inhibitor(home: Home, trial: Trial): Promise<void> {
  const { lab, guest, peer, desk } = home;
  const list = () => guest.run('systemd-inhibit --list --no-legend | grep spotify-peer || true');
  const released = () => eventually('the inhibitor is released', list, (text) => text === '');
  // An inhibitor for `idle` leaves the lid switch alone.
  const taken = async () =>
    assert.match(await eventually('the inhibitor is taken', list, Boolean), /^spotify-peer .* anna .* idle .* block$/);

  const songs = [makeSong('Kept')];
  const deleted = makeSong('Deleted', { soundBytes: 1_000_000 });
  await guest.writeFiles(FOLDER, [...songs, deleted]);
  await peer.command('folders', 'add', FOLDER);
  await desk.waitUntilProtected(2);
  await trial('scanning and copying let the computer sleep', async () => assert.equal(await list(), ''));

  await trial('a restore takes the inhibitor, and releases it when it ends', async () => {
    // The slow cable makes the restore last long enough to be seen.
    await lab.rate(lab.host(HOSTS.desk), '400kbit');
    try {
      await guest.run(`rm ${FOLDER}/${deleted.name}`);
      const trash = () => peer.client.api('GET /api/trash');
      await eventually('the song is in the trash', trash, ({ withCopy }) => withCopy === 1);
      await Promise.all([peer.command('restore', '--deleted', '--to', '/home/anna/Restored'), taken()]);
    } finally {
      await lab.rate(lab.host(HOSTS.desk), 'off');
    }
    await released();
  });
  await trial('serving a song takes it, and SIGKILL releases it', async () => {
    await peer.assertPlays(songs);
    await taken();
    const { pid } = JSON.parse(await guest.run(`cat ${GUEST_DATA}/running.json`));
    // systemd would clean up after a service, but nothing does for a peer that was started in a terminal.
    await guest.run(`mkdir /sys/fs/cgroup/outside
      for id in $(ps -C systemd-inhibit,cat -o pid=); do echo $id >/sys/fs/cgroup/outside/cgroup.procs; done
      kill -KILL ${pid}`);
    await released();
  });
  await trial('the restarted service takes it again, and stopping releases it', async () => {
    await eventually('the service has restarted', () => peer.client.status().catch(() => undefined), Boolean);
    await peer.assertPlays(songs);
    await taken();
    await guest.run(`${ANNAS_SYSTEMCTL} stop spotify-peer`);
    await released();
  });
}
