// Compares `restore --from` with `cp -r` and `sync`, for a quarter of the songs and for all. Linux only. Both read from
// the page cache, which is the hardest case for the restore. TMPDIR chooses the disk.
//   node build/bench/restore-from.js [songs] [bytes per song]
import { execFileSync } from 'node:child_process';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type PeerId, randomId } from '../lib/ids.ts';
import { encodeHolding } from '../lib/music/song.ts';
import { edgesHeader, encodeEdgesHeader } from '../storage/cache/edges.ts';
import { CacheEntry } from '../storage/cache/entry.ts';
import { chunksName, edgesName } from '../storage/cache/folder.ts';
import { writeLabel } from '../storage/cache/labels.ts';
import { describeFile } from '../test/fixtures/description.ts';
import { madeSong, tagged } from '../test/fixtures/made-song.ts';
import { createTemporaryFolder } from '../test/fixtures/temporary-folder.ts';

const SONGS = Number(process.argv[2] ?? 400);
const SONG_BYTES = Number(process.argv[3] ?? 6_000_000);
const PROGRAM = join(import.meta.dirname, '../program/spotify-peer.js');
// Keeps the program away from this computer's system bus.
process.env['SPOTIFY_PEER_ALLOW_SLEEP'] = '1';
const PRINT_PEAK = "data:text/javascript,process.on('exit',()=>console.log(process.resourceUsage().maxRSS))";

const root = createTemporaryFolder('restore-from-');
const [disk, out] = [join(root, 'disk'), join(root, 'out')];
const cache = join(disk, 'spotify-peer copies (bench)', '00000000');
const owner = { computer: randomId<PeerId>(), folderId: randomId(), folder: '', changedMs: 1 };

async function addSong(number: number): Promise<void> {
  const song = madeSong(SONG_BYTES);
  const { payload } = song;
  const edges = tagged(song, Buffer.alloc(1_000), Buffer.alloc(0));
  const { file } = edges;
  const entry = new CacheEntry(payload, SONG_BYTES, 0);
  const head = Buffer.concat([entry.header(), song.manifest], entry.positionOf(0));
  await writeFile(join(cache, chunksName(payload)), [head, song.bytes]);
  await writeFile(join(cache, edgesName(payload, file)), [
    encodeEdgesHeader(edgesHeader(payload, file, edges)!),
    edges.prefix,
  ]);
  const described = {
    ...describeFile({ file, payload }),
    prefixBytes: 1_000,
    payloadBytes: SONG_BYTES,
    suffixBytes: 0,
  };
  const descriptions = [Buffer.from(encodeHolding(described)).toString('base64')];
  const names = [{ ...owner, path: `Album ${Math.floor(number / 12)}/${number}.mp3` }];
  await writeLabel(cache, payload, [{ file, song: described.song, state: 'current', names, descriptions }]);
}

async function measure(program: string, ...args: string[]): Promise<{ seconds: number; output: string }> {
  await rm(out, { recursive: true, force: true });
  execFileSync('sync', ['-f', root]);
  const startedAt = performance.now();
  const output = execFileSync(program, args, { encoding: 'utf8' });
  execFileSync('sync', ['-f', root]);
  return { seconds: (performance.now() - startedAt) / 1_000, output };
}

try {
  await mkdir(cache, { recursive: true });
  let stored = 0;
  for (const songs of [Math.ceil(SONGS / 4), SONGS]) {
    while (stored < songs) await addSong(stored++);
    const copy = await measure('cp', '-r', '--reflink=never', disk, out);
    const restore = await measure(
      process.execPath,
      '--import',
      PRINT_PEAK,
      PROGRAM,
      'restore',
      '--from',
      disk,
      '--to',
      out,
      '--json',
    );
    const rate = ({ seconds }: typeof copy): string => `${Math.round((songs * SONG_BYTES) / 1e6 / seconds)} MB/s`;
    const share = Math.round((100 * copy.seconds) / restore.seconds);
    const peakMiB = Math.round(Number(restore.output.trim().split('\n').at(-1)) / 1_024);
    console.log(`${songs} songs: ${rate(restore)}, cp -r ${rate(copy)} (${share}%), peak memory ${peakMiB} MiB`);
  }
} finally {
  await rm(root, { recursive: true, force: true });
}
