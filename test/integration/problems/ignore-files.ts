// Ignore files that were written while the peer was stopped.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { TRASH_KEPT_MS } from '../../../lib/limits.ts';
import { systemClock } from '../../../lib/time.ts';
import { flac } from '../../fixtures/audio.ts';
import { Listener } from '../../fixtures/clients/listener.ts';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { expectFixed, expectProblem } from '../../fixtures/problems.ts';
import { releasedMissing, releasedProgram, startProgram, TENTH } from '../../fixtures/released.ts';
import { settled } from '../../fixtures/settled.ts';
import { GROUP, type Home, home, networkOf, songsOf } from '../../fixtures/whole-peer.ts';

async function twoSongs(t: Test): Promise<Home> {
  const folders = await home(t);
  for (const [i, title] of ['Morning', 'Memo'].entries())
    await writeFile(join(folders.music, `${title}.flac`), flac({ seconds: 1 + i, tags: { title, album: 'Home' } }));
  return folders;
}

const titlesOf = async ({ peer }: Computer): Promise<string[]> => (await songsOf(peer)).map(({ title }) => title);

const leftOutOn = async ({ peer }: Computer): Promise<number | undefined> =>
  (await peer.core.status()).trash?.leftOut?.songs;

t.test('an ignore file withdraws songs at the start, and is named for 30 days to those with the login', async (t) => {
  const folders = await twoSongs(t);
  const ignoreFile = join(folders.music, '.ndignore');
  await (await computer(t, 'attic', folders)).peer.stop();
  await writeFile(ignoreFile, 'Memo*');
  await (await computer(t, 'attic', folders)).peer.stop();

  let laterMs = TRASH_KEPT_MS - 3_600_000;
  const clock = { ...systemClock, wall: () => systemClock.wall() + laterMs };
  const attic = await computer(t, 'attic', folders, { clock });
  t.strictSame(await titlesOf(attic), ['Morning']);
  await expectProblem(t, attic, 'ignored-songs', { songs: 1 });
  t.match((await attic.run('status')).stdout, `${ignoreFile} (1 song)`);

  const visit = (route: string): Promise<Response> => fetch(`${attic.peer.httpUrl}/api/${route}`);
  t.notMatch(await (await visit('status')).text(), 'ndignore');
  t.notOk((await visit('folders')).ok);

  laterMs = TRASH_KEPT_MS;
  t.notMatch((await attic.run('status')).stdout, 'ignore file');
});

t.test('the songs that 0.10 was holding are withdrawn as left out', { skip: releasedMissing() }, async (t) => {
  const folders = await twoSongs(t);
  const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`];
  for (const patterns of ['Other', 'Memo*']) {
    await writeFile(join(folders.music, '.mpdignore'), patterns);
    const old = await startProgram(t, releasedProgram(TENTH), [folders.music, '--data', folders.data, ...network]);
    await new Listener(old.http, folders).album('Home', 2);
    await old.stop();
  }

  const attic = await computer(t, 'attic', folders);
  await expectProblem(t, attic, 'ignored-songs', { songs: 1 });
  t.strictSame([await titlesOf(attic), await leftOutOn(attic)], [['Morning'], 1]);

  await rm(join(folders.music, '.mpdignore'));
  await expectFixed(t, attic, 'ignored-songs', 'check-folders');
  await attic.api.album('Home', 2);
});

t.test('a song still counts as left out if a crash kept its withdrawal from being announced', async (t) => {
  const folders = await twoSongs(t);
  const first = await computer(t, 'attic', folders);
  const { ownRegisters } = await first.peer.core.session();
  ownRegisters.lost = async () => undefined;
  await writeFile(join(folders.music, '.ndignore'), 'Memo*');
  await rm(join(folders.music, 'Morning.flac'));
  await first.peer.core.folders.rescan();
  await settled(first);
  await first.peer.stop();

  const attic = await computer(t, 'attic', folders);
  t.strictSame([await titlesOf(attic), await leftOutOn(attic)], [[], 1]);
});
