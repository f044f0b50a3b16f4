// The processor time that recommendations cost the main thread, with a large library and years of plays.
//   node build/bench/suggestions.js [SONGS] [PLAYS]
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  contentId,
  type EpochId,
  type NetworkId,
  type PeerId,
  type PlayId,
  randomId,
  type SongId,
} from '../lib/ids.ts';
import type { Operation } from '../lib/protocol/operation.ts';
import { integerBetween, seededRandom } from '../lib/random.ts';
import { parseHoldingKey } from '../lib/music/song.ts';
import { encodeSound, SOUND_NUMBERS, soundKey } from '../lib/music/audio-features.ts';
import { encodePlay, playKey } from '../peer/user-data/play.ts';
import { encodeProfile, profileKey, profileNamed } from '../peer/user-data/base/profile.ts';
import { CATALOG, readCatalog, type Row } from './catalog-rows.ts';
import { type ForeignLog, foreignLogs, writeForeignLogs } from './foreign-songs.ts';
import { memoryOf, startProgram, type Started } from './program.ts';

const SONGS = Number(process.argv[2] ?? 107_000);
const PEOPLE = ['Anna', 'Ben', 'Cleo', 'Dan', 'Eva'].map(profileNamed);
/** By default, twenty songs a day for each of them, for three years. */
const PLAYS = Number(process.argv[3] ?? 110_000);
const SITTING = 15;
const KINDS_OF_MUSIC = 200;
const DAY_MS = 86_400_000;

const random = seededRandom(7);

type Written = Pick<Operation, 'key' | 'value'>;

function logOf(name: string, written: readonly Written[]): ForeignLog {
  const place = { origin: contentId<PeerId>(name), epoch: contentId(`epoch ${name}`).slice(0, 16) as EpochId };
  return { ...place, operations: written.map((one, i) => ({ ...place, ...one, seq: i + 1, lamport: i + 1 })) };
}

/** Numbers like those of real songs: each is near one of some kinds of music. */
function soundsOf(songs: readonly SongId[]): Written[] {
  const vector = (): number[] => Array.from({ length: SOUND_NUMBERS }, () => random() + random() - 1);
  const kinds = Array.from({ length: KINDS_OF_MUSIC }, vector);
  return songs.map((song) => {
    const kind = kinds[integerBetween(random, 0, KINDS_OF_MUSIC - 1)] as number[];
    const numbers = vector().map((number, i) => number + 1.5 * (kind[i] as number));
    const length = Math.hypot(...numbers);
    return {
      key: soundKey(song),
      value: encodeSound(Int16Array.from(numbers, (number) => (32_767 * number) / length)),
    };
  });
}

/** People play some neighbours of the catalog in one go, and come back to the same places. */
function playsOf(songs: readonly SongId[]): Written[] {
  const now = Date.now();
  const plays = PEOPLE.flatMap(({ profile, name }) => {
    const mine: Written[] = [{ key: profileKey(profile), value: encodeProfile(name) }];
    for (let sitting = 0; sitting < PLAYS / PEOPLE.length / SITTING; sitting++) {
      const start = Math.floor(random() ** 3 * (songs.length - SITTING));
      const began = now - Math.floor(random() * 1_000) * DAY_MS;
      for (let i = 0; i < SITTING; i++) {
        const song = songs[start + i] as SongId;
        const play = contentId(`${profile} ${sitting} ${i}`).slice(0, 16) as PlayId;
        const record = encodePlay({ at: began + i * 240_000, listenedMs: 240_000 });
        mine.push({ key: playKey({ profile, song }, play), value: record });
      }
    }
    return mine;
  });
  return plays;
}

async function call(peer: Started, path: string, body?: object): Promise<void> {
  const headers = { 'content-type': 'application/json', origin: peer.http };
  const answer = await fetch(`${peer.http}${path}`, body && { method: 'POST', headers, body: JSON.stringify(body) });
  if (!answer.ok) throw new Error(`${path}: ${await answer.text()}`);
  await answer.json();
}

/** Leaves out other threads and child processes. */
const mainThreadMs = ({ child: { pid } }: Started): number =>
  Number(readFileSync(`/proc/${pid}/task/${pid}/schedstat`, 'utf8').split(' ')[0]) / 1e6;

const folder = mkdtempSync(join(tmpdir(), 'bench-suggestions-'));
try {
  const tags = readCatalog(CATALOG);
  const rows = Array.from({ length: SONGS }, (_, i): Row => {
    const [title, artist, ...rest] = tags[i % tags.length] as Row;
    return [title, i < tags.length ? artist : `${artist} ${Math.floor(i / tags.length)}`, ...rest];
  });
  // The songs' computers are offline. That is the worst case, because ranking then tries every song.
  const catalog = foreignLogs(rows, 3);
  const songs = catalog.flatMap(({ operations }) => operations.flatMap(({ key }) => parseHoldingKey(key)?.song ?? []));
  const network = `suggestions-${process.pid}`;
  const logs = [...catalog, logOf('plays', playsOf(songs)), logOf('sounds', soundsOf(songs))];
  await writeForeignLogs(folder, { network, id: randomId<NetworkId>(), logs });
  const peer = await startProgram(['--data', folder, '--network', network]);
  const measure = async (what: string, times: number, work: (i: number) => Promise<unknown>): Promise<void> => {
    const before = mainThreadMs(peer);
    for (let i = 0; i < times; i++) await work(i);
    console.log(`${what}: ${((mainThreadMs(peer) - before) / times).toFixed(1)} ms`);
  };
  const similar = (i: number): Promise<void> => call(peer, `/api/songs/${songs[(i * 500) % SONGS]}/similar?limit=20`);
  try {
    console.log(`${SONGS} songs, all unavailable, and ${PLAYS} plays`);
    await call(peer, '/api/search?limit=1');
    await call(peer, '/api/charts');
    await measure('first suggestion', 1, similar);
    await measure('20 similar songs', 10, similar);
    await measure('a play, and 20 similar songs that count it', 10, async (i) => {
      await call(peer, '/api/plays', { profile: 'Anna', song: songs[i], listenedMs: 200_000 });
      await similar(i);
    });
    await measure('first mixes of the day', 1, () => call(peer, '/api/mixes?profile=Ben'));
    await measure('mixes again', 10, () => call(peer, '/api/mixes?profile=Ben'));
    await measure('charts of this month', 10, () => call(peer, '/api/charts'));
    console.log(`memory: ${memoryOf(peer.child).now.toFixed(0)} MiB`);
  } finally {
    await peer.stop();
  }
} finally {
  rmSync(folder, { recursive: true, force: true });
}
