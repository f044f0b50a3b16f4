// `verify` finds damage in originals and copies, replaces the copies, and leaves the music folder alone.
import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { VerifyJson } from '../../../lib/api/recovery.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { type Computer, computer, hashesIn, protectedSongs } from '../../fixtures/computer.ts';
import { cacheFiles, damage, writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home, original, songsOf } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

async function verify(on: Computer, ...words: string[]): Promise<VerifyJson & { readonly code: number | null }> {
  const { code, stdout } = await on.run('verify', '--json', ...words);
  return { ...JSON.parse(stdout), code };
}

t.test('a damaged original is named and remembered, and does not become the song', async (t) => {
  const folders = await home(t);
  const rain = await writeSong(folders, 'Rain');
  await writeSong(folders, 'Snow');
  await writeFile(join(folders.music, 'notes.mp3'), 'not audio');
  const good = await readFile(rain);
  const first = await computer(t, 'nas', folders);
  const idsOn = async ({ peer }: Computer): Promise<string[]> => (await songsOf(peer)).map(({ id }) => id);
  const ids = await idsOn(first);
  t.match(await first.run('verify'), { code: 0, stdout: /^Verified 2 files \(1\.4 MB\)\. No damage was found\.\n$/ });

  damage(rain);
  const hashes = await hashesIn(folders.music);
  t.match(await first.run('verify', '--all'), { code: 1, stdout: /1 file is damaged:\n {2}.*Rain\.wav\n/ });
  t.match(await verify(first, 'rain'), { code: 1, intact: 0, damaged: 1, damagedFiles: [{ title: 'Rain' }] });
  t.match(await verify(first, 'snow'), { code: 0, intact: 1, damaged: 0 });
  t.strictSame(
    first.events.filter(({ event }) => event === 'file-changed'),
    [],
    'the scanner was not told',
  );
  await first.peer.stop();

  const nas = await computer(t, 'nas', folders);
  t.strictSame(await idsOn(nas), ids);
  t.strictSame(await hashesIn(folders.music), hashes, 'nothing was written to the music folder');
  t.match((await nas.run('status', '--files')).stdout, /Rain\.wav: is damaged\n/);
  await writeFile(rain, good);
  const damagedFiles = async (): Promise<number> =>
    (await nas.peer.core.files()).filter(({ reason }) => reason === 'is damaged').length;
  t.same(...(await eventually(damagedFiles, 0)), 'a file that was replaced is no longer listed');
  t.match(await verify(nas), { code: 0, intact: 2 });

  await rename(folders.music, `${folders.music}-unplugged`);
  t.match(await verify(nas), { code: 1, intact: 0, damaged: 0, unreadable: 2 });
});

t.test('a damaged copy is replaced, or reported until a computer with the song is online', async (t) => {
  const folders = await home(t);
  const good = await readFile(await writeSong(folders, 'Rain'));
  const laptop = await computer(t, 'laptop', folders);
  const first = await computer(t, 'nas');
  await protectedSongs(first, 1);
  const [chunks] = await cacheFiles(first, '.chunks');
  const [edges] = await cacheFiles(first, '.edges');
  damage(chunks as string);
  damage(chunks as string, -600_000);
  damage(edges as string, 84);
  t.match(await verify(first), { code: 0, intact: 0, replaced: 1, damaged: 0 });
  t.match(await verify(first), { code: 0, intact: 1, replaced: 0 });

  await laptop.peer.stop();
  damage(chunks as string);
  t.match(await first.run('verify'), { code: 1, stdout: /1 file is damaged:\n {2}the copy of Rain by Noise\n/ });
  await first.peer.stop();
  const nas = await computer(t, 'nas', first);
  t.match(await verify(nas), { code: 1, damaged: 1 }, 'the damage is still known after a restart');

  const back = await computer(t, 'laptop', laptop);
  await protectedSongs(nas, 1);
  await back.peer.stop();
  t.match(await verify(nas), { code: 0, intact: 1 });
  t.ok((await original(nas.peer, (await songsOf(nas.peer))[0]?.id as string)).equals(good));
});

t.test('verify refuses wrong usage and a second run, and can be cancelled', async (t) => {
  const folders = await home(t);
  await writeSong(folders, 'Rain');
  await computer(t, 'laptop', folders, { cacheBytes: 0 });
  const background = new BackgroundControl().hold('copies');
  const nas = await computer(t, 'nas', undefined, { background });
  await eventually(async () => (await songsOf(nas.peer)).length, 1);
  t.match(await nas.run('verify', 'rain', '--all'), { code: 2 });
  t.match(await nas.run('verify', 'xylophone'), { code: 4, stderr: /no song matches/ });
  t.match(await nas.run('verify', 'rain'), { code: 4, stderr: /no file or copy/ });
  t.match(await nas.run('verify'), { code: 0, stdout: /no songs to verify/ });

  background.release('copies');
  await protectedSongs(nas, 1);
  background.hold('copies');
  damage((await cacheFiles(nas, '.chunks'))[0] as string);
  const { verification } = nas.peer.core;
  await verification.verify();
  await until(
    'the copy has been read',
    () => verification.latest?.bytes ?? 0,
    (bytes) => bytes > 0,
  );
  t.match(await nas.run('verify'), { code: 1, stderr: /already being verified/ });
  t.match(await nas.run('verify', '--cancel'), { code: 0, stdout: 'Stopped verifying.\n' });
  t.equal(verification.latest?.state, 'cancelled');
});
