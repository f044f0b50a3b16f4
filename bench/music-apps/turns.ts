// The work that servers are compared on. They take turns, so that other load on the machine affects them alike.
import assert from 'node:assert/strict';
import { quantile } from '../figures.ts';
import { threadsCpuMs } from '../scale/usage.ts';
import { LONG_ALBUMS } from './full-size-albums.ts';
import {
  listNewest,
  openAlbum,
  search,
  type ServedAlbum,
  type Server,
  showCover,
  streamAlbum,
  syncBySearch,
} from './sessions.ts';

/** A figure is the median of these rounds, which follow one that warms the server up. */
const ROUNDS = 3;

export interface Contender extends Server {
  readonly albums: readonly ServedAlbum[];
}

export interface Work {
  readonly name: string;
  /** @returns how many times it has done what its name says */
  readonly run: (server: Contender) => Promise<number>;
}

const repeated = (name: string, times: number, call: (server: Contender, index: number) => Promise<unknown>): Work => ({
  name,
  async run(server) {
    for (let index = 0; index < times; index++) await call(server, index);
    return times;
  },
});

export const STREAMING: Work = {
  name: 'streaming 1 GB',
  async run(server) {
    const albums = server.albums.slice(0, LONG_ALBUMS);
    for (const album of albums) await streamAlbum(server, album);
    return albums.flatMap(({ songs }) => songs).reduce((sum, { bytes }) => sum + bytes, 0) / 1e9;
  },
};

const covers = (name: string, isEmbedded: boolean): Work =>
  repeated(name, 100, (server, index) => {
    const albums = server.albums.filter(({ isCoverEmbedded }) => isCoverEmbedded === isEmbedded);
    return showCover(server, albums[index % albums.length]!);
  });

export const PLAYING: readonly Work[] = [
  STREAMING,
  covers('an original cover beside the songs', false),
  covers('an original cover in the tags', true),
  repeated('`getAlbum`', 500, (server, index) => openAlbum(server, server.albums[index % LONG_ALBUMS]!)),
];

const SEARCHES = 200;

export const browsing = (songs: number): readonly Work[] => [
  {
    name: '`search3`',
    async run(server) {
      let found = 0;
      for (let index = 0; index < SEARCHES; index++) found += await search(server, index);
      assert(found > 0, 'no search found a song');
      return SEARCHES;
    },
  },
  repeated('a full sync by `search3`', 1, async (server) => assert.equal(await syncBySearch(server), songs)),
  repeated('the 50 newest albums', 50, listNewest),
];

/** @returns milliseconds of the server's CPU time */
export async function costOfWork(server: Contender, { run }: Work): Promise<number> {
  const beforeMs = threadsCpuMs(server.child);
  const times = await run(server);
  return (threadsCpuMs(server.child) - beforeMs) / times;
}

/** @returns milliseconds of CPU time for each server */
export async function byTurns(servers: readonly Contender[], work: Work): Promise<number[]> {
  for (const server of servers) await work.run(server);

  const costs = servers.map((): number[] => []);
  for (let round = 0; round < ROUNDS; round++)
    for (const [i, server] of servers.entries()) costs[i]!.push(await costOfWork(server, work));
  return costs.map((rounds) => quantile(rounds, 0.5));
}
