// The demo's users, with the playlists, likes and plays that they have when it starts.
import type { SongJson } from '../../lib/api/songs.ts';
import type { Client } from '../client.ts';

interface Person {
  readonly name: string;
  readonly playlist: string;
  /** The titles in the playlist, favourites first. */
  readonly songs: readonly string[];
  /** The name of an album that this person likes. */
  readonly album: string;
}

export const PEOPLE: readonly Person[] = [
  {
    name: 'Inés',
    playlist: 'Saturday kitchen',
    songs: [
      'Please Hold',
      'Sal en las botas',
      'Two Plus You',
      '終電のあと',
      'Porch Light Theory',
      'Пока горит окно',
      'Paper Hats',
    ],
    album: 'Salt Roads',
  },
  {
    name: 'Tomás',
    playlist: 'Songs for the long way home',
    songs: ['Slack Water', 'Please Hold', 'Salt Roads', 'Последний трамвай', 'Sista hissen upp', 'قمر على السطح'],
    album: 'Kvällsljus',
  },
  {
    name: 'Yuki',
    playlist: '雨の日',
    songs: ['窓に雨', 'Rain at Half Past Six', 'Please Hold', '終電のあと', 'Leave a Message for the Rain'],
    album: '夜行列車の窓',
  },
];

/** The number of songs from their own playlist that each person likes and plays. */
const LOVED = 4;
const HOUR_MS = 3_600_000;

/** Creates everyone's playlists, likes and plays, through a machine that knows all songs. */
export async function seedUserData(client: Client): Promise<void> {
  const { songs } = await client.search('', 1_000);
  await Promise.all(PEOPLE.map((person) => live(person, { client, songs })));
}

interface House {
  readonly client: Client;
  readonly songs: readonly SongJson[];
}

/** Creates one person's playlist, likes and plays. */
async function live(
  { name: profile, playlist, songs: titles, album }: Person,
  { client, songs }: House,
): Promise<void> {
  const ids = titles.flatMap((title) => songs.find((song) => song.title === title)?.id ?? []);
  const loved = ids.slice(0, LOVED);
  const albumId = songs.find((song) => song.album === album)?.albumId;
  await Promise.all([
    client.api('POST /api/playlists', { body: { profile, name: playlist, songs: ids } }),
    client.api('POST /api/stars', { body: { profile, songs: loved, albums: albumId ? [albumId] : [], starred: true } }),
    // The first song was played most, and each one after it once less.
    ...loved.flatMap((song, i) =>
      Array.from({ length: LOVED - i }, (_, time) => {
        const at = Date.now() - (7 * time + i + 1) * HOUR_MS;
        return client.api('POST /api/plays', { body: { profile, song, listenedMs: 15_000, at } });
      }),
    ),
  ]);
}
