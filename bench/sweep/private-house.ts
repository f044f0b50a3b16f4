// Makes the heavy listener's house private, and adds classical works, liked albums and artists, smart playlists that
// depend on those, and mixes for music apps. Like the house that it starts from, it is kept between runs.
import { cpSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Client } from '../../bin/client.ts';
import { APP_MIXES } from '../../lib/music/mix-keys.ts';
import { flac } from '../../test/fixtures/audio.ts';
import { analyseInstantly } from '../scale/analysis.ts';
import { untilQuiet } from '../scale/cost.ts';
import { type HeavyHouse, heavyHouse, LISTENER, NAMES, NETWORK, withHeavyPeer } from './heavy-house.ts';

/** Smart playlists, by their names. */
export const RULES = {
  'Liked albums': { all: [{ field: 'albumStarred', op: 'is', value: true }] },
  'Liked artists': { all: [{ field: 'artistStarred', op: 'is', value: true }] },
  'Rated albums': { all: [{ field: 'albumRating', op: 'moreThan', value: 3 }] },
  'Live albums': { all: [{ field: 'releaseType', op: 'is', value: 'live' }] },
} as const;

/** Shares of the number of files. */
const SHARE = { classical: 0.02, albums: 0.01, artists: 0.0025 };
const MOVEMENTS = ['I. Allegro', 'II. Andante', 'III. Scherzo', 'IV. Finale'];
const WORKS_PER_ALBUM = 3;
const COMPOSERS = 5;
const PAGE = 200;

/** The first album is for children. */
function writeClassical(root: string, songs: number): void {
  for (let i = 0; i < songs; i++) {
    const recording = Math.floor(i / MOVEMENTS.length);
    const number = Math.floor(recording / WORKS_PER_ALBUM);
    const work = `Symphony No. ${1 + (recording % 41)}`;
    const comments = Object.entries({
      WORK: work,
      COMPOSER: `Composer ${recording % COMPOSERS}`,
      RELEASETYPE: number % 3 === 0 ? 'album; live' : 'album',
    });
    const tags = {
      title: `${work}: ${MOVEMENTS[i % MOVEMENTS.length]}`,
      artist: `Orchestra ${number % 12}`,
      album: `Symphonies ${number}`,
      track: 1 + (i % (MOVEMENTS.length * WORKS_PER_ALBUM)),
      year: 1970 + (number % 50),
      genre: 'Classical',
      comments,
    };
    const folder = join(root, number === 0 ? NAMES.library : 'Classical', tags.album);
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${i}.flac`), flac({ seconds: 0.05, frequency: 1_000 + i, tags }));
  }
}

async function addMarks(client: Client, songs: number): Promise<void> {
  const profile = LISTENER;
  for (let offset = 0; offset < SHARE.albums * songs; offset += PAGE) {
    const limit = Math.ceil(Math.min(PAGE, SHARE.albums * songs - offset));
    const { albums } = await client.api('GET /api/albums', { query: { order: 'random', seed: 1, offset, limit } });
    await client.api('POST /api/stars', { body: { profile, starred: true, albums: albums.map(({ id }) => id) } });
  }
  for (let offset = 0; offset < SHARE.artists * songs; offset += PAGE) {
    const limit = Math.ceil(Math.min(PAGE, SHARE.artists * songs - offset));
    const { artists } = await client.api('GET /api/artists', { query: { offset, limit } });
    await client.api('POST /api/stars', { body: { profile, starred: true, artists: artists.map(({ id }) => id) } });
  }

  for (const [name, rules] of Object.entries(RULES))
    await client.api('POST /api/playlists', { body: { profile, name, rules } });
  const playlists = [...APP_MIXES.keys()];
  await client.api('POST /api/playlists/placements', { body: { profile, playlists, isPinned: true } });
}

async function extend(house: HeavyHouse, classical: string, songs: number): Promise<void> {
  const files = Math.ceil(SHARE.classical * songs);
  writeClassical(classical, files);
  await withHeavyPeer(house, async ({ child }) => {
    const client = await Client.local(house.data);
    await client.api('POST /api/folders/add', { body: { path: classical } });
    do await pause(1_000);
    while ((await client.api('GET /api/work')).busy.some((task) => task.startsWith('scan')));
    const path = join(classical, NAMES.library);
    await client.api('POST /api/folders/library', { body: { path, name: NAMES.library } });
    await untilQuiet(child);
  });
  await analyseInstantly(house.data, { network: NETWORK, files });

  await withHeavyPeer(house, async ({ child }) => {
    await (await Client.local(house.data)).api('POST /api/network/close', { body: {} });
    await untilQuiet(child);
    await addMarks(await Client.local(house.data), songs);
    await untilQuiet(child);
  });
  // This start saves the snapshot that later ones begin with.
  await withHeavyPeer(house, async () => undefined);
}

/** A fresh copy of the house's data folder, inside `scratch`. It has no accounts yet. */
export async function privateHouse(songs: number, scratch: string): Promise<HeavyHouse> {
  const folder = join(tmpdir(), 'spotify-peer-bench-sweep', `${songs}-private`);
  const kept = join(folder, 'data');
  const mark = join(folder, 'complete');
  const house = await heavyHouse(songs, scratch);
  if (!existsSync(mark)) {
    rmSync(folder, { recursive: true, force: true });
    await extend(house, join(folder, 'music'), songs);
    cpSync(house.data, kept, { recursive: true });
    writeFileSync(mark, '');
  }
  rmSync(house.data, { recursive: true });

  const data = mkdtempSync(join(scratch, 'data-'));
  cpSync(kept, data, { recursive: true });
  return { music: house.music, data };
}
