// Data formats 9 and 10 need more music. Each has a computer in a house of its own, so that the attic's songs stay the
// same in every release.
import { join } from 'node:path';
import { eventually } from '../../test/fixtures/clients/listener.ts';
import { type Computer, type House, logInNora, musicOf, PASSWORD, saveBackup, writeJson, writeSong } from './house.ts';

const profile = 'Nora';

/** Only the file names give the order of a book's parts. Nora has finished the first, and is hearing the second faster. */
export async function useStudy(house: House): Promise<void> {
  const tags = { title: 'Fenland', artist: 'Ida Wren', album: 'Fenland', genre: 'Audiobook' };
  for (const part of [1, 2, 10]) {
    const path = join(musicOf('study'), 'Fenland', `Part ${part}.opus`);
    writeSong(path, { seconds: part === 2 ? 13 : 2, frequency: 1_000 + part, tags });
  }

  const study = await house.start('study');
  const { api } = study;
  const parts = (await api.album('Fenland', 3, 'opus')).map(({ id }) => id);

  const device = '6'.repeat(32);
  const queue = { songs: parts, index: 1, positionMs: 11_000, playing: false, devices: [device] };
  await api.post(`queues/${profile}/${device}`, queue);
  await api.post(`queues/${profile}/${device}`, { renewedBy: device, speed: 1.5 });

  const places = [
    { song: parts[0], positionMs: 0, isFinished: true },
    { song: parts[1], positionMs: 11_000 },
  ];
  await api.post('bookmarks', { profile, places });

  await saveBackup(study, 'study-backup.jsonl.gz');
  await study.stop();
}

/** The den shows its folders, and has a book of a series. Ida is limited to the library Kids. Nora edits an album that
 *  she likes, and deletes a file. */
export async function useDen(house: House): Promise<void> {
  const music = musicOf('den');
  const book = Object.entries({ NARRATOR: 'Bo Lund', SERIES: 'Waters', 'SERIES-PART': '2' });
  const files = {
    'Books/Marsh.opus': { title: 'Marsh', artist: 'Ona Quill', album: 'Marsh', genre: 'Audiobook', comments: book },
    'Children/Moon.opus': { title: 'Moon', artist: 'Tiny Tots', album: 'Bedtime' },
    'Shore/Gull.opus': { title: 'Gull', artist: 'Ida Wren', album: 'Shore' },
    'Shore/Pier.opus': { title: 'Pier', artist: 'Ida Wren', album: 'Shore' },
    'Stray.opus': { title: 'Stray', artist: 'Ivo', album: 'Thaw' },
  };
  for (const [i, [path, tags]] of Object.entries(files).entries())
    writeSong(join(music, path), { seconds: 0.5, frequency: 1_100 + i, tags });

  const den = await house.start('den');
  const { api } = den;
  await api.post('network/close', {});
  await api.post('users/add', { name: profile, rank: 'owner', password: PASSWORD });
  await editAlbum(den);
  await deleteStray(den);

  await api.post('folders/show', { path: music, isShown: true });
  await api.post('folders/library', { path: join(music, 'Children'), name: 'Kids' });
  const asNora = await logInNora(den);
  await asNora('users/add', { name: 'Ida', rank: 'member', password: PASSWORD });
  await asNora('users/libraries', { user: 'Ida', libraries: ['Kids'] });
  await eventually(async () => (await api.get('tree')).folder.songs, 4);
  await eventually(async () => (await api.get('libraries')).libraries.length, 3);

  await saveBackup(den, 'den-backup.jsonl.gz');
  await den.stop();
}

/** The last edit replaces an earlier one, which Undo must bring back. */
async function editAlbum({ api }: Computer): Promise<void> {
  const tracks = await api.album('Shore', 2, 'opus');
  const songs = tracks.map(({ id }) => id);
  const pier = tracks.filter(({ title }) => title === 'Pier').map(({ id }) => id);
  await api.post('stars', { profile, albums: [tracks[0]?.albumId], starred: true });

  await api.post('corrections', { profile, songs, albumArtist: 'The Wrens' });
  await api.post('corrections', { profile, songs: pier, disc: 2 });
  const { editedAtMs } = await api.post('corrections', { profile, songs: pier, disc: 3 });
  writeJson('den-answers.json', { editedAtMs, formerAlbumId: tracks[0]?.albumId });
}

async function deleteStray({ api }: Computer): Promise<void> {
  const [stray] = await api.album('Thaw', 1, 'opus');
  const [{ computer, file, path }] = (await api.post('songs/files', { songs: [stray?.id] })).files;
  await api.post('files/delete', { computer, files: [{ file, path }] });
  await eventually(async () => (await api.get('trash')).total, 1);
}
