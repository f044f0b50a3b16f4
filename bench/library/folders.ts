// Measures the CPU time that a shown folder takes to open, and the memory of the tree, in the real program.
//
//     node bench/library/folders.ts [SONGS]     default: 200000, in directories of ten
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { FolderPageJson } from '../../lib/api/tree.ts';
import { contentId, type EpochId, type NetworkId, type PeerId } from '../../lib/ids.ts';
import { SHOWN_FOLDER, SHOWN_FOLDER_KEY } from '../../lib/protocol/folder-registers.ts';
import { type ForeignLog, writeForeignLogs } from '../foreign-songs.ts';
import { type Started, startProgram } from '../program.ts';
import { costOf, costOfOne, download, downloadJson, REST_MS, untilQuiet } from '../scale/cost.ts';
import { cachedDataFolder, idsAt, NETWORK, searchWords, songAt } from '../scale/songs.ts';
import { privateMiB } from '../scale/usage.ts';

const SONGS = Number(process.argv[2] ?? 200_000);
const FILES_PER_DIRECTORY = 10;
/** A peer saves its snapshot after five quiet seconds. */
const SAVE_MS = 8_000;
const OPEN_MS_MAX = 10;
const MEMORY_RATIO_MAX = 1.15;

/** Registers that name every song, in directories that are grouped by tens. */
function shownFolders(): ForeignLog {
  const origin = contentId<PeerId>('folders');
  const epoch = origin.slice(0, 16) as EpochId;
  const operations = Array.from({ length: Math.floor(SONGS / FILES_PER_DIRECTORY) }, (_, number) => {
    const first = number * FILES_PER_DIRECTORY;
    const { album } = songAt(first).tags;
    const group = Math.floor(number / 10);
    const { artist } = songAt(100 * group).tags;
    const files = Array.from({ length: FILES_PER_DIRECTORY }, (_, i) => ({
      name: `${i + 1} ${songAt(first + i).tags.title.slice(0, 100)}.mp3`,
      ...idsAt(first + i),
    }));
    const key = SHOWN_FOLDER_KEY.of({ directory: contentId(`${number}`).slice(0, 16), piece: '0' });
    const value = SHOWN_FOLDER.encode({
      path: [`${artist.slice(0, 100)} ${group}`, `${album.slice(0, 100)} ${number}`],
      files,
    });
    return { origin, epoch, seq: number + 1, lamport: number + 1, key, value };
  });
  return { origin, epoch, operations };
}

async function withPeer<T>(data: string, work: (peer: Started) => Promise<T>): Promise<T> {
  const peer = await startProgram(['--data', data, '--network', NETWORK]);
  try {
    await download(`${peer.http}/api/search?q=`);
    while (!existsSync(join(data, 'catalog.snapshot'))) await pause(200);
    await untilQuiet(peer.child);
    return await work(peer);
  } finally {
    await peer.stop();
  }
}

/** The private memory after searches and some albums, which a peer answers with or without shown folders. */
async function memoryInUse({ child, http }: Started): Promise<number> {
  for (let i = 0; i < 100; i++) {
    await download(`${http}/api/search?q=${encodeURIComponent(searchWords(i))}&limit=8&groups=true`);
    await download(`${http}/api/albums?offset=${50 * i}`);
  }
  await pause(REST_MS);
  return privateMiB(child);
}

async function measureFolders({ child, http }: Started): Promise<void> {
  const open = (query: string): Promise<FolderPageJson> => downloadJson(`${http}/api/tree?${query}`);
  console.log(`first use after a start: ${await costOfOne(child, () => open(''))} ms`);

  const top = await open('limit=200');
  if (top.folder.songs < 0.9 * SONGS) throw new Error(`the tree has only ${top.folder.songs} songs`);
  const artists = top.folders.map(({ id }) => id);
  const albums: string[] = [];
  for (const id of artists) albums.push(...(await open(`folder=${id}`)).folders.map((album) => album.id));

  const queries = {
    [`the top, with ${top.totalFolders} subfolders`]: (i: number) => `offset=${(50 * i) % top.totalFolders}`,
    'an artist': (i: number) => `folder=${artists[i % artists.length]}`,
    'an album': (i: number) => `folder=${albums[i % albums.length]}`,
  };
  for (const [name, queryOf] of Object.entries(queries)) {
    const ms = await costOf(child, (i) => open(queryOf(i)));
    console.log(`${name} (limit ${OPEN_MS_MAX}): ${ms.toFixed(2)} ms`);
    if (ms > OPEN_MS_MAX) process.exitCode = 1;
  }

  const search = (i: number) => download(`${http}/api/search?q=${encodeURIComponent(searchWords(i))}&limit=8`);
  console.log(`first search: ${await costOfOne(child, () => search(0))} ms`);
  console.log(`later searches: ${(await costOf(child, search)).toFixed(2)} ms`);
}

const data = mkdtempSync(join(tmpdir(), 'bench-folders-'));
try {
  cpSync(await cachedDataFolder(SONGS), data, { recursive: true });
  // Each measured peer starts from a snapshot, which the one before it has saved.
  await withPeer(data, async () => undefined);
  const hiddenMiB = await withPeer(data, memoryInUse);

  await writeForeignLogs(data, { network: NETWORK, id: contentId<NetworkId>(NETWORK), logs: [shownFolders()] });
  await withPeer(data, () => pause(SAVE_MS));
  const shownMiB = await withPeer(data, async (peer) => {
    await measureFolders(peer);
    return memoryInUse(peer);
  });

  const ratio = shownMiB / hiddenMiB;
  const figures = `${shownMiB.toFixed(0)} MiB against ${hiddenMiB.toFixed(0)} MiB, ${ratio.toFixed(2)} times`;
  console.log(`private memory (limit ${MEMORY_RATIO_MAX}): ${figures}`);
  if (ratio > MEMORY_RATIO_MAX) process.exitCode = 1;
} finally {
  rmSync(data, { recursive: true, force: true });
}
