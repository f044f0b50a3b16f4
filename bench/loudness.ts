// Compares measured loudness with Debian's loudgain on the same files: the gains, and the CPU time including all child
// processes. Needs Linux.
//   node bench/loudness.ts [folder]
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { albumLoudnessOf, levelsOf, type Measurement, trackLoudnessOf } from '../lib/music/measured-loudness.ts';
import { SoundReader } from '../storage/sound/sound-reader.ts';
import { externalPath } from '../test/fixtures/external-data.ts';
import { loudgain, requestFor } from '../test/fixtures/music/loudgain.ts';

const ALBUM_SONGS = 10;
const MS_PER_TICK = 10;

/** The time of this process, and of the children that have ended together with theirs. */
function cpuMs(): number {
  const fields = readFileSync('/proc/self/stat', 'utf8')
    .replace(/^.*\) /, '')
    .split(' ');
  return MS_PER_TICK * fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0);
}

const folder = process.argv[2] ?? externalPath('genres');
const paths = readdirSync(folder)
  .filter((name) => /\.(mp3|flac|ogg|opus|m4a|wav)$/.test(name))
  .sort()
  .map((name) => join(folder, name));

const startMs = cpuMs();
const reader = new SoundReader();
const measurements: Measurement[] = [];
for (const path of paths) measurements.push((await reader.measure(requestFor(path))) as Measurement);
await reader.close();
const ourMs = cpuMs() - startMs;

const largest = { track: 0, album: 0 };
for (let first = 0; first < paths.length; first += ALBUM_SONGS) {
  const { tracks, album } = await loudgain(paths.slice(first, first + ALBUM_SONGS));
  const ours = measurements.slice(first, first + ALBUM_SONGS);
  for (const [i, { gainDb }] of tracks.entries()) {
    const difference = Math.abs((trackLoudnessOf(ours[i] as Measurement)?.gainDb ?? NaN) - gainDb);
    if (!(difference <= 0.5)) console.log(`${paths[first + i]}: ${difference.toFixed(2)} dB from ${gainDb} dB`);
    largest.track = Math.max(largest.track, difference);
  }
  const albumGainDb = albumLoudnessOf(ours.flatMap(levelsOf), 1)?.gainDb ?? NaN;
  largest.album = Math.max(largest.album, Math.abs(albumGainDb - album.gainDb));
}
const theirMs = cpuMs() - startMs - ourMs;

console.log(`${paths.length} files: CPU ms ${ourMs} against ${theirMs} for loudgain`);
console.log(`largest difference: track ${largest.track.toFixed(2)} dB, album ${largest.album.toFixed(2)} dB`);
