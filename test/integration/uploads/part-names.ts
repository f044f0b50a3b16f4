// Uploads keep the order of books whose tags don't give one.
import { basename, dirname, join } from 'node:path';
import t, { type Test } from 'tap';
import type { UploadJson } from '../../../lib/api/uploads.ts';
import { flac } from '../../fixtures/audio.ts';
import { computer, hashesIn } from '../../fixtures/computer.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { ALL_FILES, BOOKS, ordersOn, RIGHT_ORDERS, ROADS } from '../../fixtures/music/named-parts.ts';
import { type Files, uploadTo } from '../../fixtures/clients/uploading.ts';

async function withInbox(t: Test) {
  const nas = await computer(t, 'nas');
  const inbox = join(dirname(nas.music), 'inbox');
  await nas.run('folders', 'inbox', inbox, '--quota', '100MB');
  return { ...nas, inbox, upload: (files: Files) => uploadTo(nas.peer.httpUrl, files) };
}

const namesOf = ({ results }: UploadJson): string[] => results.map(({ storedAs }) => basename(storedAs ?? ''));

t.test('books keep their names and their order, and a well-tagged album is named after its tags', async (t) => {
  const { api, inbox, upload } = await withInbox(t);
  await upload(ALL_FILES);
  t.strictSame(...(await eventually(() => ordersOn(api), RIGHT_ORDERS)));

  const { Long: _, ...others } = BOOKS;
  const stored = Object.keys(await hashesIn(join(inbox, 'Ona Quill'))).filter((path) => !path.startsWith('Long'));
  const roads = ['Roads/01 Gravel.flac', 'Roads/02 Route 66.flac', 'Roads/03 Dust.flac'];
  const kept = Object.values(others).flatMap(Object.keys);
  t.strictSame(stored.sort(), [...kept, ...roads].sort());
});

t.test('parts that arrive one at a time are all stored, in one folder and in order', async (t) => {
  const { api, inbox, upload } = await withInbox(t);
  const { Shore, Show, Saga } = BOOKS;
  for (const [path, bytes] of Object.entries({ ...Shore, ...Show, ...Saga }).reverse()) {
    const expected = { mayDelete: 'nothing', results: [{ outcome: 'added', hasOtherVersion: false }] };
    t.match(await upload({ [basename(path)]: bytes }), expected, path);
  }

  const orders = { Shore: RIGHT_ORDERS['Shore'], Show: RIGHT_ORDERS['Show'], Saga: RIGHT_ORDERS['Saga'] };
  t.strictSame(...(await eventually<object>(() => ordersOn(api), orders)));
  const folders = new Set(Object.keys(await hashesIn(join(inbox, 'Ona Quill'))).map(dirname));
  t.strictSame([...folders].sort(), ['Saga', 'Shore', 'Show']);
});

t.test("the numbers in an artist's or album's name don't keep a shop's file names", async (t) => {
  const { upload } = await withInbox(t);
  const tags = { artist: 'Kite 182', album: 'Volume 2', title: 'Route 66', track: 3 };
  const done = await upload({ 'Kite 182 - Volume 2 - 03 Route 66.flac': flac({ tags }) });
  t.strictSame(namesOf(done), ['03 Route 66.flac']);
  t.strictSame(namesOf(await upload({ 'track_01.flac': ROADS['Roads/Gravel.flac'] as Buffer })), ['01 Gravel.flac']);
});
