// A computer that adopts another network id keeps the songs that it has copied, because their owner may never return.
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import type { SongId } from '../../../lib/ids.ts';
import type { Peer } from '../../../peer/peer.ts';
import { profileNamed } from '../../../peer/user-data/base/profile.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, original, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { wav } from '../../lab/music.ts';

const fileOf = (title: string, bytes = 70_000) => wav(tags(title), title, bytes);
const titlesOn = async (peer: Peer) => (await songsOf(peer)).map(({ title }) => title).sort();
const networkOf = async (peer: Peer) => (await peer.core.session()).replica.network;

/** The study owns three songs and is off. The laptop has copied two, and then meets a desk that has a playlist. */
async function adoption(t: Test) {
  const studyHome = await home(t);
  const laptopHome = await home(t);
  for (const title of ['Kelp', 'Nettle']) await writeFile(join(studyHome.music, `${title}.wav`), fileOf(title));
  await writeFile(join(studyHome.music, 'Too long.wav'), fileOf('Too long', 2_000_000));
  const study = await settledPeer(t, studyHome);
  const small = { cacheBytes: 1_000_000 };
  const before = await settledPeer(t, laptopHome, small);
  await eventually(() => titlesOn(before), ['Kelp', 'Nettle', 'Too long']);
  const ids = new Map((await songsOf(before)).map(({ title, id }) => [title, id as SongId]));
  const song = async (peer: Peer, title: string) => (await peer.core.session()).catalog.song(ids.get(title) as SongId);
  for (const title of ['Kelp', 'Nettle'])
    await eventually(async () => (await song(before, title))?.copiers, [before.core.id]);
  await study.stop();
  await before.stop();

  const desk = await settledPeer(t, await home(t), { cacheBytes: 0 });
  await eventually(async () => Boolean(await networkOf(desk)), true);
  await desk.core.people(({ playlists }) => playlists.create(profileNamed('Anna'), { name: 'Road trip' }));
  const laptop = await settledPeer(t, laptopHome, small);
  await eventually(() => networkOf(laptop), await networkOf(desk));
  return { studyHome, laptop, desk, ids, song };
}

t.test('songs that exist only as copies still play, and other songs stay behind', async (t) => {
  const { laptop, desk, ids, song } = await adoption(t);
  for (const peer of [desk, laptop]) {
    await eventually(() => song(peer, 'Too long'), undefined);
    await eventually(() => titlesOn(peer), ['Kelp', 'Nettle']);
    t.same(await original(peer, ids.get('Kelp') as SongId), fileOf('Kelp'));
  }
});

t.test('a song that its owner deleted meanwhile goes when the owner returns', async (t) => {
  const { studyHome, laptop, desk } = await adoption(t);
  await eventually(() => titlesOn(desk), ['Kelp', 'Nettle']);
  await rm(join(studyHome.music, 'Nettle.wav'));
  const study = await settledPeer(t, studyHome);
  for (const peer of [study, laptop, desk]) await eventually(() => titlesOn(peer), ['Kelp', 'Too long']);
  t.equal(await networkOf(study), await networkOf(desk), 'the owner has adopted the id too');
});
