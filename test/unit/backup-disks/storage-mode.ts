// Tests what the stored settings mean, and what the released options do in each mode.
import t from 'tap';
import { NEW_DISK } from '../../../peer/backup-disks/disk-record.ts';
import {
  choiceAfter,
  type ReleasedOption,
  type StorageChange,
  translateOption,
} from '../../../peer/backup-disks/released-options.ts';
import { storageModeOf, type StoredMode } from '../../../peer/backup-disks/storage-mode.ts';

const RED = { ...NEW_DISK, id: 'red', root: '/red/backup', withData: true };
const BLUE = { ...NEW_DISK, id: 'blue', root: '/blue/backup' };
const disks = [RED, BLUE];

const MODES = {
  'the defaults': {},
  'a full cache': { full: true },
  'a moved cache': { folder: '/usb/copies' },
  'active disks': { disks, lastDisk: 'red' },
  'paused disks': { disks, lastDisk: 'red', areDisksPaused: true },
  'retired disks': { disks, areDisksPaused: true, folder: '/usb/copies' },
  'a forgotten disk': { disks: [RED, { ...BLUE, isForgotten: true }], lastDisk: 'blue', areDisksPaused: true },
} satisfies Record<string, StoredMode>;

const RETIRE = { lastDisk: undefined, areDisksPaused: true };
const CHANGES: [keyof typeof MODES, ReleasedOption, StorageChange][] = [
  ['the defaults', { folder: '/new' }, { moveCache: '/new' }],
  ['the defaults', { fullCopy: true }, { save: { full: true } }],
  ['the defaults', { fullCopy: false }, {}],
  ['a full cache', { folder: '/new' }, { addDisk: '/new' }],
  ['a full cache', { fullCopy: false }, { save: { full: false } }],
  ['a moved cache', { folder: null }, { moveCache: null }],
  ['a moved cache', { fullCopy: true }, { addDisk: '/usb' }],
  ['a moved cache', { withData: true }, { save: { withDataIn: '/usb/copies' } }],
  ['a moved cache', { withData: false }, { save: { withDataIn: undefined } }],
  ['active disks', { folder: '/new' }, { addDisk: '/new' }],
  ['active disks', { folder: null }, { moveCache: null, save: { full: true, ...RETIRE } }],
  ['active disks', { fullCopy: true }, {}],
  ['active disks', { fullCopy: false }, { save: { full: false, areDisksPaused: true } }],
  ['active disks', { withData: false }, { consentFor: 'red' }],
  ['paused disks', { folder: '/new' }, { moveCache: '/new', save: { full: false, ...RETIRE } }],
  ['paused disks', { fullCopy: true }, { save: { areDisksPaused: undefined } }],
  ['paused disks', { withData: true }, { consentFor: 'red' }],
  ['retired disks', { withData: true }, { save: { withDataIn: '/usb/copies' } }],
  ['a forgotten disk', { fullCopy: true }, { save: { full: true } }],
];

t.test('a released option applies to the chosen disk, or else to the cache', async (t) => {
  for (const [mode, option, change] of CHANGES)
    t.strictSame(translateOption(option, MODES[mode]), change, `${JSON.stringify(option)} with ${mode}`);
  t.throws(() => translateOption({ withData: true }, {}), { code: 'BAD_USAGE' });
});

t.test('a disk gets user data only with its own consent, and not once it is retired', async (t) => {
  const statesIn = (mode: keyof typeof MODES) =>
    storageModeOf(MODES[mode]).disks.map(({ state, savesData }) => `${state} ${savesData}`);
  t.strictSame(statesIn('active disks'), ['active true', 'active false']);
  t.strictSame(statesIn('paused disks'), ['paused true', 'paused false']);
  t.strictSame(statesIn('retired disks'), ['retired false', 'retired false']);
  t.strictSame(statesIn('a forgotten disk'), ['retired false']);
});

t.test("a moved cache's consent covers one folder", async (t) => {
  t.ok(storageModeOf({ folder: '/usb', withDataIn: '/usb' }).cache.savesData);
  for (const stored of [{}, { withDataIn: '/usb' }, { folder: '/other', withDataIn: '/usb' }])
    t.notOk(storageModeOf(stored).cache.savesData);
});

t.test('the choice follows the disks, but only adding one ends their retirement', async (t) => {
  t.strictSame(choiceAfter('connected', 'blue', MODES['paused disks']), { lastDisk: 'blue' });
  t.strictSame(choiceAfter('connected', 'blue', MODES['retired disks']), {});
  t.strictSame(choiceAfter('added', 'blue', MODES['retired disks']), { lastDisk: 'blue', areDisksPaused: undefined });
  t.strictSame(choiceAfter('forgotten', 'blue', MODES['a forgotten disk']), { lastDisk: 'red' });
  t.strictSame(choiceAfter('forgotten', 'blue', MODES['active disks']), {});
});
