// The advice to delete an uploaded album, after damage and without copies.
import { join } from 'node:path';
import t from 'tap';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import { flac } from '../../fixtures/audio.ts';
import { BackgroundControl } from '../../fixtures/background.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { computer } from '../../fixtures/computer.ts';
import { damage } from '../../fixtures/faults/damage.ts';
import { unplug } from '../../fixtures/faults/unplug.ts';
import { uploadTo } from '../../fixtures/clients/uploading.ts';
import { tags } from '../../fixtures/whole-peer.ts';
import { until } from '../../lab/until.ts';

t.test('a damaged file does not count', async (t) => {
  const clock = new SkippingClock();
  // Otherwise the NAS would soon fetch an intact copy, which does count.
  const background = new BackgroundControl().hold('copies');
  const nas = await computer(t, 'nas', undefined, { clock, background });
  await computer(t, 'hall');
  await nas.run('folders', 'inbox', nas.music);
  const { id, results } = await uploadTo(nas.peer.httpUrl, {
    'a.flac': flac({ seconds: 20, tags: tags('Gust') }),
    'cover.jpg': 'picture',
  });
  const when = async (holds: (upload: UploadJson) => boolean) =>
    (await until('there is a verdict', () => nas.api.get(`uploads/${id}`), holds)).value;
  t.match(await when(({ mayDelete }) => mayDelete === 'everything'), { isCopying: false });

  damage(join(nas.music, results[0]!.storedAs!));
  await clock.skip(125_000);
  const later = await when(({ holders }) => holders.some(({ name, verified }) => name === 'hall' && verified > 0));
  t.equal(later.mayDelete, 'nothing');
});

t.test('a cached song does not count once the network stops keeping copies', async (t) => {
  const nas = await computer(t, 'nas');
  await computer(t, 'hall');
  await nas.run('folders', 'inbox', nas.music);
  const { id } = await uploadTo(nas.peer.httpUrl, { 'a.flac': flac({ seconds: 1, tags: tags('Gust') }) });
  const report = (): Promise<UploadJson> => nas.api.get(`uploads/${id}`);
  await until('the song is safe', report, ({ mayDelete }) => mayDelete === 'everything');

  await nas.api.post('network/set', { copies: 1 });
  const { mayDelete, holders } = await report();
  t.strictSame([mayDelete, holders.map(({ name }) => name)], ['nothing', ['nas']]);
});

t.test('a verified copy does not count once its computer is unplugged, even before it looks offline', async (t) => {
  const nas = await computer(t, 'nas');
  await computer(t, 'hall');
  await nas.run('folders', 'inbox', nas.music);
  const { id } = await uploadTo(nas.peer.httpUrl, { 'a.flac': flac({ seconds: 1, tags: tags('Gust') }) });
  const report = (): Promise<UploadJson> => nas.api.get(`uploads/${id}`);
  await until('the song is safe', report, ({ mayDelete }) => mayDelete === 'everything');

  unplug(t);
  t.equal((await report()).mayDelete, 'nothing');
});

t.test('removing the music folder for uploads says that they are off, and nobody waits for copies', async (t) => {
  const nas = await computer(t, 'nas');
  await computer(t, 'hall');
  await nas.run('folders', 'inbox', join(nas.music, 'Uploads'));
  const { id, isRemoved } = await uploadTo(nas.peer.httpUrl, { 'a.flac': flac({ seconds: 1, tags: tags('Gust') }) });
  t.notOk(isRemoved, 'a song that waits for the scan');
  const report = (): Promise<UploadJson> => nas.api.get(`uploads/${id}`);
  await until('the song is safe', report, ({ mayDelete }) => mayDelete === 'everything');

  t.match((await nas.run('folders', 'remove', nas.music)).stdout, 'Uploads went to this folder, and are now off');
  const { value } = await until('the song has left', report, ({ albums }) => albums[0]?.id === null);
  t.match(value, { isRemoved: true, isCopying: false, mayDelete: 'nothing' });
});
