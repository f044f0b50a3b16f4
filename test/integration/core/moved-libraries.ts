// A library follows its folder, and its songs are never in Music on the way.
import { cp, mkdir, rename, rm, symlink } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import t, { type Test } from 'tap';
import { MUSIC } from '../../../lib/music/libraries.ts';
import { LIBRARY_FILES, LIBRARY_FILES_KEY } from '../../../lib/protocol/folder-registers.ts';
import { wav } from '../../fixtures/audio.ts';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { busyComputer, type Computer, computer } from '../../fixtures/computer.ts';
import { TESTS_AT_ONCE } from '../../fixtures/concurrency.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { interrupt } from '../../fixtures/peer.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, TENTH } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { type Home, home } from '../../fixtures/whole-peer.ts';

t.jobs = TESTS_AT_ONCE;

let songsMade = 0;

/** Writes two songs into each folder, as an album with the folder's name. */
function addAlbums(music: string, folders: readonly string[]): Promise<void> {
  const files = folders.flatMap((folder) =>
    [1, 2].map((track) => {
      const album = folder.split('/').at(-1);
      const tags = { title: `${album} ${track}`, album, artist: `${album} Band` };
      return [`${folder}/${track}.wav`, wav({ seconds: 1 + ++songsMade / 100, tags })] as const;
    }),
  );
  return fill(music, Object.fromEntries(files));
}

/** @param libraries each library's name, by its folder */
async function deskWith(t: Test, albums: readonly string[], libraries: Record<string, string>): Promise<Computer> {
  const folders = await home(t);
  await addAlbums(folders.music, ['Ada Reed/Estuary', ...albums]);
  const desk = await computer(t, 'desk', folders);
  for (const [folder, name] of Object.entries(libraries))
    await desk.api.post('folders/library', { path: join(desk.music, folder), name });
  return desk;
}

async function move({ music }: Home, from: string, to: string): Promise<void> {
  await mkdir(dirname(join(music, to)), { recursive: true });
  await rename(join(music, from), join(music, to));
}

const copy = ({ music }: Computer, from: string, to: string): Promise<void> =>
  cp(join(music, from), join(music, to), { recursive: true, preserveTimestamps: true });
const remove = ({ music }: Computer, path: string): Promise<void> => rm(join(music, path), { recursive: true });

/** Scans, and returns the libraries' folders, the albums in Music, and the libraries to set again. */
async function stateOf(desk: Computer): Promise<{ folders: object; music: string[]; missing: string[] }> {
  await desk.api.post('folders/rescan', {});
  await settled(desk);

  const marks = (await desk.api.get('folders')).flatMap(({ libraries = [] }: any) => libraries);
  const { albums } = await desk.api.get(`albums?library=${MUSIC}`);
  return {
    folders: Object.fromEntries(
      marks.map(({ path, name }: any) => [relative(desk.music, path).replaceAll('\\', '/'), name]),
    ),
    music: albums.map(({ name }: any) => name).sort(),
    missing: (await desk.api.get('status')).missingLibraries ?? [],
  };
}

const followedTo = (folders: Record<string, string>): object => ({ folders, music: ['Estuary'], missing: [] });

/** Replays this computer's library registers as another computer gets them.
 *  @returns a function that tells the fewest songs that were in a library at any moment */
async function watchLibrarySongs({ peer }: Computer): Promise<() => number> {
  const { replica, store } = await peer.core.session();
  const prefix = LIBRARY_FILES_KEY.prefix({});
  const values = new Map<string, Uint8Array | null>();
  for await (const operations of store.registers(prefix))
    for (const { key, value } of operations) values.set(key, value);

  const count = (): number =>
    new Set(
      [...values.values()].flatMap((value) => (value ? LIBRARY_FILES.decode(value).files : []).map(({ song }) => song)),
    ).size;
  let fewest = count();
  replica.listen({
    changed: (_, winners) => {
      for (const { key, value } of winners) if (key.startsWith(prefix)) values.set(key, value);
      fewest = Math.min(fewest, count());
    },
  });
  return () => fewest;
}

t.test('a renamed and a moved library keep their songs at every moment', async (t) => {
  const libraries = { Adults: 'Adults', Christmas: 'Christmas' };
  const desk = await deskWith(t, ['Adults/After Dark', 'Christmas/Bells'], libraries);
  const fewestSongs = await watchLibrarySongs(desk);

  await move(desk, 'Adults', 'Grown-ups');
  await move(desk, 'Christmas', 'Seasonal/Christmas');
  t.strictSame(await stateOf(desk), followedTo({ 'Grown-ups': 'Adults', 'Seasonal/Christmas': 'Christmas' }));

  await move(desk, 'Grown-ups', 'GROWN-UPS');
  await move(desk, 'Seasonal', 'Ada Reed/Winter');
  t.strictSame(await stateOf(desk), followedTo({ 'GROWN-UPS': 'Adults', 'Ada Reed/Winter/Christmas': 'Christmas' }));
  t.equal(fewestSongs(), 4);
});

t.test('nested libraries and folders of one library follow a move while the computer is stopped', async (t) => {
  const albums = ['Us/Ben/Ducks', 'Us/Ben/Geese', 'Us/Ben/Hens', 'Us/Ben/Snow/Bells', 'Us/Mia/Owls'];
  const desk = await deskWith(t, albums, { 'Us/Ben': 'Kids', 'Us/Ben/Snow': 'Christmas', 'Us/Mia': 'Kids' });
  await desk.peer.stop();

  await move(desk, 'Us', 'Family');
  await remove(desk, 'Family/Ben/Hens');
  await addAlbums(desk.music, ['Family/Ben/Frogs']);
  const folders = { 'Family/Ben': 'Kids', 'Family/Ben/Snow': 'Christmas', 'Family/Mia': 'Kids' };
  t.strictSame(await stateOf(await computer(t, 'desk', desk)), followedTo(folders));
});

t.test('a library follows a copy whose original is deleted bit by bit, and renamed albums', async (t) => {
  const desk = await deskWith(t, ['Kids/Ducks', 'Kids/Geese', 'Kids/Hens'], { Kids: 'Kids' });
  await copy(desk, 'Kids', 'Children');
  t.strictSame(await stateOf(desk), followedTo({ Kids: 'Kids' }), 'a copy alone changes nothing');

  for (const album of ['Ducks', 'Geese', 'Hens']) await remove(desk, `Kids/${album}`);
  t.match(await stateOf(desk), { folders: { Kids: 'Kids' } });
  await remove(desk, 'Kids');
  t.strictSame(await stateOf(desk), followedTo({ Children: 'Kids' }));

  await desk.peer.stop();
  for (const album of ['Ducks', 'Geese', 'Hens']) await move(desk, `Children/${album}`, `New/Small/The ${album}`);
  await remove(desk, 'Children');
  t.strictSame(await stateOf(await computer(t, 'desk', desk)), followedTo({ 'New/Small': 'Kids' }));
});

t.test('a library follows neither into other music nor to the originals of its copies', async (t) => {
  const desk = await deskWith(t, ['Kids/Ducks', 'Rex Grim/Oaths'], { Kids: 'Kids' });
  await copy(desk, 'Rex Grim', 'Best');
  await desk.api.post('folders/library', { path: join(desk.music, 'Best'), name: 'Best' });
  await stateOf(desk);

  await move(desk, 'Kids/Ducks', 'Ada Reed/Ducks');
  await remove(desk, 'Kids');
  await remove(desk, 'Best');
  t.strictSame(await stateOf(desk), {
    folders: { Kids: 'Kids', Best: 'Best' },
    music: ['Ducks', 'Estuary', 'Oaths'],
    missing: ['Best', 'Kids'],
  });
});

t.test('a library stays on an unplugged disk, and follows into another music folder', async (t) => {
  const desk = await deskWith(t, [], {});
  const disk = `${desk.music}-disk`;
  await addAlbums(disk, ['Kids/Ducks']);
  await desk.api.post('folders/add', { path: disk });
  await desk.api.post('folders/library', { path: join(disk, 'Kids'), name: 'Kids' });
  await copy(desk, '../music-disk/Kids', 'Spare/Kids');
  await stateOf(desk);

  await rename(disk, `${disk}-unplugged`);
  t.strictSame(await stateOf(desk), followedTo({ '../music-disk/Kids': 'Kids' }));

  await rename(`${disk}-unplugged`, disk);
  await remove(desk, 'Spare');
  await addAlbums(disk, ['Stays']);
  await stateOf(desk);
  await move(desk, '../music-disk/Kids', 'Children');
  t.strictSame(await stateOf(desk), { ...followedTo({ Children: 'Kids' }), music: ['Estuary', 'Stays'] });
});

t.test('a library follows when its music folder is renamed', async (t) => {
  const desk = await deskWith(t, ['Kids/Ducks'], { Kids: 'Kids' });
  await desk.peer.stop();

  const music = `${desk.music}-renamed`;
  await rename(desk.music, music);
  t.strictSame(await stateOf(await computer(t, 'desk', { ...desk, music })), followedTo({ Kids: 'Kids' }));
});

t.test('a library follows a move that was scanned just before a restart', async (t) => {
  const first = await deskWith(t, ['Kids/Ducks'], { Kids: 'Kids' });
  await first.peer.stop();
  await move(first, 'Kids', 'Children');

  const desk = await busyComputer(t, 'desk', first);
  await eventually(async () => desk.events.some(({ event }) => event === 'scanned'), true);
  await interrupt(desk.peer);
  t.strictSame(await stateOf(await computer(t, 'desk', first)), followedTo({ Children: 'Kids' }));
});

t.test('a library of links follows its folder, and not their targets', async (t) => {
  const desk = await deskWith(t, ['Rex Grim/Oaths'], {});
  await mkdir(join(desk.music, 'Kids'));
  await symlink(join(desk.music, 'Rex Grim/Oaths'), join(desk.music, 'Kids/Oaths'), 'junction');
  await desk.api.post('folders/library', { path: join(desk.music, 'Kids'), name: 'Kids' });
  await stateOf(desk);

  await move(desk, 'Kids', 'Children');
  t.strictSame(await stateOf(desk), followedTo({ Children: 'Kids' }));
  await remove(desk, 'Children');
  t.hasStrict(await stateOf(desk), { folders: { Children: 'Kids' }, missing: ['Kids'] });
});

t.test('a library of 0.10 follows a move before the update', { skip: releasedMissing() }, async (t) => {
  const old = await releasedComputer(t, TENTH, {});
  await addAlbums(old.music, ['Ada Reed/Estuary', 'Kids/Ducks']);
  await old.api.post('folders/rescan', {});
  await eventually(async () => (await old.api.get('songs')).songs.length, 4);
  await old.api.post('folders/library', { path: join(old.music, 'Kids'), name: 'Kids' });
  await old.stop();

  await move(old, 'Kids', 'Children');
  t.strictSame(await stateOf(await computer(t, 'desk', old)), followedTo({ Children: 'Kids' }));
});
