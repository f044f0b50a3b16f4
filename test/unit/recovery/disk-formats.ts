// Restores from backups of ordinary files, from half-converted disks, and from disks with several libraries.
import { readFile, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { filesOf, pathsFor } from '../../../peer/recovery/disk/house-files.ts';
import { chooseHouse, housesOn } from '../../../peer/recovery/disk/houses.ts';
import { libraryOfCache, restoredLibraries } from '../../../peer/recovery/disk/restored-libraries.ts';
import { foldedPath } from '../../../storage/backup-disk/backup-index.ts';
import { OLD_TAGS, OURS, writeConverted } from '../../../storage/backup-disk/layout.ts';
import { CHANGED_MS, put, writtenDisk } from '../../fixtures/backups/written-disk.ts';

t.test('songs and sidecars get their true names and times', async (t) => {
  const { to, backup, restore, restored } = await writtenDisk(t);
  const { root, song, sidecar } = await backup();
  const sidecars = [
    await sidecar('A/B/Front.jpg', 'cover', 'Music/A/_/Front.jpg'),
    await sidecar('A/artist.png', 'face'),
  ];
  await song('A/B/1.mp3', 'tags:one:end', { path: 'Music/A/_/1.mp3', sidecars });
  await song('held.mp3', 'two', { state: 'held', names: [] });
  await song('new.mp3', 'three', { path: 'Music/old.mp3', movingTo: 'Music/new.mp3' });
  await rename(join(root, 'Music/A'), join(root, 'Music/a'));
  t.match(await restore(), { state: 'done', songs: 3, restored: 3, unverified: 0, problems: { length: 0 } });
  t.match(await restore({ from: root }), { existing: 3 });
  t.strictSame(await restored(), {
    'A/B/1.mp3': 'tags:one:end',
    'A/B/Front.jpg': 'cover',
    'A/artist.png': 'face',
    'held.mp3': 'two',
    'new.mp3': 'three',
  });
  t.equal((await stat(join(to, 'new.mp3'))).mtimeMs, CHANGED_MS);
  t.equal((await stat(join(to, 'held.mp3'))).mtimeMs, (await stat(join(root, 'Music/held.mp3'))).mtimeMs);
});

t.test('deleted songs come last and on request, and retagged ones never', async (t) => {
  const { base, backup, restore, restored } = await writtenDisk(t);
  const { song, sidecar } = await backup();
  const sidecars = [await sidecar('1.lrc', 'words', 'Deleted/2026-01-01/1.lrc')];
  await song('1.mp3', 'old', { state: 'deleted', path: 'Deleted/2026-01-01/1.mp3', sidecars });
  await song('1.mp3', 'new');
  await song('2.mp3', 'rich:two:end', { state: 'deleted', path: `${OLD_TAGS}/a`, stored: 'rich::end' });
  await song('2.mp3', 'typo:two', { state: 'retagged', path: `${OLD_TAGS}/b`, stored: 'typo:' });
  await song('2.mp3', ':two');
  t.match(await restore({ to: join(base, 'other') }), { songs: 2, restored: 2 });
  t.match(await restore({ withDeleted: true }), { songs: 4, restored: 4, unverified: 0 });
  t.strictSame(await restored(), {
    '1.mp3': 'new',
    '1 (2).mp3': 'old',
    '1 (2).lrc': 'words',
    '2.mp3': ':two',
    '2 (2).mp3': 'rich:two:end',
  });
});

t.test('an intact file is preferred, a changed one is the last resort, and a damaged one is left out', async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { root, song, sidecar } = await backup();
  await song('1.mp3', 'one', { fault: 'edited', stored: 'mine' });
  await song('1.mp3', 'one', { path: 'Music/1 (2).mp3', sidecars: [await sidecar('1.lrc', 'words')] });
  await put(join(root, 'Music/1.lrc'), 'wor?s');
  await song('2.mp3', 'two', { fault: 'edited', stored: 'noticed' });
  await song('3.mp3', 'three');
  await put(join(root, 'Music/3.mp3'), 'unnoticed', new Date(1_700_000_004_000));
  await song('4.mp3', 'tags:four', { stored: 't?gs:four' });
  await song('5.mp3', 'five', { stored: 'f?ve' });
  await song('6.mp3', 'five');
  const { problems, ...counts } = await restore();
  t.match(counts, { songs: 6, restored: 3, missing: 3, unverified: 2 });
  t.strictSame(
    problems.map(({ path, reason }) => `${path} ${reason}`),
    ['1.lrc damaged', '2.mp3 changed', '3.mp3 changed', '4.mp3 damaged'],
  );
  await restore();
  t.strictSame(await restored(), {
    '1.mp3': 'one',
    '2.mp3': 'noticed',
    '3.mp3': 'unnoticed',
    '5.mp3': 'five',
    '6.mp3': 'five',
  });
});

t.test('files that no index lists are copied, and counted as unverified', async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { root, song } = await backup();
  await song('1.mp3', 'one');
  await song('3.mp3', 'three', { state: 'deleted', path: 'Deleted/2026-01-01/3.mp3' });
  const added = { 'A/2.mp3': 'two', 'A/empty.txt': '' };
  for (const [path, text] of Object.entries({
    ...added,
    '._1.mp3': 'junk',
    'A/Thumbs.db': 'junk',
    'desktop.ini': 'junk',
  }))
    await put(join(root, 'Music', path), text);
  t.match(await restore(), { songs: 2, restored: 2, unverified: 2 });
  await rm(join(root, OURS), { recursive: true });
  t.match(await restore(), { songs: 2, existing: 2, unverified: 3 });
  await restore({ withDeleted: true });
  t.strictSame(await restored(), { ...added, '1.mp3': 'one', '3.mp3': 'three' });
});

t.test('an index still verifies after an editor has changed its line endings', async (t) => {
  const { backup, restore } = await writtenDisk(t);
  const { root, song } = await backup();
  for (const text of 'ab') await song(`${text}.mp3`, text);
  for (const path of [1, 2].map((copy) => join(root, OURS, `index-${copy}.txt`)))
    await put(path, (await readFile(path, 'utf8')).trim().replaceAll('\n', ' \r\n'));
  t.match(await restore(), { restored: 2, unverified: 0 });
});

t.test('a half-converted disk is one library, which a restore hands on', async (t) => {
  const { from, data, backup, cache, restore, restored } = await writtenDisk(t);
  const old = await cache('attic', '0000abcd');
  const { root, library, song } = await backup();
  await writeConverted(root, [old.folder]);
  for (const text of ['left', 'damaged', 'unlisted', 'moved', 'gone', 'tags']) await old.song(`A/${text}.mp3`, text);
  await song('A/damaged.mp3', 'damaged', { stored: '?' });
  await put(join(root, 'Music/A/unlisted.mp3'), 'unlisted');
  await song('B/moved.mp3', 'moved');
  await song('A/gone.mp3', 'gone', { state: 'deleted', path: 'Deleted/2026-01-01/A/gone.mp3' });
  await song('A/tags.mp3', 'new:tags');
  t.match(await housesOn(from), { length: 1, 0: { id: library, songs: 6, folders: [old.folder] } });
  t.match(await restore({ from: root }), { songs: 5, restored: 5, unverified: 0 });
  t.match(await restore({ house: '0000abcd' }), { songs: 5, existing: 5 });
  t.strictSame(Object.values(await restored()).sort(), ['damaged', 'left', 'moved', 'new:tags', 'unlisted']);
  t.strictSame((await restoredLibraries(data)).sort(), [library, libraryOfCache(old.folder)].sort());

  await rm(old.folder, { recursive: true });
  await (await cache('attic', '00001111')).song('former.mp3', 'former');
  t.match(await housesOn(from), [{ id: library }, { isFormer: true }]);
  t.equal((await chooseHouse(from, '0000abcd')).id, library);
});

t.test('the latest state of the library restores, but not a new installation', async (t) => {
  const { from, backup, cache } = await writtenDisk(t);
  const first = await cache('a', '00000001', 1_000);
  const second = await cache('b', '00000002', 2_000);
  for (const text of 'abxyz') await first.song(`${text}.mp3`, text, { isDeleted: text > 'b' });
  for (const text of 'abcd') await second.song(`${text}.mp3`, text);
  t.equal((await chooseHouse(from)).id, '00000002');
  const unrelated = await backup({ atMs: 9_000 });
  t.equal((await chooseHouse(from)).id, '00000002');
  for (const text of 'aq') await unrelated.song(`${text}.mp3`, text);
  t.equal((await chooseHouse(from)).id, '00000002');
  const third = await backup({ folder: 'spotify-peer backup (2)', atMs: 3_000 });
  for (const text of 'bcd') await third.song(`${text}.mp3`, text);
  t.equal((await chooseHouse(from)).id, third.library);
});

for (const format of ['old', 'new'])
  t.test(`different albums with one folder name stay apart in the ${format} format`, async (t) => {
    const { backup, cache, restore, restored } = await writtenDisk(t);
    const old = await cache('attic', '0000abcd');
    const { song, sidecar } = await backup();
    for (const [owner, folder] of Object.entries({ attic: 'Music/Hits', hall: 'Music/Hits (2)' })) {
      if (format === 'old') await old.song('Hits/1.mp3', owner, { owner, cover: owner });
      else {
        const sidecars = [await sidecar('Hits/Front.jpg', owner, `${folder}/Front.jpg`)];
        await song('Hits/1.mp3', owner, { owner, path: `${folder}/1.mp3`, sidecars });
      }
    }
    t.match(await restore(), { restored: 2 });
    t.match(await restore(), { existing: 2 });
    const files = await restored();
    const [one, two] = format === 'old' && files['Hits/1.mp3'] === 'hall' ? ['hall', 'attic'] : ['attic', 'hall'];
    t.strictSame(files, { 'Hits/1.mp3': one, 'Hits/Front.jpg': one, 'Hits (2)/1.mp3': two, 'Hits (2)/Front.jpg': two });
  });

t.test('folders that differ only in case are numbered only where the target needs it', async (t) => {
  const { from, backup, restore, restored } = await writtenDisk(t);
  const { song } = await backup();
  await song('Live/1.mp3', 'one');
  await song('live/1.mp3', 'two', { path: 'Music/live (2)/1.mp3' });
  const files = await filesOf(await chooseHouse(from));
  t.strictSame(files.map(pathsFor(files, foldedPath)), ['Live/1.mp3', 'live (2)/1.mp3']);
  await restore();
  if (process.platform === 'linux') t.strictSame(await restored(), { 'Live/1.mp3': 'one', 'live/1.mp3': 'two' });
});
