// The scanner records which files go with a song, so that nobody has to look for them again.
import { readFile, rename, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { coverId } from '../../../../lib/music/sidecars.ts';
import { systemClock } from '../../../../lib/time.ts';
import { KnownFiles } from '../../../../storage/scanner/known-files.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { decodeFile, encodeFile } from '../../../../storage/stores/file-rows.ts';
import { flac } from '../../../fixtures/audio.ts';
import { cueSheet } from '../../../fixtures/music/cue.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { eventually } from '../../../fixtures/clients/listener.ts';
import { musicFolder } from '../../../fixtures/parts/looked-at-folder.ts';

const listener = { onFound() {}, onChanged() {}, onLost() {} };
const SONG = 'Ada/Debut/a.flac';
const SIDECARS = { cover: 'Folder.JPG', artistPicture: join('..', 'artist.jpg'), lyrics: 'A.lrc' };

async function album(t: Test) {
  const { root, at, put } = await musicFolder(t, ['Ada/artist.jpg', 'Ada/Debut/Folder.JPG', 'Ada/Debut/A.lrc']);
  await put(SONG, flac({ seconds: 0.2, tags: { artist: 'Ada', album: 'Debut', cover: Buffer.from('embedded') } }));
  const files = new MemoryFileStore();
  /** @returns how many files were read */
  const scan = async (): Promise<number> => {
    files.puts.length = 0;
    const scanner = new Scanner({ folders: [root], files, clock: systemClock, ...listener });
    await scanner.start();
    await eventually(async () => scanner.progress.rereading, 0);
    await scanner.close();
    return files.puts.length;
  };
  const record = (name = SONG) => decodeFile(at(name), encodeFile(files.files.get(at(name))!)).file;
  await scan();
  return { at, put, files, scan, record };
}

t.test("the folder's cover is recorded beside the one in the tags, and renamed sidecars are followed", async (t) => {
  const { at, scan, record } = await album(t);
  t.strictSame(record().sidecars, SIDECARS);
  t.match(record().description?.details, { cover: { place: 'tags' }, unusedCover: coverId(Buffer.from('x')) });
  await rename(at('Ada/artist.jpg'), at('Ada/artist.jpeg'));
  await scan();
  t.strictSame(record().sidecars, { ...SIDECARS, artistPicture: join('..', 'artist.jpeg') });
});

t.test('records of release 0.6 get their paths once, without hashing', async (t) => {
  const { at, put, files, scan, record } = await album(t);
  await put('plain/b.flac', flac({ seconds: 0.3 }));
  await put('rip/image.flac', flac({ seconds: 3 }));
  await put('rip/my.cue', cueSheet('image.flac', ['Quay', 'Buoy']));
  await scan();
  // Hashing would notice this change, which leaves no trace in the file's times.
  const before = record();
  const bytes = await readFile(at(SONG));
  bytes[bytes.length - 50]! ^= 1;
  await writeFile(at(SONG), bytes);
  const { mtimeMs, ctimeMs } = await stat(at(SONG));
  files.files.set(at(SONG), { ...before, mtimeMs, ctimeMs });
  for (const [path, { sidecars: _, ...older }] of files.files) files.files.set(path, older);

  t.strictSame([await scan(), await scan()], [2, 0], 'the song without sidecars is left alone');
  t.strictSame([record().sidecars, record('rip/image.flac').sidecars], [SIDECARS, { sheet: 'my.cue' }]);
  t.strictSame([record().description?.file, record().isDamaged], [before.description?.file, undefined]);
});

t.test('the sidecars of a moved song are checked, even if the program stopped right after the move', async (t) => {
  const { at, files, scan, record } = await album(t);
  const moved = 'Ada/Debut/b.flac';
  await rename(at(SONG), at(moved));
  // Some disks don't change the ctime of a renamed file.
  const before = { ...record(), ctimeMs: (await stat(at(moved))).ctimeMs };
  files.files.set(at(SONG), before);
  const known = new KnownFiles({ store: files, listener, readAs: before.readAs, onKept() {}, onTakenBack() {} });
  known.move(at(SONG), { ...before, path: at(moved), sheetStamp: 0, device: 0, isPlaceholder: false });
  await known.settled;
  t.strictSame([await scan(), await scan()], [1, 0]);
  t.strictSame(record(moved).sidecars, { cover: SIDECARS.cover, artistPicture: SIDECARS.artistPicture });
});
