// Copies that don't count as protection are not lost unannounced: those with earlier tags, of deleted songs, or on a
// disconnected disk.
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { mp3 } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/damage.ts';
import { eventually } from '../../fixtures/listener.ts';
import { home, songsOf } from '../../fixtures/whole-peer.ts';

for (const first of ['laptop', 'nas'] as const) {
  t.test(`a song is restored with its earlier tags if the ${first} stops before the new ones are copied`, async (t) => {
    const folders = await home(t);
    const write = async (title: string): Promise<void> => {
      await writeFile(join(folders.music, 'song.new'), await mp3({ seconds: 1, tags: { title, artist: 'Noise' } }));
      await rename(join(folders.music, 'song.new'), join(folders.music, 'song.mp3'));
    };
    await write('Rian');
    const hashes = Object.values(await hashesIn(folders.music));
    const background = new BackgroundControl();
    const laptop = await computer(t, 'laptop', folders);
    const busy = await computer(t, 'nas', undefined, { background });
    await protectedSongs(busy, 1);
    background.hold('copies');
    await write('Rain');
    await eventually(async () => (await songsOf(busy.peer)).map(({ title }) => title), ['Rain']);
    await protectedSongs(busy, 0);

    const to = join(dirname(busy.music), 'out');
    await (first === 'laptop' ? laptop : busy).peer.stop();
    await laptop.peer.stop();
    const nas = first === 'laptop' ? busy : await computer(t, 'nas', busy);
    const restore = async (): Promise<unknown> => (await nas.run('restore', '--machine', 'laptop', '--to', to)).code;
    t.equal(...(await eventually(restore, 0)));
    t.strictSame(Object.values(await hashesIn(to)), hashes);
  });
}

t.test('leave says that the last copies of deleted songs are not handed over', async (t) => {
  const folders = await home(t);
  const rain = await writeSong(folders, 'Rain');
  await writeSong(folders, 'Snow');
  await computer(t, 'laptop', folders);
  const nas = await computer(t, 'nas');
  await protectedSongs(nas, 2);
  await rm(rain);
  await eventually(async () => (await nas.peer.core.status()).trash?.onlyHere, 1);
  t.match(await nas.run('leave'), {
    code: 0,
    stdout: /Not handed over: the last copies of 1 deleted song.*\nEverything else/,
  });
});

t.test('leave does not say that it is safe while the disk for copies is disconnected', async (t) => {
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  await computer(t, 'laptop', folders);
  const first = await computer(t, 'nas');
  const usb = join(dirname(first.music), 'usb');
  await mkdir(usb);
  await first.api.post('storage/folder', { folder: usb });
  await protectedSongs(first, 1);
  await first.peer.stop();
  await rename(usb, `${usb}-unplugged`);
  const nas = await computer(t, 'nas', first);
  t.match(await nas.run('safe', 'nas'), { code: 1, stdout: /disconnected/ });
  t.match(await nas.run('leave'), { code: 1, stdout: /disconnected, and may have the last copies/ });
});
