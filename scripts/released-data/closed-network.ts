// The attic closes the network, and stores alone whatever the release's data format has.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../test/fixtures/clients/listener.ts';
import type { LookupServices } from '../../test/fixtures/lookup/services.ts';
import { EIGHTH, FIFTH, FOURTH, SECOND, SEVENTH, SIXTH, THIRD } from '../../test/fixtures/released.ts';
import { addFormat2, addFormat3, addFormat4, addFormat5, addFormat6, addFormat7, addFormat8 } from './formats.ts';
import { type Computer, dataOf, HOME, type House, musicOf, saveBackup, SONG_COUNT, SONGS, writeSong } from './house.ts';

export async function useClosedNetwork(house: House, services: LookupServices): Promise<void> {
  let attic = await house.start('attic');
  const { code } = await attic.api.post('network/close', {});
  if (house.isAtLeast(THIRD)) {
    await trashSong(house, attic, code);
    await attic.stop();
    await house.clearAddresses();
    attic = await house.start('attic');
  }

  const songs = house.songs('Night Bus', 'Low Tide');
  await attic.api.post('playlists', { profile: 'Theo', name: 'Behind the door', songs });
  await attic.api.post('stars', { profile: 'Theo', songs: house.songs('Blue Hour'), starred: true });

  if (house.isAtLeast(SECOND)) await addFormat2(house, attic);
  if (house.isAtLeast(THIRD)) await addFormat3(house, attic);
  if (house.isAtLeast(FOURTH)) await addFormat4(house, attic);
  if (house.isAtLeast(FIFTH)) await addFormat5(house, attic);
  if (house.isAtLeast(SIXTH)) await addFormat6(house, attic, services);
  if (house.isAtLeast(SEVENTH)) await addFormat7(house, attic);
  if (house.isAtLeast(EIGHTH)) await addFormat8(house, attic);

  if (house.isAtLeast(FOURTH)) await addFullCopy(house, attic);
  if (house.isAtLeast(THIRD)) await saveBackup(attic, 'backup.jsonl.gz');
  await attic.stop();
}

/** A third computer joins with one song, and deletes it once the attic has a copy. The original stays in music/deleted. */
async function trashSong(house: House, { api }: Computer, code: string): Promise<void> {
  const song = { seconds: 0.1, frequency: 800, tags: { title: 'Old Tram', artist: 'Nora Feld', album: 'Depot' } };
  for (const name of ['porch', 'deleted']) writeSong(join(musicOf(name), 'Old Tram.opus'), song);

  const porch = await house.start('porch');
  await porch.api.post('network/join', { code });
  await eventually(async () => (await api.get('search?q=Old+Tram')).songs[0]?.machines, 2);

  rmSync(join(musicOf('porch'), 'Old Tram.opus'));
  await eventually(async () => (await api.get('trash')).withCopy, 1);
  await porch.stop();
  rmSync(musicOf('porch'), { recursive: true });
}

async function addFullCopy(house: House, { api }: Computer): Promise<void> {
  const disk = join(HOME, 'disk');
  mkdirSync(disk);
  execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', disk]);
  house.run('storage', '--full-copy', '--folder', disk);

  const counts = async (): Promise<number[]> => {
    const { songsHere, songsElsewhere } = await api.get('storage');
    return [songsHere, songsElsewhere];
  };
  // The upload is the one more.
  await eventually(counts, [SONG_COUNT + 1, 0]);
}

/** Starts a copy of the attic, and kills it while it is writing. */
export async function killWhileWriting(house: House): Promise<void> {
  cpSync(dataOf('attic'), dataOf('killed'), { recursive: true });
  const { api, kill } = await house.start('attic', dataOf('killed'));
  const { id } = await api.post('playlists', { profile: 'Nora', name: 'Long' });
  const add = (title: string): Promise<unknown> => api.post(`playlists/${id}/add`, { songs: house.songs(title) });
  for (let i = 0; i < 5; i++) for (const title of SONGS.attic) await add(title);

  const underWay = Array.from({ length: 20 }, () => add('Low Tide'));
  await Promise.any(underWay);
  await Promise.allSettled([kill(), ...underWay]);
}
