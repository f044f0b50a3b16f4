// The files of a backup disk are judged as in release 0.10.
import { isDeepStrictEqual } from 'node:util';
import t from 'tap';
import type { Random } from '../../../lib/random.ts';
import type { IndexedSong } from '../../../storage/backup-disk/entry.ts';
import { indexOf, stored } from '../../fixtures/backups/backup-index.ts';
import { effort, oneOf, seeded } from '../../fixtures/effort.ts';
import { watchBranches } from '../../fixtures/branches.ts';
import { moduleOfTenth, releasedMissing } from '../../fixtures/released.ts';

const PATH = 'peer/backup-disks/deletions.ts';
const DAY_MS = 86_400_000;
const NOW = 100 * DAY_MS;
const SONGS = ['a', 'b', 'c'];
/** A file such as "a2" is a version of the song "a". */
const FILES = ['a1', 'a2', 'a3', 'b1', 'b2', 'c1'];
const COMPUTERS = ['desk', 'laptop'];

function situationOf(random: Random) {
  const pick = <T>(...choices: T[]): T => oneOf(random, choices);
  const some = <T>(all: readonly T[], share: number): T[] => all.filter(() => random() < share);
  const held = FILES.flatMap((file) => COMPUTERS.map((origin) => ({ file, origin })));
  const entries = some([...FILES, ...FILES], pick(0.3, 0.6)).map((file, number) =>
    stored(file, {
      key: `${file}-${number}`,
      path: pick('Music/x', 'Music/y', 'Music/x (2)', 'Deleted/x', '.spotify-peer/tags/x'),
      wantedPath: pick(undefined, 'Music/x', 'Music/y'),
      name: pick('x', 'x', 'X'),
      names: some(COMPUTERS, 0.5).map((computer) => ({ computer })),
      state: pick('current', 'current', 'held', 'deleted', 'retagged'),
      sinceMs: pick(undefined, NOW - DAY_MS, NOW - 7 * DAY_MS + 1, NOW - 7 * DAY_MS),
      fault: random() < 0.1 ? pick('edited', 'damaged') : undefined,
    }),
  );
  const growthShare = pick(0, 0.5, 0.9);
  return {
    entries,
    live: some(held, pick(0.1, 0.3)).map((one) => ({ ...one, forgotten: random() < 0.3 })),
    deleted: some(held, pick(0.1, 0.4)).map((one, goneAtMs) => ({
      ...one,
      goneAtMs,
      grewInto: random() < growthShare ? pick(...SONGS) : undefined,
      isEmptied: random() < 0.5,
    })),
    nested: some(entries, 0.2).map(({ key }) => key),
    newSongs: some(SONGS, 0.3),
  };
}

type Situation = ReturnType<typeof situationOf>;

function sourcesOf({ entries, live, deleted, nested }: Situation): any {
  const holders = {
    filesOf: (song: string) =>
      live.filter(({ file }) => file[0] === song).map(({ file, ...rest }) => ({ ...rest, description: { file } })),
    deletedFilesOf: (song: string) => deleted.filter(({ file }) => file[0] === song),
  };
  const isEmptied = ({ song, goneAtMs }: { song: string; goneAtMs: number }): boolean =>
    deleted.some((one) => one.isEmptied && one.file[0] === song && one.goneAtMs === goneAtMs);
  return {
    index: indexOf(...entries),
    library: { holders },
    trash: { isEmptied },
    nesting: { includes: ({ key }: IndexedSong) => nested.includes(key) },
  };
}

/** Everything that the module decides in a situation. */
const decisionsOf = (code: any, situation: Situation) => {
  const { entries, newSongs } = situation;
  const sources = sourcesOf(situation);
  const judge = new code.DeletionJudge(sources);
  const verdicts = new Map(entries.map((entry) => [entry, judge.verdictOn(entry)]));
  return {
    verdicts: [...verdicts.values()],
    liveFiles: SONGS.map((song) => code.liveFilesOf(song, sources.library)),
    longerSongs: entries.map((entry) => code.longerSongsOf(entry, sources.library)),
    states: code.newStates(verdicts, NOW),
    statesBesideNewSongs: code.newStates(verdicts, NOW, (song: string) => !newSongs.includes(song)),
  };
};

t.test('every file gets the same verdict and the same new state', { skip: releasedMissing() }, async (t) => {
  const random = seeded(t);
  const unreached = await watchBranches(PATH);
  const before = await moduleOfTenth(PATH);
  const now = await import('../../../peer/backup-disks/deletions.ts');
  const situations = Array.from({ length: effort({ short: 3_000, long: 100_000 }) }, () => situationOf(random));

  const differing = situations.find((one) => !isDeepStrictEqual(decisionsOf(now, one), decisionsOf(before, one)));
  t.equal(differing, undefined, 'no situation is decided differently');
  t.strictSame(await unreached(), [], 'the situations reach every branch of both versions');
});
