// What Your house says about the music's safety, and about switching a computer off.
import t from 'tap';
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import { diskJson, MARCH_3 } from '../../fixtures/disk-json.ts';
import { translatedWebModule } from '../../fixtures/web-module.ts';

Object.defineProperty(globalThis, 'navigator', { value: { languages: ['en-GB'] }, configurable: true });
const { assess } = await translatedWebModule('pages/house/assess.ts');
const { verdictOf } = await translatedWebModule('pages/house/verdict.ts');
Reflect.deleteProperty(globalThis, 'navigator');

const DESK = { id: 'd', name: 'desk' };
const LAPTOP = { id: 'l', name: 'laptop' };

/** The status of a house with ten safe songs, apart from these changes. */
const statusWith = ({
  protection = {},
  copies = {},
  ...rest
}: Record<string, unknown> & Partial<Record<'copies' | 'protection', object>> = {}) => ({
  peer: DESK,
  network: {},
  members: [],
  catalog: { scanning: false, indexingPercent: null },
  copies: {
    ...{ wanted: 2, toDo: 0, missing: 0, ...copies },
    protection: { songs: 10, total: 10, sameDisk: 0, offline: [], backupDisk: null, ...protection },
  },
  ...rest,
});

t.test('music is only called safe once all of it has been counted and has copies', async (t) => {
  const answer = (changes = {}): string => assess(statusWith(changes)).answer;
  t.strictSame(assess(statusWith()), { answer: 'Your music is safe.', notes: [], items: [] });
  t.equal(answer({ protection: { songs: 9 } }), '9 of 10 songs are safe.');
  t.equal(answer({ protection: { songs: 0 } }), 'Your music isn’t safe yet.');
  t.equal(answer({ protection: { songs: 0, total: 0 } }), 'There’s no music in your house yet.');
  t.equal(answer({ catalog: { scanning: true } }), 'Checking your music…');
  t.equal(answer({ catalog: { indexingPercent: 0 } }), 'Checking your music…');
  for (const copies of [null, { wanted: 2, protected: 10 }])
    t.equal(assess({ ...statusWith(), copies }).answer, 'Checking your music…');
  const { notes } = assess(statusWith({ protection: { offline: [{ ...LAPTOP, seenAtMs: MARCH_3 }] } }));
  t.match(notes.join(), /counts laptop, last seen on 3 Mar/);
});

t.test("music isn't called safe while a backup has more to restore", async (t) => {
  const answer = (offered: boolean, isBusy: boolean): string =>
    assess(statusWith(), { isBusy, disks: [{ offered, missing: { songs: 248 } }] }).answer;
  t.equal(answer(true, false), 'There’s more to restore.');
  t.equal(answer(false, true), 'There’s more to restore.', 'nor during the restore');
  t.equal(answer(false, false), 'Your music is safe.', 'a dismissed offer no longer counts');
});

t.test('each problem is one item, whose button leads to the computer that can fix it', async (t) => {
  const on = (computer: object, section: string) => ({ kind: 'settings', computer, section });
  const disk = (changes: Partial<DiskJson>, songs = 7) => ({ protection: { songs, backupDisks: [diskJson(changes)] } });
  const addDisk = (computer: object) => ({ label: 'Add backup disk', addsDisk: true, computer });
  const connect = { text: /^Connect it/ };
  const shortOf = (suggestedCacheBytes: number | null) => ({
    protection: { songs: 7 },
    copies: { toDo: 3, shortfall: { songs: 3, bytes: 5e6, computers: [{ ...LAPTOP, suggestedCacheBytes }] } },
  });
  const unreadable = (computer: object, ...folderNames: string[]) => ({
    copies: { unreadable: [{ ...computer, folders: folderNames.length, folderNames }] },
  });
  const machines = [DESK, LAPTOP].map(({ id }) => ({ id, only: 4 }));
  const joining = [
    { name: 'attic', state: 'joined' },
    { ...LAPTOP, state: 'open' },
  ];
  const cases: readonly (readonly [changes: object, text: RegExp, action: object])[] = [
    [{ protection: { songs: 7 }, copies: { toDo: 3 } }, /^3 songs have no copy yet/, on(DESK, 'copies')],
    [{ protection: { songs: 7 }, copies: { wanted: 1 } }, /copies are turned off/, on(DESK, 'copies')],
    [{ protection: { songs: 7, sameDisk: 3 } }, /may be on the same disk/, on(DESK, 'copies')],
    [{ protection: { songs: 0, isOnlyComputer: true } }, /^desk is your only computer/, { label: 'Add backup disk' }],
    [shortOf(1e9), /^3 songs can’t be copied/, on(LAPTOP, 'copies')],
    [shortOf(null), /^3 songs can’t be copied/, { kind: 'advice', text: /laptop.*--cache/ }],
    [{ protection: { songs: 7 } }, /^3 songs have no copy yet/, addDisk(DESK)],
    [
      { protection: { songs: 0 }, copies: { elsewhere: [LAPTOP] } },
      /another location” here and on laptop/,
      addDisk(DESK),
    ],
    [disk({ state: 'full', neededBytes: 2e6 }), /^The backup disk RED is full, and needs 2 MB more/, addDisk(LAPTOP)],
    [disk({ state: 'unplugged', seenAtMs: MARCH_3 }), /RED is unplugged.*3 Mar/, connect],
    [disk({ state: 'unplugged', onlyThere: 2 }, 10), /2 songs are only on that disk/, connect],
    [disk({ state: 'overdue' }), /^Connect the backup disk RED/, connect],
    [disk({ state: 'complete', isSameDisk: true }), /same disk as the music/, addDisk(LAPTOP)],
    [disk({ state: 'unrecognised' }), /^RED is a clone/, addDisk(LAPTOP)],
    [disk({ state: 'paused' }), /RED is paused/, on(LAPTOP, 'copies')],
    [disk({ state: 'failing', error: 'I/O error' }), /RED can’t be updated/, { text: /I.O error/ }],
    [disk({ state: 'waiting' }), /no copy yet/, { text: /^Switch on/ }],
    [disk({ state: 'copying' }), /made in the background/, on(DESK, 'copies')],
    [disk({ heldSongs: 12 }, 10), /still keeps 12 songs.*empty the trash/, { path: '/recovery' }],
    [{ copiesDiskMissing: true }, /copies of desk is unplugged/, on(DESK, 'copies')],
    [unreadable(LAPTOP, 'Jazz'), /^laptop can’t read a music folder \(Jazz\)/, on(LAPTOP, 'folders')],
    [unreadable(LAPTOP), /^laptop has damaged/, on(LAPTOP, 'damaged')],
    [{ ...unreadable(DESK), verification: { damaged: 1 }, copyOnly: { songs: 1 } }, /^desk has/, on(DESK, 'damaged')],
    [{ copyOnly: { songs: 1 } }, /no readable original/, on(DESK, 'copy-only')],
    [{ copies: { missing: 4, machines }, offline: [LAPTOP] }, /^4 songs .* switch laptop on/, { computer: LAPTOP }],
    [{ trash: { massDeletion: { songs: 40, atMs: MARCH_3 } } }, /^40 songs disappeared/, { path: '/recovery' }],
    [{ trash: { wipedTags: 2 } }, /tags of 2 songs/, { path: '/recovery' }],
    [{ disk: 'full' }, /disk on desk is full/, { kind: 'advice' }],
    [{ network: { finding: { id: 'host-firewall' } } }, /^desk has a network .* firewall/, { command: /doctor$/ }],
    [{ unreachable: [{ ...LAPTOP, cause: 'local' }] }, /^desk can’t reach laptop/, { text: /firewall/ }],
    [{ network: { joining } }, /but laptop is still open/, { path: '/house#people' }],
  ];
  for (const [changes, text, action] of cases) {
    const { items } = assess(statusWith({ ...changes }));
    t.match({ count: items.length, ...items[0] }, { count: 1, text, action }, text.source);
  }
  for (const state of ['complete', 'unplugged'] as const)
    t.strictSame(assess(statusWith(disk({ state }, 10))).items, []);
});

t.test('a computer may only be switched off once its songs, alarms and listeners have been checked', async (t) => {
  const room = { name: 'laptop', isOnline: true, only: 0 };
  const outage = { responded: true, listeners: [{ person: 'Anna', silent: false }], speakers: [], alarms: 0 };
  const say = (changes = {}): string => {
    const { tone, text } = verdictOf({ room, outage, vanishing: { total: 0, scanning: false }, ...changes });
    return `${tone}: ${text}`;
  };
  t.equal(say(), 'yes: You can switch off laptop. All songs stay available.');
  t.match(say({ outage: { ...outage, speakers: ['Den'] } }), /^yes: .* can’t play on the speaker Den without it/);
  t.equal(
    say({ room: { ...room, only: 2 }, outage: { ...outage, alarms: 1, listeners: [{ person: 'Ben', silent: true }] } }),
    'no: Keep laptop on: 2 songs would be unavailable, 1 alarm wouldn’t ring and the music would be interrupted for Ben.',
  );
  t.match(say({ vanishing: { total: 1 } }), /^no: .* 1 song would/);
  t.match(say({ vanishing: { total: 0, scanning: true } }), /^no: .* still scanning/);
  t.match(say({ isLast: true }), /^no: .* only computer/);
  t.match(say({ room: { ...room, isUnreachable: true } }), /^no: .* can’t be checked/);
  t.match(say({ room: { ...room, isOnline: false, only: 2 } }), /^no: laptop is offline, so 2 songs/);
  for (const unchecked of [{ outage: undefined }, { vanishing: undefined }, { outage: { listeners: [] } }])
    t.match(say(unchecked), /^neutral: /);
});
