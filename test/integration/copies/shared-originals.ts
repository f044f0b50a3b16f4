// Songs whose originals are on two computers: in one NAS folder, in mirrored folders, or by coincidence.
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import type { PeerOptions } from '../../../peer/core/options.ts';
import { ownAddresses } from '../../../storage/disks/file-server.ts';
import { flac } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { type Computer, computer, hashesIn } from '../../fixtures/computer.ts';
import { cacheFiles, SONG_BYTES, writeSong } from '../../fixtures/faults/damage.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { protectionIs } from '../../fixtures/backups/protection.ts';
import { settled } from '../../fixtures/settled.ts';
import { uploadTo } from '../../fixtures/clients/uploading.ts';
import { home, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

async function onOneNas(t: Test, music: string, options: Partial<PeerOptions>): Promise<[Computer, Computer]> {
  const start = async (name: string): Promise<Computer> => {
    const diskOf = async (path: string) => ({ ids: [path === music ? 'nas' : name], isShare: path === music });
    return computer(t, name, { ...(await home(t)), music }, { diskOf, ...options });
  };
  return [await start('desk'), await start('laptop')];
}

async function mirror(t: Test, name: string, options: Partial<PeerOptions> = {}): Promise<Computer> {
  const folders = await home(t);
  for (const title of ['Rain', 'Snow']) await writeSong(folders, title);
  return computer(t, name, folders, options);
}

t.test('a NAS folder that two computers mount is only protected by spares, which restore it', async (t) => {
  const nas = await home(t);
  for (const title of ['Rain', 'Snow']) await writeSong(nas, title);
  const before = Object.values(await hashesIn(nas.music)).sort();
  const [desk, laptop] = await onOneNas(t, nas.music, { cacheBytes: 0 });
  await eventually(async () => (await desk.api.get('safe')).songs, { 2: 2 });
  t.equal((await desk.api.get('safe')).protected, 0);
  t.match(
    (await desk.run('safe')).stdout,
    /^0 of 2 songs safe.*\n2 songs are on more than one computer, but only in music folders/,
  );

  await laptop.run('storage', '--cache', '1GB');
  await protectionIs(desk, { songs: 2, withoutSpare: 0 });
  await rename(nas.music, `${nas.music} unmounted`);
  const { music } = await home(t);
  t.match(await laptop.run('restore', '--computer', 'desk', '--to', music), { code: 0 });
  t.strictSame(Object.values(await hashesIn(music)).sort(), before);
});

t.test('an upload to a shared folder may only be deleted once it has a spare', async (t) => {
  const { music } = await home(t);
  const background = new BackgroundControl();
  background.hold('copies');
  const [desk, laptop] = await onOneNas(t, music, { background });
  await desk.run('folders', 'inbox', music);
  const files = { 'a.flac': flac({ seconds: 1, tags: tags('Gust') }), 'cover.jpg': 'picture' };
  const { id } = await uploadTo(desk.peer.httpUrl, files);
  await laptop.run('folders', 'rescan');
  const when = async (holds: (upload: UploadJson) => boolean) =>
    (await until('there is a verdict', () => desk.api.get(`uploads/${id}`), holds)).value;
  const read = await when(({ holders }) => holders.filter(({ verified }) => verified === 1).length === 2);
  t.match(read, { mayDelete: 'nothing', isCopying: true, results: [{ verified: 1 }] });
  background.release('copies');
  await t.resolves(when(({ mayDelete }) => mayDelete === 'everything'));
});

for (const how of ['by a mirror while one is off', 'on each while the other is off']) {
  t.test(`a song on two computers can be restored after it is deleted ${how}`, async (t) => {
    let desk = await mirror(t, 'desk');
    let laptop = await mirror(t, 'laptop');
    const before = await hashesIn(desk.music);
    for (const each of [desk, laptop]) await protectionIs(each, { songs: 2 });
    await laptop.peer.stop();
    for (const { music } of [desk, laptop]) await rm(join(music, 'Rain.wav'));
    await desk.run('folders', 'rescan');
    if (how.startsWith('on each')) await desk.peer.stop();
    laptop = await computer(t, 'laptop', laptop);
    if (how.startsWith('on each')) desk = await computer(t, 'desk', desk);
    await protectionIs(desk, { total: 1, songs: 1 });
    await eventually(async () => (await desk.peer.core.status()).trash?.songs, 1);
    const { music } = await home(t);
    t.match(await desk.run('restore', '--deleted', '--to', music), { code: 0 });
    t.strictSame(Object.values(await hashesIn(music)), [before['Rain.wav']]);
    t.strictSame(await hashesIn(laptop.music), { 'Snow.wav': before['Snow.wav'] });
  });
}

t.test('an overfull cache keeps the spares of songs that went while its computer was off', async (t) => {
  for (const lost of ['file', 'folder']) {
    await t.test(`one ${lost}`, async (t) => {
      const desk = await mirror(t, 'desk', { cacheBytes: 0 });
      let laptop = await mirror(t, 'laptop');
      await protectionIs(laptop, { songs: 2 });
      for (const { peer } of [desk, laptop]) await peer.stop();
      if (lost === 'file') await rm(join(laptop.music, 'Rain.wav'));
      else for (const title of ['Rain', 'Snow']) await rm(join(laptop.music, `${title}.wav`));
      laptop = await computer(t, 'laptop', laptop, { cacheBytes: 0 });
      const { cache, copies } = await laptop.peer.core.session();
      await copies.keeping.settled();
      const verdicts = () => cache.chunks.payloads().map((payload) => copies.eviction.judge(payload));
      await eventually(async () => verdicts().includes('spare'), false);
      t.strictSame(verdicts(), lost === 'file' ? ['last'] : ['last', 'last'], 'only the spares of missing files stay');
    });
  }
});

t.test('such a spare gives way to the first copy of another song, but not to another spare', async (t) => {
  const desk = await mirror(t, 'desk', { cacheBytes: 0 });
  const laptop = await mirror(t, 'laptop', { cacheBytes: 1.5 * SONG_BYTES });
  await protectionIs(laptop, { songs: 1, withoutSpare: 1 });
  await settled(desk, laptop);
  const { cache, copies } = await laptop.peer.core.session();
  t.strictSame(
    cache.chunks.payloads().map((payload) => copies.eviction.judge(payload)),
    ['spare'],
  );
  await writeSong(desk, 'Hail');
  await desk.run('folders', 'rescan');
  await protectionIs(laptop, { total: 3, songs: 1, withoutSpare: 2 });
  await settled(desk, laptop);
  t.equal((await cacheFiles(laptop, '.chunks')).length, 1);
});

t.test('a computer whose folder another one mounts can only leave once there is a spare', async (t) => {
  const desk = await mirror(t, 'desk', { cacheBytes: 0 });
  const { music } = desk;
  const diskOf = async (path: string) => ({
    ids: path === music ? ownAddresses() : ['laptop'],
    isShare: path === music,
  });
  const laptop = await computer(t, 'laptop', { ...(await home(t)), music }, { diskOf, cacheBytes: 0 });
  const lostWith = async ({ peer }: Computer) => (await desk.api.get(`safe?peer=${peer.core.id}`)).vanishing.total;
  await protectionIs(desk, { withoutSpare: 2 });
  await eventually(() => lostWith(desk), 2);
  t.equal(await lostWith(laptop), 0);
  const { copiesApi } = await desk.peer.core.session();
  t.equal((await copiesApi.setLeaving(true)).total, 2);

  await laptop.run('storage', '--cache', '1GB');
  await eventually(async () => (await copiesApi.leaving()).verification?.verified, 2);
  const { cache, copies } = await laptop.peer.core.session();
  await copies.keeping.settled();
  t.strictSame(
    cache.chunks.payloads().map((payload) => copies.eviction.judge(payload)),
    ['last', 'last'],
  );
});
