// A library that release 0.9 read well keeps its names, although today's detector would choose other code pages.
import { cpSync, mkdirSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import t, { type Test } from 'tap';
import type { CodePage } from '../../../../lib/text/code-pages.ts';
import { systemClock } from '../../../../lib/time.ts';
import { scanFile } from '../../../../storage/scanner/scan-file.ts';
import { Scanner } from '../../../../storage/scanner/scanner.ts';
import { flac, mp3 } from '../../../fixtures/audio.ts';
import { MemoryFileStore } from '../../../fixtures/file-store.ts';
import { encodeText } from '../../../fixtures/music/code-pages.ts';
import { frame, latin1, tag } from '../../../fixtures/music/id3v2-frames.ts';
import { NINTH, releasedMissing, releasedProgram } from '../../../fixtures/released.ts';
import { until } from '../../../lab/until.ts';

const options = { skip: releasedMissing() };

/** An older version of the tag reader, which makes the scanner read every file again. */
const OUTDATED = '8 ';

const CAPITALS = ['ГОРОД ПОСЛЕ ДОЖДЯ', 'ПИСЬМО САМОМУ СЕБЕ', 'НОЧНОЙ ТРАМВАЙ'];
/** A western title that release 0.9 read in its own code page, within the Russian album. */
const OUTLIER = 'Café Möwe';
const TITLES = [...CAPITALS, OUTLIER, ...CAPITALS];

async function song(title: string, page: CodePage, frequency: number): Promise<Buffer> {
  const text = Buffer.concat([Buffer.of(0), encodeText(title, page)]);
  const id3 = tag(3, [frame(3, 'TALB', latin1('Live')), frame(3, 'TIT2', text)]);
  return Buffer.concat([id3, await mp3({ seconds: 0.2, frequency })]);
}

/** An album with old tags and a CD image with an old cue sheet, and the records that release 0.9 made of them. */
async function scannedByNinth(t: Test): Promise<{ folder: string; files: MemoryFileStore }> {
  const folder = t.testdir({ album: {}, image: {} });
  for (const [i, title] of CAPITALS.entries())
    writeFileSync(join(folder, `album/${i}.mp3`), await song(title, 'windows-1251', 300 + 50 * i));
  writeFileSync(join(folder, 'album/3.mp3'), await song(OUTLIER, 'windows-1252', 600));

  const tracks = CAPITALS.map((title, i) => `TRACK 0${i + 1} AUDIO\nTITLE "${title}"\nINDEX 01 00:0${i}:00\n`);
  writeFileSync(join(folder, 'image/cd.cue'), encodeText(`FILE "cd.flac" WAVE\n${tracks.join('')}`, 'windows-1251'));
  writeFileSync(join(folder, 'image/cd.flac'), flac({ seconds: 3 }));

  const old = await import(pathToFileURL(join(releasedProgram(NINTH), '../../storage/scanner/scan-file.js')).href);
  const files = new MemoryFileStore();
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    if (!/mp3$|flac$/.test(name)) continue;
    const path = join(folder, name);
    const { manifest, ...scanned } = await old.scanFile(path, { name });
    const file = { ...scanned, path, ctimeMs: statSync(path).ctimeMs, readAs: OUTDATED, problem: null, disk: '' };
    await files.write([{ path, file, manifest }]);
  }
  t.strictSame(titlesIn(files), TITLES, 'release 0.9 reads them well');
  return { folder, files };
}

const titlesIn = ({ files }: MemoryFileStore): (string | undefined)[] =>
  [...files.values()]
    .sort((a, b) => a.path.localeCompare(b.path))
    .flatMap(({ description, cue }) => (cue?.tracks ?? [description]).map((each) => each?.tags.title));

/** Scans until every file on the disk has been read, and the store has no others. */
async function scan(folder: string, files: MemoryFileStore, tagEncoding?: string): Promise<void> {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /mp3$|flac$/.test(name));
  const ignore = (): void => {};
  const listener = { onFound: ignore, onChanged: ignore, onLost: ignore };
  const scanner = new Scanner({ folders: [folder], files, clock: systemClock, tagEncoding, ...listener });
  const isRead = (name: string): boolean => files.files.get(join(folder, name))?.readAs.startsWith(OUTDATED) === false;
  try {
    await scanner.start();
    await until('every file is read', () => paths.every(isRead) && files.files.size === paths.length, Boolean);
  } finally {
    await scanner.close();
  }
}

t.test('unchanged files that are read again keep their titles', options, async (t) => {
  const { folder, files } = await scannedByNinth(t);
  const afresh = await scanFile(join(folder, 'album/0.mp3'));
  t.not(afresh.description.tags.title, CAPITALS[0], 'the detector alone would garble them');

  await scan(folder, files);
  t.strictSame(titlesIn(files), TITLES);
});

t.test('a new or retagged file is read in the code page of its album', options, async (t) => {
  const { folder, files } = await scannedByNinth(t);
  writeFileSync(join(folder, 'album/0.mp3'), await song('ГОРОД ДО ДОЖДЯ', 'windows-1251', 300));
  writeFileSync(join(folder, 'album/4.mp3'), await song('ПОСЛЕДНЕЕ ПИСЬМО', 'windows-1251', 700));

  await scan(folder, files);
  t.strictSame(titlesIn(files), ['ГОРОД ДО ДОЖДЯ', ...CAPITALS.slice(1), OUTLIER, 'ПОСЛЕДНЕЕ ПИСЬМО', ...CAPITALS]);
});

const MOVES = {
  renamed: renameSync,
  'copied and deleted': (from: string, to: string): void => {
    cpSync(from, to, { recursive: true });
    rmSync(from, { recursive: true });
  },
};
for (const [how, move] of Object.entries(MOVES)) {
  t.test(`a folder that is ${how} keeps its titles`, options, async (t) => {
    const { folder, files } = await scannedByNinth(t);
    mkdirSync(join(folder, 'moved'));
    for (const name of ['album', 'image']) move(join(folder, name), join(folder, 'moved', name));

    await scan(folder, files);
    t.strictSame(titlesIn(files), TITLES);
  });
}

t.test('naming the code pages reads each album in one of them', options, async (t) => {
  const { folder, files } = await scannedByNinth(t);
  await scan(folder, files, 'windows-1251,euc-kr');
  t.strictSame(titlesIn(files), [...CAPITALS, 'Cafй Mцwe', ...CAPITALS]);
});
