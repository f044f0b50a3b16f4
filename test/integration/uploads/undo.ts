// Undoing uploads, first in a house with one computer.
import { appendFile, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import t from 'tap';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import { flac } from '../../fixtures/audio.ts';
import { Browser } from '../../fixtures/clients/browser.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { addPeople, browserOf, privateHouse } from '../../fixtures/private-house.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settled } from '../../fixtures/settled.ts';
import { type Files, transportTo, uploadTo } from '../../fixtures/clients/uploading.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

const DAY_MS = 86_400_000;
const suite = t;
const clock = new SkippingClock();
const options = { clock, cacheBytes: 0 };
let nas = await computer(t, 'nas', undefined, options);
const { music } = nas;
const keptFolder = join(nas.data, 'inbox', 'undone');
await nas.api.post('inbox', { path: music });

let frequency = 200;
const song = (album: string, title: string): Buffer =>
  flac({ frequency: (frequency += 7), seconds: 3, tags: { title, artist: 'Kite', album } });
const albumOf = (album: string): Files => ({
  'One.flac': song(album, 'One'),
  'One.lrc': '[00:00.10]Up',
  'Two.flac': song(album, 'Two'),
  'cover.jpg': `picture of ${album}`,
});
const upload = (files: Files, profile = 'Anna'): Promise<UploadJson> => uploadTo(nas.peer.httpUrl, files, { profile });
const namesIn = async (album: string): Promise<string[]> =>
  Object.keys(await hashesIn(join(music, 'Kite', album))).sort();
const kept = async (): Promise<number> => (await readdir(keptFolder).catch(() => [])).length;
const trashOf = async (one = nas): Promise<any[]> => (await one.api.get('trash')).songs;
const idsOf = async (album: string): Promise<string[]> =>
  (await trashOf()).flatMap((each) => (each.album === album ? each.id : []));

async function finished(request: () => Promise<any>): Promise<any> {
  const outcome = await request();
  return outcome.state === 'running' ? finished(request) : outcome;
}
const undo = ({ id }: UploadJson, through = nas) => finished(() => through.api.post(`uploads/${id}/undo`, {}));
const putBack = (songs: string[], through = nas) => finished(() => through.api.post('trash/put-back', { songs }));
const stoppedBy = (reason: string) => ({ state: 'stopped', songs: 0, obstacle: { reason, computer: 'nas' } });

async function restart(meanwhile?: () => Promise<unknown>): Promise<void> {
  await nas.peer.stop();
  await meanwhile?.();
  nas = await computer(suite, 'nas', nas, options);
}

t.test('the only files of an upload wait in the trash, and return byte for byte after a restart', async (t) => {
  const image = { 'c/live.flac': song('Live', 'Live'), 'c/live.cue': cueSheet('live.flac', ['Intro', 'Outro']) };
  const done = await upload({ ...albumOf('Sky'), 'notes.pdf': 'booklet' });
  const live = await upload(image);
  const before = await hashesIn(music);
  await eventually(async () => (await songsOf(nas.peer)).length, 4);
  t.match(await nas.run('upload', '--list'), { code: 0, stdout: new RegExp(`${done.id.slice(-8)} .* Anna +2 +Sky`) });
  t.match(await nas.run('upload', '--undo', done.id.slice(-8)), { code: 0, stdout: /Moved 2 songs to the trash/ });
  t.match(await undo(live), { state: 'done', songs: 2, skipped: 0 });
  t.strictSame(await hashesIn(music), {});
  t.match(await nas.api.get(`uploads/${done.id}`), { isUndone: true, mayDelete: 'nothing' });
  t.match(await nas.run('upload', '--undo', done.id), { code: 4, stderr: /already undone/ });
  t.match(await nas.run('upload'), { code: 2 });

  await restart();
  await eventually(async () => (await songsOf(nas.peer)).length, 0);
  t.match(await nas.api.get('trash'), { total: 3, withCopy: 3 });
  t.match(await nas.run('restore', '--deleted', '--in-place'), { code: 0, stdout: /Put back 4 songs/ });
  t.strictSame(await hashesIn(music), before);
  t.equal(await kept(), 0);
  t.same(...(await eventually(async () => [(await songsOf(nas.peer)).length, await trashOf()], [4, []])));
});

t.test('files that were there, have changed, or are needed by another upload stay', async (t) => {
  const there = song('Mix', 'There');
  await mkdir(join(music, 'Kite', 'Mix'), { recursive: true });
  await writeFile(join(music, 'Kite', 'Mix', 'There.flac'), there);
  const shared = song('Mix', 'Shared');
  const done = await upload({
    ...albumOf('Mix'),
    'Two.lrc': '[00:00.10]Down',
    'There.flac': there,
    'Shared.flac': shared,
  });
  await upload({ 'Shared.flac': shared, 'Later.flac': song('Mix', 'Later') }, 'Ben');
  await appendFile(join(music, 'Kite', 'Mix', 'One.flac'), 'edited');
  const { 'Kite/Mix/Two.flac': two, 'Kite/Mix/Two.lrc': lyrics, ...staying } = await hashesIn(music);
  t.match(await undo(done), { state: 'done', songs: 1, skipped: 4 });
  t.strictSame(await hashesIn(music), staying);
  t.match(await nas.run('upload', '--undo', done.id), { code: 1, stderr: /nothing was removed/ });

  await writeFile(join(music, 'Kite', 'Mix', 'Two.lrc'), 'new words');
  const taken = await hashesIn(music);
  t.match(await putBack(await idsOf('Mix')), { state: 'done', songs: 1 });
  t.strictSame(await hashesIn(music), { ...taken, 'Kite/Mix/Two.flac': two, 'Kite/Mix/Two (2).lrc': lyrics });
});

t.test('an undo that cannot keep or remove every file removes none', async (t) => {
  const done = await upload(albumOf('Rain'));
  const before = await hashesIn(music);
  await rm(keptFolder, { recursive: true });
  await writeFile(keptFolder, 'in the way');
  t.match(await undo(done), stoppedBy('cannot-keep'));
  await rm(keptFolder);
  const fault = failWith('EPERM', join(music, 'Kite', 'Rain', 'Two.flac'), ['unlink']);
  t.match(await undo(done), stoppedBy('read-only'));
  fault.resume();
  await rename(music, `${music}-away`);
  t.match(await undo(done), stoppedBy('folder-missing'));
  await rename(`${music}-away`, music);
  t.strictSame([await hashesIn(music), await kept()], [before, 0]);

  t.match(await undo(done), { state: 'done', songs: 2 });
  // A crash before the last write leaves this record, and some of the files.
  const record = join(nas.data, 'inbox', `${done.id}.json`);
  await restart(async () => {
    await writeFile(record, (await readFile(record, 'utf8')).replaceAll('"kept"', '"leaving"'));
    await mkdir(join(music, 'Kite', 'Rain'));
    await writeFile(join(music, 'Kite', 'Rain', 'cover.jpg'), 'picture of Rain');
  });
  await eventually(kept, 0);
  t.strictSame(await hashesIn(music), before, 'the next start rolls it back');
});

t.test('kept files go when they are deleted from the trash, or after 30 days', async (t) => {
  for (const album of ['Hail', 'Snow']) {
    const done = await upload(albumOf(album));
    await nas.api.album(album, 2);
    await undo(done);
  }
  // If the scan only saw the files go after the clock has skipped, their deletion would start another 30 days.
  await settled(nas);
  t.match(await nas.run('empty-trash', 'hail'), { code: 0, stdout: /Removed 2 songs/ });
  t.equal(await kept(), 4);
  await clock.skip(29 * DAY_MS);
  await nas.peer.features.uploads.uploads.undone.sweep();
  t.equal((await idsOf('Snow')).length, 2);
  await clock.skip(2 * DAY_MS);
  t.same(...(await eventually(kept, 0)));
  t.same(await trashOf(), []);
});

t.test('the trash leaves out undone songs while they are in the library again', async (t) => {
  const files = albumOf('Wind');
  const listed = async () => [(await idsOf('Wind')).length, (await nas.peer.core.status()).trash?.songs];
  const first = await upload(files);
  await nas.api.album('Wind', 2);
  await undo(first);
  t.equal((await idsOf('Wind')).length, 2, 'they are listed without waiting for the scan');
  await upload(files);
  t.same(...(await eventually(listed, [0, 0])));
  t.equal(await kept(), 4);

  await rm(join(music, 'Kite', 'Wind'), { recursive: true });
  await restart();
  t.same(...(await eventually(listed, [2, 2])));
  t.match(await trashOf(), [{ isUndoneUpload: true }, { isUndoneUpload: true }]);

  await upload(files);
  await eventually(listed, [0, 0]);
  const before = await hashesIn(music);
  await nas.api.post('trash/empty', {});
  t.strictSame([await kept(), await hashesIn(music)], [0, before]);
});

t.test('a damaged file in the trash is not put back as if it were intact', async (t) => {
  await undo(await upload({ 'One.flac': song('Fog', 'One') }));
  for (const name of await readdir(keptFolder)) await appendFile(join(keptFolder, name), 'x');
  const before = await hashesIn(music);
  t.match(await putBack(await idsOf('Fog')), stoppedBy('damaged'));
  t.strictSame(await hashesIn(music), before);
  await nas.api.post('trash/empty', {});
  t.equal(await kept(), 0);
});

t.test("another computer's page undoes an upload, but only with the uploader's key or a login", async (t) => {
  await nas.peer.stop();
  nas = await computer(suite, 'nas', nas, { cacheBytes: 0 });
  const laptop = await computer(suite, 'laptop');
  await eventually(async () => (await laptop.api.get('uploads')).inboxes.length, 1);
  const titles = ['A', 'B', 'C', 'D', 'E'];
  let undoKey = '';
  const done = await uploadTo(
    laptop.peer.httpUrl,
    Object.fromEntries(titles.map((one) => [`${one}.flac`, song('Sun', one)])),
    {
      send: async (request) => {
        const response = await transportTo(laptop.peer.httpUrl)(request);
        undoKey ||= JSON.parse(response.text).undoKey;
        return response;
      },
    },
  );
  await laptop.api.album('Sun', 5);
  const browser = new Browser(laptop.peer.httpUrl);
  const path = `/api/uploads/${done.id}`;
  t.notMatch(JSON.stringify([await browser.ask(path), await browser.ask('/api/uploads')]), undoKey);
  for (const body of [{}, { undoKey: '0'.repeat(32) }])
    t.match(await browser.ask(`${path}/undo`, body), { status: 403 });
  t.equal((await namesIn('Sun')).length, 5);
  t.match(await finished(async () => (await browser.ask(`${path}/undo`, { undoKey })).json), { songs: 5 });
  const deletions = async (): Promise<number> =>
    (await laptop.peer.core.session()).trash.songs.filter(({ id }) => done.results.some((one) => one.songId === id))
      .length;
  await eventually(deletions, 5);
  t.match(await putBack(await idsOf('Sun'), laptop), { state: 'done', songs: 5 });
  await eventually(deletions, 0);

  t.match(await undo(done, laptop), { songs: 5 });
  await eventually(deletions, 5);
  const songs = await idsOf('Sun');
  t.match(await laptop.run('empty-trash', 'sun'), { stdout: /Removed 0 songs.* keep the 5 songs deleted on nas/s });
  await nas.peer.stop();
  await eventually(async () => (await undo(done, laptop)).obstacle, { reason: 'offline', computer: 'nas' });
  t.match(await putBack(songs, laptop), stoppedBy('offline'));
  await laptop.api.post('trash/empty', {});
  nas = await computer(suite, 'nas', nas, { cacheBytes: 0 });
  await settled(nas, laptop);
  t.equal(await kept(), 5, "in an open house, another computer can't erase them");
  await nas.api.post('trash/empty', {});
  t.equal(await kept(), 0);
});

t.test('in a private house, the uploader and owners may undo an upload, which is no mass deletion', async (t) => {
  const folders = await home(t);
  const peer = await privateHouse(t, { Nora: 'owner', Anna: 'member', Ben: 'member' }, folders);
  const { uploads } = peer.features.uploads;
  await uploads.change(folders.music, undefined);
  const undoAs = async (name: string, { id, undoKey }: UploadJson) =>
    (await browserOf(peer, name)).ask(`/api/uploads/${id}/undo`, { undoKey });
  async function uploadAsAnna(album: string): Promise<UploadJson> {
    const contents = ['A', 'B', 'C', 'D', 'E'].map((title) => song(album, title));
    const files = contents.map(({ length }, i) => ({ path: `${i}.flac`, bytes: length }));
    const started = await uploads.create('Anna', files, undefined);
    const ref = { id: started.id, caller: null };
    for (const [index, bytes] of contents.entries())
      await uploads.append(ref, { index, offset: 0 }, Readable.from([bytes]));
    await uploads.act(ref, 'finish');
    await eventually(async () => (await uploads.act(ref, 'show')).state, 'done');
    return started;
  }
  const one = await uploadAsAnna('Dawn');
  const two = await uploadAsAnna('Dusk');
  await eventually(async () => (await songsOf(peer)).length, 10);
  t.match(await undoAs('Ben', one), { status: 403 });
  t.match(await undoAs('Anna', one), { status: 200 });
  t.match(await undoAs('Nora', two), { status: 200 });
  const { trash } = await peer.core.session();
  await eventually(async () => trash.massDeletion?.songs, 10);
  t.match((await peer.core.status()).trash, { songs: 10, onlyHere: 10, massDeletion: null });
});

t.test(
  'uploads stay with a house that goes private or gets a new join code, and no other house sees them',
  async (t) => {
    const { peer, api, music: path } = await computer(t, 'desktop');
    const { network } = peer.core;
    const { uploads } = peer.features.uploads;
    await api.post('inbox', { path });
    const uploadOf = (album: string) => uploadTo(peer.httpUrl, { 'One.flac': song(album, 'One') }, { profile: 'Anna' });
    const one = await uploadOf('East');
    const two = await uploadOf('West');
    const recent = async (): Promise<number> => (await uploads.list()).recent.length;
    const undoAs = async (name: string, { id }: UploadJson) =>
      (await browserOf(peer, name)).ask(`/api/uploads/${id}/undo`, {});

    await network.close({ newKey: false });
    await addPeople(peer, { Nora: 'owner', Anna: 'member', Ben: 'member' });
    t.equal(await recent(), 2);
    t.match(await undoAs('Ben', one), { status: 403 });
    t.match(await finished(async () => (await undoAs('Anna', one)).json), { state: 'done', songs: 1 });
    await network.close({ newKey: true });
    t.equal(await recent(), 1);

    await network.join('the house of some friends next door');
    t.equal(await recent(), 0);
    await t.rejects(uploads.act({ id: two.id, caller: null }, 'show'), { code: 'NOT_FOUND' });
    await network.back();
    t.match(await finished(async () => (await undoAs('Nora', two)).json), { state: 'done', songs: 1 });
  },
);
