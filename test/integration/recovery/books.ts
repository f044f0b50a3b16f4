// Books and shows whose only sign was a folder are restored as books and shows.
import { mkdir, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { caughtUp, onDisk, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { type Fields, flacFile } from '../../fixtures/music/tagged-files.ts';
import { home } from '../../fixtures/whole-peer.ts';

let frequency = 300;
const file = (fields: Fields): Buffer => flacFile({ ARTIST: 'Ona Quill', ...fields }, frequency++);
const pathsIn = async (folder: string): Promise<string[]> => Object.keys(await hashesIn(folder)).sort();

async function restore(api: Listener, request: { readonly to: string } & Record<string, unknown>): Promise<string[]> {
  await api.post('restore', request);
  await eventually(async () => (await api.get('restore')).state, 'done');
  return pathsIn(request.to);
}

/** The song ids of each album, in order, after its genres. */
async function albumsOn(api: Listener): Promise<string[]> {
  const albums: string[] = [];
  for (const { id, genres } of (await api.get('albums')).albums) {
    const { tracks } = await api.get(`albums/${id}`);
    albums.push([genres, ...tracks.map((track: { id: string }) => track.id)].join());
  }
  return albums.sort();
}

t.test('named after their tags, books and shows keep their kind, their files and their order', async (t) => {
  const part = (track: number): Buffer => file({ ALBUM: 'Tide', TITLE: `Wave ${track}`, TRACKNUMBER: `${track}` });
  const files = {
    'Audiobooks/Tide by Kit/01.flac': part(1),
    'Audiobooks/Tide by Kit/02.flac': part(2),
    'Audiobooks/Tide by Lou/01.flac': part(1),
    'Audiobooks/Tide by Lou/02.flac': part(2),
    'Audiobooks/Fenland/1/Reeds 1.flac': file({ ALBUM: 'Fenland', TITLE: 'Reeds' }),
    'Audiobooks/Fenland/2/Reeds 1.flac': file({ ALBUM: 'Fenland', TITLE: 'Eels' }),
    'Podcasts/Desk/2025-01-10.flac': file({ ALBUM: 'Desk', TITLE: 'Salt', TRACKNUMBER: '2' }),
    'Podcasts/Desk/2025-02-10.flac': file({ ALBUM: 'The Desk Podcast', TITLE: 'Ash', TRACKNUMBER: '1' }),
  };
  const attic = await withMusic(t, 'attic', files);
  const hall = await computer(t, 'hall');
  await protectedSongs(attic, 8);
  const before = await albumsOn(attic.api);

  const request = { machine: (await attic.api.get('computers'))[0].id, to: join(dirname(hall.music), 'restored') };
  const paths = await restore(hall.api, request);
  t.strictSame([...new Set(paths.map((path) => path.split('/', 3).join('/')))].sort(), [
    ...['Fenland', 'Tide', 'Tide (2)'].map((name) => `Audiobooks/Ona Quill/${name}`),
    'Podcasts/Ona Quill/Desk',
  ]);
  t.strictSame(await restore(hall.api, request), paths, 'a second restore adds nothing');

  await Promise.all([attic.peer.stop(), hall.peer.stop()]);
  const { data } = await home(t);
  const laptop = await computer(t, 'laptop', { music: request.to, data });
  t.strictSame(...(await eventually(() => albumsOn(laptop.api), before)));
});

t.test("with their own names, books keep the music folder's name if that was their sign", async (t) => {
  const first = await withMusic(t, 'attic', { 'Tide/01.flac': file({}), 'Fenland/01.flac': file({}) });
  await first.peer.stop();
  const music = join(dirname(first.music), 'Audiobooks');
  await rename(first.music, music);
  const attic = await computer(t, 'attic', { music, data: (await home(t)).data });
  await computer(t, 'hall');
  await protectedSongs(attic, 2);

  const { music: disk } = await home(t);
  await attic.api.post('storage/disks', { folder: disk });
  const shelved = ['Audiobooks/Fenland/01.flac', 'Audiobooks/Tide/01.flac'];
  t.strictSame(...(await eventually(() => pathsIn(onDisk(disk, 'Music')).catch(() => []), shelved)));
  await caughtUp(attic);

  const elsewhere = (name: string): string => join(dirname(music), name);
  await mkdir(elsewhere('new'));
  t.strictSame(await restore(attic.api, { from: disk, to: elsewhere('disk') }), shelved);
  t.strictSame(await restore(attic.api, { from: disk, to: music }), ['Fenland/01.flac', 'Tide/01.flac']);

  await rm(join(music, 'Tide'), { recursive: true });
  await eventually(async () => (await attic.api.get('trash')).songs.length, 1);
  t.strictSame(await restore(attic.api, { originalNames: true, to: elsewhere('trash') }), ['Audiobooks/Tide/01.flac']);
  t.strictSame(await restore(attic.api, { originalNames: true, to: elsewhere('new/Hörbücher') }), ['Tide/01.flac']);
});
