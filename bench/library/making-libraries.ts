// Measures the CPU time of making libraries in a shown music folder, at one size and at ten times that size.
//   node bench/library/making-libraries.ts [files]
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Client } from '../../bin/client.ts';
import { HTTP_CHANGES_PER_SECOND } from '../../lib/limits.ts';
import { id3v2 } from '../../test/fixtures/audio.ts';
import { printHeader, printResult, time } from '../rows.ts';
import { costOfOne, download, medianOf, untilQuiet } from '../scale/cost.ts';
import { randomFrames } from '../songs.ts';
import { withHeavyPeer } from '../sweep/heavy-house.ts';

const SOUND_BYTES = 2_000;
const ALBUM_SONGS = 10;
/** The files in the large directory, for each small library. */
const FILES_PER_LIBRARY = 250;
const SAME_LIBRARIES = 10;
const ROUNDS = 3;
/** Each measurement, and how many times its cost may grow at ten times the size. */
const GROWTH_MAX = { 'one large directory': 12, 'many small libraries': 12, 'ten small libraries': 2 };

type Costs = Record<keyof typeof GROWTH_MAX, number>;

function writeFolder(folder: string, first: number, count: number): void {
  mkdirSync(folder, { recursive: true });
  for (let i = first; i < first + count; i++) {
    const album = Math.floor(i / ALBUM_SONGS);
    const tags = {
      title: `Song ${i}`,
      artist: `Artist ${album}`,
      album: `Album ${album}`,
      track: 1 + (i % ALBUM_SONGS),
    };
    writeFileSync(join(folder, `${i}.mp3`), Buffer.concat([id3v2(tags), randomFrames(i, SOUND_BYTES)]));
  }
}

function measure(folder: string, files: number): Promise<Costs> {
  const house = { music: join(folder, 'music'), data: join(folder, 'data') };
  const large = join(house.music, 'Large');
  const count = Math.max(SAME_LIBRARIES, Math.round(files / FILES_PER_LIBRARY));
  const small = Array.from({ length: count }, (_, i) => join(house.music, `Small ${i}`));
  writeFolder(large, 0, files);
  for (const [i, path] of small.entries()) writeFolder(path, files + i * ALBUM_SONGS, ALBUM_SONGS);

  return withHeavyPeer(house, async ({ http, child }) => {
    const client = await Client.local(house.data);
    await client.api('POST /api/folders/show', { body: { path: house.music, isShown: true } });

    const mark = async (paths: readonly string[], isLibrary: boolean): Promise<void> => {
      for (const [i, path] of paths.entries()) {
        await client.api('POST /api/folders/library', { body: { path, name: isLibrary ? `Library ${i}` : null } });
        // A peer refuses quicker changes.
        await pause(1_000 / HTTP_CHANGES_PER_SECOND);
      }
      await download(`${http}/api/libraries`);
      await untilQuiet(child);
    };
    const costOfMaking = (paths: readonly string[]): Promise<number> =>
      medianOf(ROUNDS, async () => {
        const ms = await costOfOne(child, () => mark(paths, true));
        await mark(paths, false);
        return ms;
      });

    await untilQuiet(child);
    return {
      'one large directory': await costOfMaking([large]),
      'many small libraries': await costOfMaking(small),
      'ten small libraries': await costOfMaking(small.slice(0, SAME_LIBRARIES)),
    };
  });
}

const files = Number(process.argv[2] ?? 5_000);
const scratch = mkdtempSync(join(tmpdir(), 'bench-making-libraries-'));
try {
  const usual = await measure(join(scratch, 'usual'), files);
  const tenfold = await measure(join(scratch, 'tenfold'), 10 * files);

  printHeader();
  for (const name of Object.keys(GROWTH_MAX) as (keyof Costs)[]) {
    const growth = tenfold[name] / usual[name];
    printResult(`${name}: CPU time`, `${time(tenfold[name])}, ${growth.toFixed(1)}×`, `a tenth: ${time(usual[name])}`);
    if (growth > GROWTH_MAX[name]) process.exitCode = 1;
  }
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
