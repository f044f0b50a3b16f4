// A found cover between whole peers, with the real client and decoder.
import { readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import type { Peer } from '../../../peer/peer.ts';
import { placeholder } from '../../../peer/library/placeholder.ts';
import { flac } from '../../fixtures/audio.ts';
import { release } from '../../fixtures/lookup/releases.ts';
import { lookupServices } from '../../fixtures/lookup/services.ts';
import { settledPeer } from '../../fixtures/peer.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

const coverOn = async (peer: Peer): Promise<string | null | undefined> => (await songsOf(peer))[0]?.cover;

t.test('a found cover reaches every computer, outlasts a restart and a lost cache, and can be rejected', async (t) => {
  const services = await lookupServices();
  t.teardown(services.close);
  Object.assign(process.env, services.env);
  const { title, artist, album } = tags('One');
  services.releases.push(release({ title: album, artist, titles: [title], trackCount: 1, cover: placeholder() }));
  const downloads = (): number => services.coverArt.requests.filter(({ status }) => status === 200).length;
  const one = await home(t);
  const two = await home(t);
  await writeFile(join(one.music, 'one.flac'), flac({ tags: tags(title) }));
  const finder = await settledPeer(t, one);
  await finder.core.people(({ lookup }) => lookup.setOn(true));
  const { value: cover } = await until('the cover is found', () => coverOn(finder), Boolean);
  const serves = async (peer: Peer, query = ''): Promise<boolean> =>
    (await (await fetch(`${peer.httpUrl}/api/covers/${cover}${query}`)).blob()).type.startsWith('image/');

  let other = await settledPeer(t, two);
  await until('the other computer shows it', () => coverOn(other), Boolean);
  t.same([await serves(other, '?size=50'), downloads()], [true, 1], 'it comes from the first computer');

  await other.stop();
  for (const { data } of [one, two]) await rm(join(data, 'found-covers'), { recursive: true });
  other = await settledPeer(t, two);
  await other.core.people(({ lookup }) => lookup.setOn(false));
  t.match(await (await fetch(`${other.httpUrl}/api/covers/${cover}`)).text(), /turn lookups on/);
  await other.core.people(({ lookup }) => lookup.setOn(true));
  await until('it is fetched again', () => serves(other), Boolean);
  t.same([await coverOn(other), downloads()], [cover, 2]);

  const url = `${other.httpUrl}/api/albums/${(await songsOf(other))[0]?.albumId}/cover/reject`;
  const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{}' };
  t.same([(await fetch(url, post)).status, (await fetch(url, post)).status], [200, 404]);
  await until('it is gone everywhere', async () => (await coverOn(finder)) === null, Boolean);
  t.notOk(await serves(finder));
  t.same(await readdir(one.music), ['one.flac']);
});
