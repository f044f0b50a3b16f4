// What a music app asks of a Subsonic server when it syncs the library, and when somebody browses it.
import { downloadJson } from '../scale/cost.ts';
import type { AppPath } from '../scale/requests.ts';
import { searchWords, songAt } from '../scale/songs.ts';
import type { Measured } from '../scale/usage.ts';

const PAGE = 500;
const BROWSED = 20;

export interface Server {
  readonly child: Measured;
  readonly urlOf: AppPath;
}

interface Item {
  readonly id: string;
  readonly artistId: string;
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

/** @returns how many songs it got */
export async function syncByAlbum(server: Server): Promise<number> {
  const list = { type: 'alphabeticalByName', size: PAGE };
  const albums = await allPages(
    async (offset) => (await call(server, 'getAlbumList2', { ...list, offset })).albumList2?.album,
  );

  let songs = 0;
  for (const { id } of albums) songs += (await call(server, 'getAlbum', { id })).album?.song?.length ?? 0;
  return songs;
}

/** Opens an app's lists, and then twenty times an album, its artist and a search. */
export async function browse(server: Server): Promise<void> {
  const [genre = ''] = songAt(0).tags.genre;
  for (const name of ['getArtists', 'getGenres', 'getPlaylists', 'getStarred2']) await call(server, name);
  for (const type of ['newest', 'random', 'frequent', 'recent', 'alphabeticalByArtist'])
    await call(server, 'getAlbumList2', { type, size: 50 });
  await call(server, 'getRandomSongs', { size: 50 });
  await call(server, 'getSongsByGenre', { genre, count: 50 });

  const { albumList2 } = await call(server, 'getAlbumList2', { type: 'alphabeticalByName', size: BROWSED });
  if (albumList2?.album?.length !== BROWSED) throw new Error('the server lists too few albums');
  for (const [i, { id, artistId }] of albumList2.album.entries()) {
    await call(server, 'getAlbum', { id });
    await call(server, 'getArtist', { id: artistId });
    await call(server, 'search3', { query: searchWords(i) });
  }
}
