// A spare that missed a retagging plays while its original is out of reach.
import { cp, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import { openDatabase, section } from '../../../storage/database.ts';
import { flac, ogg } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { caughtUp } from '../../fixtures/backups/backup-disks.ts';
import { type Computer, computer, protectedSongs } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { bytesOf, home, original, songsOf, tags } from '../../fixtures/whole-peer.ts';

const FILES = {
  'rain.flac': (title: string) => flac({ frequency: 300, tags: tags(title) }),
  'snow.ogg': (title: string) => ogg({ tags: tags(title) }),
  'wind.flac': (title: string) => flac({ frequency: 500, tags: tags(title) }),
};

/** Each title, with the number of computers that it plays from. */
const listed = async ({ peer }: Computer): Promise<string[]> =>
  (await songsOf(peer)).map(({ title, machines }) => `${title} ${machines}`).sort();

/** The laptop has three songs, two of them misspelled, and the NAS has their spares. */
async function house(t: Test) {
  const folders = await home(t);
  const write = async (name: keyof typeof FILES, title: string): Promise<Buffer> => {
    const bytes = await FILES[name](title);
    await writeFile(join(folders.music, 'song.new'), bytes);
    await rename(join(folders.music, 'song.new'), join(folders.music, name));
    return bytes;
  };
  const before = {
    Rain: await write('rain.flac', 'Rian, misspelled'),
    Snow: await write('snow.ogg', 'Sonw'),
    Wind: await write('wind.flac', 'Wind'),
  };
  const background = new BackgroundControl();
  const laptop = await computer(t, 'laptop', folders);
  const nas = await computer(t, 'nas', undefined, { background });
  await protectedSongs(nas, 3);
  const retag = async () => ({
    ...before,
    Rain: await write('rain.flac', 'Rain'),
    Snow: await write('snow.ogg', 'Snow'),
  });
  return { laptop, nas, background, before, retag };
}

async function checkPlays(t: Test, { peer }: Computer, files: Record<string, Buffer>): Promise<void> {
  for (const { id, title } of await songsOf(peer)) {
    t.ok(
      files[title]?.equals(await bytesOf(await peer.core.audio(id as SongId, { original: false }))),
      `${title} plays`,
    );
    t.ok(files[title]?.equals(await original(peer, id)), `${title} can be downloaded`);
  }
}

t.test('a spare plays under the new title, and gets the new tags when the original returns', async (t) => {
  const { laptop, nas: first, before, retag } = await house(t);
  const hall = await computer(t, 'hall', undefined, { background: new BackgroundControl().hold('copies') });
  await first.peer.stop();
  const after = await retag();
  await eventually(() => listed(hall), ['Rain 1', 'Snow 1', 'Wind 1']);
  await laptop.peer.stop();
  const nas = await computer(t, 'nas', first);
  for (const each of [nas, hall])
    t.strictSame(...(await eventually(() => listed(each), ['Rain 1', 'Snow 1', 'Wind 1'])));
  t.has((await hall.peer.core.status()).copies, { missing: 0, protection: { playable: 3 } });
  for (const each of [nas, hall]) await checkPlays(t, each, before);
  t.equal((await nas.api.get('trash')).total, 0);
  const { copiesApi } = await nas.peer.core.session();
  t.equal((await copiesApi.safe(laptop.peer.core.id)).vanishing?.total, 0);
  t.has((await copiesApi.safe(nas.peer.core.id)).vanishing, { total: 3, lost: { total: 0 } });
  t.equal((await copiesApi.leaving()).total, 3, 'it cannot leave with the only copies that play');

  await hall.peer.stop();
  const returned = await computer(t, 'laptop', laptop);
  await protectedSongs(nas, 3);
  await returned.peer.stop();
  await checkPlays(t, nas, after);
});

t.test('a spare plays after its computer crashed while waiting for the new tags', async (t) => {
  const { laptop, nas, background, before, retag } = await house(t);
  background.hold('copies');
  await retag();
  await eventually(() => listed(nas), ['Rain 1', 'Snow 1', 'Wind 2']);
  const crashed = await home(t);
  const copyAndCountSaved = async (): Promise<number> => {
    await rm(crashed.data, { recursive: true, force: true });
    await cp(nas.data, crashed.data, { recursive: true, filter: (path) => !/(?:LOCK|\.sock|\.tmp|\.new)$/.test(path) });
    const database = await openDatabase(crashed.data);
    return (
      await section(database, 'withdrawn')
        .keys()
        .all()
        .finally(() => database.close())
    ).length;
  };
  await eventually(() => copyAndCountSaved().catch(String), 2);
  for (const { peer } of [nas, laptop]) await peer.stop();
  const restarted = await computer(t, 'nas', crashed);
  t.strictSame(...(await eventually(() => listed(restarted), ['Rain 1', 'Snow 1', 'Wind 1'])));
  await checkPlays(t, restarted, before);
});

t.test('a spare on an unplugged disk is listed in the trash, and plays after missing a retagging', async (t) => {
  const { laptop, nas: first, before, retag } = await house(t);
  const { music: usb } = await home(t);
  await first.run('storage', '--full-copy', '--folder', usb);
  t.match(await caughtUp(first), [{ songs: 3 }]);
  await first.peer.stop();
  await rm(join(first.data, 'cache'), { recursive: true });
  await rename(usb, `${usb} unplugged`);
  // Otherwise the NAS would make new copies in its data folder.
  let nas = await computer(t, 'nas', first, { background: new BackgroundControl().hold('copies') });
  await retag();
  await rm(join(laptop.music, 'wind.flac'));
  await laptop.run('folders', 'rescan');
  await eventually(() => listed(nas), ['Rain 1', 'Snow 1']);
  await eventually(async () => (await nas.api.get('trash')).total, 1);
  t.has(await nas.api.get('trash'), { withCopy: 1, songs: [{ title: 'Wind', copy: 'offline' }] });
  for (const { peer } of [laptop, nas]) await peer.stop();
  await (await computer(t, 'nas', first)).peer.stop();

  await rename(`${usb} unplugged`, usb);
  nas = await computer(t, 'nas', first);
  await eventually(() => listed(nas), ['Rain 1', 'Snow 1']);
  await checkPlays(t, nas, before);
});
