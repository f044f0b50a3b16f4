// When the web app calls a retiring computer safe to erase.
import t from 'tap';
import { LeaveWait } from '../../../lib/leave-wait.ts';
import { translatedWebModule } from '../../fixtures/parts/web-module.ts';

Object.defineProperty(globalThis, 'navigator', { value: { languages: ['en'] }, configurable: true });
t.teardown(() => Reflect.deleteProperty(globalThis, 'navigator'));
const { retireText } = await translatedWebModule('widgets/this-computer/retire-text.ts');

const DONE = { leaving: true, total: 0, unconfirmed: 0, others: 1, inSync: 1, scanning: false, underWay: 0 };
const VERIFIED = { verified: 3, unchecked: 0, waiting: 0, damaged: 0, damagedSongs: [] };

function textOf(changes: object, status: object = {}): string {
  const leaving = { ...DONE, foldersMissing: [], verification: VERIFIED, ...changes };
  return retireText(new LeaveWait().step(leaving, 0), leaving, { peer: { name: 'attic' }, ...status });
}

t.test('a computer is safe to erase only when everything was handed over and verified', async (t) => {
  t.match(textOf({}), 'attic is safe to erase');
  t.match(textOf({ verification: { ...VERIFIED, onlyOnDisk: 2 } }), /^Only a backup disk has 2 songs/);
  for (const [text, reason] of [
    [textOf({ others: 0 }), 'Turn on'],
    [textOf({ total: 2 }), '2 songs left to copy'],
    [textOf({ total: 2, backedUp: 1 }), 'backup disk: it has 1 song'],
    [textOf({ unconfirmed: 1 }), '1 song left to verify'],
    [textOf({ unconfirmed: 1, checking: [{ name: 'hall' }] }), 'hall found a damaged file'],
    [textOf({ scanning: true }), 'scanning'],
    [textOf({ inSync: 0 }), 'syncing'],
    [textOf({ verification: { ...VERIFIED, unchecked: 1 } }), 'couldn’t be verified'],
    [textOf({}, { copiesDiskMissing: true }), 'Connect the disk'],
    [textOf({}, { trash: { onlyHere: 1 } }), 'in the trash'],
    [textOf({}, { copyOnly: { leftBehind: 1 } }), 'previous house'],
  ] as const)
    t.match(text, new RegExp(`^Don’t erase attic yet.*${reason}`), reason);
});
