// Measuring single files with ffmpeg.
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { MEASURED_GAIN_DB_MAX } from '../../../lib/limits.ts';
import { albumLoudnessOf, levelsOf, type Measurement, trackLoudnessOf } from '../../../lib/music/measured-loudness.ts';
import { SoundReader } from '../../../storage/sound/sound-reader.ts';
import { externalMissing, externalPath } from '../../fixtures/external-data.ts';
import { loudgain, loudgainMissing, requestFor } from '../../fixtures/music/loudgain.ts';
import { createTemporaryFolder } from '../../fixtures/temporary-folder.ts';

const skip = spawnSync('ffmpeg', ['-version']).error !== undefined && 'ffmpeg is not installed';
/** bench/loudness.ts compares all clips. */
const EVERY_NTH_CLIP = 55;

const folder = createTemporaryFolder('loudness-');
const reader = new SoundReader();
t.teardown(() => reader.close().then(() => rmSync(folder, { recursive: true, force: true })));

function generated(name: string, samples: string): string {
  const path = join(folder, `${name}.wav`);
  execFileSync('ffmpeg', ['-v', 'error', '-f', 'lavfi', '-i', `aevalsrc='${samples}`, path]);
  return path;
}

const measure = async (path: string): Promise<Measurement> => (await reader.measure(requestFor(path))) as Measurement;

async function compareWithLoudgain(t: Test, paths: readonly string[]): Promise<void> {
  const [{ tracks, album }, measurements] = await Promise.all([loudgain(paths), Promise.all(paths.map(measure))]);
  const ours = [...measurements.map(trackLoudnessOf), albumLoudnessOf(measurements.flatMap(levelsOf), 1)];
  for (const [i, { gainDb }] of [...tracks, album].entries())
    t.ok(Math.abs((ours[i]?.gainDb ?? NaN) - gainDb) <= 0.5, `${ours[i]?.gainDb} dB against ${gainDb} dB`);
}

t.test(
  'track and album gains of real music are within 0.5 dB of loudgain',
  { skip: skip || loudgainMissing() || externalMissing('genres') },
  async (t) => {
    const clips = readdirSync(externalPath('genres')).filter((name) => name.endsWith('.mp3'));
    const sample = clips.sort().filter((_, i) => i % EVERY_NTH_CLIP === 0);
    await compareWithLoudgain(
      t,
      sample.map((name) => externalPath(join('genres', name))),
    );
  },
);

t.test('an album with a long quiet song in mono matches loudgain', { skip: skip || loudgainMissing() }, (t) =>
  compareWithLoudgain(t, [
    generated('loud', "0.5*sin(3000*t)|0.4*sin(5000*t)':d=3"),
    generated('fading', "0.1*exp(-t/4)*sin(2000*t)':d=12:s=22050"),
  ]),
);

t.test('silent, very short and undecodable songs get no gain, and faint noise a limited one', { skip }, async (t) => {
  const broken = join(folder, 'broken.mp3');
  writeFileSync(broken, Buffer.alloc(20_000, 'no music'));
  for (const path of [generated('silent', "0':d=2"), generated('short', "0.5*sin(3000*t)':d=0.1"), broken])
    t.equal(trackLoudnessOf(await measure(path)), null, path);
  const faint = await measure(generated('faint', "0.001*sin(6000*t)':d=2"));
  t.equal(trackLoudnessOf(faint)?.gainDb, MEASURED_GAIN_DB_MAX);
});

t.test('the peak includes the last samples, and is never rounded down', { skip }, async (t) => {
  const { peak = 0 } =
    trackLoudnessOf(await measure(generated('click', "if(gt(t,1.04),0.9004,0.1*sin(3000*t))':d=1.05"))) ?? {};
  t.ok(peak >= 0.9004 && peak < 0.903, `${peak}`);
});

t.test('a song is not blamed for a disk that is gone or fails', { skip }, async (t) => {
  const path = generated('gone', "0':d=1");
  const request = requestFor(path);
  rmSync(path);
  await t.rejects(reader.measure(request), { code: 'NOT_FOUND' });
  // A folder opens like a file, and then every read fails.
  if (process.platform === 'linux') await t.rejects(reader.measure(requestFor(folder)), { code: 'UNREADABLE' });
});

/** Measures a file with a shell script in place of ffmpeg. */
async function measureWith(script: string, path: string): Promise<unknown> {
  writeFileSync(join(folder, 'ffmpeg'), `#!/bin/sh\nPATH='${process.env['PATH']}'\n${script}\n`, { mode: 0o755 });
  const before = process.env['PATH'];
  const other = new SoundReader();
  process.env['PATH'] = folder;
  try {
    return await other.measure(requestFor(path));
  } finally {
    process.env['PATH'] = before;
    await other.close();
  }
}

t.test(
  'a song is not blamed for a broken or stopped ffmpeg, or for being moved meanwhile',
  { skip: skip || (process.platform === 'win32' && 'needs a POSIX shell') },
  async (t) => {
    const path = generated('moved', "0.5*sin(3000*t)':d=1");
    t.equal(await measureWith('exit 127', path), 'unsupported');
    await t.rejects(measureWith('kill -KILL $$', path), { code: 'CANCELLED' });
    await t.rejects(measureWith(`mv '${path}' '${path}.new'; exec ffmpeg "$@"`, path), { code: 'NOT_FOUND' });
  },
);
