// A backup disk in a house where another computer still runs release 0.4, 0.5 or 0.6.
import { rename } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { Neighbourhood } from '../../../peer/transport/transport.ts';
import { ALBUMS, caughtUp, musicOn, song, withMusic } from '../../fixtures/backups/backup-disks.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { releasedComputer } from '../../fixtures/released-computer.ts';
import { FIFTH, FOURTH, releasedMissing, SIXTH } from '../../fixtures/released.ts';
import { home } from '../../fixtures/whole-peer.ts';

const skip = releasedMissing();
/** A file may be renamed while it is being read. */
const filesOn = (disk: string) => musicOn(disk).catch(() => ({}));

/** Holds up the next computer's start until it has heard from another one, as happens on a busy machine. */
function meetWhileStarting(t: Test): void {
  const { listen } = Neighbourhood.prototype;
  t.capture(Neighbourhood.prototype, 'listen', async function (this: Neighbourhood) {
    await listen.call(this);
    await eventually(async () => this.members.some(({ state }) => state === 'alive'), true);
  });
}

t.test(`the paths of a ${FIFTH} computer reach the disk, and follow a move`, { skip }, async (t) => {
  const desk = await withMusic(t, 'desk', {}, { cacheBytes: 0 });
  const { music: disk } = await home(t);
  await desk.api.post('storage/disks', { folder: disk });
  const old = await releasedComputer(t, FIFTH, ALBUMS);
  t.strictSame(...(await eventually(() => filesOn(disk), await hashesIn(old.music))));
  t.equal(...(await eventually(async () => (await old.api.get('safe')).protection.songs, 4)), 'it counts them as safe');
  await rename(join(old.music, 'Kites'), join(old.music, 'Gulls'));
  await old.api.post('folders/rescan', {});
  t.strictSame(...(await eventually(() => filesOn(disk), await hashesIn(old.music))));
});

t.test(`the songs of a ${FOURTH} computer are stored under their tags until it is updated`, { skip }, async (t) => {
  const desk = await withMusic(t, 'desk', {}, { cacheBytes: 0 });
  const { music: disk } = await home(t);
  await desk.api.post('storage/disks', { folder: disk });
  const old = await releasedComputer(t, FOURTH, { 'Kites/3.flac': song(3) });
  const files = await hashesIn(old.music);
  t.strictSame(...(await eventually(() => filesOn(disk), { 'Somebody/Something/Song 3.flac': files['Kites/3.flac'] })));
  // Once the old computer knows of the copy, no later change reminds it to send its names.
  t.equal(...(await eventually(async () => (await old.api.get('search')).songs[0]?.machines, 2)));
  await old.stop();
  meetWhileStarting(t);
  await computer(t, 'updated', old);
  t.strictSame(...(await eventually(() => filesOn(disk), files)));
});

for (const release of [FOURTH, FIFTH, SIXTH] as const) {
  t.test(`a ${release} computer plays a song that only the disk has`, { skip }, async (t) => {
    const desk = await withMusic(t, 'desk', {}, { cacheBytes: 0 });
    const { music: disk } = await home(t);
    await desk.api.post('storage/disks', { folder: disk });
    const attic = await withMusic(t, 'attic', { '1.flac': song(1) });
    t.match(await caughtUp(desk, attic), [{ songs: 1 }]);
    await attic.peer.stop();
    const { api, http } = await releasedComputer(t, release, {}, '--cache', '0');
    await eventually(async () => (await api.get('search')).songs[0]?.machines, 1);
    const response = await fetch(`${http}/api/songs/${(await api.get('search')).songs[0].id}/audio?original=1`);
    t.ok(song(1).equals(Buffer.from(await response.arrayBuffer())));
  });
}
