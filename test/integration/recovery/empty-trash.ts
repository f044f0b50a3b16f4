// Emptying the trash deletes only what it has listed, and the advice after a deletion depends on the copies.
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Client } from '../../../bin/client.ts';
import { emptyListedTrash, readTrash } from '../../../lib/api/trash-client.ts';
import { TRASH_SETTING } from '../../../lib/protocol/setting.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { eventually, Listener } from '../../fixtures/clients/listener.ts';
import { TENTH, releasedMissing, releasedProgram, startProgram } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { GROUP, type Home, home, networkOf, songsOf } from '../../fixtures/whole-peer.ts';

const album = ({ music }: Home, name: string, titles: readonly string[]): Promise<string> =>
  writeAlbum(music, { artist: 'Ida Marsh', album: name, year: 2003, titles, format: 'flac', seconds: 1 });

const trashOf = async (api: Listener): Promise<string[]> =>
  (await api.get('trash')).songs.map(({ title }: { title: string }) => title).sort();

const copiesIn = async ({ data }: Home): Promise<number> =>
  (await readdir(data, { recursive: true })).filter((name) => name.endsWith('.chunks')).length;

/** Once another computer has copied its four songs, the laptop deletes an album and a voice memo. */
async function laptopWithTrash(t: Test) {
  const folders = await home(t);
  const reeds = await album(folders, 'Reeds', ['Heron', 'Punt']);
  const memos = await album(folders, 'Voice Memos', ['Diary']);
  const kept = await album(folders, 'Voice Lessons', ['Scales']);
  const hashes = Object.values(await hashesIn(reeds)).sort();
  const laptop = await computer(t, 'laptop', folders);
  await protectedSongs(laptop, 4);
  for (const folder of [reeds, memos]) await rm(folder, { recursive: true });
  await eventually(() => trashOf(laptop.api), ['Diary', 'Heron', 'Punt']);
  const checkAlbumRestores = async (): Promise<void> => {
    const to = (await home(t)).music;
    t.match(await laptop.run('restore', '--deleted', '--to', to), { code: 0 });
    t.strictSame(Object.values(await hashesIn(to)).sort(), hashes);
  };
  return { laptop, kept, checkAlbumRestores };
}

t.test('search terms empty only the songs that match', async (t) => {
  const nas = await computer(t, 'nas');
  const { laptop, checkAlbumRestores } = await laptopWithTrash(t);
  for (const words of ['', ' ', '*', 'nothing', 'scales', 'diary reeds']) {
    t.equal((await laptop.api.get(`trash?q=${encodeURIComponent(words)}`)).total, 0);
    t.match(await laptop.run('empty-trash', words), { code: 4, stderr: /no song in the trash matches/ });
  }
  const live = (await songsOf(laptop.peer)).map(({ id }) => id);
  for (const songs of [[], live]) t.equal((await laptop.api.post('trash/remove', { songs })).removed, 0);
  await t.rejects(laptop.api.post('trash/remove', {}));

  const { stdout } = await laptop.run('empty-trash', 'voice');
  t.match(stdout, /Diary +Ida Marsh +Voice Memos[^]*Removed 1 song from the trash/);
  t.notMatch(stdout, /Heron|Punt|Scales/);
  const { store } = await laptop.peer.core.session();
  for await (const operations of store.registers(TRASH_SETTING)) t.strictSame(operations, []);
  if (!t.passing()) return;
  t.strictSame(...(await eventually(() => trashOf(nas.api), ['Heron', 'Punt'])));
  t.equal(...(await eventually(() => copiesIn(nas), 3)));
  await checkAlbumRestores();
  t.match((await laptop.run('empty-trash')).stdout, /Heron[^]*Punt[^]*Removed 2 songs/);
});

t.test('a song that is deleted while the question is open stays in the trash', async (t) => {
  await computer(t, 'nas');
  const { laptop, kept } = await laptopWithTrash(t);
  const client = await Client.local(laptop.data);
  const listed = await readTrash(client);
  await rm(join(kept, 'Scales.flac'));
  await eventually(() => trashOf(laptop.api), ['Diary', 'Heron', 'Punt', 'Scales']);
  t.equal((await emptyListedTrash(client, listed)).removed, 3);
  t.strictSame(await trashOf(laptop.api), ['Scales']);
});

t.test("a visitor's computer empties only its own trash, and says so", async (t) => {
  const nas = await computer(t, 'nas');
  const { laptop, checkAlbumRestores } = await laptopWithTrash(t);
  const visitor = await computer(t, 'visitor');
  await eventually(() => trashOf(visitor.api), ['Diary', 'Heron', 'Punt']);
  const { stdout } = await visitor.run('empty-trash');
  t.match(stdout, /Removed 3 songs.*keep the 3 songs deleted on laptop.*empty the trash on laptop/s);
  await settled(nas, laptop, visitor);
  t.strictSame(await trashOf(visitor.api), []);
  t.strictSame(await trashOf(nas.api), ['Diary', 'Heron', 'Punt']);
  await laptop.run('empty-trash', 'diary');
  await checkAlbumRestores();

  t.notMatch((await laptop.run('empty-trash')).stdout, /open house/);
  t.equal(...(await eventually(() => copiesIn(nas), 1)));
});

t.test('release 0.10 keeps the rest of the trash', { skip: releasedMissing() }, async (t) => {
  const nas = await home(t);
  const args = [nas.music, '--data', nas.data, '--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  const old = new Listener((await startProgram(t, releasedProgram(TENTH), args)).http, nas);
  const { laptop, checkAlbumRestores } = await laptopWithTrash(t);
  await eventually(() => trashOf(old), ['Diary', 'Heron', 'Punt']);
  await settled(old, laptop);
  t.match(JSON.parse((await laptop.run('empty-trash', 'diary', '--json')).stdout), {
    removed: 1,
    songs: [{ title: 'Diary' }],
  });
  await settled(old, laptop);
  t.strictSame(...(await eventually(() => trashOf(old), ['Heron', 'Punt'])));
  t.equal(...(await eventually(() => copiesIn(nas), 3)));
  await checkAlbumRestores();
});

t.test("without copies, status points to the system's bin", async (t) => {
  const folders = await home(t);
  const reeds = await album(folders, 'Reeds', ['Heron', 'Punt', 'Sluice', 'Weir', 'Eel', 'Pike']);
  await album(folders, 'Voice Lessons', ['Scales']);
  const laptop = await computer(t, 'laptop', folders);
  await laptop.api.album('Reeds', 6);
  await rm(reeds, { recursive: true });
  await eventually(async () => (await laptop.peer.core.status()).trash?.massDeletion?.withoutCopy, 6);
  const { stdout } = await laptop.run('status');
  t.match(stdout, /6 songs disappeared .* Recycle Bin/);
  t.notMatch(stdout, /restore --deleted/);
});
