// The true paths of files that release 0.6 nested.
import { join, resolve } from 'node:path';
import t from 'tap';
import { folderIdOf } from '../../../peer/copies/names/own-names.ts';
import { withFolder } from '../../../peer/recovery/destinations.ts';
import { Nesting } from '../../../peer/recovery/nesting.ts';
import type { FileName } from '../../../storage/cache/file-name.ts';
import { writtenDisk } from '../../fixtures/backups/written-disk.ts';

const USB = resolve('/USB');
const HOME = resolve('/Songs');
const MOUNT = resolve('/mount');
const ROOT = join(USB, 'spotify-peer backup');
const STEP = 'spotify-peer backup/Music/';
const nesting = new Nesting([ROOT]);
const named = (root: string, folder: string, path: string) =>
  ({ folderId: folderIdOf(root), folder, path }) as FileName;

t.test('nesting shows in the music folder that a name came from, or in long repetition', async (t) => {
  const cases: [FileName, truePath?: string][] = [
    [named(HOME, 'Music', 'Music/Music/x')],
    [named(HOME, '', 'Weezer/Weezer/x')],
    [named(HOME, '', `${STEP}x`)],
    [named(USB, 'USB', 'Music/x')],
    [named(USB, 'USB', `${STEP}A/x`), 'A/x'],
    [named(ROOT, '', 'Music/Deleted/2026-01-01/A/x'), 'A/x'],
    [named(ROOT, '', 'Deleted/2026-01-01/A/x'), 'A/x'],
    [named(USB, 'USB', `spotify-peer backup/Deleted/2026-01-01/USB/${STEP}A/x`), 'A/x'],
    [named(USB, 'USB', 'Deleted/2026-01-01/A/x')],
    [named(join(ROOT, 'Music'), '', 'A/x'), 'A/x'],
    [named(join(ROOT, 'Music'), 'Music (2)', 'Music/A/x'), 'Music/A/x'],
    [named(MOUNT, '', `${STEP}${STEP}Weezer/Weezer/x`), 'Weezer/Weezer/x'],
    [named(MOUNT, 'nas', `${'nas/'.repeat(30)}A/x`), 'A/x'],
  ];
  for (const [name, truePath] of cases) {
    t.equal(nesting.includes({ names: [name] }), truePath !== undefined, name.path);
    t.strictSame(
      nesting.trueNames([name]).map((each) => withFolder(each).path),
      [truePath ?? withFolder(name).path],
    );
  }
});

t.test('a nested song is put back in its music folder, and never in the backup', async (t) => {
  const names = [named(ROOT, '', 'Music/Songs/A/x')];
  t.strictSame(nesting.trueNames(names, [ROOT, MOUNT, HOME]), [named(HOME, '', 'A/x')]);
  t.equal(nesting.trueNames(names, [ROOT])[0]?.folderId, '');
});

t.test('multiplied files restore once, and without asking for deleted songs', async (t) => {
  const { backup, restore, restored } = await writtenDisk(t);
  const { song, sidecar } = await backup();
  const deep = 'Music/'.repeat(9);
  for (const path of [`${deep}A/1 (2).mp3`, 'Music/A/1.mp3', 'A/1.mp3']) await song(path, 'one');
  await song(`${deep}A/2 (2).mp3`, 'two', { state: 'deleted' });
  await song(`${deep}A/2.mp3`, 'two', { state: 'deleted', sidecars: [await sidecar(`${deep}A/2.lrc`, 'words')] });
  t.match(await restore(), { songs: 2, restored: 2 });
  t.strictSame(await restored(), { 'A/1.mp3': 'one', 'A/2.mp3': 'two', 'A/2.lrc': 'words' });
});
