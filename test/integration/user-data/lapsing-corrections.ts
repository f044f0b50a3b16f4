// What becomes of an edit when the song's file is retagged afterwards.
import { writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import t from 'tap';
import { encode } from '../../../lib/codec.ts';
import type { SongId } from '../../../lib/ids.ts';
import { decodeCorrection } from '../../../peer/user-data/correction-records.ts';
import { fingerprintsOf, hasLapsed } from '../../../storage/library/replaced-tags.ts';
import { wav } from '../../fixtures/audio.ts';
import { computer } from '../../fixtures/computer.ts';
import { describeFile } from '../../fixtures/description.ts';
import { eventually } from '../../fixtures/clients/listener.ts';
import { home, songsOf, tags } from '../../fixtures/whole-peer.ts';

t.test('a new edit lapses when its tag changes, also after a restore, and an existing one never does', async (t) => {
  const folders = await home(t);
  const tag = (n: number, title: string, artist = 'Somebody') =>
    writeFile(
      join(folders.music, `${n}.wav`),
      wav({ seconds: 1, frequency: 300 + 40 * n, tags: { ...tags(title), artist } }),
    );
  for (const [n, title] of ['A', 'B', 'C'].entries()) await tag(n, title);
  const { peer, api, run } = await computer(t, 'desk', folders);
  const songs = async () => (await songsOf(peer)).toSorted((x, y) => x.title.localeCompare(y.title));
  const shown = async () => (await songs()).map(({ title, artist }) => `${title}, ${artist}`);
  await eventually(async () => (await songs()).length, 3);
  const [a, b, c] = (await songs()).map(({ id }) => id as SongId);
  await api.act('corrections', { songs: [a], title: 'A edited', artist: 'Nora' });
  await api.act('corrections', { songs: [b], title: 'B edited' });
  const backup = join(dirname(folders.music), 'edits.backup');
  t.match(await run('backup', backup), { code: 0 });
  await api.act('corrections/undo', { songs: [a] });
  t.match(await run('restore', '--backup', backup, '--yes'), { code: 0 });
  const { replica } = await peer.core.session();
  await replica.write([{ key: `correction/${c}/title`, value: encode(['C edited', 'ben', 1]) }]);
  await eventually(shown, ['A edited, Nora', 'B edited, Somebody', 'C edited, Somebody']);

  await tag(0, 'A retagged');
  await tag(1, 'B', 'Gil');
  await tag(2, 'C retagged', 'Mia');
  await peer.core.folders.rescan();
  t.same(...(await eventually(shown, ['A retagged, Nora', 'B edited, Gil', 'C edited, Mia'])));
  t.equal((await peer.core.songs.get(a as SongId))?.title, 'A retagged');
  const listed = (await api.get('corrections')).corrections.flatMap(({ fields }: any) => fields);
  t.strictSame(listed.map(({ value }: any) => value).sort(), ['B edited', 'C edited', 'Nora']);
  await api.act('corrections', { songs: [a], title: 'A again' });
  t.same(...(await eventually(async () => (await shown())[0], 'A again, Nora')));
});

t.test('an edit outlasts wiped tags, a duplicate and another encoding with the old tag', async (t) => {
  const file = describeFile({ title: 'Old' });
  const retagged = describeFile({ song: file.song, title: 'New' });
  const wiped = { ...retagged, details: { ...file.details, guessed: ['title' as const] } };
  const song = 'f'.repeat(32) as SongId;
  const cases = [[retagged], [wiped], [retagged, file], [{ ...file, song }], [{ ...retagged, song }]];
  const lapsed = cases.map((files) => hasLapsed('title', fingerprintsOf('title', [file]), files));
  t.strictSame(lapsed, [true, false, false, false, true]);
});

t.test('the fingerprints that an older release copies into its own edit are ignored', async (t) => {
  t.equal(decodeCorrection('title', encode(['New', 'ben', 2, [1, ['0'.repeat(16)]]])).replaced, undefined);
});
