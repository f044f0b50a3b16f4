// A first scan on the slow disk, during which somebody searches for songs that are still waiting and plays them.
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Millis } from '../../lib/time.ts';
import { Api, type Song } from '../../test/lab/api.ts';
import { Lab } from '../../test/lab/lab.ts';
import { meet } from '../../test/lab/network.ts';
import { apiOf, NO_COPIES, type Peer, startPeer } from '../../test/lab/peers.ts';
import { untilDone, untilScanned } from '../own-library/installation.ts';
import type { Music } from '../own-library/real-songs.ts';
import type { SlowDisk } from './slow-disk.ts';

/** Searches start at fixed times, so that every release gets the same ones. */
const SEARCH_EVERY_MS = 4_000;
/** Stands in for the events that refresh an open search. */
const POLL_MS = 100;
/** A player starts once it has a few seconds of sound, which come after the cover. */
const FIRST_BYTES = 512 * 1_024;

export interface Request {
  readonly words: string;
  /** The song to play. */
  readonly title: string;
}

export interface Setting {
  /** Takes the data folders. */
  readonly folder: string;
  readonly disk: SlowDisk;
  readonly music: Music;
  /** Default: this version. */
  readonly program?: string;
}

export interface SearchedScan {
  /** From each search until its song plays. */
  readonly playMs: readonly Millis[];
  readonly scanMs: Millis;
  readonly readBytes: number;
}

async function startPlaying(peer: Peer, api: Api, song: Song): Promise<void> {
  const headers = { host: new URL(peer.http).host, range: `bytes=0-${FIRST_BYTES - 1}` };
  const request = get({ socketPath: api.socket, path: `/api/songs/${song.id}/audio`, headers, agent: false });
  const [response] = (await once(request, 'response')) as [IncomingMessage];

  let bytes = 0;
  for await (const part of response) bytes += (part as Buffer).length;
  if (bytes !== FIRST_BYTES)
    throw new Error(`${song.title} didn't play: status ${response.statusCode}, ${bytes} bytes`);
}

async function timeRequest(peer: Peer, { words, title }: Request): Promise<Millis> {
  const api = await apiOf(peer);
  const find = async (): Promise<Song | undefined> => (await api.search(words)).find((song) => song.title === title);

  const startedAt = performance.now();
  if (await find()) throw new Error(`${title} was scanned before it was requested`);

  const plays = async (): Promise<boolean> => {
    const song = await find();
    if (song) await startPlaying(peer, api, song);
    return song !== undefined;
  };
  await untilDone(peer, plays, POLL_MS);
  return performance.now() - startedAt;
}

const timeRequests = (peer: Peer, requests: readonly Request[]): Promise<Millis[]> =>
  Promise.all(requests.map((request, i) => pause((i + 1) * SEARCH_EVERY_MS).then(() => timeRequest(peer, request))));

/** Copies are turned off, because they would read the disk too. */
async function inNewHouse<T>(
  { folder, program }: Setting,
  work: (start: (host: number, folders: readonly string[]) => Promise<Peer>) => Promise<T>,
): Promise<T> {
  const lab = await Lab.create({ name: 'requested-song', hosts: 2 });
  try {
    // Opening the way to a host's API takes time, which must not count as part of a search.
    await Promise.all(lab.hosts.map((host) => Api.open(host)));
    return await work((host, folders) => {
      const data = mkdtempSync(join(folder, 'data-'));
      return startPeer(lab.host(host), { data, folders, args: NO_COPIES, ...(program && { program }) });
    });
  } finally {
    await lab.close();
  }
}

/** Searches on the computer that is scanning, and waits for the end of its scan. */
export function scanWithSearches(setting: Setting, requests: readonly Request[]): Promise<SearchedScan> {
  const { disk, music } = setting;
  return inNewHouse(setting, async (start) => {
    const bytesBefore = disk.deliveredBytes();
    const owner = await start(1, [disk.path]);
    const startedAt = performance.now();

    const scanning = untilScanned(owner, music).then(() => ({
      scanMs: performance.now() - startedAt,
      readBytes: disk.deliveredBytes() - bytesBefore,
    }));
    const [playMs, scan] = await Promise.all([timeRequests(owner, requests), scanning]);
    return { playMs, ...scan };
  });
}

/** @returns the time from each search until its song plays */
export function searchFromSecondComputer(setting: Setting, requests: readonly Request[]): Promise<Millis[]> {
  return inNewHouse(setting, async (start) => {
    const second = await start(2, []);
    const owner = await start(1, [setting.disk.path]);
    await meet([owner, second]);
    return timeRequests(second, requests);
  });
}
