// Which songs of a backup count as deleted, and when a deletion is too large to be trusted.
import t from 'tap';
import { DeletionJudge, longerSongsOf, newStates, type Verdict } from '../../../peer/backup-disks/deletions.ts';
import { outgrown, partToKeep } from '../../../peer/backup-disks/tidy-plan.ts';
import { Nesting } from '../../../peer/recovery/nesting.ts';
import type { IndexedSong } from '../../../storage/backup-disk/entry.ts';
import { indexOf, stored } from '../../fixtures/backups/backup-index.ts';

const DAY_MS = 86_400_000;
const NOW = 100 * DAY_MS;

const SAME_PATH = { name: 'a1', wantedPath: 'Music/a1' };

const CASES: [string, { live?: string; owner?: string; records?: string[]; beside?: IndexedSong }, Verdict][] = [
  ['a song that the library has never heard of', {}, 'stays'],
  ['a song with a deletion record', { records: ['in the trash'] }, 'deleted'],
  ['a song that was emptied from the trash', { records: ['emptied'] }, 'emptied'],
  ['a song that was deleted again after an emptying', { records: ['emptied', 'in the trash'] }, 'deleted'],
  ['a file that another computer still has', { live: 'a1', records: ['emptied'] }, 'stays'],
  ["a file whose new tags haven't reached the disk", { live: 'a2', records: ['emptied'] }, 'stays'],
  ['a file whose new tags have', { live: 'a2', beside: stored('a2') }, 'retagged'],
  [
    "a lost computer's file whose audio is on another album",
    { live: 'a2', owner: 'new', beside: stored('a2') },
    'stays',
  ],
  ['a file with new audio at its path', { live: 'b1', beside: stored('b1', SAME_PATH) }, 'deleted'],
];

t.test('only a deletion record or a successor makes a file leave', async (t) => {
  for (const [title, { live, owner = 'desk', records = [], beside }, verdict] of CASES) {
    const index = indexOf(stored('a1'), ...(beside ? [beside] : []));
    const holders = {
      filesOf: (song: string) => (live?.startsWith(song) ? [{ origin: owner, description: { file: live } }] : []),
      deletedFilesOf: () => records.map((_, goneAtMs) => ({ file: 'a1', goneAtMs })),
    };
    const judge = new DeletionJudge({
      index,
      library: { holders } as never,
      trash: { isEmptied: ({ goneAtMs }) => records[goneAtMs] === 'emptied' },
      nesting: new Nesting([]),
    });
    t.equal(judge.verdictOn(stored('a1')), verdict, title);
  }
});

/** A library in which the song a grew into b, and b into c. */
function afterGrowth({ live = '', deleted = '' }): never {
  const growth: Record<string, object[]> = { a: [{ file: 'a1', grewInto: 'b' }], b: [{ file: 'b1', grewInto: 'c' }] };
  const holders = {
    filesOf: (song: string) => (live.includes(song) ? [{ origin: 'desk', description: { file: `${song}1` } }] : []),
    deletedFilesOf: (song: string) => [...(growth[song] ?? []), ...(deleted === song ? [{ file: `${song}1` }] : [])],
  };
  return { holders } as never;
}

t.test('a fragment stands in for the song that it grew into, until that is on the disk', async (t) => {
  const beside = [stored('c1')];
  const cases: [string, { live?: string; deleted?: string; emptied?: string; beside?: IndexedSong[] }, Verdict][] = [
    ['the song is on the disk', { live: 'c', beside }, 'retagged'],
    ["it isn't yet, and an older release emptied its trash", { live: 'c', emptied: 'ab' }, 'stays'],
    ['it is damaged there', { live: 'c', beside: [stored('c1', { fault: 'damaged' })] }, 'stays'],
    ["the library doesn't know it", {}, 'stays'],
    ['it was deleted', { deleted: 'c' }, 'deleted'],
    ['it was deleted on only one computer', { live: 'c', deleted: 'c', emptied: 'c' }, 'stays'],
    ['it was emptied', { deleted: 'c', emptied: 'c' }, 'emptied'],
    ['another computer has the short file', { live: 'ac', beside }, 'stays'],
    ['another computer deleted the short file', { live: 'c', deleted: 'a', beside }, 'deleted'],
  ];
  for (const [title, { emptied = '', beside: others = [], ...songs }, verdict] of cases) {
    const judge = new DeletionJudge({
      index: indexOf(stored('a1'), ...others),
      library: afterGrowth(songs),
      trash: { isEmptied: ({ song }) => emptied.includes(song) },
      nesting: new Nesting([]),
    });
    t.equal(judge.verdictOn(stored('a1')), verdict, title);
  }
});

t.test('a fragment is removed only if the longer file was read back intact', async (t) => {
  const entry = stored('a1', { state: 'retagged' });
  const successor = stored('c1');
  const index = indexOf(entry, stored('b1', { song: 'z', state: 'deleted' }), successor);
  const planned = outgrown(index, (each) => longerSongsOf(each, afterGrowth({ live: 'c' })));
  t.strictSame(planned, [{ entry, successor }]);
  t.equal(partToKeep(index, { entry, successor }), 'nothing');
  t.equal(partToKeep(indexOf(entry, stored('c1', { fault: 'damaged' })), { entry, successor }), 'all');
});

function changesAfterDeleting(...deleted: IndexedSong[]): string[] {
  const verdicts = new Map<IndexedSong, Verdict>([[stored('z1'), 'stays']]);
  for (const entry of deleted) verdicts.set(entry, 'deleted');
  return newStates(verdicts, NOW).map(({ key, state }) => `${key} ${state}`);
}

t.test('songs are held if over half of them are deleted within a week', async (t) => {
  const since = (days: number, state = 'deleted') => stored('b1', { state, sinceMs: NOW - days * DAY_MS });
  t.strictSame(changesAfterDeleting(stored('a1')), ['a1 deleted'], 'exactly half');
  t.strictSame(changesAfterDeleting(stored('a1'), since(6)), ['a1 held', 'b1 held']);
  t.strictSame(changesAfterDeleting(stored('a1'), since(8)), ['a1 deleted']);
  t.strictSame(changesAfterDeleting(since(90, 'held')), [], 'time confirms nothing');
});
