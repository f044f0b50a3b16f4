// Paths whose names are no UTF-8, as text and back.
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import t from 'tap';
import { pathFromBytes, pathOnDisk, displayPath } from '../../../lib/system/path-bytes.ts';
import { systemClock } from '../../../lib/time.ts';
import { LocalFiles, type StoredFile } from '../../../storage/local-files.ts';
import { OpenFiles } from '../../../storage/open-files.ts';
import type { KnownFile } from '../../../storage/scanner/known-files.ts';
import { Scanner } from '../../../storage/scanner/scanner.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { MemoryFileStore } from '../../fixtures/file-store.ts';
import { PATIENCE_MS } from '../../lab/patience.ts';

t.test('every path comes back exactly, and one in UTF-8 is left as it is', async (t) => {
  const piece = fc.oneof(
    fc.uint8Array({ maxLength: 4 }),
    fc.constantFrom('/', 'Björn', '\uef80', '\uefff', '\ufffd', '🎵').map((text) => Buffer.from(text)),
  );
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      const bytes = Buffer.concat(pieces);
      const text = pathFromBytes(bytes);
      // A key of the database is UTF-8.
      return Buffer.from(pathOnDisk(Buffer.from(text).toString())).equals(bytes);
    }),
  );
  t.equal(pathFromBytes(Buffer.from('/Björn/🎵\ufffd.mp3')), '/Björn/🎵\ufffd.mp3');
  t.equal(pathOnDisk('/Björn/🎵\ufffd.mp3'), '/Björn/🎵\ufffd.mp3');
});

t.test('people read a name in Latin-1 as it was meant', (t) => {
  t.equal(displayPath(pathFromBytes(Buffer.from('/Björn/Lumière.mp3', 'latin1'))), '/Björn/Lumière.mp3');
  t.equal(displayPath(pathFromBytes(Buffer.from([0x80, 0x2f, 0x81, 0x96, 0x9f, 0xa0, 0xff]))), '€/\ufffd–Ÿ\xa0ÿ');
  t.end();
});

t.test(
  'songs in files and folders with Latin-1 names are found, watched, read and known after a restart',
  { skip: process.platform === 'linux' ? false : 'names are always Unicode here' },
  async (t) => {
    const folder = t.testdir({ 'plain.mp3': await mp3({ seconds: 0.2, frequency: 300 }) });
    const onDisk = (name: string): Buffer => Buffer.concat([Buffer.from(`${folder}/`), Buffer.from(name, 'latin1')]);
    const song = await mp3({ seconds: 0.2, tags: { title: 'Inside' } });
    mkdirSync(onDisk('Björn'));
    writeFileSync(onDisk('Björn/inside.mp3'), song);
    writeFileSync(onDisk('Lumière.mp3'), await mp3({ seconds: 0.2, frequency: 500 }));
    const files = new MemoryFileStore();
    let tell: (file: KnownFile) => void = () => undefined;
    const told: string[] = [];
    const onFound = (file: KnownFile): void => {
      told.push(displayPath(file.path).slice(folder.length + 1));
      tell(file);
    };
    const start = async (): Promise<Scanner> => {
      const scanner = new Scanner({
        folders: [folder],
        files,
        clock: systemClock,
        onFound,
        onChanged: (_before, file) => tell(file),
        onLost: (file) => void told.push(`lost ${file.path}`),
      });
      t.teardown(() => scanner.close());
      await scanner.start();
      return scanner;
    };
    const first = await start();
    t.strictSame(told.splice(0).sort(), ['Björn/inside.mp3', 'Lumière.mp3', 'plain.mp3']);

    const renamed = new Promise<KnownFile>((resolve, reject) => {
      const timer = setTimeout(() => reject(new Error('nobody noticed')), PATIENCE_MS);
      tell = (file) => {
        clearTimeout(timer);
        resolve(file);
      };
    });
    renameSync(onDisk('Björn/inside.mp3'), onDisk('Björn/öfter.mp3'));
    const { path, sizeBytes, mtimeMs, description } = await renamed;
    t.equal(displayPath(path), join(folder, 'Björn/öfter.mp3'), 'the folder is watched');

    const { prefixBytes, payloadBytes, suffixBytes, prefixHash: prefix, suffixHash: suffix, file } = description!;
    const stored: StoredFile = {
      path,
      sizeBytes,
      mtimeMs,
      prefixBytes,
      payloadBytes,
      suffixBytes,
      edgeHashes: { prefix, suffix },
    };
    const index = { pathsOf: async () => [stored], pathsOfFile: async () => [stored], manifestOf: async () => null };
    const open = new OpenFiles();
    t.teardown(() => open.close());
    const local = new LocalFiles(index, open, () => t.fail('the file is as it was'));
    t.strictSame(
      Buffer.from((await local.readEdge(file, 'prefix', 0))!),
      readFileSync(onDisk('Björn/öfter.mp3')).subarray(0, prefixBytes),
      'it can be played',
    );

    await first.close();
    told.length = 0;
    t.equal((await start()).progress.songs, 3);
    t.strictSame(told, []);
  },
);
