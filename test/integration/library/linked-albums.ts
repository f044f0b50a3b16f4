// An album that links lead to is in all their folders and libraries, and is still stored only once.
import { mkdir, rename, rm, symlink } from 'node:fs/promises';
import { join, relative } from 'node:path';
import t, { type Test } from 'tap';
import { wav } from '../../fixtures/audio.ts';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { shownPathsIn } from '../../fixtures/folder-registers.ts';
import { settled } from '../../fixtures/settled.ts';
import { type Home, home } from '../../fixtures/whole-peer.ts';

const song = (album: string, title: string, seconds: number): Buffer =>
  wav({ seconds, tags: { title, album, artist: 'Ada Reed' } });

const link = ({ music }: Home, path: string, target: string): Promise<void> =>
  symlink(join(music, target), join(music, path), 'junction');

const shownOn = async ({ peer }: Computer): Promise<string[]> => shownPathsIn((await peer.core.session()).store);

async function albumsByLibrary({ api }: Computer): Promise<Record<string, string[]>> {
  const found: Record<string, string[]> = {};
  for (const { id, name } of (await api.get('libraries')).libraries) {
    const { albums } = await api.get(`albums?library=${id}`);
    if (albums.length > 0) found[name] = albums.map((album: any) => album.name).sort();
  }
  return found;
}

async function mark({ api, music }: Computer, libraries: readonly string[]): Promise<void> {
  await api.post('folders/show', { path: music, isShown: true });
  for (const name of libraries) await api.post('folders/library', { path: join(music, name), name });
}

const expectLibraries = async (t: Test, desk: Computer, expected: Record<string, string[]>): Promise<boolean> =>
  t.strictSame(...(await eventually(() => albumsByLibrary(desk), expected)));

t.test('a linked album is in every folder and library that leads to it', async (t) => {
  const folders = await home(t);
  await fill(folders.music, {
    'Albums/Estuary/Mud.wav': song('Estuary', 'Mud', 1),
    'Christmas/Bells/Snow.wav': song('Bells', 'Snow', 2),
    'Kids/Farmyard/Duck.wav': song('Farmyard', 'Duck', 3),
  });
  await mkdir(join(folders.music, 'Best of'));
  await link(folders, 'Best of/Bells', 'Christmas/Bells');
  await link(folders, 'Kids/Estuary', 'Albums/Estuary');
  let desk = await computer(t, 'desk', folders);
  await mark(desk, ['Christmas', 'Kids']);

  await expectLibraries(t, desk, { Christmas: ['Bells'], Kids: ['Estuary', 'Farmyard'] });
  t.strictSame(await shownOn(desk), [
    'Albums/Estuary/Mud.wav',
    'Best of/Bells/Snow.wav',
    'Christmas/Bells/Snow.wav',
    'Kids/Estuary/Mud.wav',
    'Kids/Farmyard/Duck.wav',
  ]);

  await fill(folders.music, { 'Albums/Estuary/Sand.wav': song('Estuary', 'Sand', 4) });
  t.same(...(await eventually(async () => (await shownOn(desk)).includes('Kids/Estuary/Sand.wav'), true)));

  // The library follows its folder, although most of its songs are linked.
  await rename(join(folders.music, 'Kids'), join(folders.music, 'Small'));
  const isFollowed = async (): Promise<boolean> => JSON.stringify(await desk.api.get('folders')).includes('Small');
  t.same(...(await eventually(isFollowed, true)));
  await expectLibraries(t, desk, { Christmas: ['Bells'], Kids: ['Estuary', 'Farmyard'] });

  await rm(join(folders.music, 'Small/Estuary'));
  await expectLibraries(t, desk, { Music: ['Estuary'], Christmas: ['Bells'], Kids: ['Farmyard'] });
  await link(folders, 'Small/Best', 'Best of');
  await expectLibraries(t, desk, { Music: ['Estuary'], Christmas: ['Bells'], Kids: ['Bells', 'Farmyard'] });

  await desk.peer.stop();
  await rm(join(folders.music, 'Small/Best'));
  await link(folders, 'Christmas/Estuary', 'Albums/Estuary');
  desk = await computer(t, 'desk', folders);
  await expectLibraries(t, desk, { Christmas: ['Bells', 'Estuary'], Kids: ['Farmyard'] });
});

t.test('an album that is stored under a link keeps its records, and is listed under its real path', async (t) => {
  // Earlier releases stored a folder under the first path to it. An ignore file has the same effect.
  const folders = await home(t);
  const { music } = folders;
  await fill(music, { 'Christmas/Bells/Snow.wav': wav({ seconds: 1 }), '.ndignore': '/Christmas' });
  await mkdir(join(music, 'Best of'));
  await link(folders, 'Best of/Favourite', 'Christmas/Bells');
  const before = await computer(t, 'desk', folders);
  await mark(before, []);
  t.strictSame(await shownOn(before), ['Best of/Favourite/Snow.wav'], 'an ignored folder is not named');

  const { songs } = await before.api.get('songs');
  const [{ id, albumId }] = songs;
  await before.api.act('stars', { songs: [id], starred: true });
  await before.peer.stop();

  await rename(join(music, '.ndignore'), join(music, '.unused'));
  const desk = await computer(t, 'desk', folders);
  await mark(desk, ['Christmas']);
  await expectLibraries(t, desk, { Christmas: ['Favourite'] });
  t.strictSame(await shownOn(desk), ['Best of/Favourite/Snow.wav', 'Christmas/Bells/Snow.wav']);
  t.match(await desk.api.get('songs'), { songs: [{ id, albumId }] });

  const { files } = await desk.api.post('songs/files', { songs: [id] });
  t.strictSame(
    files.map(({ path, location }: any) => [relative(music, path), relative(music, location)]),
    [[join('Best of', 'Favourite', 'Snow.wav'), join('Christmas', 'Bells', 'Snow.wav')]],
    'the record stays where it was, and Delete file shows the real path',
  );

  await rm(join(music, 'Best of/Favourite'));
  t.strictSame(...(await eventually(() => shownOn(desk), ['Christmas/Bells/Snow.wav'])));
  await settled(desk);
  t.match(await desk.api.get('stars?profile=Anna'), { stars: [{ song: { id } }] });
  t.strictSame((await desk.api.get('trash')).songs, [], 'removing the link deletes nothing');
});
