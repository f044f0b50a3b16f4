// Song ids of retagged WMA files, with the real store and a restart before every scan.
import { rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { systemClock } from '../../../../lib/time.ts';
import { openDatabase } from '../../../../storage/database.ts';
import { FileStore } from '../../../../storage/file-store.ts';
import { HolderTable } from '../../../../storage/library/table/holder-table.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import type { Original } from '../../../../storage/files/verify-original.ts';
import { type PeerId, randomId } from '../../../../lib/ids.ts';
import { describeFile } from '../../../fixtures/description.ts';
import { putFile } from '../../../fixtures/file-store.ts';
import { eventually } from '../../../fixtures/clients/listener.ts';
import { asfFile } from '../../../fixtures/music/tagged-files.ts';
import { temporaryFolder } from '../../../fixtures/temporary-folder.ts';

const wma = (album: string, audio = 0): Buffer => {
  const bytes = asfFile({ 'WM/AlbumTitle': album });
  return bytes.fill(audio, bytes.byteLength - 100);
};

async function library(t: Test) {
  const folder = temporaryFolder(t);
  const database = await openDatabase(temporaryFolder(t));
  t.teardown(() => database.close());
  const store = new FileStore(database);
  const pathOf = (name: string): string => join(folder, `${name}.wma`);
  let seconds = 1_000_000;
  const write = (name: string, bytes: Buffer, { keepsTime = false } = {}): void => {
    const time = keepsTime ? statSync(pathOf(name)).mtime : (seconds += 10);
    writeFileSync(pathOf(name), bytes);
    utimesSync(pathOf(name), time, time);
  };
  const scan = async (...names: string[]): Promise<Original[]> => {
    const listener = { onFound() {}, onChanged() {}, onLost() {} };
    const scanner = new Scanner({ folders: [folder], files: store, clock: systemClock, ...listener });
    await scanner.start();
    await eventually(async () => scanner.progress.rereading, 0);
    await scanner.close();
    return (await store.getMany(names.map(pathOf))) as Original[];
  };
  const idsOf = async (...names: string[]) => (await scan(...names)).map(({ description }) => description.song);
  // A folder without any song would count as an unplugged disk.
  write('bystander', wma('Other', 9));
  return { store, pathOf, write, scan, idsOf };
}

t.test('an id follows the audio through retagging, copying and a deletion, but not to other audio', async (t) => {
  const { pathOf, write, scan, idsOf } = await library(t);
  write('a', wma('Reeds'));
  const [{ description }] = (await scan('a')) as [Original];
  const id = description.song;
  t.equal(id, description.payload, 'a new file has the id that earlier releases give it');
  write('a', wma('Rushes'));
  write('copy', wma('Rushes, corrected'));
  t.strictSame(await idsOf('a', 'copy'), [id, id]);
  for (const name of ['a', 'copy']) rmSync(pathOf(name));
  await scan();
  write('back', wma('Sedges'));
  t.strictSame(await idsOf('back'), [id]);
  write('back', wma('Sedges', 1));
  t.notSame(await idsOf('back'), [id]);
});

t.test('files with the same audio keep the separate ids that release 0.4 gave them', async (t) => {
  const { store, pathOf, write, idsOf } = await library(t);
  const ids = [];
  for (const name of ['a', 'b']) {
    write(name, wma(name));
    const path = pathOf(name);
    const { audioHash: _, manifest, ...scanned } = await scanFile(path);
    const file = { ...scanned, path, ctimeMs: statSync(path).ctimeMs, readAs: '5 ', problem: null, disk: '' };
    await putFile(store, file, manifest);
    ids.push(scanned.description.song);
  }
  t.strictSame(await idsOf('a', 'b'), ids, 'after the upgrade');
  for (const name of ['a', 'b']) write(name, wma(`${name}, retagged`));
  t.strictSame(await idsOf('a', 'b'), ids, 'after retagging');
  rmSync(pathOf('a'));
  write('moved', wma('a, retagged and moved'));
  write('copy', wma('b, retagged'));
  t.strictSame(await idsOf('moved', 'copy'), ids, 'after moving one and copying the other');
});

t.test('changed or truncated audio is damage, also after retagging', async (t) => {
  const { write, scan } = await library(t);
  const writeBoth = (album: string): void => ['rotten', 'cut'].forEach((name, i) => write(name, wma(album, i)));
  writeBoth('Reeds');
  await scan();
  writeBoth('Rushes');
  const before = await scan('rotten', 'cut');
  write('rotten', wma('Rushes', 5), { keepsTime: true });
  write('cut', wma('Rushes', 1).subarray(0, -500));
  t.strictSame(
    (await scan('rotten', 'cut')).map(({ isDamaged, description }) => [isDamaged, description.song]),
    before.map(({ description }) => [true, description.song]),
  );
});

t.test('a payload with two ids belongs first to the song that still has a file', async (t) => {
  const holders = new HolderTable();
  const deleted = { ...describeFile(), goneAtMs: 1 };
  const kept = describeFile({ payload: deleted.payload });
  for (const description of [deleted, kept])
    holders.setHoldings(description.song, [{ origin: randomId<PeerId>(), description }]);
  t.strictSame(holders.audiosOf(deleted.payload), [kept.song, deleted.song]);
});
