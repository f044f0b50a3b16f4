// Measures what people feel: grids of covers, a playing page, waiting for a transcoding, and a house after ten years
// of use. Prints each row of a Markdown table as soon as it is measured. Needs the lab, ffmpeg, Chromium and `taskset`.
//   node bench/years.ts [SECTION...] [--years 1,10] [--songs 20000] [--keep FOLDER]
// `--keep` leaves the generated houses and music in a folder, so that later runs of the same size can use them.
import { skip } from '../test/lab/world.ts'; // first: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { printHeader } from './rows.ts';
import { SONGS } from './years/aged-house.ts';
import { measureHome, measureJoining, measureLists, measureRestoring } from './years/ageing.ts';
import { measureCovers } from './years/covers.ts';
import { Fixtures } from './years/fixtures.ts';
import { measurePlayingPage } from './years/playing-page.ts';
import { measureSmallComputer } from './years/small-computer.ts';
import { measureTranscoding } from './years/transcoding.ts';

const SECTIONS: Readonly<Record<string, (fixtures: Fixtures) => Promise<void>>> = {
  covers: measureCovers,
  frames: measurePlayingPage,
  transcoding: measureTranscoding,
  restoring: measureRestoring,
  home: measureHome,
  lists: measureLists,
  memory: measureSmallComputer,
  joining: measureJoining,
};

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    years: { type: 'string', default: '1,10' },
    songs: { type: 'string', default: String(SONGS) },
    keep: { type: 'string' },
  },
});
const [young = 0, old = 0] = values.years.split(',').map(Number);
const songs = Number(values.songs);
if (!(young > 0 && old > young)) throw new Error('--years takes two ages, the lower one first');
if (!(Number.isInteger(songs) && songs > 0)) throw new Error('--songs takes a positive whole number');
if (!positionals.every((name) => Object.hasOwn(SECTIONS, name)))
  throw new Error(`the sections are ${Object.keys(SECTIONS).join(', ')}`);
if (skip) throw new Error(skip);
execFileSync('ip', ['link', 'set', 'lo', 'up']);

// The lab's own folders are in memory, where flushing costs nothing.
const scratch = mkdtempSync(join(tmpdir(), 'bench-years-'));
const kept = resolve(values.keep ?? join(scratch, 'fixtures'));
mkdirSync(kept, { recursive: true });
const fixtures = new Fixtures({ kept, scratch, songs, ages: [young, old] });

printHeader();
for (const [name, measure] of Object.entries(SECTIONS)) {
  if (positionals.length > 0 && !positionals.includes(name)) continue;
  const startedAt = performance.now();
  try {
    await measure(fixtures);
    console.error(`(${name} took ${Math.round((performance.now() - startedAt) / 1_000)} s)`);
  } catch (error) {
    console.error(`${name} failed:`, error);
    process.exitCode = 1;
  }
}
rmSync(scratch, { recursive: true, force: true });
// A failed section may have left processes behind, which end with the lab's world.
process.exit();
