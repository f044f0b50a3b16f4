// Release 0.5 fills a small file system, which is unplugged during the update and converted when it returns.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { cpSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { ALBUMS, fill, onDisk } from '../../fixtures/backups/backup-disks.ts';
import { FIFTH, releasedMissing, releasedProgram } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { Lab } from '../lab.ts';
import { generate, musicFolder, sha256 } from '../music.ts';
import { apiOf, command, fetchOriginal, programMissing, search, startPeer } from '../peers.ts';
import { until } from '../until.ts';

const USB = '/run/usb';

t.test(
  `a ${FIFTH} disk that is 90% full converts, with deleted songs, user data and songs that exist only as copies`,
  { skip: skip || programMissing() || releasedMissing() },
  async (t) => {
    const lab = await Lab.create({ name: 'old-backup-disk', hosts: 2 });
    t.teardown(() => lab.close());
    const laptop = lab.host(1);
    const attic = lab.host(2);
    const music = musicFolder(laptop);
    const expected = musicFolder(laptop, 'expected');
    const bin = musicFolder(laptop, 'bin');
    const shell = async (line: string) => String(await laptop.run('sh', ['-c', line])).trim();
    await shell(`mkdir ${USB} /run/disk && mount -t tmpfs tmpfs /run/disk && mount --bind /run/disk ${USB}`);
    await fill(music, ALBUMS);
    const [deleted] = generate([laptop], { each: 16, soundBytes: 400_000 });
    const [copyOnly] = generate([attic], { each: 2, soundBytes: 400_000 });

    const program = releasedProgram(FIFTH);
    const sold = await startPeer(attic, { folders: [musicFolder(attic)], program, args: ['--cache', '0'] });
    let peer = await startPeer(laptop, { folders: [music], program });
    const runOld = (...args: string[]) => laptop.run(process.execPath, [program, ...args, '--data', peer.data]);
    const oldShows = (args: string[], text: RegExp) =>
      until(
        `${args[0]} shows ${text}`,
        () => runOld(...args).catch(String),
        (out) => text.test(String(out)),
      );
    await runOld('playlist', 'create', 'Evening', '--profile', 'Anna');
    await runOld('storage', '--full-copy', '--folder', USB, '--with-data');
    await oldShows(['storage'], /complete, 22 songs/);
    await oldShows(['restore', '--from', USB, '--json'], new RegExp(`(${attic.name}-\\d\\.wav.*){2}`, 's'));
    await sold.process.kill();
    await oldShows(['forget', attic.name], /restore --machine/);
    renameSync(join(music, deleted!.name), join(bin, deleted!.name));
    await oldShows(['restore', '--from', USB], /1 deleted song/);
    await peer.process.kill();
    for (const folder of [music, musicFolder(attic)]) cpSync(folder, expected, { recursive: true });

    const usedKib = Number(await shell(`df -k --output=used ${USB} | tail -1`));
    await shell(`mount -o remount,size=${Math.floor(usedKib / 0.9)}k /run/disk`);
    t.match(await shell(`df --output=pcent ${USB}`), /9[01]%/);
    await shell(`umount ${USB}`);
    peer = await startPeer(laptop, { folders: [music] });
    const api = await apiOf(peer);
    await settled(api);
    const disk = { state: 'unplugged', onlyThere: 2, withData: true };
    t.match(
      await api.get('/api/safe'),
      { protection: { songs: 19, backupDisks: [disk] } },
      'it counts while unplugged',
    );

    // Without its music, the laptop can't make up for anything that the conversion loses.
    rmSync(music, { recursive: true });
    await shell(`mount --bind /run/disk ${USB}`);
    await until(
      'the old folder has gone',
      () => shell(`ls ${USB}`),
      (names) => names === 'spotify-peer backup',
    );
    await settled(api);
    t.match(await api.get('/api/storage'), { backupDisks: [{ state: 'complete', songs: 21, withData: true }] });
    const [song] = await search(peer, [copyOnly!.track!.title]);
    t.equal(sha256((await fetchOriginal(peer, song!.id)).bytes), copyOnly!.sha256, 'a song that is only a copy plays');
    await peer.process.kill();
    t.equal(await shell(`diff -r '${expected}' '${onDisk(USB, 'Music')}' 2>&1 || true`), '');
    t.equal(await shell(`diff -r '${bin}' '${onDisk(USB, 'Deleted')}'/* 2>&1 || true`), '');

    const fresh = await startPeer(laptop, { folders: [musicFolder(laptop)], data: join(laptop.directory, 'fresh') });
    t.match(await command(fresh, ['restore', '--from', USB, '--to', music, '--with-data']), {
      code: 0,
      stdout: /Restored 21 of 21/,
    });
    t.match(await (await apiOf(fresh)).get('/api/playlists'), [{ name: 'Evening' }]);
  },
);
