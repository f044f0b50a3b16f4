// Uploads through one computer into the inbox of another.
import { mkdir, readdir, readFile, rename, rmdir, writeFile } from 'node:fs/promises';
import { request } from 'node:http';
import { dirname, join } from 'node:path';
import t from 'tap';
import { UPLOAD_IDLE_MS } from '../../../lib/api/upload-limits.ts';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import { STAGING } from '../../../peer/features/uploads/disk.ts';
import { flac, mp3, wav } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { encodeText } from '../../fixtures/music/code-pages.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { damage } from '../../fixtures/faults/damage.ts';
import { houseWithEveryRole } from '../../fixtures/houses/every-role.ts';
import { type Files, offered, transportTo, uploadTo, zipOf } from '../../fixtures/clients/uploading.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const suite = t;
const background = new BackgroundControl().hold('copies');
let nas = await computer(t, 'nas');
const laptop = await computer(t, 'laptop', undefined, { background });
const inbox = join(dirname(nas.music), 'inbox');
const url = laptop.peer.httpUrl;

const song = (title: string, frequency: number, album = 'Sky'): Buffer =>
  flac({ frequency, tags: { title, artist: 'Kite', album, track: 1 } });
const upload = (files: Files): Promise<UploadJson> => uploadTo(url, files);
const stored = ({ results }: UploadJson): unknown[] => results.map(({ storedAs, reason }) => storedAs ?? reason);
const when = async ({ id }: UploadJson, isReached: (upload: UploadJson) => boolean): Promise<UploadJson> =>
  (await until('the upload gets there', () => laptop.api.get(`uploads/${id}`), isReached)).value;
const inboxIsListed = () =>
  until(
    'the inbox is listed',
    () => laptop.api.get('uploads'),
    ({ inboxes }) => inboxes.length > 0,
  );
const ALBUM = { 'x/a.flac': song('Gust?', 300), 'x/a.lrc': '[00:00.10]Up', 'x/front.jpg': 'picture' };

t.test('uploads need an inbox', async (t) => {
  await t.rejects(upload(ALBUM), { code: 'NO_INBOX' });
  t.match(await nas.run('folders', 'inbox', inbox, '--quota', '10MB'), { code: 0, stdout: /^Uploads go to/ });
  await inboxIsListed();
});

t.test('an album is stored byte for byte, and may be deleted once two computers have verified it', async (t) => {
  const done = await upload(ALBUM);
  t.strictSame(stored(done), ['Kite/Sky/01 Gust_.flac', 'Kite/Sky/01 Gust_.lrc', 'Kite/Sky/cover.jpg']);
  t.ok(ALBUM['x/a.flac'].equals(await readFile(join(inbox, 'Kite/Sky/01 Gust_.flac'))));
  t.match(await when(done, ({ holders }) => holders[0]?.verified === 1), { mayDelete: 'nothing', isCopying: true });
  background.release('copies');
  t.match(await when(done, ({ isCopying }) => !isCopying), { mayDelete: 'everything' });
  t.match((await laptop.api.get('uploads')).recent, [{ profile: 'Anna', albums: [{ title: 'Sky', artist: 'Kite' }] }]);
});

t.test('known files are not stored twice, but other versions are stored', async (t) => {
  const before = await hashesIn(inbox);
  t.strictSame(
    (await upload(ALBUM)).results.map(({ outcome }) => outcome),
    ['known', 'known', 'known'],
  );
  t.strictSame(await hashesIn(inbox), before);
  const other = await upload({ 'b.flac': song('gust?', 310), 'b.lrc': '[00:00.10]Down' });
  t.strictSame(stored(other), ['Kite/Sky/01 gust_ (2).flac', 'Kite/Sky/01 gust_ (2).lrc']);
  t.match(other, { mayDelete: 'nothing', results: [{ hasOtherVersion: true }] });
  t.has(await hashesIn(inbox), before);
});

t.test('someone who has only uploaded is a person, who can be renamed', async (t) => {
  t.match(await laptop.api.get('profiles'), [{ name: 'Anna' }]);
  for (const [from, to] of [
    ['Anna', 'Annie'],
    ['Annie', 'Anna'],
  ])
    t.match(await laptop.api.post('profiles/rename', { from, to }), { id: 'anna', name: to });
});

t.test('the command uploads a ZIP, and names the files to keep', async (t) => {
  const path = join((await home(t)).music, 'shop.zip');
  const files = { '../../é.flac': song('Tail', 320, 'Shop'), 'livré.pdf': 'pdf', 'a.exe': 'MZ', '__MACOSX/._a': 'x' };
  await writeFile(path, zipOf(files));
  const { code, stdout } = await laptop.run('upload', path, '--to', 'nas');
  t.equal(code, 0);
  t.match(stdout, /Verified on nas and laptop\..*except.*\n {2}shop.zip\/livré.pdf\n {2}shop.zip\/a.exe\n$/);
  t.strictSame(await readdir(join(inbox, 'Kite/Shop')), ['01 Tail.flac', 'livré.pdf']);
});

t.test("nobody is told to delete the library's own file", async (t) => {
  const { stdout } = await nas.run('upload', join(inbox, 'Kite/Shop/01 Tail.flac'), '--json');
  t.match(JSON.parse(stdout), { mayDelete: 'nothing', results: [{ verified: 2, isLibraryFile: true }] });
});

t.test('cue sheets still divide their audio, and untagged files keep their names', async (t) => {
  const done = await upload({
    'Box/CD1/image.flac': flac({ seconds: 12, frequency: 330 }),
    'Box/CD1/disc.cue': cueSheet('image.wav', ['Cue A', 'Cue B']),
    'Box/CD2/what?.flac': flac({ seconds: 12, frequency: 340 }),
    'Box/CD2/disc.cue': cueSheet('what?.flac', ['Cue C', 'Cue D']),
    'memo.mp3': await mp3({ frequency: 350 }),
    'broken.mp3': 'no audio',
  });
  t.match(stored(done), [
    /CD1\/image.flac$/,
    /CD1\/disc.cue$/,
    /what_.flac$/,
    /what_.cue$/,
    'Unknown Album/memo.mp3',
    'bad-audio',
  ]);
  t.match(await when(done, ({ isCopying }) => !isCopying), { mayDelete: 'songs' });
  t.equal((await songsOf(nas.peer)).filter(({ title }) => title.startsWith('Cue')).length, 4);
});

t.test(
  'an album with the name of another keeps its own cover, and untagged songs get their names from a ZIP',
  async (t) => {
    const namesake = await upload({ 'a.flac': song('Calm', 380), 'folder.jpg': 'another picture' });
    t.strictSame(stored(namesake), ['Kite/Sky (2)/01 Calm.flac', 'Kite/Sky (2)/cover.jpg']);
    const files = { '山田花子/夜のソナタ/01 春の表情.flac': flac({ frequency: 390 }) };
    const zip = zipOf(files, { encode: (path) => encodeText(path, 'shift_jis') });
    t.strictSame(stored(await upload({ 'a.zip': zip })), Object.keys(files));
  },
);

t.test('a Deflate64 archive is refused at its first piece', async (t) => {
  const files = { 'big.zip': Buffer.concat([zipOf(ALBUM, { methodOf: () => 9 }), Buffer.alloc(3e6)]) };
  const states = new Set<string>();
  const refused = uploadTo(url, files, { onProgress: ({ state }) => states.add(state) });
  await t.rejects(refused, { code: 'BAD_ZIP', message: /big.zip uses Deflate64/ });
  t.notOk(states.has('checking'));
});

t.test('failed and cancelled uploads leave nothing behind', async (t) => {
  const before = await hashesIn(inbox);
  const good = { 'good.flac': song('Never', 360) };
  await t.rejects(upload({ 'big.wav': Buffer.alloc(11e6) }), { code: 'INBOX_FULL' });
  await t.rejects(upload({ ...good, 'a.zip': zipOf({ 'a.wav': Buffer.alloc(11e6) }) }), { code: 'INBOX_FULL' });
  await t.rejects(upload({ ...good, 'a.zip': zipOf({ 'a.wav': Buffer.alloc(20e6) }) }), { code: 'ZIP_TOO_LARGE' });
  await t.rejects(upload({ ...good, 'a.zip': zipOf(good).fill(7, 60, 70) }), { code: 'BAD_ZIP' });
  const announce = (path: string, bytes: number) =>
    laptop.peer.features.uploads.uploads.create('Anna', [{ path, bytes }], undefined);
  await t.rejects(announce('a.wav', 5e9), { code: 'TOO_LARGE' });
  await nas.api.post('inbox', { path: inbox, quotaBytes: 9e15 });
  await t.rejects(announce('a.zip', 8e15), { code: 'DISK_FULL' });
  const stop = new AbortController();
  const cancelled = uploadTo(
    url,
    { ...good, ...ALBUM },
    { signal: stop.signal, onProgress: ({ sentBytes }) => sentBytes > 0 && stop.abort() },
  );
  await t.rejects(cancelled, { code: 'CANCELLED' });
  t.strictSame([await hashesIn(inbox), await readdir(join(inbox, STAGING))], [before, []]);
});

t.test('an upload continues at its byte after a cut and a restart, through a proxy with a low limit', async (t) => {
  const files = { 'long.wav': wav({ seconds: 30, frequency: 370 }) };
  const started: UploadJson = await laptop.api.act('uploads', { files: offered(files) });
  const headers = { 'content-type': 'application/octet-stream' };
  const cut = request(`${url}/api/uploads/${started.id}/files/0?offset=0`, { method: 'POST', headers });
  cut.on('error', () => undefined).write(files['long.wav'].subarray(0, 2 ** 17));
  await when(started, ({ files }) => files[0]?.receivedBytes === 2 ** 17);
  cut.destroy();
  await nas.peer.stop();
  nas = await computer(suite, 'nas', nas);
  await inboxIsListed();
  const starts: number[] = [];
  const done = await uploadTo(url, files, {
    send: async (sent) => {
      if (!sent.piece) return transportTo(url)(sent);
      starts.push(sent.piece.start);
      if (sent.piece.end - sent.piece.start > 2 ** 20) return { status: 413, text: '<html>' };
      // A request that arrives twice does no harm.
      return transportTo(url)(sent).then(() => transportTo(url)(sent));
    },
  });
  t.strictSame([done.id, starts[0]], [started.id, 2 ** 17]);
  t.ok(files['long.wav'].equals(await readFile(join(inbox, done.results[0]?.storedAs ?? ''))));
});

t.test('a known file that is damaged on the disk is stored again', async (t) => {
  damage(join(inbox, 'Kite/Sky/01 Gust_.flac'), -20);
  const done = await upload({ 'a.flac': ALBUM['x/a.flac'] });
  t.equal(done.results[0]?.outcome, 'added');
  t.ok(ALBUM['x/a.flac'].equals(await readFile(join(inbox, done.results[0]?.storedAs ?? ''))));
});

t.test('nothing is written to the mount point of an unplugged disk, and the inbox can be turned off', async (t) => {
  const files = { 'a.wav': Buffer.alloc(5e6) };
  await laptop.api.act('uploads', { files: offered(files) });
  await rename(inbox, `${inbox}-away`);
  await mkdir(inbox);
  await t.rejects(upload(files), { code: 'INBOX_MISSING' }, 'midway');
  await t.rejects(upload(files), { code: 'INBOX_MISSING' }, 'at the start');
  await rmdir(inbox);
  await rename(`${inbox}-away`, inbox);
  t.match(await nas.run('folders', 'inbox', '--off'), { code: 0 });
  await t.rejects(upload(files), { code: 'NO_INBOX' });
  t.notOk((await readdir(inbox)).includes(STAGING));
});

t.test("an upload is closed to other members, and is deleted when it's abandoned", async (t) => {
  const clock = new SkippingClock();
  const { as } = await houseWithEveryRole(t, { clock });
  const { music: path } = await home(t);
  await as.machine.ask('POST /api/inbox', { body: { path } });
  const { id } = (await as.Anna.ask('POST /api/uploads', { body: { profile: 'Anna', files: offered(ALBUM) } })).json;
  t.equal((await as.Ben.ask('POST /api/uploads/:id/cancel', { params: { id } })).status, 403);
  t.equal((await as.Anna.ask('GET /api/uploads/:id', { params: { id } })).json.state, 'receiving');
  await clock.skip(UPLOAD_IDLE_MS + 1_000);
  await until(
    'it is deleted',
    () => readdir(join(path, STAGING)),
    ({ length }) => length === 0,
  );
});
