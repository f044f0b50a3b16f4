// Benchmark of describing songs: its cost, and how well it finds songs that sound alike.
//   node bench/sound.ts
// The first part needs the clips with known genres in $SPOTIFY_PEER_SHARED/genres, the second ffmpeg.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Random, seededRandom } from '../lib/random.ts';
import { scanFile } from '../storage/scanner/scan-file.ts';
import { type SoundFile, SoundReader } from '../storage/sound/sound-reader.ts';
import { quantile } from './figures.ts';
import { externalPath } from '../test/fixtures/external-data.ts';

interface Clip {
  readonly file: string;
  readonly genre: string;
  readonly artist: string;
  /** Played by a synthesizer, not recorded. */
  readonly rendered: boolean;
  readonly sound: Int16Array;
}

/** Share of a clip's neighbours, and of all clips by other artists, that has its genre. */
interface Result {
  readonly clip: Clip;
  readonly near: number;
  readonly chance: number;
}

const NEIGHBOURS = 5;
const RESAMPLES = 1_000;

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length;
const percent = (share: number): string => String(Math.round(share * 100));
const likeness = (a: Int16Array, b: Int16Array): number =>
  a.reduce((sum, value, i) => sum + value * (b[i] as number), 0);

const fileAt = async (path: string): Promise<SoundFile> => ({ ...(await scanFile(path)).description, path });

function groupBy<T>(values: readonly T[], keyOf: (value: T) => string): T[][] {
  const groups = new Map<string, T[]>();
  for (const value of values) groups.set(keyOf(value), [...(groups.get(keyOf(value)) ?? []), value]);
  return [...groups.values()];
}

function ask(clips: readonly Clip[]): Result[] {
  return clips.flatMap((clip) => {
    const others = clips.filter(({ artist }) => artist !== clip.artist);
    const shareIn = (some: readonly Clip[]): number => mean(some.map(({ genre }) => (genre === clip.genre ? 1 : 0)));
    const chance = shareIn(others);
    // With one artist, a genre cannot be found. Its clips only stand in the way.
    if (chance === 0) return [];
    const nearest = others.toSorted((a, b) => likeness(clip.sound, b.sound) - likeness(clip.sound, a.sound));
    return { clip, near: shareIn(nearest.slice(0, NEIGHBOURS)), chance };
  });
}

type Measure = 'near' | 'chance';
const plain = (results: readonly Result[], measure: Measure): number => mean(results.map((result) => result[measure]));
/** Each genre has the same weight. */
const byGenre = (results: readonly Result[], measure: Measure): number =>
  mean(groupBy(results, ({ clip }) => clip.genre).map((group) => plain(group, measure)));

/** The share with its 95% interval over artists. */
function figure(results: readonly Result[], average: typeof plain, random: Random): string {
  const artists = groupBy(results, ({ clip }) => clip.artist);
  const drawn = Array.from({ length: RESAMPLES }, () =>
    average(
      artists.flatMap(() => artists[Math.floor(random() * artists.length)] as Result[]),
      'near',
    ),
  );
  const interval = `[${percent(quantile(drawn, 0.025))}-${percent(quantile(drawn, 0.975))}]`;
  return `${percent(average(results, 'near'))} ${interval}, chance ${percent(average(results, 'chance'))}`;
}

async function measureGenres(folder: string): Promise<void> {
  const { files } = JSON.parse(readFileSync(join(folder, 'index.json'), 'utf8')) as { files: Omit<Clip, 'sound'>[] };
  const reader = new SoundReader();
  const clips: Clip[] = [];
  for (const clip of files) {
    const answer = await reader.describe(await fileAt(join(folder, clip.file)));
    if (answer.kind === 'described') clips.push({ ...clip, sound: answer.sound });
  }
  await reader.close();
  console.log(`${clips.length} clips; of the ${NEIGHBOURS} nearest by other artists, percent with the same genre`);
  const random = seededRandom(1);
  for (const [name, some] of Object.entries({ all: clips, recordings: clips.filter(({ rendered }) => !rendered) })) {
    const results = ask(some);
    console.log(`${name}: by genre ${figure(results, byGenre, random)}; plain ${figure(results, plain, random)}`);
  }
}

const SECONDS = 240;
/** Songs of each format. The first ones also load the decoder. */
const SONGS = 20;
const LIBRARY = 20_000;
/** Two channels of different noise: hard work for every decoder. */
const NOISE = 'anoisesrc=color=pink:seed=1:amplitude=0.3[l];anoisesrc=color=pink:seed=2:amplitude=0.3[r];[l][r]amerge';
const FORMATS: Readonly<Record<string, readonly string[]>> = {
  'song-128.mp3': ['-b:a', '128k'],
  'song-192.mp3': ['-b:a', '192k'],
  'song-320.mp3': ['-b:a', '320k'],
  'song.flac': [],
  'song.ogg': ['-c:a', 'libvorbis', '-b:a', '160k'],
  'song.opus': ['-b:a', '128k'],
  'song.m4a': ['-b:a', '192k'],
};

/** Processor time of a process and of those it started, in ms. Linux counts it in hundredths of a second. */
function processorMs(pid: number): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'latin1').split(') ')[1]?.split(' ') ?? [];
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) * 10, 0);
}

async function measureCost(folder: string): Promise<void> {
  console.log(`\nsongs of ${SECONDS} s, two readers`);
  for (const [name, options] of Object.entries(FORMATS)) {
    const path = join(folder, name);
    execFileSync('ffmpeg', ['-v', 'error', '-filter_complex', NOISE, '-t', String(SECONDS), ...options, path]);
    const file = await fileAt(path);
    const readers = [new SoundReader(), new SoundReader()];
    await Promise.all(readers.map((reader) => reader.describe(file)));
    const spent = (): number => readers.reduce((sum, { pid }) => sum + processorMs(pid as number), 0);
    const before = spent();
    const begun = performance.now();
    await Promise.all(readers.flatMap((reader) => Array.from({ length: SONGS / 2 }, () => reader.describe(file))));
    const cpuMs = (spent() - before) / SONGS;
    const ms = (performance.now() - begun) / SONGS;
    const minutes = (each: number): string => ((each * LIBRARY) / 60_000).toFixed(0);
    const library = `${LIBRARY} songs take ${minutes(cpuMs / 2)} min on two free cores, ${minutes(ms)} as measured`;
    console.log(`${name}: ${cpuMs.toFixed(0)} ms of processor each; ${library}`);
    await Promise.all(readers.map((reader) => reader.close()));
  }
}

const clips = externalPath('genres');
if (existsSync(clips)) await measureGenres(clips);
else console.log(`genres are not measured: there is no ${clips}`);

const folder = mkdtempSync(join(tmpdir(), 'bench-sound-'));
try {
  await measureCost(folder);
} finally {
  rmSync(folder, { recursive: true });
}
