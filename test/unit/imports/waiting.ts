// Imported plays and likes wait for their music, and arrive once.
import t, { type Test } from 'tap';
import { VALUE_BYTES_MAX } from '../../../lib/limits.ts';
import type { ImportRecord } from '../../../peer/features/imports/readers/records.ts';
import { ownPlayTimes } from '../../../peer/user-data/imported-plays.ts';
import { backupOf, restore } from '../../fixtures/backups/backups.ts';
import { effort, oneOf, seeded } from '../../fixtures/effort.ts';
import { anna, type ImportingComputer, importingComputer } from '../../fixtures/parts/importing-computer.ts';
import { albumFiles, file } from '../../fixtures/parts/library.ts';

const artist = 'Ida Marsh';
const REEDS = albumFiles(['Heron', 'Punt']);
const LOCKS = albumFiles(['Weir'], { album: 'Locks' });
const minute = (minutes: number): number => Date.UTC(2024, 2, 1) + minutes * 60_000;
const play = (title: string, minutes: number): ImportRecord => ({
  type: 'play',
  song: { artist, title },
  at: minute(minutes),
});
const RECORDS: ImportRecord[] = [
  play('Heron', 0),
  play('Heron', 10),
  play('Weir', 20),
  { type: 'playCount', song: { artist, title: 'Punt' }, count: 3 },
  { type: 'likeAlbum', artist, album: 'Reeds' },
  { type: 'likeArtist', artist },
];
const EXPORT = { 'Last.fm': RECORDS };
const NOTHING = { plays: 0, likes: 0, waiting: 0 };
const WITH_REEDS = { plays: 5, likes: 2, waiting: 1 };

async function arrive(on: ImportingComputer, files = REEDS): Promise<void> {
  on.addMusic(files);
  await on.resolve();
}

/** Exchanges changes until neither computer has anything left to write. */
async function meet(one: ImportingComputer, other: ImportingComputer): Promise<void> {
  for (let round = 0; round < 5; round += 1) {
    const writes = one.written.length + other.written.length;
    one.receive(other.store.all());
    other.receive(one.store.all());
    await Promise.all([one.resolve(), other.resolve()]);
    if (one.written.length + other.written.length === writes) return;
  }
  throw new Error('the computers keep writing');
}

async function house(t: Test) {
  const attic = importingComputer(t, 'a');
  const hall = importingComputer(t, 'b');
  const id = await attic.import(EXPORT);
  await meet(attic, hall);
  return { attic, hall, id };
}

/** Makes a computer's next writes the latest in logical time. */
function runAhead(computer: ImportingComputer): void {
  for (let i = 0; i < 100; i += 1) computer.says(computer.self, 'other/key', null);
}

const likedAlbums = ({ people }: ImportingComputer) =>
  people.stars.albumsOf(anna.profile).map(({ id }) => ({ what: 'album', id }) as const);

t.test('plays and likes arrive with their music, and go with an undo', async (t) => {
  const { attic, id } = await house(t);
  t.strictSame(await attic.counts(), { ...NOTHING, waiting: 5 });
  await arrive(attic);
  t.strictSame(await attic.counts(), WITH_REEDS);
  t.strictSame(attic.history()[REEDS[0]!.song], [minute(0), minute(10)]);
  t.match(attic.people.imports.all(), [{ added: { plays: 5, likes: 2 } }]);
  t.equal((await ownPlayTimes(attic.people, anna.profile, REEDS[0]!.song)).size, 0, 'none is due for scrobbling');
  await attic.undo(id);
  await arrive(attic, LOCKS);
  t.strictSame(await attic.counts(), NOTHING);
});

t.test('an undo keeps a like that the person has set again, even if more music arrived since', async (t) => {
  const { attic, id } = await house(t);
  await arrive(attic);
  await attic.people.stars.star(anna, likedAlbums(attic));
  await arrive(attic, LOCKS);
  await attic.undo(id);
  t.strictSame(await attic.counts(), { ...NOTHING, likes: 1 });
});

for (const first of [0, 1])
  t.test(`what two imports wait for counts once, and outlasts undoing import ${first + 1}`, async (t) => {
    const { attic, id } = await house(t);
    const ids = [id, await attic.import(EXPORT)];
    await arrive(attic);
    t.strictSame(await attic.counts(), { ...WITH_REEDS, waiting: 2 });
    await attic.undo(ids[first]!);
    t.strictSame(await attic.counts(), WITH_REEDS);
    await attic.undo(ids[1 - first]!);
    t.strictSame(await attic.counts(), NOTHING);
  });

t.test('an import that overtakes the resolver adds nothing twice, and a removed like stays removed', async (t) => {
  const { attic } = await house(t);
  attic.addMusic(REEDS);
  await attic.import(EXPORT);
  await attic.people.stars.unstar(anna, likedAlbums(attic));
  await attic.resolve();
  t.strictSame(await attic.counts(), { plays: 5, likes: 1, waiting: 2 });
});

t.test('a computer leaves the work to the importing one while that is online', async (t) => {
  const { attic, hall } = await house(t);
  hall.online.add(attic.self);
  await arrive(hall);
  t.strictSame(hall.written, []);
  hall.online.clear();
  await hall.resolve();
  t.strictSame(await hall.counts(), WITH_REEDS);
});

t.test('two computers that resolve at once count each play once, and bring back no removed like', async (t) => {
  const { attic, hall, id } = await house(t);
  await arrive(attic);
  await attic.people.stars.unstar(anna, likedAlbums(attic));
  runAhead(hall);
  await arrive(hall);
  await meet(attic, hall);
  for (const one of [attic, hall]) t.strictSame(await one.counts(), { ...WITH_REEDS, likes: 1 });
  await attic.undo(id);
  await meet(attic, hall);
  t.strictSame(await hall.counts(), NOTHING);
});

t.test('what two computers resolve in the same part adds up', async (t) => {
  const { attic, hall } = await house(t);
  await arrive(attic);
  await arrive(hall, LOCKS);
  hall.receive(attic.store.all());
  t.strictSame(await hall.counts(), { plays: 6, likes: 2, waiting: 0 });
});

t.test('plays that two computers give to different songs end up on one', async (t) => {
  const { attic, hall } = await house(t);
  await arrive(attic, LOCKS);
  await arrive(hall, albumFiles(['Weir'], { album: 'Early Takes', durationMs: 400_000 }));
  await meet(attic, hall);
  for (const one of [attic, hall]) t.strictSame(await one.counts(), { plays: 1, likes: 1, waiting: 3 });
});

for (const later of ['attic', 'hall'] as const)
  for (const isRepeated of [false, true])
    t.test(`an undo beats resolving elsewhere (${later} writes last, ${isRepeated ? 2 : 1} imported)`, async (t) => {
      const { attic, hall, id } = await house(t);
      if (isRepeated) await hall.import(EXPORT);
      runAhead({ attic, hall }[later]);
      await attic.undo(id);
      await arrive(hall, REEDS.slice(1));
      await arrive(hall);
      await meet(attic, hall);
      for (const one of [attic, hall]) {
        t.strictSame(await one.counts(), isRepeated ? WITH_REEDS : NOTHING);
        t.equal(one.people.imports.all().length, Number(isRepeated));
      }
    });

t.test('clearing the history ends the waiting plays but not the likes, until the import is repeated', async (t) => {
  const { attic } = await house(t);
  await attic.people.plays.clear(anna);
  await arrive(attic);
  t.strictSame(await attic.counts(), { ...NOTHING, likes: 2 });
  await attic.import(EXPORT);
  await arrive(attic, LOCKS);
  t.strictSame(await attic.counts(), { plays: 6, likes: 2, waiting: 0 });
});

t.test('clearing the history covers the plays that another computer resolves meanwhile', async (t) => {
  const { attic, hall } = await house(t);
  await attic.people.plays.clear(anna);
  await arrive(hall);
  hall.receive(attic.store.all());
  await hall.people.plays.completeClearings(attic.store.all().map((after) => ({ before: undefined, after })));
  await meet(attic, hall);
  t.strictSame(await attic.counts(), { ...NOTHING, likes: 2 });
});

t.test('a backup keeps what waits, except for cleared plays', async (t) => {
  const { attic, hall, id } = await house(t);
  const backup = await backupOf(attic);
  await arrive(hall);
  await attic.undo(id);
  await meet(attic, hall);
  await restore(attic, backup);
  await meet(attic, hall);
  t.strictSame(await attic.counts(), WITH_REEDS, 'after an undo');
  await restore(attic, backup);
  t.strictSame(await attic.counts(), WITH_REEDS, 'after the music has arrived');

  const cleared = importingComputer(t);
  const fresh = importingComputer(t);
  await cleared.people.plays.clear(anna);
  await restore(cleared, backup);
  t.strictSame(await cleared.counts(), { ...NOTHING, waiting: 2 });
  await attic.people.plays.clear(anna);
  await restore(fresh, await backupOf(attic));
  t.strictSame(await fresh.counts(), { ...NOTHING, likes: 2 });
});

t.test('music by other artists causes no reading', async (t) => {
  const { attic } = await house(t);
  const { readings } = attic.store;
  await arrive(attic, albumFiles(['Heron'], { artist: 'Otto Fenn' }));
  t.equal(attic.store.readings, readings);
  await arrive(attic, albumFiles(['Heron'], { artist: 'Otto Fenn & Ida Marsh', albumArtist: 'Various Artists' }));
  t.ok(attic.store.readings > readings);
});

t.test('the longest names and the fullest parts fit into registers', async (t) => {
  const attic = importingComputer(t);
  const long = '音'.repeat(600);
  const song = { artist: long, title: long, album: long, path: 'x'.repeat(512) };
  const names = Array.from({ length: 200 }, (_, i) => `B${i}`);
  await attic.import({
    'Spotify history': names.map((_, i) => ({ type: 'play', song, at: minute(i), listenedMs: 1e10, delayMs: 1e10 })),
    'Spotify library': names.map((name) => ({ type: 'likeArtist', artist: name })),
  });
  const files = names.map((name) => file(name, { artist: name }));
  await arrive(attic, files);
  t.equal((await attic.counts()).likes, 200);
  t.ok(attic.written.flat().every(({ value }) => (value?.byteLength ?? 0) <= VALUE_BYTES_MAX));
});

t.test('overlapping imports give the same history before their music as after it', async (t) => {
  const random = seeded(t);
  const below = (limit: number): number => Math.floor(random() * limit);
  const title = (): string => oneOf(random, ['Heron', 'Heron - 2011 Remaster', 'Punt', 'Weir']);
  const record = (format: string): ImportRecord =>
    format === 'iTunes library'
      ? { type: 'playCount', song: { artist, title: title() }, count: 1 + below(12), lastAt: minute(below(40)) }
      : play(title(), below(40));
  for (let round = 0; round < effort({ short: 3, long: 500 }); round += 1) {
    const before = importingComputer(t);
    const after = importingComputer(t);
    after.addMusic([...REEDS, ...LOCKS]);
    for (let i = 0; i < 4; i += 1) {
      const format = oneOf(random, ['iTunes library', 'Spotify history', 'Last.fm']);
      const files = { [format]: Array.from({ length: 12 }, () => record(format)) };
      for (const one of [before, after]) await one.import(files);
      if (below(3) === 0) await arrive(before);
    }
    await arrive(before, [...REEDS, ...LOCKS]);
    t.strictSame(before.history(), after.history());
  }
});

t.test('after a crash between two batches, the rest arrives, or an undo removes everything', async (t) => {
  const attic = importingComputer(t);
  const plays = Array.from({ length: 5_000 }, (_, i) => play(i % 2 ? 'Heron' : 'Punt', 10 * i));
  const id = await attic.import({ 'Last.fm': plays });
  const stored = attic.store.all();
  const writes = attic.written.length;
  await arrive(attic);
  const resumed = importingComputer(t);
  const undone = importingComputer(t);
  const firstBatch = new Set(attic.written[writes]!.map(({ key }) => key));
  for (const one of [resumed, undone])
    one.receive([...stored, ...attic.store.all().filter(({ key }) => firstBatch.has(key))]);
  t.ok((await undone.counts()).waiting > 0);
  await undone.undo(id);
  t.strictSame(await undone.counts(), NOTHING);
  await arrive(resumed);
  t.strictSame(await resumed.counts(), { ...NOTHING, plays: 5_000 });
});
