// Measures the CPU time that a music app's sync and browsing cost the server, beside Supysonic on the same files.
// Neither server has any likes or plays. Needs Linux, and Debian's `supysonic` and `python3-waitress` for the comparison.
//   node bench/music-apps.ts
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { browse, type Server, syncByAlbum, syncBySearch } from './music-apps/sessions.ts';
import { supysonicVersion, withSupysonic } from './music-apps/supysonic.ts';
import { startProgram } from './program.ts';
import { mebibytes, printHeader, printResult, time } from './rows.ts';
import { analyseInstantly } from './scale/analysis.ts';
import { costOfOne, untilQuiet } from './scale/cost.ts';
import { SMALL_BYTES, writeMusic } from './scale/music-folder.ts';
import { appOf } from './scale/requests.ts';
import { privateMiB } from './scale/usage.ts';

const SONGS = 2_400;
const NETWORK = 'bench-music-apps';
/** The figures are the mean of these, including the first round after the server's start. */
const ROUNDS = 2;

function expectAll(songs: number): void {
  if (songs !== SONGS) throw new Error(`a sync got ${songs} of ${SONGS} songs`);
}

const SESSIONS: Readonly<Record<string, (server: Server) => Promise<void>>> = {
  'a sync by `search3`, in pages of 500': (server) => syncBySearch(server).then(expectAll),
  'a sync album by album': (server) => syncByAlbum(server).then(expectAll),
  'browsing, 72 calls': browse,
};

interface Figures {
  /** By session. */
  readonly cpuMs: ReadonlyMap<string, number>;
  readonly memoryMiB: number;
}

async function measure(server: Server): Promise<Figures> {
  await untilQuiet(server.child);

  const cpuMs = new Map<string, number>();
  for (let round = 0; round < ROUNDS; round++) {
    for (const [name, session] of Object.entries(SESSIONS)) {
      const ms = await costOfOne(server.child, () => session(server));
      cpuMs.set(name, (cpuMs.get(name) ?? 0) + ms / ROUNDS);
    }
  }
  return { cpuMs, memoryMiB: privateMiB(server.child) };
}

async function withPeer<T>(music: string, data: string, work: (server: Server) => Promise<T>): Promise<T> {
  const peer = await startProgram([music, '--data', data, '--network', NETWORK]);
  try {
    await peer.event('scanned');
    const app = await appOf(peer.http);
    return await work({ child: peer.child, urlOf: (name, parameters) => peer.http + app(name, parameters) });
  } finally {
    await peer.stop();
  }
}

function print(ours: Figures, theirs: Figures | undefined): void {
  printHeader();
  for (const [name, ms] of ours.cpuMs) {
    const theirMs = theirs?.cpuMs.get(name);
    const baseline = theirMs && `Supysonic: ${time(theirMs)}, ${(theirMs / ms).toFixed(1)} times as much`;
    printResult(`CPU time of ${name}`, time(ms), baseline || '');
  }
  printResult(
    'memory afterwards',
    mebibytes(ours.memoryMiB),
    theirs ? `Supysonic: ${mebibytes(theirs.memoryMiB)}` : '',
  );
}

const root = mkdtempSync(join(tmpdir(), 'bench-music-apps-'));
try {
  const music = join(root, 'music');
  const data = join(root, 'data');
  writeMusic(music, { count: SONGS, soundBytes: SMALL_BYTES });

  // Both servers scan in an earlier process than the one that is measured.
  await withPeer(music, data, async () => undefined);
  await analyseInstantly(data, { network: NETWORK, files: SONGS });
  const ours = await withPeer(music, data, measure);

  const version = supysonicVersion();
  const theirs = version ? await withSupysonic({ folder: join(root, 'supysonic'), music }, measure) : undefined;
  console.log(
    version
      ? `${SONGS} songs, beside Supysonic ${version}\n`
      : 'Supysonic is not installed, so there is no comparison (Debian: apt-get install supysonic python3-waitress)\n',
  );
  print(ours, theirs);
} finally {
  rmSync(root, { recursive: true, force: true });
}
