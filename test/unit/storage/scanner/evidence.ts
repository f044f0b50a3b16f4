// What counts as evidence that a missing file was deleted.
import t from 'tap';
import {
  judgeOf,
  type MissingFile,
  type PlaceFacts,
  type Survivor,
  type Verdict,
} from '../../../../storage/scanner/folders/evidence.ts';

const STAMP = { sizeBytes: 9, mtimeMs: 100, ctimeMs: 200, inode: 7 };

const withFile = (seen: Partial<Survivor['seen']>, known: Partial<Survivor['known']> = {}): Partial<PlaceFacts> => ({
  survivors: [{ known: { ...STAMP, ...known }, seen: { ...STAMP, ...seen } }],
});

const ON_EXFAT = withFile({ ctimeMs: 100, inode: 8 });

const CASES: readonly [string, Partial<PlaceFacts>, Partial<MissingFile>, Verdict][] = [
  ['nothing is known about it', {}, {}, 'lost'],
  ['its place is empty', { isVacant: true }, {}, 'away'],
  ['its removal is confirmed', { isVacant: true }, { isConfirmed: true, wasLost: true }, 'deleted'],
  ['it was watched going', { history: 'stayed', isVacant: true }, { hasEvent: true }, 'deleted'],
  ['it went without an event', { history: 'stayed' }, {}, 'lost'],
  ['the event came from a change of disks', { history: 'unknown' }, { hasEvent: true }, 'lost'],
  ['the event came after its place was away', { history: 'was-away' }, { hasEvent: true }, 'lost'],
  ['another file is unchanged', withFile({}), {}, 'deleted'],
  ['another file is unchanged on a disk that has returned', { ...withFile({}), history: 'was-away' }, {}, 'deleted'],
  ['another file was retagged', withFile({ mtimeMs: 300, ctimeMs: 300 }), {}, 'lost'],
  ['another file was copied back with its time', withFile({ ctimeMs: 300 }), {}, 'lost'],
  ['another file is unchanged on exFAT', ON_EXFAT, {}, 'deleted'],
  ['another file was restored to a new exFAT disk', { ...ON_EXFAT, history: 'was-away' }, {}, 'lost'],
  ['another file has the same inode, but no known ctime', withFile({}, { ctimeMs: NaN }), {}, 'lost'],
  ['a new exFAT disk repeats an inode', { ...withFile({ ctimeMs: 100 }), history: 'was-away' }, {}, 'lost'],
  ['only a link to another disk is unchanged', withFile({ isOnOtherDisk: true }), {}, 'lost'],
  ['it is a dead link', { ...withFile({}), history: 'stayed' }, { isDeadLink: true, hasEvent: true }, 'lost'],
  ['it is a dead link that was given up', {}, { isDeadLink: true, isConfirmed: true }, 'deleted'],
  ['another lost file has returned', withFile({}, { lostFrom: '/music' }), {}, 'lost'],
  ['it was lost already', { ...withFile({}), history: 'stayed' }, { wasLost: true, hasEvent: true }, 'lost'],
];

for (const [condition, place, file, verdict] of CASES)
  t.test(`a missing file is ${verdict} if ${condition}`, async (t) => {
    const judge = judgeOf({ history: 'unknown', isVacant: false, survivors: [], ...place });
    t.equal(judge({ isConfirmed: false, hasEvent: false, wasLost: false, isDeadLink: false, ...file }), verdict);
  });
