// Starts the peers of bench/years.ts, and makes the requests that several of its sections share.
import { readFileSync } from 'node:fs';
import type { AlbumsJson } from '../../lib/api/library.ts';
import type { MixesJson } from '../../lib/api/recommendations.ts';
import type { SearchJson } from '../../lib/api/search.ts';
import type { StatusJson } from '../../lib/api/status.ts';
import type { SongId } from '../../lib/ids.ts';
import { toSubsonicSongId } from '../../peer/http/subsonic/ids.ts';
import { type Started, startProgram } from '../program.ts';
import { download, downloadJson } from '../scale/cost.ts';
import { NETWORK } from './aged-house.ts';
import { GRID, LOSSLESS } from './media.ts';

interface PeerOptions {
  readonly data: string;
  /** Music folders and further options. */
  readonly args?: readonly string[];
  readonly onOneCore?: boolean;
}

export async function withPeer<T>(
  { data, args = [], onOneCore = false }: PeerOptions,
  work: (peer: Started) => Promise<T>,
): Promise<T> {
  const [, core = '0'] = /^Cpus_allowed_list:\s+(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8')) ?? [];
  const launcher = onOneCore ? ['taskset', '--cpu-list', core] : [];
  const peer = await startProgram([...args, '--data', data, '--network', NETWORK], {}, launcher);
  try {
    return await work(peer);
  } finally {
    await peer.stop();
  }
}

/** The URL of a music app's call. */
export async function appUrl(http: string, call: string, person: string): Promise<string> {
  const { appPassword } = (await downloadJson<StatusJson>(`${http}/api/status`)).network;
  const login = new URLSearchParams({ u: person, p: appPassword ?? '', v: '1.16.1', c: 'bench', f: 'json' });
  return `${http}/rest/${call}?${login}`;
}

/** Lists playlists as the web app does, which asks again if a build refuses to leave smart playlists uncounted. */
export const listPlaylists = (http: string): Promise<Buffer> =>
  download(`${http}/api/playlists?countSmart=false`).catch(() => download(`${http}/api/playlists`));

/** Makes the requests that the web app needs to draw Anna's home page, except for its files, covers and mixes. */
export async function openHomePage(http: string): Promise<void> {
  const paths = [
    ...['session', 'profiles', 'machines', 'status', 'time', 'house', 'devices', 'queues', 'safe'],
    ...['stars/ids', 'hidden', 'history/recent', 'playlists/placements'].map((name) => `${name}?profile=Anna`),
    `charts?from=${Date.now() - 30 * 24 * 60 * 60_000}&limit=6`,
    'albums?order=newest&limit=6',
    'albums?order=random&seed=1&limit=6',
  ];
  await Promise.all([listPlaylists(http), ...paths.map((path) => download(`${http}/api/${path}`))]);
}

export async function loadMixes(http: string): Promise<void> {
  const { mixes } = await downloadJson<MixesJson>(`${http}/api/mixes?profile=Anna`);
  if (mixes.length === 0) throw new Error('the home page has no mixes');
}

/** A browser opens this many connections to one server. */
const CONNECTIONS = 6;

/** Fetches the grid's covers as the page of albums does. @returns the bytes of the pictures */
export async function showGrid(get: (path: string) => Promise<Buffer>): Promise<number> {
  const { albums } = JSON.parse(String(await get(`/api/albums?q=${GRID.artist}&limit=${GRID.albums}`))) as AlbumsJson;
  const covers = new Set(albums.flatMap(({ cover }) => cover ?? []));
  if (covers.size !== GRID.albums) throw new Error(`the grid has ${covers.size} covers`);
  const waiting = covers.values();
  const sizes: number[] = [];
  const fetchSome = async (): Promise<void> => {
    for (const cover of waiting) sizes.push((await get(`/api/covers/${cover}?size=320`)).byteLength);
  };
  await Promise.all(Array.from({ length: CONNECTIONS }, fetchSome));
  // A peer that can't scale a cover sends the original, which would flatter every ratio.
  if (Math.max(...sizes) > 300_000) throw new Error('a cover was not scaled down');
  return sizes.reduce((sum, bytes) => sum + bytes, 0);
}

export async function losslessSongs(http: string): Promise<SongId[]> {
  const { songs } = await downloadJson<SearchJson>(`${http}/api/search?q=${LOSSLESS.album}`);
  if (songs.length !== LOSSLESS.songs) throw new Error(`found ${songs.length} lossless songs`);
  return songs.map(({ id }) => id as SongId);
}

/** More than a second of sound, so that a header alone doesn't count as a start. */
const START_BYTES = 32 * 1_024;

/** Streams a song as MP3 as fast as it comes, as music apps do. @returns the waits for its start and its end */
export async function listen(
  streamUrl: string,
  song: SongId,
  { untilStart = false }: { readonly untilStart?: boolean } = {},
): Promise<{ readonly startMs: number; readonly endMs: number }> {
  const askedAt = performance.now();
  const response = await fetch(`${streamUrl}&id=${toSubsonicSongId(song)}&format=mp3&maxBitRate=192`);
  const type = response.headers.get('content-type');
  if (type !== 'audio/mpeg' || response.body === null) throw new Error(`no MP3: ${await response.text()}`);
  let bytes = 0;
  let startMs = Infinity;
  for await (const part of response.body) {
    bytes += (part as Uint8Array).byteLength;
    if (bytes < START_BYTES) continue;
    startMs = Math.min(startMs, performance.now() - askedAt);
    if (untilStart) break;
  }
  if (!untilStart && bytes < (0.9 * LOSSLESS.seconds * 192_000) / 8)
    throw new Error(`a song ended after ${bytes} bytes`);
  return { startMs, endMs: performance.now() - askedAt };
}
