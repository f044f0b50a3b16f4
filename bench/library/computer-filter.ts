// Compares the CPU time of a page of one computer's music with that of an unfiltered page, without HTTP.
//
//     node bench/library/computer-filter.ts [SONGS]
import assert from 'node:assert/strict';
import { contentId, type PeerId } from '../../lib/ids.ts';
import { LibraryApi, type Page } from '../../peer/library/browse.ts';
import { SongList, type SongListOptions } from '../../peer/library/song-list.ts';
import { SongOrders } from '../../storage/library/song-orders.ts';
import { emptyLibrary, file } from '../../test/fixtures/parts/library.ts';
import { quantile } from '../figures.ts';

const SONGS = Number(process.argv[2] ?? 200_000);
const RATIO_MAX = 2;
const ROUNDS = 9;
const PAGES = 40;
const limit = 50;
assert(SONGS >= 4_000, 'full pages need at least 4000 songs');

const desk = contentId<PeerId>('desk');
const laptop = contentId<PeerId>('laptop');
const library = emptyLibrary();
let added = 0;

function addSongs(count: number): void {
  for (const end = added + count; added < end; added++) {
    const artist = Math.floor(added / 20);
    const tags = { artist: `Artist ${artist}`, album: `Album ${Math.floor(added / 10)}`, track: (added % 10) + 1 };
    const description = file(`Song ${added}`, tags);
    library.put(description.song, [{ origin: artist % 2 === 0 ? desk : laptop, description }]);
  }
  Array.from(library.regroup());
}

while (added < SONGS) addSongs(1_000);
const orders = new SongOrders(library.index);
const session = {
  catalog: { soFar: async () => library, orders: async () => orders, currentComputer: (peer: PeerId) => peer },
  people: { settled: async () => undefined, plays: { timesOf: () => 0 } },
  isOnline: () => true,
} as unknown as SongListOptions;
const api = new LibraryApi(session);
const songList = new SongList(session);

type List = (page: Page, computer: PeerId | undefined) => Promise<{ readonly total: number }>;

const lists: Record<string, List> = {
  albums: (page, computer) => api.albums({ words: '', order: 'newest', seed: 0, computer, ...page }),
  artists: (page, computer) => api.artists('', { ...page, computer }),
  songs: (page, computer) => songList.page({ words: '', order: 'title', descending: false, computer }, page),
};

async function cpuMsPerPage(list: List, pages: number, computer?: PeerId): Promise<number> {
  const before = process.cpuUsage();
  for (let i = 0, offset = 0; i < pages; i++) {
    const page = await list({ offset, limit }, computer);
    JSON.stringify(page);
    offset = (offset + limit) % (page.total - limit);
  }
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000 / pages;
}

async function compare(title: string, measure: (computer?: PeerId) => Promise<number>): Promise<number> {
  const all: number[] = [];
  const filtered: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    all.push(await measure());
    filtered.push(await measure(laptop));
  }
  const allMs = quantile(all, 0.5);
  const filteredMs = quantile(filtered, 0.5);
  const ratio = filteredMs / allMs;
  console.log(`${title}: ${filteredMs.toFixed(2)} ms against ${allMs.toFixed(2)} ms, ${ratio.toFixed(1)} times`);
  return ratio;
}

for (const [name, list] of Object.entries(lists)) {
  const ratio = await compare(`${name} (limit ${RATIO_MAX})`, (computer) => cpuMsPerPage(list, PAGES, computer));
  if (ratio > RATIO_MAX) process.exitCode = 1;
  await compare(`${name}, first page after a new song`, (computer) => {
    addSongs(1);
    return cpuMsPerPage(list, 1, computer);
  });
}
