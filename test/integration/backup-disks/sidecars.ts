// Covers and the other files beside the music: which of them a backup has, and when they are read.
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Gate } from '../../../storage/gate/gate.ts';
import { flac } from '../../fixtures/audio.ts';
import { ALBUMS, caughtUp, fill, laptopWithDisk, musicOn, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { cueSheet } from '../../fixtures/music/cue.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';

const MUSIC = {
  ...ALBUMS,
  'Ada/artist.jpg': 'a portrait',
  'Ada/Shop/1.flac': flac({ frequency: 700, tags: { ...tags('Bought'), artist: 'Ada', cover: Buffer.from('small') } }),
  'Ada/Shop/Front.jpg': 'a large cover',
  'rips/image.flac': flac({ seconds: 3, frequency: 555 }),
  'rips/my rip.cue': cueSheet('image.flac', ['Quay', 'Buoy']),
};

/** Collects the sidecars that are read in a folder. The scanner's workers have their own test. */
function recordReads(t: Test, folder: string): string[] {
  const paths: string[] = [];
  const { perform } = Gate.prototype;
  t.teardown(() => void (Gate.prototype.perform = perform));
  Gate.prototype.perform = function (call, thread) {
    const path = call.name === 'readFile' || call.name === 'open' ? String(call.args[0]) : '';
    if (path.startsWith(folder) && /\.(jpg|lrc|cue)$/i.test(path)) paths.push(path);
    return perform.call(this, call, thread);
  };
  return paths;
}

t.test('an unchanged plug or start reads no covers, lyrics or cue sheets', async (t) => {
  const { laptop, disk, drawer, parts } = await laptopWithDisk(t, MUSIC);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
  const reads = recordReads(t, laptop.music);
  await rename(disk, drawer);
  t.match(await caughtUp(laptop), [{ state: 'unplugged' }]);
  await rename(drawer, disk);
  t.match(await caughtUp(laptop), [{ state: 'complete' }]);
  await laptop.peer.stop();
  const restarted = await computer(t, 'laptop', laptop, parts);
  t.match(await caughtUp(restarted), [{ state: 'complete' }]);
  t.strictSame(reads, []);

  await fill(laptop.music, { 'Ada/Shop/Front.jpg': 'a better cover' });
  await caughtUp(restarted);
  t.strictSame([...new Set(reads)], [join(laptop.music, 'Ada/Shop/Front.jpg')]);
  t.strictSame(await musicOn(disk), await hashesIn(laptop.music));
});

t.test("another computer's cover is backed up and restored, although its song has a picture in its tags", async (t) => {
  const { laptop, disk } = await laptopWithDisk(t, {});
  const desk = await withMusic(t, 'desk', MUSIC);
  await caughtUp(laptop, desk);
  await desk.peer.stop();
  const to = (await home(t)).music;
  t.match(await laptop.run('restore', '--from', disk, '--to', to), { code: 0 });
  t.strictSame(await hashesIn(to), await hashesIn(desk.music));
});

t.test('the files that the disk lacks are counted and listed, apart from litter and ignored files', async (t) => {
  const others = ['Kites/Videos/live.mkv', 'Kites/show.mov', 'Reeds/notes.txt', 'bought.m4p', 'gym.m3u'];
  const uncounted = ['Kites/Thumbs.db', 'desktop.ini', '.DS_Store', '@eaDir/a.jpg', 'work/tax.pdf', 'Kites/a.tmp'];
  const { laptop, disk } = await laptopWithDisk(t, {
    ...MUSIC,
    ...Object.fromEntries([...others, ...uncounted].map((name) => [name, name])),
    '.ndignore': 'work/\n*.tmp\n',
  });
  const at = (name: string): string => join(laptop.music, name);
  t.strictSame(Object.keys(await musicOn(disk)).sort(), Object.keys(MUSIC).sort());
  t.equal((await laptop.run('status', '--other-files')).stdout, `${others.map(at).join('\n')}\n`);
  for (const command of ['status', 'storage'])
    t.match((await laptop.run(command)).stdout, /5 other files in this computer's music folders aren't backed up/);

  await rm(at('Kites/Videos'), { recursive: true });
  await rm(at('bought.m4p'));
  await rename(at('Reeds/notes.txt'), at('Kites/3.txt'));
  await caughtUp(laptop);
  t.strictSame(await laptop.api.get('files/other'), ['Kites/show.mov', 'gym.m3u'].map(at));
});
