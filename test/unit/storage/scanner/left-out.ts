// What the scanner leaves out of a music folder, and which copies inherit the history of deleted files.
import { rm } from 'node:fs/promises';
import t from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { ENTRIES_WITHOUT_WORKER } from '../../../../storage/scanner/folders/folder-lister.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { flac } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { musicFolder } from '../../../fixtures/parts/looked-at-folder.ts';

t.test('the rules leave out what they name, and nothing that only resembles it', async (t) => {
  const folders = ['A.band', 'B.logicx', 'iTunes Music/Ringtones', 'Media.localized/Voice Memos', 'Phone', 'Remark'];
  const conflicts = [
    'a.sync-conflict-20260101-101010-ABCDEF7.mp3',
    'a.sync-conflict-20260101-101010-ABCDEF7.sync-conflict-20260202-101010-ABCDEF7.mp3',
    "a (Anna's conflicted copy 2026-01-01 (1)).mp3",
    'a (conflicted copy 2026-01-01 101010).mp3',
    'a_conflict-20260101-101010.mp3',
  ];
  const shared = [
    ...['The.Band', 'Eric Johnson/Tones', 'iTunes Media/Music/Tones', 'Voice Memos', 'Patterns'].map(
      (name) => `${name}/a.mp3`,
    ),
    ...[
      'a.mp3',
      'a (conflict).mp3',
      'a (1).mp3',
      'alone (conflicted copy).mp3',
      'empty.mp3',
      'empty (conflicted copy).mp3',
    ],
  ];
  const markers = ['.nomedia', 'Phone/.nomedia', 'Scans/.nomedia', 'Patterns/.ndignore'];
  const stubs = ['.b.mp3.icloud', '._.b.mp3.icloud', '.a.mp3.icloud', '.cover.jpg.icloud'];
  const inside = folders.map((folder) => `${folder}/deep/a.mp3`);
  const { put, look } = await musicFolder(t, [...inside, ...conflicts, ...shared, ...markers, ...stubs]);
  await put('Remark/.ndignore', '# not music\r\n');
  await put('empty.mp3');
  const expected = { shared: shared.sort(), leftOut: [...folders, ...conflicts, 'b.mp3'].sort() };
  t.strictSame(await look(), expected);
  await Promise.all(Array.from({ length: ENTRIES_WITHOUT_WORKER }, (_, i) => put(`${i}.log`)));
  t.strictSame(await look(), expected, 'also in the worker');
});

t.test('an ignore file applies when it comes and goes, except to folders that are shared by name', async (t) => {
  const named = ['.hidden/named/a.mp3', 'top/way/named/deep/a.mp3'];
  const all = [...named, 'top/a.mp3', 'top/other/a.mp3', 'top/way/a.mp3'].sort();
  const others = ['.hidden/a.mp3', 'top/way/named/.nomedia'];
  const { at, put, look } = await musicFolder(t, [...all, ...others], ['top/way/named', '.hidden/named']);
  t.strictSame(await look(), { shared: all, leftOut: ['.hidden'] });
  await put('top/.nomedia');
  for (const asked of [['top/other', 'top/way', 'top'], ['top/way'], ['top/other'], ['.'], []])
    t.strictSame(await look(...asked), { shared: named, leftOut: ['.hidden', 'top'] });
  await rm(at('top/.nomedia'));
  t.strictSame(await look('top'), { shared: all, leftOut: ['.hidden'] });
});

t.test('a music folder with only stubs is not missing, and a song goes with its stub', async (t) => {
  const { at, put, tree, look } = await musicFolder(t, ['a.mp3']);
  await look();
  await rm(at('a.mp3'));
  await put('.a.mp3.icloud');
  t.strictSame(await look(), { shared: ['a.mp3'], leftOut: ['a.mp3'] });
  t.equal(await tree.isRootMissing(), false);
  await rm(at('.a.mp3.icloud'));
  t.strictSame(await look('.'), { shared: [], leftOut: [] });
});

t.test('after a restart, a copy inherits from a deleted album, and a compilation does not', async (t) => {
  const { root, at, put } = await musicFolder(t, []);
  const albums = { Old: [1, 2, 3], Single: [4], Tidied: [3, 2, 1], Hits: [1, 4] };
  for (const [album, songs] of Object.entries(albums))
    for (const [i, song] of songs.entries())
      await put(
        `${album}/${song}.flac`,
        flac({ frequency: 200 * song, tags: { title: `Song ${song}`, artist: 'Ada', album, track: i + 1 } }),
      );
  const files = new MemoryFileStore();
  const scan = async (): Promise<void> => {
    const scanner = new Scanner({
      folders: [root],
      files,
      clock: systemClock,
      onFound() {},
      onChanged() {},
      onLost() {},
    });
    await scanner.start();
    await scanner.close();
  };
  await scan();
  for (const album of ['Old', 'Single']) await rm(at(album), { recursive: true });
  await scan();
  const heirs = [...files.files.values()].filter(({ description }) => description?.details.formerAlbums.length);
  t.strictSame(
    heirs.map(({ description }) => description?.tags.album),
    ['Tidied', 'Tidied', 'Tidied'],
  );
});
