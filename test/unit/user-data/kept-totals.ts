// Compares cached totals, tallies and summaries with those computed from the registers alone.
import { isDeepStrictEqual } from 'node:util';
import t, { type Test } from 'tap';
import { randomId, type SongId } from '../../../lib/ids.ts';
import { importCounts } from '../../../lib/user-data/import-counts.ts';
import { Undo } from '../../../peer/features/imports/undo.ts';
import { PlaylistTotals } from '../../../peer/library/playlist-totals.ts';
import { CooccurrenceModel } from '../../../peer/recommendations/cooccurrence-model.ts';
import { archiveOf } from '../../../peer/recommendations/sittings.ts';
import type { Replica } from '../../../peer/replication/replica.ts';
import { type NamedProfile, profileNamed } from '../../../peer/user-data/base/profile.ts';
import { ImportedPlays } from '../../../peer/user-data/imported-plays.ts';
import { partChanges } from '../../../peer/user-data/imports/past-imports.ts';
import { Summaries } from '../../../peer/user-data/summaries.ts';
import { openPeople, type People } from '../../../peer/user-data/user-data.ts';
import type { Correction } from '../../../storage/library/correction.ts';
import type { Library } from '../../../storage/library/library.ts';
import { mergedAs } from '../../../storage/library/manual-grouping.ts';
import { musicTestOf } from '../../../storage/library/music-test.ts';
import { OperationStore } from '../../../storage/operation-store.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { effort, oneOf, seeded } from '../../fixtures/effort.ts';
import { countedLists, talliedLists } from '../../fixtures/parts/counted-plays.ts';
import { audioNamed, emptyLibrary, file, putFiles } from '../../fixtures/parts/library.ts';
import { openReplica, pullAll } from '../../fixtures/replica.ts';

const PEOPLE = [profileNamed('Anna'), profileNamed('Ben')];
const NAMES = ['a', 'b', 'c', 'd', 'e', 'f'];
const SONGS = NAMES.map((name) => audioNamed(name));
const NOW = 1e12;
const HOUR_MS = 3_600_000;
const PERIODS = [
  { from: 0, to: Infinity },
  { from: NOW - 8 * HOUR_MS, to: NOW - 2 * HOUR_MS },
];
const QUESTIONS = PEOPLE.flatMap(({ profile: person }) => PERIODS.map((period) => ({ person, period })));

const EDITS: readonly Correction[] = [{ album: 'a' }, { album: '' }, { artist: 'Bo' }, { genre: 'Audiobook' }];

interface Disk {
  readonly store: OperationStore;
  readonly replica: Replica;
}

/** One run of the program. `kill` ends it without saving anything. */
function start(t: Test, { store, replica }: Disk, library: Library, { hasSummaries = true } = {}) {
  const people = openPeople({
    self: replica.self,
    store,
    ...(hasSummaries && { summaries: new Summaries({ store, vectors: () => replica.origins }) }),
    clock: new ManualClock(),
    knowsSong: () => true,
    recordings: () => library.recordings,
    musicTest: () => musicTestOf(library),
    write: (changes) => replica.write(changes).then(() => 'replicated'),
    lamport: () => replica.clock.time,
    wall: () => NOW,
    onChange: () => undefined,
    onError: (error) => t.error(error),
  });
  const model = new CooccurrenceModel({ people, fetch: async () => undefined, build: async (all) => archiveOf(all) });
  const catalog = { soFar: async () => library, settled: async () => undefined };
  const playlists = new PlaylistTotals({ people, catalog, smartLists: { songs: async () => [] } });
  const kill = replica.listen({
    changed: (changes, winners) => {
      people.refresh(winners, changes);
      model.refresh(winners);
    },
  });
  people.load();
  const totals = async (listsOf: typeof talliedLists | typeof countedLists = talliedLists) => {
    const together = await model.current();
    const lists = [];
    for (const question of QUESTIONS) lists.push(await listsOf({ people, library, ...question }));
    return {
      lists,
      times: PEOPLE.map(({ profile }) => new Map(people.plays.timesByRecording(profile))),
      totals: PEOPLE.map(({ profile }) => people.plays.totalOf(profile)),
      skips: PEOPLE.map(({ profile }) => people.plays.skipsOf(profile)),
      byStoredId: PEOPLE.map(({ profile }) => new Map(people.plays.timesByStoredId(profile))),
      playlists: await playlists.of(people.playlists.all()),
      together: SONGS.map((song) => new Map(Array.from(together.with(song), ([id, { affinity }]) => [id, affinity]))),
    };
  };
  return { people, totals, kill };
}

async function computed(t: Test, disk: Disk, library: Library) {
  const { people, totals, kill } = start(t, disk, library, { hasSummaries: false });
  const all = await totals(countedLists).finally(kill);
  // These are looked up song by song, which bypasses every cache.
  const times = PEOPLE.map(({ profile }) => {
    const rows = SONGS.map((id) => [library.recordings.idOf(id), people.plays.timesOfRecording(profile, id)] as const);
    return new Map(rows.filter(([, some]) => some.length > 0));
  });
  return { ...all, times, totals: times.map((own) => [...own.values()].flat().length) };
}

async function importPlays(people: People, { profile }: NamedProfile, song: SongId, starts: number[]): Promise<void> {
  const { clearedAt } = people.plays.historyOf(profile);
  const header = { atMs: starts[0] as number, files: [], fileCount: 1, formats: ['Last.fm'], clearedAt };
  const from = { ...header, profile, id: randomId<string>(), added: importCounts() };
  const entry = { type: 'plays' as const, song, format: 'Last.fm', times: starts.flatMap((at) => [at, 1]) };
  const imported = await ImportedPlays.read(people, profile, await people.imports.partsOf(profile));
  await people.imports.writer.write([...imported.add(song, [{ entry, from }]).changes, ...partChanges(from, [entry])]);
}

async function undoImport(people: People): Promise<void> {
  const [past] = people.imports.all();
  if (past === undefined) return;
  await new Undo({ people, past, parts: await people.imports.partsOf(past.profile), match: async () => [] }).run();
}

t.test('kept totals equal computed ones through plays, imports, undo, edits, renames and restarts', async (t) => {
  const random = seeded(t);
  const time = (): number => NOW - Math.floor(random() * 12 * HOUR_MS);
  const song = (): SongId => oneOf(random, SONGS);
  for (let round = 0; round < effort({ short: 2, long: 30 }); round++) {
    const corrections = new Map<SongId, Correction>();
    const library = emptyLibrary({ of: ({ ids }) => ids.map((id) => corrections.get(id)).find(Boolean) });
    const correct = (name: string, correction: Correction): void => {
      corrections.set(audioNamed(name), correction);
      putFiles(library, audioNamed(name), [file(name, { title: name, album: name })]);
    };
    for (const name of NAMES) correct(name, {});
    const disk = await openReplica(t, OperationStore);
    const otherDisk = await openReplica(t, OperationStore);
    const other = start(t, otherDisk, library);
    let run = start(t, disk, library);
    const play = (who: NamedProfile, { people } = run) =>
      people.plays.played(who, song(), { at: time(), listenedMs: 1 });
    const crash = (): void => {
      run.kill();
      run = start(t, disk, library);
    };
    const changes: Record<string, (who: NamedProfile) => unknown> = {
      play,
      skip: (who) => run.people.plays.skipped(who, song(), { at: time(), listenedMs: 1 }),
      'play elsewhere': (who) => play(who, other).then(() => pullAll(disk.replica, otherDisk.replica)),
      import: (who) => importPlays(run.people, who, song(), [time(), time(), time()]),
      undo: () => undoImport(run.people),
      clear: (who) => random() < 0.3 && run.people.plays.clear(who),
      playlist: (who) => run.people.playlists.create(who, { name: `${time()}`, songs: [song(), song()] }),
      merge: () => [1, 2].map(() => correct(oneOf(random, NAMES), { recording: mergedAs(audioNamed('one')) })),
      'undo a merge': () => correct(oneOf(random, NAMES), {}),
      rename: (who) => run.people.profiles.rename(who, `${who.name} ${oneOf(random, NAMES)}`),
      edit: () => correct(oneOf(random, NAMES), oneOf(random, EDITS)),
      delete: () => putFiles(library, song(), []),
      like: (who) => run.people.stars.star(who, [{ what: 'song', id: song() }]),
      'play again': play,
      crash,
      restart: () => run.people.close().then(crash),
    };
    for (let step = 0; step < effort({ short: 50, long: 120 }); step++) {
      const [name, change] = oneOf(random, Object.entries(changes));
      await change(oneOf(random, PEOPLE));
      const found = await run.totals();
      const wanted = await computed(t, disk, library);
      if (!isDeepStrictEqual(found, wanted))
        return void t.fail(`after "${name}", round ${round}, step ${step}`, { found, wanted });
    }
  }
  t.pass('no difference');
});
