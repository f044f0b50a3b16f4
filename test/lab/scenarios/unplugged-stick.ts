// Put back refuses while the disk that a file was on is unplugged, although the scanner knows of no other song there.
import { skip } from '../world.ts'; // first: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { mkdir, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { filesOf, homeWith, putBack, remove, song, trashOf, waitForSongs } from '../../fixtures/clients/deleting.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { settled } from '../../fixtures/settled.ts';
import { type Home, home } from '../../fixtures/whole-peer.ts';

if (!skip) execFileSync('ip', ['link', 'set', 'lo', 'up']);

const REFUSED = { state: 'stopped', songs: 0, obstacle: { reason: 'folder-missing', computer: 'nas' } };

/** A disk with one song, which is plugged in at this folder. */
async function stickAt(t: Test, folder: string) {
  const disk = `/run/stick-${t.childId}`;
  for (const path of [disk, folder]) await mkdir(path, { recursive: true });
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', disk]);
  await mkdir(join(disk, 'Album'));
  await writeFile(join(disk, 'Album', 'Far.flac'), song('Far'));

  const plugIn = (): void => void execFileSync('mount', ['--bind', disk, folder]);
  const unplug = (): void => void execFileSync('umount', ['--lazy', folder]);
  plugIn();
  return { folder, files: await hashesIn(disk), plugIn, unplug };
}

async function checkPutBack(t: Test, first: Computer, stick: Awaited<ReturnType<typeof stickAt>>): Promise<void> {
  await first.peer.stop();
  stick.unplug();
  const nas = await computer(t, 'nas', first);
  const trash = await trashOf(nas);
  t.match(await putBack(nas, trash), REFUSED);
  t.not((await nas.run('restore', '--deleted', '--in-place')).code, 0, 'the command refuses too');
  t.strictSame([await readdir(stick.folder), await trashOf(nas)], [[], trash]);

  stick.plugIn();
  await nas.api.post('folders/rescan', {});
  t.match(await putBack(nas, trash), { state: 'done', songs: 1 });
  t.strictSame(await hashesIn(stick.folder), stick.files);
  await nas.peer.stop();
  stick.unplug();
}

async function deleteFar(t: Test, folders: Home, { otherSongs = 1 } = {}): Promise<Computer> {
  const nas = await computer(t, 'nas', folders, { cacheBytes: 0 });
  await waitForSongs(nas, otherSongs + 1);
  await remove(nas, await filesOf(nas, 'Far.flac'));
  await waitForSongs(nas, otherSongs);
  return nas;
}

/** Turns the record of a deletion into one of release 0.10. */
async function dropMountPoints({ data }: Home): Promise<void> {
  for (const name of (await readdir(join(data, 'inbox'))).filter((each) => each.endsWith('.json'))) {
    const record = JSON.parse(await readFile(join(data, 'inbox', name), 'utf8'));
    const text = JSON.stringify(record, (key, value) => (key === 'mountPoint' ? undefined : value));
    await writeFile(join(data, 'inbox', name), text);
  }
}

t.test('Put back waits for a stick that is the music folder', { skip }, async (t) => {
  const folders = await home(t);
  const stick = await stickAt(t, folders.music);
  await checkPutBack(t, await deleteFar(t, folders, { otherSongs: 0 }), stick);
});

for (const isLinked of [false, true])
  for (const isOld of [false, true])
    t.test(
      `Put back waits for a ${isLinked ? 'linked' : 'mounted'} stick${isOld ? ', after 0.10' : ''}`,
      { skip },
      async (t) => {
        const folders = await homeWith(t, { 'Near.flac': song('Near') });
        const stick = await stickAt(t, isLinked ? (await home(t)).music : join(folders.music, 'Stick'));
        if (isLinked) await symlink(stick.folder, join(folders.music, 'Stick'));

        const nas = await deleteFar(t, folders);
        if (isOld) await dropMountPoints(nas);
        await checkPutBack(t, nas, stick);
      },
    );

t.test('Put back waits for the stick of a song that was deleted in a file manager', { skip }, async (t) => {
  const folders = await homeWith(t, { 'Near.flac': song('Near') });
  const stick = await stickAt(t, join(folders.music, 'Stick'));
  const nas = await computer(t, 'nas', folders);
  const hall = await computer(t, 'hall');
  await protectedSongs(nas, 2);
  await settled(nas, hall);

  await rm(join(stick.folder, 'Album', 'Far.flac'));
  await eventually(async () => (await trashOf(nas)).map(({ copy }) => copy), ['online']);
  await checkPutBack(t, nas, stick);
});
