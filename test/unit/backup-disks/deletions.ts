// Which songs of a backup count as deleted, and when a deletion is too large to be trusted.
import t from 'tap';
import { judgeOf, newStates, type Verdict } from '../../../peer/backup-disks/deletions.ts';
import type { IndexedSong } from '../../../storage/backup-disk/entry.ts';
import { indexOf, stored } from '../../fixtures/backup-index.ts';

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
    const judge = judgeOf(index, { holders } as never, {
      isEmptied: ({ goneAtMs }) => records[goneAtMs] === 'emptied',
    });
    t.equal(judge(stored('a1')), verdict, title);
  }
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
