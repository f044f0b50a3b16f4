// Playlist entries whose music arrives after their import, and the dates of imported entries.
import t from 'tap';
import { withDateAdded } from '../../../peer/features/imports/readers/fields.ts';
import type { ImportedSong } from '../../../peer/features/imports/readers/records.ts';
import { anna, type ImportingComputer, importingComputer } from '../../fixtures/parts/importing-computer.ts';
import { audioNamed, deleteSong, file } from '../../fixtures/parts/library.ts';

const artist = 'Ida Marsh';
const exported = (...songs: ImportedSong[]) => ({ Exportify: [{ type: 'playlist', name: 'Walk', songs } as const] });

async function itemsOn({ people }: ImportingComputer) {
  await people.settled();
  return people.playlists.items(people.playlists.all(anna.profile)[0]!.id);
}

const tracksOn = async (one: ImportingComputer) => (await itemsOn(one)).map(({ track }) => track);

t.test('a late song follows the library, and nothing is written', async (t) => {
  const one = importingComputer(t);
  await one.import(exported({ artist, title: 'Pier', album: 'Reeds' }));
  const writes = one.written.length;
  one.addMusic([file('hit', { title: 'Pier', album: 'Hits' })]);
  t.strictSame(await tracksOn(one), [audioNamed('hit')]);
  one.addMusic([file('Pier')]);
  t.strictSame(await tracksOn(one), [audioNamed('Pier')], 'the right album is a better match');
  deleteSong(one.library, audioNamed('Pier'));
  t.strictSame(await tracksOn(one), [audioNamed('hit')]);
  t.equal(one.written.length, writes);
});

t.test('an export that describes an arrived song differently does not add it again', async (t) => {
  const one = importingComputer(t);
  const first = await one.import(exported({ artist, title: 'Pier' }));
  one.addMusic([file('Pier')]);
  const second = await one.import(exported({ artist, title: 'Pier', album: 'Reeds' }));
  t.match(one.people.playlists.all(), { length: 1, 0: { songs: 1 } });
  await one.undo(first);
  t.strictSame(await tracksOn(one), [audioNamed('Pier')]);
  await one.undo(second);
  await one.people.settled();
  t.strictSame(one.people.playlists.all(), []);
});

t.test('entries take the dates of the export, unless those are unreadable or in the future', async (t) => {
  const one = importingComputer(t);
  const dates = ['2019-03-04', '2020-05-06T07:08:09Z', 'soon', '2999-01-01'];
  await one.import(exported(...dates.map((date) => withDateAdded({ artist, title: 'Pier' }, date)!)));
  t.strictSame(
    (await itemsOn(one)).map(({ addedAt }) => new Date(addedAt).toISOString().slice(0, 16)),
    ['2019-03-04T12:00', '2020-05-06T07:08', '2025-01-01T00:00', '2025-01-01T00:00'],
  );
});

t.test('undo tells apart two songs that exports list in the same place on the same day', async (t) => {
  const one = importingComputer(t);
  const listing = (...titles: string[]) => exported(...titles.map((title) => ({ artist, title, addedAt: 1e12 })));
  await one.import(listing('Pier', 'Cliff', 'Dune'));
  const before = await itemsOn(one);
  const second = await one.import(listing('Pier', 'Cliff', 'Reef'));
  t.equal((await itemsOn(one)).length, 4);
  await one.undo(second);
  t.strictSame(await itemsOn(one), before);
});
