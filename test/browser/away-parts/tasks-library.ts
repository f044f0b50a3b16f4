// The library of the listening tasks. The phone downloads an album, a playlist and Liked Songs, and none of the hums.
import type { Test } from 'tap';
import { SALT, WINDOW } from '../app-parts/house.ts';
import { toneHouse, type ToneHouse } from './phone-music.ts';

export const ALBUM = ['Kettle', 'Blue Plates', 'Seven Spoons'];
export const PLAYLIST = ['Driftwood', 'Kettle', 'Low Tide'];
export const LIKED = ['Harbour Light', 'Blue Plates'];
export const DOWNLOADED = [...new Set([...ALBUM, ...PLAYLIST, ...LIKED])];

/** A library needs twelve songs to have mixes. */
const HUMS = {
  name: 'Hums',
  artist: 'Ada Reed',
  songs: Object.fromEntries([1, 2, 3, 4, 5, 6].map((number) => [`Hum ${number}`, 60])),
};

export interface Library extends ToneHouse {
  /** Fills in the `:id` of one of the app's routes. */
  pathOf(route: string): string;
}

export async function startLibrary(t: Test): Promise<Library> {
  const house = await toneHouse(t, [WINDOW, SALT, HUMS]);
  const get = async (path: string): Promise<any> => (await fetch(`${house.peer.httpUrl}/api/${path}`)).json();
  const song = await get(`songs/${house.songId('Kettle')}`);
  for (const title of LIKED.toReversed()) await house.api('stars', { songs: [house.songId(title)], starred: true });
  await house.api('plays', { song: song.id, listenedMs: song.durationMs });
  const ids: Record<string, string> = {
    '/albums/:id': song.albumId,
    '/artists/:id': song.artists[0].id,
    '/genres/:id': (await get('genres')).genres.find(({ name }: any) => name === WINDOW.genre).id,
    '/decades/:id': '1990',
    '/playlists/:id': (await house.api('playlists', { name: 'Trip', songs: PLAYLIST.map(house.songId) })).id,
    '/mixes/:id': (await house.api('mixes')).mixes[0].id,
  };
  return { ...house, pathOf: (route) => route.replace(':id', ids[route] ?? song.id) };
}
