// Makes a music app's requests for syncing, browsing and playing, and checks every answer.
import assert from 'node:assert/strict';
import { crc32 } from 'node:zlib';
import { send } from '../http.ts';
import { download, downloadJson } from '../scale/cost.ts';
import type { AppPath } from '../scale/requests.ts';
import { searchWords } from '../scale/songs.ts';
import type { Measured } from '../scale/usage.ts';
import type { FullSizeAlbum } from './full-size-albums.ts';

const PAGE = 500;
const NEWEST = 50;

export interface Server {
  readonly child: Measured;
  readonly urlOf: AppPath;
}

interface Item {
  readonly id: string;
  readonly name: string;
  readonly title: string;
  readonly coverArt: string;
}

interface Response {
  readonly status: string;
  readonly searchResult3?: { readonly song?: readonly Item[] };
  readonly albumList2?: { readonly album?: readonly Item[] };
  readonly album?: { readonly song?: readonly Item[] };
}

async function call({ urlOf }: Server, ...[name, parameters]: Parameters<AppPath>): Promise<Response> {
  const body = await downloadJson<{ 'subsonic-response': Response }>(urlOf(name, parameters));
  const response = body['subsonic-response'];
  if (response.status !== 'ok') throw new Error(`${name} failed: ${JSON.stringify(response)}`);
  return response;
}

async function allPages(pageAt: (offset: number) => Promise<readonly Item[] | undefined>): Promise<Item[]> {
  const items: Item[] = [];
  for (;;) {
    const page = (await pageAt(items.length)) ?? [];
    items.push(...page);
    if (page.length < PAGE) return items;
  }
}

/** @returns how many songs it got */
export async function syncBySearch(server: Server): Promise<number> {
  const search = { query: '', songCount: PAGE, albumCount: 0, artistCount: 0 };
  const songs = await allPages(
    async (songOffset) => (await call(server, 'search3', { ...search, songOffset })).searchResult3?.song,
  );
  return new Set(songs.map(({ id }) => id)).size;
}

/** @returns how many songs it found */
export async function search(server: Server, index: number): Promise<number> {
  return (await call(server, 'search3', { query: searchWords(index) })).searchResult3?.song?.length ?? 0;
}

export async function listNewest(server: Server): Promise<void> {
  const { albumList2 } = await call(server, 'getAlbumList2', { type: 'newest', size: NEWEST });
  assert.equal(albumList2?.album?.length, NEWEST);
}

/** An album, with the ids that one server has given it. */
export interface ServedAlbum extends FullSizeAlbum {
  readonly id: string;
  readonly coverArt: string;
  readonly songIds: readonly string[];
}

export async function findAlbums(server: Server, albums: readonly FullSizeAlbum[]): Promise<ServedAlbum[]> {
  const list = { type: 'alphabeticalByName', size: PAGE };
  const listed = await allPages(
    async (offset) => (await call(server, 'getAlbumList2', { ...list, offset })).albumList2?.album,
  );

  const served: ServedAlbum[] = [];
  for (const album of albums) {
    const { id, coverArt } = listed.find(({ name }) => name === album.name) ?? assert.fail(`${album.name} is missing`);
    const songs = (await call(server, 'getAlbum', { id })).album?.song ?? [];
    served.push({ ...album, id, coverArt, songIds: songs.map((song) => song.id) });
  }
  return served;
}

export async function openAlbum(server: Server, { id, songs }: ServedAlbum): Promise<void> {
  const { album } = await call(server, 'getAlbum', { id });
  assert.deepEqual(
    album?.song?.map(({ title }) => title),
    songs.map(({ title }) => title),
  );
}

export async function showCover({ urlOf }: Server, { coverArt, cover }: ServedAlbum): Promise<void> {
  assert(cover.equals(await download(urlOf('getCoverArt', { id: coverArt }))), 'the cover is not the original');
}

export async function streamAlbum({ urlOf }: Server, { songIds, songs }: ServedAlbum): Promise<void> {
  for (const [i, { checksum }] of songs.entries())
    assert.equal(await checksumAt(urlOf('stream', { id: songIds[i]!, format: 'raw' })), checksum);
}

async function checksumAt(url: string): Promise<number> {
  let checksum = 0;
  for await (const chunk of await send(url)) checksum = crc32(chunk, checksum);
  return checksum;
}
