// The requests that are measured, as paths.
import { hash } from 'node:crypto';
import type { StatusJson } from '../../lib/api/status.ts';
import { until } from '../../test/lab/until.ts';
import { download, downloadJson } from './cost.ts';
import { searchWords, songAt } from './songs.ts';

export const PERSON = 'anna';
const SAMPLES = 300;
const DAY_MS = 24 * 60 * 60_000;

export type AppPath = (name: string, parameters?: Readonly<Record<string, string | number>>) => string;

/** Logs in with a salted token, as most apps do. */
export async function appOf(http: string): Promise<AppPath> {
  const read = async (): Promise<string | null | undefined> =>
    (await downloadJson<StatusJson>(`${http}/api/status`)).network.appPassword;
  // A new computer has no password until it has founded a house or met one.
  const { value } = await until('there is a password for music apps', read, Boolean);
  return appWith(value as string);
}

/** Logs in with a new token for each call, as apps do. */
export function appWith(appPassword: string): AppPath {
  let calls = 0;
  return (name, parameters = {}) => {
    const salt = `salt${calls++}`;
    const all = { u: PERSON, t: hash('md5', appPassword + salt), s: salt, v: '1.16.1', c: 'bench', f: 'json' };
    const query = Object.entries({ ...all, ...parameters }).map(([key, value]) => [key, String(value)]);
    return `/rest/${name}?${new URLSearchParams(query as [string, string][])}`;
  };
}

export interface SampleSong {
  readonly id: string;
  readonly albumId: string;
  readonly artistId: string;
}

/** Picks songs from all over the library. The person plays them all and likes a third, so responses have marks. */
export async function listenToSamples(http: string, app: AppPath, songs: number): Promise<readonly SampleSong[]> {
  const samples: SampleSong[] = [];
  for (let i = 0; i < SAMPLES; i++) {
    const page = { query: '', songOffset: Math.floor((i * songs * 0.95) / SAMPLES), songCount: 1 };
    const found = await downloadJson<{ 'subsonic-response': { searchResult3: { song: SampleSong[] } } }>(
      http + app('search3', { ...page, albumCount: 0, artistCount: 0 }),
    );
    samples.push(...found['subsonic-response'].searchResult3.song);
  }
  const ids = (some: readonly SampleSong[]): string => some.map(({ id }) => `&id=${id}`).join('');
  for (let i = 0; i < samples.length; i += 100) await download(http + app('scrobble') + ids(samples.slice(i, i + 100)));
  await download(http + app('star') + ids(samples.filter((_, i) => i % 3 === 0)));
  return samples;
}

/** Single kinds of request, by their rows in the table. */
export function appRequests(
  app: AppPath,
  samples: readonly SampleSong[],
  songs: number,
): Readonly<Record<string, (index: number) => string>> {
  const [genre = ''] = songAt(0).tags.genre;
  const lists: Record<string, string | number>[] = [
    ...['alphabeticalByName', 'alphabeticalByArtist', 'newest', 'random', 'frequent', 'recent'].map((type) => ({
      type,
    })),
    { type: 'byGenre', genre },
    { type: 'byYear', fromYear: 2005, toYear: 2012 },
  ];
  const allSongs = { query: '', songCount: 500, albumCount: 0, artistCount: 0 };
  return {
    'a search': (i) => app('search3', { query: searchWords(i % SAMPLES) }),
    'an album': (i) => app('getAlbum', { id: samples[i % samples.length]?.albumId ?? '' }),
    'a page of 50 albums, averaged over eight orders': (i) =>
      app('getAlbumList2', { ...lists[i % lists.length], size: 50, offset: (i % 3) * 50 }),
    '50 random songs': () => app('getRandomSongs', { size: 50 }),
    '50 songs of a genre': (i) => app('getSongsByGenre', { genre, count: 50, offset: (i % 20) * 50 }),
    'a page of 500 out of all songs': (i) => app('search3', { ...allSongs, songOffset: (i * 7_500) % (songs - 1_000) }),
    'all genres': () => app('getGenres'),
    'all artists': () => app('getArtists'),
  };
}

/** The web app's requests when it opens on the home page, except for its files, covers and the event stream. */
export const homePage = (): readonly string[] => [
  ...['session', 'profiles', 'machines', 'status', 'time', 'house', 'devices', 'queues', 'playlists', 'safe'].map(
    (name) => `/api/${name}`,
  ),
  ...['stars', 'hidden', 'mixes'].map((name) => `/api/${name}?profile=${PERSON}`),
  `/api/charts?from=${Date.now() - 30 * DAY_MS}&limit=6`,
  '/api/albums?order=newest&limit=6',
  '/api/albums?order=newest&limit=50',
  `/api/albums?order=random&seed=${Math.floor(Date.now() / DAY_MS)}&limit=6`,
];
