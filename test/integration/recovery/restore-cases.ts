// Less common restores that the recovery guide describes.
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { home } from '../../fixtures/whole-peer.ts';

const ALBUM = { ...STANDARD, titles: ['String'] };
const LATER = { ...STANDARD, album: 'Later', titles: ['Gust'] };
const RESTORED = 'Updraft (flac)/String.flac';

/** A computer with one protected song, and files beside it that are not music. */
async function protectedAlbum(t: Test) {
  const folders = await home(t);
  const album = await writeAlbum(folders.music, ALBUM);
  await writeFile(join(album, 'booklet.pdf'), 'Liner notes');
  await writeFile(join(album, 'rip.log'), 'No errors');
  const nas = await computer(t, 'nas', folders);
  const hall = await computer(t, 'hall');
  await protectedSongs(nas, 1);
  return { nas, hall, before: await hashesIn(album) };
}

/** Restarts a computer with an empty music folder. */
async function withNewDisk(t: Test, old: Computer): Promise<Computer> {
  await old.peer.stop();
  await rm(old.music, { recursive: true });
  await mkdir(old.music);
  return computer(t, 'nas', old);
}

const trashOf = async ({ api }: Computer): Promise<string[]> =>
  (await api.get('trash')).songs.map(({ title, copy }: any) => `${title}: ${copy}`);

t.test('a computer whose music disk was replaced restores its own songs by name, without booklets', async (t) => {
  const { nas: old, hall, before } = await protectedAlbum(t);
  const nas = await withNewDisk(t, old);
  t.strictSame(await trashOf(nas), [], 'an empty folder may be a disk that is not mounted');
  await eventually(async () => (await nas.peer.core.status()).members.map(({ inSync }) => inSync), [true]);
  t.match(await nas.run('restore', '--computer', 'nas', '--to', nas.music), {
    code: 0,
    stdout: /Restored 1 of 1 song/,
  });
  t.strictSame(await hashesIn(nas.music), { [RESTORED]: before['String.flac'] });

  await hall.peer.stop();
  const copied = Object.values(await hashesIn(hall.data));
  for (const name of ['booklet.pdf', 'rip.log']) t.notOk(copied.includes(before[name]!), `${name} was not copied`);
});

t.test('removing a music folder puts its songs in the trash, and leaves its files alone', async (t) => {
  const { nas, hall } = await protectedAlbum(t);
  const files = await hashesIn(nas.music);
  await nas.peer.core.folders.remove(nas.music);
  t.strictSame(...(await eventually(() => trashOf(hall), ['String: online'])));
  await nas.api.post('trash/empty', {});
  await eventually(async () => (await hall.peer.core.status()).cache.songs, 0);
  t.strictSame(await hashesIn(nas.music), files, 'even when the trash is emptied');
});

t.test("after a reinstall under the same name, the name restores only the old computer's songs", async (t) => {
  const old = await home(t);
  const reinstalled = await home(t);
  const before = await hashesIn(await writeAlbum(old.music, ALBUM));
  await writeAlbum(reinstalled.music, LATER);
  const lost = await computer(t, 'laptop', old);
  const hall = await computer(t, 'hall');
  await protectedSongs(hall, 1);
  await lost.peer.stop();

  const laptop = await computer(t, 'laptop', reinstalled);
  await protectedSongs(hall, 2);
  await protectedSongs(laptop, 2);
  const to = join(dirname(laptop.music), 'out');
  t.match(await laptop.run('restore', '--computer', 'laptop', '--to', to), { code: 0 });
  t.strictSame(await hashesIn(to), { [RESTORED]: before['String.flac'] });
});

t.test('only someone who could edit a playlist can restore it, and it returns with a new ID', async (t) => {
  const { as } = await houseWithEveryRole(t);
  const deleted = async (visibility: string): Promise<string> => {
    const body = { profile: 'Anna', name: visibility, visibility };
    const { id } = (await as.Anna.ask('POST /api/playlists', { body })).json;
    await as.Anna.ask('POST /api/playlists/:id/delete', { params: { id } });
    return id;
  };
  const restore = (who: keyof typeof as, id: string) =>
    as[who].ask('POST /api/playlists/:id/restore', { params: { id } });
  const visible = await deleted('visible');
  const collaborative = await deleted('collaborative');

  for (const who of ['Gil', 'Ben', 'Nora'] as const) t.equal((await restore(who, visible)).status, 403, who);
  t.equal((await restore('Gil', collaborative)).status, 403, 'a guest');
  t.equal((await restore('Anna', visible)).status, 200);
  const { status, json } = await restore('Ben', collaborative);
  t.strictSame([status, json.name], [200, 'collaborative']);
  t.not(json.id, collaborative);
});
