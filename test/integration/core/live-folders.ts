// Adding, removing and browsing music folders while a peer is running.
import { mkdir, rename, symlink, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import t from 'tap';
import { BROWSED_FOLDERS_MAX } from '../../../lib/limits.ts';
import type { Peer } from '../../../peer/peer.ts';
import { wav } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { type Home, home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

let frequency = 200;

/** A folder next to the usual one, with a song for each title. */
async function folderWith({ music }: Home, name: string, ...titles: string[]): Promise<string> {
  const folder = join(dirname(music), name);
  await mkdir(folder, { recursive: true });
  for (const title of titles)
    await writeFile(join(folder, `${title}.wav`), wav({ seconds: 0.2, frequency: (frequency += 7) }));
  return folder;
}

const shares = (peer: Peer, ...titles: string[]) =>
  until(
    `the library is ${titles.join(', ')}`,
    async () => ({
      titles: (await songsOf(peer)).map(({ title }) => title).sort(),
      ...(await peer.core.status()).catalog,
    }),
    (now) => !now.scanning && String(now.titles) === String(titles.toSorted()),
  );

t.test('the log says how many songs are shared once an added folder has been scanned', async (t) => {
  const attic = await computer(t, 'attic');
  const reported = () => attic.events.filter(({ event }) => event === 'scanned').map(({ songs }) => songs);
  await attic.run('folders', 'add', await folderWith(attic, 'added', 'One', 'Two', 'Three'));
  await until('the scan is reported', reported, (counts) => counts.length > 1);
  t.same(reported(), [0, 3]);
});

t.test('an added folder reaches the house, is watched, and stays when start is given other folders', async (t) => {
  const folders = await home(t);
  await folderWith(folders, 'music', 'Given');
  const added = await folderWith(folders, 'added', 'Added');
  const other = await folderWith(folders, 'other', 'Other');
  let attic = await computer(t, 'attic', folders);
  const hall = await computer(t, 'hall');

  t.match(await attic.run('folders', 'add', added), { code: 0, stdout: `Added ${added}.` });
  await shares(hall.peer, 'Given', 'Added');
  await folderWith(folders, 'added', 'Later');
  await shares(hall.peer, 'Given', 'Added', 'Later');
  t.equal((await attic.run('folders')).stdout, `${folders.music}\n${added}\n`);

  await attic.peer.stop();
  attic = await computer(t, 'attic', folders, { folders: [other] });
  await shares(hall.peer, 'Other', 'Added', 'Later');

  t.match(await attic.run('folders', 'remove', other), { code: 0 });
  await shares(hall.peer, 'Added', 'Later');
  await attic.peer.stop();
  attic = await computer(t, 'attic', folders, { folders: undefined });
  t.same(attic.peer.core.folders.paths, [added], 'a folder that start was given can be removed for good');

  await attic.peer.stop();
  attic = await computer(t, 'attic', folders, { folders: undefined, reset: ['folders'] });
  t.same(attic.peer.core.folders.paths, [], '--reset folders also forgets the added ones');
});

t.test('the default folder does not come back after it was removed', async (t) => {
  const folders = await home(t);
  await folderWith(folders, 'music', 'Private');
  const plainStart = { folders: undefined, defaultFolder: async () => folders.music };
  const { peer } = await computer(t, 'attic', folders, plainStart);
  await shares(peer, 'Private');
  await peer.core.folders.remove(folders.music);
  await peer.stop();
  const again = await computer(t, 'attic', folders, plainStart);
  t.same(again.peer.core.folders.paths, []);
  await shares(again.peer);
});

t.test('a folder that is removed right after it was added leaves no song behind', async (t) => {
  const folders = await home(t);
  const many = await folderWith(folders, 'many', ...Array.from({ length: 150 }, (_, i) => `Song ${i}`));
  const kept = await folderWith(folders, 'kept', 'One', 'Two');
  const { peer } = await computer(t, 'attic', folders);
  await peer.core.folders.add(kept);
  await peer.core.folders.add(many);
  await peer.core.folders.remove(many);
  await shares(peer, 'One', 'Two');
  t.same(peer.core.folders.paths, [folders.music, kept]);
});

t.test('nested folders and links are never reported as unshared while they are shared', async (t) => {
  const folders = await home(t);
  const inner = await folderWith(folders, 'outer/inner', 'Inner');
  const outer = await folderWith(folders, 'outer', 'Outer');
  const link = join(dirname(outer), 'link');
  await symlink(outer, link, 'junction');
  const { peer, run } = await computer(t, 'attic', folders, { folders: [inner] });

  await peer.core.folders.add(link);
  t.same(peer.core.folders.paths, [inner, outer]);
  await shares(peer, 'Inner', 'Outer');
  t.match(await run('folders', 'add', inner), { code: 1, stderr: `already shared as part of ${outer}` });

  await peer.core.folders.remove(outer);
  await shares(peer, 'Inner');

  await peer.core.folders.add(outer);
  t.match(await run('folders', 'remove', inner), { code: 2, stderr: `is still shared as part of ${outer}` });
  t.same(peer.core.folders.paths, [outer], 'an inner folder can be taken off the list');
  t.match(await run('folders', 'remove', inner), { code: 2, stderr: `is shared as part of ${outer}` });
  await peer.core.folders.remove(outer);
  await peer.core.folders.add(inner);

  const extra = await folderWith(folders, 'extra', 'Extra');
  await symlink(inner, join(extra, 'shortcut'), 'junction');
  await peer.core.folders.add(`"${extra}"`);
  t.match(await run('folders', 'remove', inner), { code: 2, stderr: `still shares it as ${join(extra, 'shortcut')}` });
});

t.test('the songs of an unplugged disk stay when folders change, until they are given up', async (t) => {
  const folders = await home(t);
  const disk = await folderWith(folders, 'usb', 'On the disk');
  const extra = await folderWith(folders, 'extra', 'Extra');
  const link = join(dirname(disk), 'link');
  await symlink(disk, link, 'junction');
  const { peer, run } = await computer(t, 'attic', folders, { folders: [link] });
  await shares(peer, 'On the disk');
  await rename(disk, `${disk} unplugged`);
  await peer.core.folders.add(extra);
  await shares(peer, 'On the disk', 'Extra');
  t.match(await run('folders', 'rescan'), { code: 0 });
  t.match(JSON.parse((await run('folders', '--json')).stdout), [
    { path: link, problem: /does not exist/ },
    { path: extra },
  ]);
  await peer.core.folders.remove(link);
  t.match(await peer.core.folders.lost(), [{ path: disk, songs: 1 }]);
  await peer.core.folders.trashLost(disk);
  await shares(peer, 'Extra');
  t.same(await peer.core.files(), []);
});

t.test('a wrong path gets a clear error and changes nothing', async (t) => {
  const folders = await home(t);
  await folderWith(folders, 'music', 'Song');
  const { peer, run } = await computer(t, 'attic', folders);
  t.match(await run('folders', 'add', `${folders.music} typo`), { code: 4, stderr: 'there is no folder at' });
  t.match(await run('folders', 'add', join(folders.music, 'Song.wav')), { code: 2, stderr: 'is not a folder' });
  t.match(await run('folders', 'add', ''), { code: 2, stderr: 'empty' });
  t.match(await run('folders', 'remove', folders.data), { code: 4, stderr: 'not one of' });
  for (const path of ['Music', '/a\0b']) await t.rejects(peer.core.folders.add(path), { code: 'BAD_USAGE' });
  t.same(peer.core.folders.paths, [folders.music]);
});

t.test('browsing lists visible folders in natural order, and flags the home folder', async (t) => {
  const folders = await home(t);
  for (const name of ['Disc 10', 'Disc 2', '.hidden', '@eaDir']) await mkdir(join(folders.music, name));
  await folderWith(folders, 'music', 'Song');
  await writeFile(join(folders.music, 'taxes.pdf'), '');
  const browser = (await computer(t, 'attic', folders)).peer.core.folders;
  const listing = await browser.browse(folders.music);
  t.same(
    listing.folders.map(({ name }) => name),
    ['Disc 2', 'Disc 10'],
  );
  t.match(listing, { parent: dirname(folders.music), audioFiles: 1, containsHome: false });
  for (const path of ['~', dirname(homedir())]) t.equal((await browser.browse(path)).containsHome, true);

  const wide = await folderWith(folders, 'wide');
  await Promise.all(Array.from({ length: BROWSED_FOLDERS_MAX + 3 }, (_, i) => mkdir(join(wide, String(i)))));
  t.equal((await browser.browse(wide)).moreFolders, 3);
});
