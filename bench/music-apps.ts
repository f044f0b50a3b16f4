// Measures the CPU time that music apps cost the server, beside mStream on the same files: on the computer that has the
// music, and on one that has copies. Nobody has any likes or plays. Needs ffmpeg and the lab, and npm on its first run.
//   node bench/music-apps.ts [--songs 20000]
import { MSTREAM_VERSION } from './music-apps/install-mstream.ts'; // first: it needs the internet
import { skip } from '../test/lab/world.ts'; // second: it runs this file again in a world of its own
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { NO_COPIES } from '../test/lab/peers.ts';
import { until } from '../test/lab/until.ts';
import { LONG_ALBUMS, writeFullSizeAlbums } from './music-apps/full-size-albums.ts';
import { startMstream } from './music-apps/mstream.ts';
import { findAlbums, type Server, showCover, streamAlbum, syncBySearch } from './music-apps/sessions.ts';
import { browsing, byTurns, type Contender, costOfWork, PLAYING, STREAMING } from './music-apps/turns.ts';
import { startProgram } from './program.ts';
import { mebibytes, printHeader, printResult, time } from './rows.ts';
import { analyseInstantly } from './scale/analysis.ts';
import { untilQuiet } from './scale/cost.ts';
import { SMALL_BYTES, writeMusic } from './scale/music-folder.ts';
import { appOf } from './scale/requests.ts';
import { cpuMs, privateMiB } from './scale/usage.ts';

if (skip) throw new Error(`mStream is only run in the lab, and ${skip}`);
execFileSync('ip', ['link', 'set', 'lo', 'up']);

const NETWORK = 'bench-music-apps';
const { values } = parseArgs({ options: { songs: { type: 'string', default: '20000' } } });

async function startPeer(music: string, data: string): Promise<Server & AsyncDisposable> {
  const peer = await startProgram([music, '--data', data, '--network', NETWORK, ...NO_COPIES]);
  await peer.event('scanned');
  const app = await appOf(peer.http);
  return {
    child: peer.child,
    urlOf: (name, parameters) => peer.http + app(name, parameters),
    [Symbol.asyncDispose]: peer.stop,
  };
}

function print(name: string, [ours = 0, theirs = 0]: readonly number[], format = time): void {
  printResult(name, format(ours), `mStream: ${format(theirs)}, ${(theirs / ours).toFixed(2)} times as much`);
}

using root = mkdtempDisposableSync(join(tmpdir(), 'bench-music-apps-'));
const music = join(root.path, 'music');
const data = join(root.path, 'data');
const smallSongs = writeMusic(music, { count: Number(values.songs), soundBytes: SMALL_BYTES }).length;
const albums = await writeFullSizeAlbums(music);
const songs = smallSongs + albums.flatMap((album) => album.songs).length;

async function whenReady(server: Server): Promise<Contender> {
  const contender = { ...server, albums: await findAlbums(server, albums) };
  await untilQuiet(server.child);
  return contender;
}

/** Both servers scan in an earlier process than the one that answers. */
async function compareScans(): Promise<void> {
  await using peer = await startPeer(music, data);
  const ourMs = cpuMs(peer.child);
  await using mstream = await startMstream(join(root.path, 'mstream'));
  await mstream.scan(music);
  print('CPU time of the first start and scan', [ourMs, cpuMs(mstream.child)]);
}

const coverKB = Math.round(albums[0]!.cover.byteLength / 1_000);
console.log(`${songs} songs and covers of ${coverKB} kB, beside mStream ${MSTREAM_VERSION}\n`);
printHeader();
await compareScans();
await analyseInstantly(data, { network: NETWORK, files: songs });

await using peer = await startPeer(music, data);
await using mstream = await startMstream(join(root.path, 'mstream'));
const [ours, theirs] = await Promise.all([whenReady(peer), whenReady(mstream)]);
const memory = (): number[] => [ours, theirs].map(({ child }) => privateMiB(child));
print('memory after a restart', memory(), mebibytes);
for (const work of browsing(songs)) print(`CPU time of ${work.name}`, await byTurns([ours, theirs], work));

const noMusic = join(root.path, 'no-music');
mkdirSync(noMusic);
await using otherPeer = await startPeer(noMusic, join(root.path, 'other-data'));
await until(
  'the other computer knows all songs',
  // A new computer refuses music apps until it has the library.
  () => syncBySearch(otherPeer).catch(() => 0),
  (known) => known === songs,
);
const other = await whenReady(otherPeer);
printResult('CPU time of streaming 1 GB while fetching and storing it', time(await costOfWork(other, STREAMING)), '');
// A cover is stored when it is first shown, but only if one of its songs is stored.
for (const album of other.albums.slice(LONG_ALBUMS)) await streamAlbum(other, album);
for (const album of other.albums) await showCover(other, album);
await untilQuiet(other.child);

for (const work of PLAYING) {
  const [ownMs = 0, copiesMs = 0, theirMs = 0] = await byTurns([ours, other, theirs], work);
  print(`CPU time of ${work.name}`, [ownMs, theirMs]);
  print(`CPU time of ${work.name}, from copies`, [copiesMs, theirMs]);
}
print('memory afterwards', memory(), mebibytes);
