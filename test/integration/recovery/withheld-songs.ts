// What a computer stops sharing is only sent to that computer, and only listed where it or a copy is.
import { cp, mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { squarePng } from '../../../lib/pictures/png.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { partsSent } from '../../fixtures/clients/song-parts.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { writeAlbum } from '../../fixtures/music/album-files.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, TENTH } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { type Home, home, songsOf } from '../../fixtures/whole-peer.ts';

const EVERYTHING = ['manifest', 'chunk', 'edge', 'thumbnail', 'companion', 'companion', 'names'];
const WITHOUT_THUMBNAIL = EVERYTHING.filter((part) => part !== 'thumbnail');
const NO_COPIES = { cacheBytes: 0 };

async function writeMemo({ music }: Home): Promise<string> {
  const tags = { artist: 'Ida Marsh', album: 'Memos', year: 2003, titles: ['Diary'] };
  const folder = await writeAlbum(music, { ...tags, format: 'flac', seconds: 1 });
  await writeFile(join(folder, 'cover.png'), squarePng(300, 'grey', Buffer.alloc(300 * 301)));
  await writeFile(join(folder, 'Diary.lrc'), '[00:00.10]Dear diary');
  return folder;
}

/** A laptop shares a memo, of which the hall has a copy in its cache or on its backup disk. */
async function sharedMemo(t: Test, { isOnDisk = false } = {}) {
  const folders = await home(t);
  const folder = await writeMemo(folders);
  const laptop = await computer(t, 'laptop', folders, NO_COPIES);
  const hall = await computer(t, 'hall', undefined, isOnDisk ? NO_COPIES : {});
  if (isOnDisk) await hall.run('backup-disk', 'add', join(dirname((await home(t)).music), 'RED'), '--yes');
  await protectedSongs(hall, 1);
  await settled(laptop, hall);

  const { catalog } = await hall.peer.core.session();
  const [id] = (await songsOf(hall.peer)).map((song) => song.id as SongId);
  const [file] = (await catalog.holdingsOf(id as SongId)).map(({ description }) => description);
  return { laptop, hall, folder, file: file as FileDescription };
}

const titlesInTrash = async ({ api }: Computer): Promise<string[]> =>
  (await api.get('trash')).songs.map(({ title }: { title: string }) => title);

async function stopSharing(owner: Computer, hall: Computer): Promise<void> {
  await owner.run('folders', 'remove', owner.music);
  await eventually(() => titlesInTrash(hall), ['Diary']);
  await settled(owner, hall);
}

const sent = (from: Computer, to: Computer, file: FileDescription): Promise<string[]> =>
  partsSent({ from: from.peer, to: to.peer }, file);

for (const isOnDisk of [false, true])
  t.test(`a ${isOnDisk ? 'backup disk' : 'copy'} is only sent to the computer that stopped sharing`, async (t) => {
    const { laptop, hall, file } = await sharedMemo(t, { isOnDisk });
    const files = await hashesIn(laptop.music);
    await stopSharing(laptop, hall);
    const visitor = await computer(t, 'visitor');
    await settled(laptop, hall, visitor);

    t.strictSame(await sent(hall, visitor, file), []);
    t.strictSame(await sent(laptop, visitor, file), []);
    t.strictSame(await sent(hall, laptop, file), WITHOUT_THUMBNAIL);

    t.strictSame(await titlesInTrash(visitor), []);
    const elsewhere = (await home(t)).music;
    t.match(await visitor.run('restore', '--deleted', '--to', elsewhere), { stderr: /no songs in the trash/ });
    for (const one of [laptop, hall]) {
      const to = (await home(t)).music;
      t.match(await one.run('restore', '--deleted', '--to', to, '--original-names'), { code: 0 });
      t.strictSame(await hashesIn(to), files);
    }

    await laptop.run('folders', 'add', laptop.music);
    await hall.api.album('Memos', 1);
    await laptop.peer.stop();
    t.strictSame(...(await eventually(() => sent(hall, visitor, file), EVERYTHING)), 'it is shared again');
  });

t.test("without the computer's login, nothing lists or plays it, and nobody puts it back", async (t) => {
  const { laptop, hall, file } = await sharedMemo(t);
  const cover = `covers/${file.details.cover?.id}`;
  const song = `songs/${file.song}`;
  const media = [cover, `${cover}?size=64`, song, `${song}/audio`, `${song}/lyrics`];
  const ask = (one: Computer, path: string): Promise<Response> => fetch(`${one.peer.httpUrl}/api/${path}`);
  const served = async (one: Computer): Promise<string[]> => {
    const paths: string[] = [];
    for (const path of media) if (await ask(one, path).then(async (r) => (await r.bytes()) && r.ok)) paths.push(path);
    return paths;
  };
  for (const one of [laptop, hall]) t.strictSame(await served(one), media);

  await stopSharing(laptop, hall);
  for (const one of [laptop, hall]) {
    t.strictSame(await served(one), []);
    for (const path of ['trash', 'trash?q=diary', 'search?q=diary', 'status']) {
      const response = await ask(one, path);
      t.equal(response.status, 200);
      t.notMatch(await response.text(), /Diary|leftOut/, path);
    }
    t.match(await (await ask(one, 'status')).json(), { trash: { songs: 0, onlyHere: 0 } });
    t.match(await one.api.get('status'), { trash: { songs: 1, leftOut: { songs: 1 } } });
    await t.rejects(one.api.post('trash/put-back', { songs: [file.song] }), /not in the trash/);
  }

  const { trash, cache } = await hall.peer.core.session();
  await trash.empty({ withLeftOut: false });
  t.strictSame(await titlesInTrash(hall), ['Diary']);
  t.match(await hall.run('empty-trash', '--yes'), { code: 0 });
  await settled(hall);
  t.notOk(cache.chunks.has(file.payload), "the computer's login empties it");
});

t.test('an ignore file withholds a song too, while a deleted one is sent', async (t) => {
  const { laptop, hall, folder, file } = await sharedMemo(t);
  const visitor = await computer(t, 'visitor', undefined, NO_COPIES);
  await writeFile(join(folder, '.nomedia'), '');
  await laptop.api.post('folders/rescan', {});
  await eventually(() => titlesInTrash(hall), ['Diary']);
  t.strictSame(await sent(hall, visitor, file), []);

  await rm(join(folder, '.nomedia'));
  await laptop.api.post('folders/rescan', {});
  await hall.api.album('Memos', 1);
  await rm(join(folder, 'Diary.flac'));
  await eventually(() => titlesInTrash(visitor), ['Diary']);
  await settled(laptop, hall, visitor);
  t.strictSame(await sent(hall, visitor, file), WITHOUT_THUMBNAIL);
});

t.test('a song that is moved to a place that is left out is withheld, unless that place only has a copy', async (t) => {
  const { laptop, hall, folder, file } = await sharedMemo(t);
  const visitor = await computer(t, 'visitor', undefined, NO_COPIES);
  const song = join(folder, 'Diary.flac');
  const ignored = join(laptop.music, 'Private');
  await mkdir(join(ignored, 'Old'), { recursive: true });
  await writeFile(join(ignored, '.nomedia'), '');
  await laptop.api.post('folders/rescan', {});

  const sentOnceGone = async (): Promise<string[]> => {
    await eventually(() => titlesInTrash(hall), ['Diary']);
    await settled(laptop, hall, visitor);
    return sent(hall, visitor, file);
  };

  for (const [from, to] of [
    [folder, join(laptop.music, '.memos')],
    [song, join(folder, '.Diary.flac')],
    [song, join(ignored, 'Old', 'Diary.flac')],
  ] as const) {
    await rename(from, to);
    t.strictSame(await sentOnceGone(), [], to);
    t.strictSame(await titlesInTrash(visitor), []);

    await rename(to, from);
    await hall.api.album('Memos', 1);
    await settled(laptop, hall, visitor);
  }

  await cp(song, join(ignored, 'Diary.flac'), { preserveTimestamps: true });
  await rm(song);
  t.ok((await sentOnceGone()).includes('chunk'));
});

t.test('a song that another computer still shares is sent, but without the names of the withdrawn file', async (t) => {
  const { laptop, hall, file } = await sharedMemo(t);
  const folders = await home(t);
  await writeMemo(folders);
  const attic = await computer(t, 'attic', folders, NO_COPIES);
  const visitor = await computer(t, 'visitor', undefined, NO_COPIES);
  const owners = async (): Promise<unknown> =>
    (await (await hall.peer.core.session()).catalog.song(file.song))?.owners.length;
  await eventually(owners, 2);

  await laptop.run('folders', 'remove', laptop.music);
  await eventually(owners, 1);
  await settled(laptop, hall, attic, visitor);
  t.strictSame(await sent(hall, visitor, file), EVERYTHING.slice(0, -1));
});

t.test('a computer that has replaced another can stop sharing its songs', async (t) => {
  const { laptop, hall, file } = await sharedMemo(t);
  await laptop.peer.stop();
  const fresh = await computer(t, 'fresh', undefined, NO_COPIES);
  await fresh.api.album('Memos', 1);
  await fresh.run('restore', '--computer', 'laptop', '--to', fresh.music);
  await settled(fresh, hall);
  t.match(await fresh.run('forget', 'laptop'), { code: 0 });
  await settled(fresh, hall);

  await stopSharing(fresh, hall);
  const visitor = await computer(t, 'visitor');
  t.strictSame(await songsOf(hall.peer), []);
  t.strictSame(await sent(hall, visitor, file), []);
  t.strictSame(await sent(hall, fresh, file), WITHOUT_THUMBNAIL);

  await fresh.run('folders', 'add', fresh.music);
  await hall.api.album('Memos', 1);
  const { holders } = await (await hall.peer.core.session()).catalog.library();
  t.equal(holders.filesOf(file.song).length, 2, "the old computer's file is known again, as after a restart");
});

t.test('a visitor with 0.10 gets nothing either', { skip: releasedMissing() }, async (t) => {
  const { laptop, hall } = await sharedMemo(t);
  await stopSharing(laptop, hall);
  const visitor = await releasedComputer(t, TENTH, {});
  await eventually(async () => (await visitor.api.get('trash')).songs[0]?.copy, 'online');

  await visitor.api.post('restore', { to: visitor.music });
  await eventually(async () => (await visitor.api.get('restore')).state, 'done');
  t.match(await visitor.api.get('restore'), { restored: 0, missing: 1 });
  t.strictSame(await hashesIn(visitor.music), {});
});
