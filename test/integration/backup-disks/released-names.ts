// A disk that release 0.6 wrote, with names that this release no longer writes.
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { deletedOn, fill, inodesOn, song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { eventually, type Listener } from '../../fixtures/clients/listener.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { releasedMissing, SIXTH } from '../../fixtures/released.ts';
import { home } from '../../fixtures/whole-peer.ts';

const skip = releasedMissing() || process.platform !== 'linux';

t.test(`two computers take turns with a disk of ${SIXTH}, and nothing is copied again`, { skip }, async (t) => {
  const first = {
    'R.E.M./Why?/1: One.flac': song(1),
    'R.E.M./Why?/1: One.lrc': '[00:01.00]Grey on grey\n',
    'R.E.M./Why?/cover.jpg': 'a picture',
    'Bjo\u0308rk/Post/Jo\u0301ga.flac': song(2),
  };
  const old = await releasedComputer(t, SIXTH, first);
  const media = (await home(t)).music;
  let disk = join(media, 'first');
  let files: Record<string, string> = {};

  async function backUp({ api }: { api: Listener }, songs: number, added: string[]): Promise<void> {
    await api.post('folders/rescan', {});
    await eventually(async () => (await api.get('search')).songs.length, songs);
    await api.post('storage/disks', { folder: disk });
    const paths = async () => Object.keys(await inodesOn(disk).catch(() => ({}))).sort();
    t.strictSame(...(await eventually(paths, [...Object.keys(files), ...added].sort())));
    const states = async () =>
      (await api.get('storage')).backupDisks.map((one: { state: string; songs: number }) => [one.state, one.songs]);
    t.strictSame(...(await eventually(states, [['complete', songs]])));
    t.has(await inodesOn(disk), files, 'the earlier files are untouched');
    files = await inodesOn(disk);
    const next = join(media, `after ${songs}`);
    await rename(disk, next);
    disk = next;
  }

  await backUp(old, 2, Object.keys(first));
  await old.stop();

  const laptop = await computer(t, 'laptop', old);
  const desk = await withMusic(t, 'desk', { 'Cafe\u0301?/3*.flac': song(3), 'Cafe\u0301?/cover.jpg': 'another one' });
  await backUp(desk, 3, ['Café_/3_.flac', 'Café_/cover.jpg']);
  await fill(desk.music, { 'Cafe\u0301?/4?.flac': song(4) });
  await desk.api.post('folders/rescan', {});
  await backUp(laptop, 4, ['Café_/4_.flac']);
  await fill(laptop.music, { 'R.E.M./Why?/5?.flac': song(5) });
  await laptop.api.post('folders/rescan', {});
  await backUp(desk, 5, ['R.E.M./Why?/5_.flac']);

  const to = (await home(t)).music;
  t.match(await desk.run('restore', '--from', disk, '--to', to), { code: 0 });
  t.strictSame(await hashesIn(to), { ...(await hashesIn(laptop.music)), ...(await hashesIn(desk.music)) });
  t.strictSame(await deletedOn(disk), []);
});
