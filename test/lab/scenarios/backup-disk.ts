// A backup disk on a real mount point is unplugged, returns, and is replaced by a blank one.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { ALBUMS, fill, onDisk } from '../../fixtures/backups/backup-disks.ts';
import { Lab } from '../lab.ts';
import { generate, musicFolder } from '../music.ts';
import { agree } from '../network.ts';
import { command, programMissing, startPeer, status } from '../peers.ts';
import { until } from '../until.ts';

const USB = '/run/usb';

t.test(
  'a backup disk works at once when it returns, and a blank one can replace it',
  { skip: skip || programMissing() },
  async (t) => {
    const lab = await Lab.create({ name: 'backup-disk', hosts: 1 });
    t.teardown(() => lab.close());
    const host = lab.host(1);
    const shell = (line: string) => host.run('sh', ['-c', line]);
    await shell(`mkdir ${USB} /run/disk && mount -t tmpfs tmpfs /run/disk && mount --bind /run/disk ${USB}`);
    const [deleted] = generate([host], { each: 3, soundBytes: 100_000 });
    const peer = await startPeer(host, { folders: [musicFolder(host)] });
    await agree([peer], 3);
    const run = (...args: string[]) => command(peer, args);
    const shows = (name: string, text: RegExp) =>
      until(
        `${name} shows ${text}`,
        () => run(name),
        ({ stdout }) => text.test(String(stdout)),
      );
    const unplug = async (): Promise<void> => {
      await shell(`umount -l ${USB}`);
      await shows('storage', /missing/);
    };
    await run('storage', '--full-copy', '--folder', USB, '--with-data');
    await shows('safe', /3 of 3 songs safe/);

    await unplug();
    rmSync(join(musicFolder(host), deleted!.name));
    await until(
      'the song is in the trash',
      () => status(peer),
      ({ trash }) => trash?.songs === 1,
    );
    await shell(`mount --bind /run/disk ${USB}`);
    t.match(await run('restore', '--deleted', '--in-place'), { code: 0, stdout: /Restored 1 of 1/ });

    await unplug();
    t.match(
      await run('storage', '--folder', USB),
      { code: 2, stderr: /connect its disk/ },
      'an empty mount point is refused',
    );
    await shell(`mount -t tmpfs tmpfs ${USB}`);
    t.match(await run('storage', '--folder', USB), { code: 0, stdout: /playlists +off/ });
    await shows('storage', /complete, 3 songs/);
    t.match(await run('restore', '--from', USB, '--to', '/run/restored'), { code: 0, stdout: /Restored 3 of 3/ });

    await fill(musicFolder(host), ALBUMS);
    await shows('storage', /complete, 7 songs/);
    await peer.process.kill();
    t.match(
      await host.exec('diff', ['-r', musicFolder(host), onDisk(USB, 'Music')]),
      { code: 0 },
      'diff -r finds no difference',
    );
  },
);
