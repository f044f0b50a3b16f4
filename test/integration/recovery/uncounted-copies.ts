// Copies that don't count as protection are not lost unannounced: those with earlier tags, of deleted songs, or on a
// disconnected disk.
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import { closeNetwork, codeOf } from '../../../lib/crypto/network-key.ts';
import { hex } from '../../../lib/ids.ts';
import { sha256 } from '../../../lib/music/content.ts';
import { mp3 } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home, networkOf, original, songsOf } from '../../fixtures/whole-peer.ts';

/** A song is retagged on the laptop while the NAS is too busy to copy the new tags. */
async function retaggedSong(t: Test) {
  const folders = await home(t);
  const write = async (title: string): Promise<void> => {
    await writeFile(join(folders.music, 'song.new'), await mp3({ seconds: 1, tags: { title, artist: 'Noise' } }));
    await rename(join(folders.music, 'song.new'), join(folders.music, 'song.mp3'));
  };
  await write('Rian');
  const hashes = Object.values(await hashesIn(folders.music));
  const background = new BackgroundControl();
  const laptop = await computer(t, 'laptop', folders);
  const nas = await computer(t, 'nas', undefined, { background });
  await protectedSongs(nas, 1);
  background.hold('copies');
  await write('Rain');
  await eventually(async () => (await songsOf(nas.peer)).map(({ title }) => title), ['Rain']);
  await protectedSongs(nas, 0);
  const restoreOn = async (on: Computer, ...source: string[]): Promise<void> => {
    const to = (await home(t)).music;
    t.equal(...(await eventually(async () => (await on.run('restore', ...source, '--to', to)).code, 0)));
    t.strictSame(Object.values(await hashesIn(to)), hashes);
  };
  return { laptop, nas, background, restoreOn };
}

t.test('a song is restored with its earlier tags if its computer is lost before the new ones are copied', async (t) => {
  const { laptop, nas, restoreOn } = await retaggedSong(t);
  await laptop.peer.stop();
  await restoreOn(nas, '--computer', 'laptop');
  await eventually(async () => (await nas.run('forget', 'laptop')).code, 0);
  const titles = async (): Promise<string[]> => (await songsOf(nas.peer)).map(({ title }) => title);
  t.strictSame(...(await eventually(titles, ['Rian'])), 'it stays in the library when its computer is forgotten');
  t.equal((await nas.api.get('trash')).total, 0);
  await restoreOn(nas, '--copy-only');
});

t.test('it is also restored after a restart', async (t) => {
  const { laptop, nas, restoreOn } = await retaggedSong(t);
  for (const { peer } of [nas, laptop]) await peer.stop();
  await restoreOn(await computer(t, 'nas', nas), '--computer', 'laptop');
});

t.test('it is also restored after its disk has died, and after a change of networks', async (t) => {
  const { laptop, nas, restoreOn } = await retaggedSong(t);
  await rename(laptop.music, `${laptop.music}-unplugged`);
  await laptop.api.post('folders/rescan', {});
  await restoreOn(nas, '--computer', 'laptop');
  await nas.run('house', 'join', codeOf(closeNetwork(`${networkOf(t)}-next`)));
  await restoreOn(nas, '--copy-only');
});

t.test('its copy can be downloaded on the computer whose disk has died', async (t) => {
  const { laptop, nas, background } = await retaggedSong(t);
  await rename(laptop.music, `${laptop.music}-unplugged`);
  await laptop.api.post('folders/rescan', {});
  await eventually(async () => (await nas.run('restore', '--computer', 'laptop', '--to', nas.music)).code, 0);
  background.release('copies');
  await protectedSongs(laptop, 1);
  await nas.peer.stop();
  const bytes = await original(laptop.peer, (await songsOf(laptop.peer))[0]?.id as string);
  t.strictSame([hex(sha256(bytes))], Object.values(await hashesIn(nas.music)));
});

t.test('retire says that the last copies of deleted songs are not handed over', async (t) => {
  const folders = await home(t);
  const rain = await writeSong(folders, 'Rain');
  await writeSong(folders, 'Snow');
  await computer(t, 'laptop', folders);
  const nas = await computer(t, 'nas');
  await protectedSongs(nas, 2);
  await rm(rain);
  await eventually(async () => (await nas.peer.core.status()).trash?.onlyHere, 1);
  t.match(await nas.run('retire'), {
    code: 0,
    stdout: /Not handed over: the last copies of 1 deleted song.*\nEverything else/,
  });
});

t.test('retire does not say that it is safe while the disk for copies is disconnected', async (t) => {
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
  t.match(await nas.run('retire'), { code: 1, stdout: /disconnected, and may have the last copies/ });
});
