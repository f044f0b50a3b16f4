// Updated computers keep the rules for last copies while a computer with release 0.3 shares their network.
import { rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { type Computer, computer } from '../../fixtures/computer.ts';
import { cacheFiles, writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { releasedMissing, releasedProgram, startProgram, THIRD } from '../../fixtures/released.ts';
import { GROUP, home, networkOf, songsOf } from '../../fixtures/whole-peer.ts';

const statusOf = ({ peer }: Computer) => peer.core.status();
const titlesOn = async ({ peer }: Computer) => (await songsOf(peer)).map(({ title }) => title).sort();
const restorable = async ({ api }: Computer): Promise<string[]> =>
  (await api.get('trash')).songs.flatMap(({ title, copy }: any) => (copy === 'none' ? [] : title));

t.test(`last copies are kept beside ${THIRD}, which keeps syncing`, { skip: releasedMissing() }, async (t) => {
  const program = releasedProgram(THIRD);
  const folders = await home(t);
  const oldFolders = await home(t);
  const deleted = await writeSong(folders, 'Deleted');
  const kept = await writeSong(folders, 'Kept');
  // Without it, the empty folder would count as an unplugged disk.
  await writeFile(join(folders.music, 'notes.flac'), 'not a song');
  const attic = await computer(t, 'attic', folders, { cacheBytes: 0 });
  // The hall has space for two copies, and the older computer for none.
  const hall = await computer(t, 'hall', undefined, { cacheBytes: 1_600_000 });
  const network = ['--network', networkOf(t), '--group', `${GROUP.host}:${GROUP.port}`, '--cache', '0'];
  await startProgram(t, program, [oldFolders.music, '--data', oldFolders.data, '--name', 'old', ...network]);
  const protectedSongs = async () => (await statusOf(hall)).copies?.protected;
  const isOldInSync = async () => (await statusOf(hall)).members.find(({ name }) => name === 'old')?.inSync;
  await eventually(protectedSongs, 2);

  await rm(deleted);
  await eventually(() => restorable(hall), ['Deleted']);
  await writeSong(oldFolders, 'New');
  await eventually(async () => (await statusOf(hall)).copies?.shortfall?.songs, 1);
  t.same(await restorable(hall), ['Deleted'], 'the last copy of a deleted song outranks a spare');

  await rename(attic.music, `${attic.music}-away`);
  await attic.peer.core.folders.rescan();
  t.same(...(await eventually(protectedSongs, 0)), 'an unreadable folder does not count');
  t.same(...(await eventually(isOldInSync, true)), 'the older computer carries the registers that say so');
  await rename(`${attic.music}-away`, attic.music);
  await attic.peer.core.folders.rescan();
  await eventually(protectedSongs, 1);

  await attic.api.post('leave', { leaving: true });
  await rm(kept);
  await attic.peer.core.folders.rescan();
  await (await attic.peer.core.session()).ownRegisters.settled();
  await eventually(async () => (await statusOf(attic)).members.every(({ inSync }) => inSync), true);
  await writeSong(oldFolders, 'Newer');
  t.same(...(await eventually(() => titlesOn(hall), ['Kept', 'New', 'Newer'])), 'deleting after leave does not count');
  t.same([await restorable(hall), (await cacheFiles(hall, '.chunks')).length], [['Deleted'], 2]);
  t.same(...(await eventually(isOldInSync, true)));
});
