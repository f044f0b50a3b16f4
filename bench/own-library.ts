// Measures a new installation with songs of real size: the first scan, the first copies, and the analysis that follows.
// Needs the lab, `mpd`, ffmpeg, an otherwise idle computer, and 12 MB in TMPDIR for each song.
//   node bench/own-library.ts [scan|copies|analysis]... [--songs 100,1000] [--analysed 5,50]
// The analysis has smaller libraries of its own, because measuring a song's loudness takes over a second.
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { Api } from '../test/lab/api.ts';
import { Lab } from '../test/lab/lab.ts';
import { measureFirstAnalysis } from './own-library/first-analysis.ts';
import { measureFirstCopies } from './own-library/first-copies.ts';
import { measureFirstScan } from './own-library/first-scan.ts';
import type { Installation } from './own-library/installation.ts';
import { writeRealSongs } from './own-library/real-songs.ts';
import { megabytes, printHeader } from './rows.ts';
import { mpdVersion } from './scale/mpd.ts';

const SECTIONS = ['scan', 'copies', 'analysis'];

function parseSizes(text: string): number[] {
  const sizes = text.split(',').map(Number);
  if (!sizes.every((count) => Number.isInteger(count) && count > 0))
    throw new Error('--songs and --analysed take positive whole numbers');
  return sizes;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { songs: { type: 'string', default: '100,1000' }, analysed: { type: 'string', default: '5,50' } },
});
const sections = positionals.length > 0 ? positionals : SECTIONS;
const sizes = parseSizes(values.songs);
const analysedSizes = parseSizes(values.analysed);
if (!sections.every((name) => SECTIONS.includes(name))) throw new Error(`the sections are ${SECTIONS.join(', ')}`);
if (skip || !mpdVersion()) throw new Error(skip || 'MPD is not installed (Debian: apt-get install mpd)');

// The lab's own folders are in memory, where flushing costs nothing.
const root = mkdtempSync(join(tmpdir(), 'bench-own-'));

async function install(songs: number): Promise<Installation> {
  const folder = mkdtempSync(join(root, 'house-'));
  const music = writeRealSongs(join(folder, 'music'), songs);
  console.error(`(${songs} songs are ${megabytes(music.bytes)})`);
  const lab = await Lab.create({ name: `own-library-${songs}`, hosts: 2 });
  // Opening the way to a host's API takes time, which must not count as part of a start.
  await Promise.all(lab.hosts.map((host) => Api.open(host)));
  return { lab, folder, music };
}

async function remove({ lab, folder }: Installation): Promise<void> {
  await lab.close();
  rmSync(folder, { recursive: true });
}

try {
  printHeader();
  // Copying needs a scanned library.
  if (sections.includes('scan') || sections.includes('copies')) {
    for (const songs of sizes) {
      const installation = await install(songs);
      await measureFirstScan(installation);
      if (sections.includes('copies')) await measureFirstCopies(installation);
      await remove(installation);
    }
  }
  if (sections.includes('analysis')) {
    const installations: Installation[] = [];
    for (const songs of analysedSizes) installations.push(await install(songs));
    await measureFirstAnalysis(installations);
    await Promise.all(installations.map(remove));
  }
} catch (error) {
  console.error(error);
  process.exitCode = 1;
}
rmSync(root, { recursive: true, force: true, maxRetries: 3 });
// A failed section may have left processes behind, which end with the lab's world.
process.exit();
