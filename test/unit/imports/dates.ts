// Imported dates added wait for their songs.
import t from 'tap';
import type { ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { backupOf, restore } from '../../fixtures/backups/backups.ts';
import { anna, type ImportingComputer, importingComputer } from '../../fixtures/parts/importing-computer.ts';
import { file } from '../../fixtures/parts/library.ts';

const REEDS = ['Heron', 'Punt'].map((title, i) => file(title, { track: i + 1, addedMs: Date.UTC(2020, 0) }));
const song = (title: string) => ({ artist: 'Ida Marsh', title });
const added = (title: string, year: number): ImportRecord => ({
  type: 'dateAdded',
  song: song(title),
  at: Date.UTC(year, 0),
});

/** The year that imports have given each song. */
async function yearsOn(one: ImportingComputer): Promise<(number | undefined)[]> {
  await one.resolve();
  return REEDS.map(({ song: id }) => {
    const date = one.people.corrections.all().get(id)?.get('added')?.value;
    return date === undefined ? undefined : new Date(date as number).getUTCFullYear();
  });
}

const withMusic = (one: ImportingComputer): ImportingComputer => (one.addMusic(REEDS), one);
const NONE = [undefined, undefined];

t.test("a date waits through a cleared history and a backup, and only counts if it is before the file's", async (t) => {
  const old = importingComputer(t);
  const id = await old.import({ iTunes: [added('Heron', 2009), added('Punt', 2023)] });
  await old.people.plays.clear(anna);
  const one = importingComputer(t, 'b');
  await restore(one, await backupOf(old));

  await old.undo(id);
  t.strictSame(await yearsOn(withMusic(old)), NONE, 'an undone import waits for nothing');

  t.strictSame(await yearsOn(withMusic(one)), [2009, undefined]);
  t.match(one.people.imports.all(), [{ added: { dates: 1 } }]);
  t.equal((await one.counts()).waiting, 0);
  await one.undo(id);
  t.strictSame(await yearsOn(one), NONE);
});

t.test('the earliest of several waiting dates counts, and an undo passes the song to the next', async (t) => {
  const one = importingComputer(t);
  const ids = [];
  for (const year of [2012, 2009, 2009, 2015]) ids.push(await one.import({ iTunes: [added('Heron', year)] }));
  const years = [(await yearsOn(withMusic(one)))[0]];
  for (const i of [1, 2, 0, 3]) {
    await one.undo(ids[i]!);
    years.push((await yearsOn(one))[0]);
  }
  t.strictSame(years, [2009, 2009, 2012, 2015, undefined]);
});

t.test('a date is taken back if another computer undid its import meanwhile', async (t) => {
  const one = importingComputer(t);
  const other = importingComputer(t, 'b');
  const id = await one.import({ iTunes: [added('Heron', 2009)] });
  other.receive(one.store.all());
  await other.people.settled();
  await other.undo(id);

  t.strictSame(await yearsOn(withMusic(one)), [2009, undefined]);
  one.receive(other.store.all());
  t.strictSame(await yearsOn(one), NONE);
});

t.test('a waiting date shares no part with an entry that makes release 0.10 rewrite the part', async (t) => {
  const one = importingComputer(t);
  await one.import({ iTunes: [added('Heron', 2009), { type: 'rating', song: song('Heron'), rating: 4 }] });
  const types = (await one.people.imports.partsOf(anna.profile)).map(({ entries }) => entries.map(({ type }) => type));
  t.strictSame(
    types.find((all) => all.includes('waitingDate')),
    ['waitingDate'],
  );
});
