// Writes the data of format 1 in an open network: Nora listens in the attic, and Theo in the hall.
import { join } from 'node:path';
import { eventually } from '../../test/fixtures/clients/listener.ts';
import { type Computer, type House, musicOf, SONG_COUNT, SONGS, writeSong } from './house.ts';

export async function useOpenNetwork(house: House): Promise<void> {
  writeMusic();
  const attic = await house.start('attic');
  const hall = await house.start('hall');
  for (const { api } of [attic, hall]) await eventually(async () => (await api.get('search')).total, SONG_COUNT);
  for (const { id, title } of (await hall.api.get('search')).songs) house.ids.set(title, id);

  await addPlaylists(house, attic, hall);
  await addMarksAndPlays(house, attic, hall);

  const queue = house.songs('Paper Boats', 'Lantern Street', 'Low Tide');
  const session = { device: '5'.repeat(32), queue, index: 1, positionMs: 61_000, playing: false };
  await attic.api.post('playback-sessions', { profile: 'Nora', ...session });
  await attic.api.post('network/set', { copies: 3 });
  await attic.api.post('pins', { song: house.song('Paper Boats'), pinned: true });
  await eventually(async () => (await attic.api.get('pins'))[0].state, 'here');

  const digestOf = async ({ api }: Computer): Promise<string> => (await api.get('status')).replication.digest;
  await eventually(async () => (await digestOf(attic)) === (await digestOf(hall)), true);
  await hall.stop();
  await attic.stop();
  await house.clearAddresses();
}

function writeMusic(): void {
  let frequency = 700;
  for (const [name, titles] of Object.entries(SONGS)) {
    for (const title of titles) {
      const tags = { title, artist: 'Nora Feld', album: 'Blue Hour', genre: 'Folk' };
      frequency += 1;
      // Loudness is measured in blocks of 0.4 s.
      writeSong(join(musicOf(name), `${title}.opus`), { seconds: 0.5, frequency, tags });
    }
  }
}

async function addPlaylists(house: House, { api }: Computer, hall: Computer): Promise<void> {
  const four = house.songs('Lantern Street', 'Blue Hour', 'Paper Boats', 'Low Tide');
  const { id, items } = await api.post('playlists', { profile: 'Nora', name: 'Evenings', songs: four });
  await api.post(`playlists/${id}/remove`, { items: [items[1]] });
  await api.post(`playlists/${id}/move`, { item: items[3], to: 0 });
  await api.post(`playlists/${id}/add`, { songs: house.songs('Night Bus'), at: 1 });
  await api.post(`playlists/${id}/rename`, { name: 'Evening' });

  const mistake = await api.post('playlists', { profile: 'Nora', name: 'Mistake', songs: house.songs('Blue Hour') });
  await api.post(`playlists/${mistake.id}/delete`, {});

  const songs = house.songs('Paper Boats', 'Night Bus', 'Paper Boats');
  await hall.api.post('playlists', { profile: 'Theo', name: 'Breakfast', songs });
}

async function addMarksAndPlays(house: House, attic: Computer, hall: Computer): Promise<void> {
  const star = (title: string, starred: boolean): Promise<unknown> =>
    attic.api.post('stars', { profile: 'Nora', songs: house.songs(title), starred });
  for (const title of ['Lantern Street', 'Night Bus', 'Blue Hour']) await star(title, true);
  await star('Night Bus', false);

  const rate = ({ api }: Computer, profile: string, title: string, rating: number | null): Promise<unknown> =>
    api.post('ratings', { profile, song: house.song(title), rating });
  await rate(attic, 'Nora', 'Paper Boats', 2);
  await rate(attic, 'Nora', 'Lantern Street', 5);
  await rate(attic, 'Nora', 'Blue Hour', 4);
  await rate(attic, 'Nora', 'Blue Hour', null);
  await rate(hall, 'Theo', 'Lantern Street', 1);

  const play = ({ api }: Computer, profile: string, title: string, day: string): Promise<unknown> =>
    api.post('plays', { profile, song: house.song(title), listenedMs: 30_000, at: Date.parse(day) });
  for (const day of ['2026-11-27', '2026-11-28', '2026-11-29']) await play(attic, 'Nora', 'Lantern Street', day);
  await play(attic, 'Nora', 'Low Tide', '2026-11-28');
  for (const day of ['2026-11-27', '2026-11-28']) await play(hall, 'Theo', 'Night Bus', day);
}
