// A cover or lyrics file that is deleted leaves no time behind, but its songs must stop naming it.
import { readFile, rm, stat, utimes, writeFile } from 'node:fs/promises';
import t, { type Test } from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { decodeFile, encodeFile } from '../../../../storage/stores/file-rows.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { flac } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { eventually } from '../../../fixtures/clients/listener.ts';
import { musicFolder } from '../../../fixtures/parts/looked-at-folder.ts';

/** @param names written in this order */
async function album(t: Test, names: readonly string[]) {
  const { root, at, put } = await musicFolder(t, []);
  for (const name of names) await put(name, name.endsWith('.flac') ? flac({ seconds: 0.2 }) : name);
  const song = at(names.find((name) => name.endsWith('.flac'))!);
  const files = new MemoryFileStore();
  /** @returns how many files were read */
  const scan = async (): Promise<number> => {
    for (const [path, file] of files.files) files.files.set(path, decodeFile(path, encodeFile(file)).file);
    const listener = { onFound() {}, onChanged() {}, onLost() {} };
    const scanner = new Scanner({ folders: [root], files, clock: systemClock, ...listener });
    await scanner.start();
    await eventually(async () => scanner.progress.rereading, 0);
    await scanner.close();
    return files.puts.splice(0).length;
  };
  const record = () => files.files.get(song)!;
  const uses = (): boolean[] => {
    const { cover, lyricsFile } = record().description!.details;
    return [cover !== null, lyricsFile !== ''];
  };
  await scan();
  return { at, song, files, scan, record, uses };
}

for (const names of [
  ['a.flac', 'cover.jpg', 'a.lrc', 'notes.txt'],
  ['cover.jpg', 'a.lrc', 'a.flac'],
  ['cover.jpg', 'CD 1/a.lrc', 'CD 1/a.flac'],
]) {
  t.test(`a deleted cover and deleted lyrics are noticed among ${names.join(', ')}`, async (t) => {
    const { at, scan, uses } = await album(t, names);
    t.strictSame([await scan(), uses()], [0, [true, true]]);
    await rm(at('cover.jpg'));
    t.strictSame([await scan(), uses()], [1, [false, true]]);
    await rm(at(names.find((name) => name.endsWith('.lrc'))!));
    t.strictSame([await scan(), uses()], [1, [false, false]]);
    t.equal(await scan(), 0);
  });
}

t.test('an upgrade notices a cover that is already gone, without hashing the song', async (t) => {
  const { at, song, files, scan, record, uses } = await album(t, ['cover.jpg', 'a.flac']);
  // Damage that leaves no trace in the file's times would be found by hashing, or pass for an edit.
  const before = record();
  const bytes = await readFile(song);
  bytes[before.description!.prefixBytes - 1]! ^= 1;
  await writeFile(song, bytes);
  const { mtimeMs, ctimeMs } = await stat(song);
  files.files.set(song, { ...before, mtimeMs, ctimeMs, readAs: '6 ', companionStamp: undefined });
  await rm(at('cover.jpg'));
  t.strictSame([await scan(), uses()], [1, [false, false]]);
  t.equal(record().description!.file, before.description!.file);
});

t.test('a damaged song stays damaged when its cover is deleted, and is read only once', async (t) => {
  const { at, song, scan, record } = await album(t, ['cover.jpg', 'a.flac']);
  const { file } = record().description!;
  const bytes = await readFile(song);
  const { atime, mtime } = await stat(song);
  await writeFile(song, bytes.subarray(0, -100));
  await utimes(song, atime, mtime);
  await scan();
  t.equal(record().isDamaged, true);
  await rm(at('cover.jpg'));
  t.strictSame([await scan(), await scan(), record().isDamaged, record().description?.file], [1, 0, true, file]);
});
