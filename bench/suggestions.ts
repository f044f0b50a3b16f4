// A peer that knows how 107,000 songs sound and what a family played in years: similar songs, radio, and the memory for
// it.   node build/bench/suggestions.js
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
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
import { encodeProfile, profileKey, profileNamed } from '../peer/user-data/profile.ts';
import { CATALOG, readCatalog } from './catalog-rows.ts';
import { summary } from './figures.ts';
import { type ForeignLog, foreignLogs, writeForeignLogs } from './foreign-songs.ts';
import { memoryOf, startProgram, type Started } from './program.ts';

const QUERIES = 200;
const PEOPLE = ['Anna', 'Ben', 'Cleo', 'Dan', 'Eva'].map(profileNamed);
/** Twenty songs a day for each of them, for three years. */
const PLAYS = 110_000;
const SITTING = 15;
const KINDS_OF_MUSIC = 200;
const REST_MS = 12_000;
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

async function timed(peer: Started, path: string, body?: object): Promise<number> {
  const from = performance.now();
  const headers = { 'content-type': 'application/json', origin: peer.http };
  const answer = await fetch(`${peer.http}${path}`, body && { method: 'POST', headers, body: JSON.stringify(body) });
  if (!answer.ok) throw new Error(`${path}: ${await answer.text()}`);
  await answer.json();
  return performance.now() - from;
}

async function memoryAtRest(
  data: string,
  network: string,
  logs: readonly ForeignLog[],
): Promise<{ peer: Started; mib: number }> {
  await writeForeignLogs(data, { network, id: randomId<NetworkId>(), logs });
  const peer = await startProgram(['--data', data, '--network', network]);
  await timed(peer, '/api/search?limit=1');
  await pause(REST_MS);
  return { peer, mib: memoryOf(peer.child).now };
}

const folder = mkdtempSync(join(tmpdir(), 'bench-suggestions-'));
try {
  const catalog = foreignLogs(readCatalog(CATALOG), 3);
  const songs = catalog.flatMap(({ operations }) => operations.flatMap(({ key }) => parseHoldingKey(key)?.song ?? []));
  const logs = [...catalog, logOf('plays', playsOf(songs))];
  const bare = await memoryAtRest(join(folder, 'bare'), `bare-${process.pid}`, logs);
  await bare.peer.stop();
  const described = [...logs, logOf('sounds', soundsOf(songs))];
  const { peer } = await memoryAtRest(join(folder, 'full'), `full-${process.pid}`, described);

  const similar = (i: number): Promise<number> => timed(peer, `/api/songs/${songs[i * 500]}/similar?limit=20`);
  console.log(`first question, ms: ${(await similar(0)).toFixed(0)}`);
  const ms: number[] = [];
  for (let i = 1; i <= QUERIES; i++) ms.push(await similar(i));
  console.log(`20 of ${songs.length} songs like one, ms: ${summary(ms)}`);
  const counted: number[] = [];
  for (let i = 1; i <= 20; i++) {
    const played = timed(peer, '/api/plays', { profile: 'Anna', song: songs[i * 500], listenedMs: 200_000 });
    counted.push((await played) + (await similar(i)));
  }
  console.log(`a play, and an answer that counts it, ms: ${summary(counted)}`);
  const radio: number[] = [];
  for (let i = 1; i <= 50; i++)
    radio.push(await timed(peer, '/api/radio', { from: [songs[i * 900]], profile: 'Anna', limit: 10 }));
  console.log(`10 songs of a radio, ms: ${summary(radio)}`);
  console.log(`mixes of one person, ms: ${(await timed(peer, '/api/mixes?profile=Ben')).toFixed(0)}`);
  await pause(REST_MS);
  console.log(
    `memory, MiB: ${(memoryOf(peer.child).now - bare.mib).toFixed(0)} more than the ${bare.mib.toFixed(0)} of songs and plays`,
  );
  await peer.stop();
} finally {
  rmSync(folder, { recursive: true, force: true });
}
