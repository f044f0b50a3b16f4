// A song that a scan has read, but not announced yet, is found by clients that only ask once.
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { hex } from '../../../lib/ids.ts';
import { flac } from '../../fixtures/audio.ts';
import { fill } from '../../fixtures/backups/backup-disks.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { MusicApp } from '../../fixtures/clients/music-app.ts';
import { busyComputer, type Computer, computer } from '../../fixtures/computer.ts';
import { fillForSlowScan, holdScan } from '../../fixtures/houses/slow-scan.ts';
import { recordCalls, replace } from '../../fixtures/replace.ts';
import { home } from '../../fixtures/whole-peer.ts';

const TITLE = 'Harbour Lights';

const CLIENTS = {
  search: async ({ run }: Computer) => (await run('search', 'harbour lights', '--json')).stdout.includes(TITLE),
  play: async ({ run, data }: Computer) =>
    (await run('play', 'harbour lights', '--output', join(data, 'song.flac'))).code === 0,
  async 'a music app'({ peer }: Computer) {
    const found = await (await MusicApp.of(peer)).ask('search3', { query: 'harbour lights' });
    return found.searchResult3.song?.[0]?.title === TITLE;
  },
};

/** Makes the pause in which a computer gathers its announcements last until something ends it.
 *  @returns a function that waits until the song has been read */
async function holdAnnouncements(t: Test, { peer }: Computer) {
  const { replica, ownRegisters } = await peer.core.session();
  const write = replica.write.bind(replica);
  const flush = ownRegisters.flush.bind(ownRegisters);
  const pause = Promise.withResolvers<void>();
  t.teardown(() => pause.resolve());

  replace(t, replica, 'write', (changes) => pause.promise.then(() => write(changes)));
  replace(t, ownRegisters, 'flush', () => {
    pause.resolve();
    return flush();
  });

  const found = recordCalls(t, ownRegisters, 'found');
  return () => eventually(async () => found.some(([{ tags }]) => tags.title === TITLE), true);
}

/** Scans only that song, to the end. */
async function scanUnannounced(t: Test, attic: Computer): Promise<void> {
  const untilRead = await holdAnnouncements(t, attic);
  await fill(attic.music, { 'new.flac': flac({ seconds: 2, tags: { title: TITLE } }) });
  await attic.peer.core.folders.rescan();
  await untilRead();
  await eventually(async () => (await attic.api.get('status')).catalog.scanning, false);
}

for (const [client, isElsewhere] of [
  ['search', false],
  ['play', true],
  ['a music app', true],
] as const) {
  const where = isElsewhere ? 'another computer' : 'the same computer';

  t.test(`${client} on ${where} finds it during the scan`, async (t) => {
    const folders = await home(t);
    await fillForSlowScan(folders.music);
    const attic = await busyComputer(t, 'attic', folders, { background: holdScan() });
    const asked = isElsewhere ? await busyComputer(t, 'hall') : attic;
    await eventually(async () => (await asked.api.get('status')).catalog.songs > 0, true);

    const untilRead = await holdAnnouncements(t, attic);
    await attic.api.get('search?q=salt+roads');
    await untilRead();
    t.ok(await CLIENTS[client](asked));
  });

  t.test(`${client} on ${where} finds it just after a small scan`, async (t) => {
    const attic = await computer(t, 'attic');
    const asked = isElsewhere ? await computer(t, 'hall') : attic;

    await scanUnannounced(t, attic);
    t.ok(await CLIENTS[client](asked));
  });
}

t.test('the scanning computer names the song, so that the other one can wait for it to arrive', async (t) => {
  const attic = await computer(t, 'attic');
  const folders = await home(t);
  await fill(folders.music, { 'other.flac': flac({ seconds: 3, tags: { title: `${TITLE} Again` } }) });
  const hall = await computer(t, 'hall', folders);
  await eventually(async () => (await attic.api.get('songs')).songs.length, 1);
  await scanUnannounced(t, attic);

  const { members } = await hall.peer.core.session();
  const named = await members.ask(attic.peer.core.id, 'scan-first', ['harbour lights', 'file']);
  const { id } = (await attic.api.get('songs')).songs.find(({ title }: { title: string }) => title === TITLE);
  t.strictSame((named as Uint8Array[]).map(hex), [id], "but not the other one's song, which may be gone by now");
});
