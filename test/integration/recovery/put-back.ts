// Putting deleted songs back through a computer that never had their files.
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import t from 'tap';
import { STANDARD, writeAlbum } from '../../fixtures/music/album-files.ts';
import { computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { failWith } from '../../fixtures/faults/faulty-disk.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home } from '../../fixtures/whole-peer.ts';

const suite = t;
const folders = await home(t);
const second = join(dirname(folders.music), 'second');
await mkdir(second);
await writeSong(folders, 'Bystander');
const album = await writeAlbum(second, STANDARD);
await writeFile(join(album, 'Gust.lrc'), '[00:00.10]Up');
await writeAlbum(second, { ...STANDARD, album: 'Lessons', titles: ['Scales'] });
const options = { folders: [folders.music, second], cacheBytes: 0 };
let attic = await computer(t, 'attic', folders, options);
let hall = await computer(t, 'hall');
await protectedSongs(hall, 6);
const first = await hashesIn(folders.music);
const whole = await hashesIn(second);
await rm(album, { recursive: true });
await eventually(async () => (await hall.api.get('trash')).withCopy, 4);
const rest = await hashesIn(second);

const idsOf = async (q: string): Promise<string[]> =>
  (await hall.api.get(`trash?q=${q}`)).songs.map(({ id }: any) => id);
const songs = await idsOf('updraft');
async function putBack(through = hall, ids = songs): Promise<any> {
  const outcome = await through.api.post('trash/put-back', { songs: ids });
  return outcome.state === 'running' ? putBack(through, ids) : outcome;
}
const stoppedBy = (reason: string, name = 'attic') => ({
  state: 'stopped',
  songs: 0,
  skipped: 0,
  obstacle: { reason, computer: name },
});

t.test('a folder that is read-only or unplugged is named, and nothing is written anywhere', async (t) => {
  const fault = failWith('EROFS', second, ['mkdtemp', 'mkdir', 'write']);
  t.strictSame(await putBack(), stoppedBy('read-only'));
  fault.resume();
  await rename(second, `${second}-away`);
  t.strictSame(await putBack(), stoppedBy('folder-missing'));
  await rename(`${second}-away`, second);
  await attic.peer.core.folders.rescan();
  t.strictSame([await hashesIn(folders.music), await hashesIn(second), await hashesIn(hall.music)], [first, rest, {}]);
});

t.test('an offline computer is named, whether it had the files or has the copies', async (t) => {
  await attic.peer.stop();
  await eventually(putBack, stoppedBy('offline'));
  attic = await computer(suite, 'attic', folders, options);
  await hall.peer.stop();
  await eventually(() => putBack(attic), stoppedBy('offline', 'hall'));
  t.strictSame(await hashesIn(second), rest);
  hall = await computer(suite, 'hall', hall);
});

t.test('an album returns to its own computer and folder, beside a file that took a name', async (t) => {
  await t.rejects(hall.api.post('trash/put-back', { songs, to: hall.music }), /BAD_USAGE/);
  await t.rejects(putBack(hall, ['0'.repeat(32)]), /not in the trash/);
  await mkdir(album);
  await writeFile(join(album, 'Tail.flac'), 'something else');
  const taken = await hashesIn(second);
  await eventually(putBack, { state: 'done', songs: 4, skipped: 0, obstacle: null });
  const tail = (suffix: string): string => `${basename(album)}/Tail${suffix}.flac`;
  t.strictSame(await hashesIn(second), { ...whole, ...taken, [tail(' (2)')]: whole[tail('')] });
  t.strictSame([await hashesIn(folders.music), await hashesIn(hall.music)], [first, {}]);
  t.same(...(await eventually(async () => (await hall.api.get('trash')).total, 0)));
  t.equal(await attic.api.get('restore'), null, 'no report stays on the pages of that computer');
});
