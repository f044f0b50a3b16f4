// The House page's texts about problems, and about switching a computer off.
import t from 'tap';
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import { problemsOf } from '../../../lib/problems/problems.ts';
import { diskJson, MARCH_3 } from '../../fixtures/backups/disk-json.ts';
import { translatedWebModule } from '../../fixtures/parts/web-module.ts';

Object.defineProperty(globalThis, 'navigator', { value: { languages: ['en-GB'] }, configurable: true });
const { sentencesOf } = await translatedWebModule('widgets/problems/texts.ts');
const { actionOf } = await translatedWebModule('widgets/problems/actions.ts');
const { verdictOf } = await translatedWebModule('pages/computer/verdict.ts');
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
  replication: {},
  catalog: { scanning: false, indexingPercent: null },
  copies: {
    ...{ wanted: 2, toDo: 0, missing: 0, ...copies },
    protection: { songs: 10, total: 10, sameDisk: 0, offline: [], backupDisk: null, ...protection },
  },
  ...rest,
});

const itemsWith = (changes: object): object[] =>
  problemsOf(statusWith({ ...changes }) as unknown as StatusJson).map((problem) => ({
    text: sentencesOf(problem).join(' '),
    action: { ...actionOf(problem), computer: problem.computer },
  }));

t.test('each problem is one item, whose button leads to the computer that can fix it', async (t) => {
  const on = (computer: object, section: string) => ({ computer, path: `/house/this-computer#${section}` });
  const disk = (changes: Partial<DiskJson>, songs = 7) => ({ protection: { songs, backupDisks: [diskJson(changes)] } });
  const addDisk = (computer: object) => ({ label: 'Add backup disk', computer });
  const connect = { text: /^Connect it/ };
  const switchOn = { text: /^Switch laptop on/ };
  const shortOf = (suggestedCacheBytes: number) => ({
    protection: { songs: 7 },
    copies: { toDo: 3, shortfall: { songs: 3, bytes: 5e6, computers: [{ ...LAPTOP, suggestedCacheBytes }] } },
  });
  const unreadable = (computer: object, ...folderNames: string[]) => ({
    copies: { unreadable: [{ ...computer, songs: 1, folders: folderNames.length, folderNames }] },
  });
  const machines = [DESK, LAPTOP].map(({ id }) => ({ id, only: 4 }));
  const joining = [
    { name: 'attic', state: 'joined' },
    { ...LAPTOP, state: 'open' },
  ];
  const cases: readonly (readonly [changes: object, text: RegExp, action: object])[] = [
    [{ protection: { songs: 7 }, copies: { toDo: 3 } }, /^3 songs are being backed up/, on(DESK, 'copies')],
    [{ protection: { songs: 7 }, copies: { wanted: 1 } }, /copies are turned off/, { path: '/house#safety' }],
    [{ protection: { songs: 7, sameDisk: 3 } }, /may be on the same disk/, on(DESK, 'copies')],
    [{ protection: { songs: 0, isOnlyComputer: true } }, /^desk is your only computer/, { label: 'Add backup disk' }],
    [shortOf(1e9), /^3 songs can’t be copied/, on(LAPTOP, 'copies')],
    [{ protection: { songs: 7 } }, /^3 songs have no backup yet/, addDisk(DESK)],
    [
      { protection: { songs: 0 }, copies: { elsewhere: [LAPTOP] } },
      /another location” here and on laptop/,
      addDisk(DESK),
    ],
    [disk({ state: 'full', neededBytes: 2e6 }), /^The backup disk RED is full, and needs 2 MB more/, addDisk(LAPTOP)],
    [disk({ state: 'unplugged', seenAtMs: MARCH_3 }), /RED is unplugged.*3 Mar/, connect],
    [disk({ state: 'unplugged', onlyThere: 2 }, 10), /2 songs are only on that disk/, connect],
    [disk({ state: 'unplugged', seenAtMs: Date.now() }), /last seen at \d+:\d\d/, connect],
    [
      disk({ state: 'unplugged', isComputerOffline: true }),
      /^The backup disk RED .* while laptop is offline\.$/,
      switchOn,
    ],
    [
      disk({ state: 'overdue', isComputerOffline: true }),
      /no longer counts, because laptop has been offline/,
      switchOn,
    ],
    [disk({ state: 'overdue' }), /^Connect the backup disk RED/, connect],
    [disk({ state: 'complete', isSameDisk: true }), /same disk as the music/, addDisk(LAPTOP)],
    [disk({ state: 'unrecognised' }), /^RED is a clone/, addDisk(LAPTOP)],
    [disk({ state: 'paused' }), /RED is paused/, on(LAPTOP, 'copies')],
    [disk({ state: 'failing', error: 'I/O error' }), /RED can’t be updated/, { text: /I.O error/ }],
    [disk({ state: 'waiting' }), /no backup yet/, { text: /^Switch on/ }],
    [disk({ state: 'copying' }), /backed up in the background/, on(DESK, 'copies')],
    [disk({ heldSongs: 12, heldLeftOut: 12 }, 10), /12 songs that you no longer share/, { path: '/recovery' }],
    [disk({ heldSongs: 12 }, 10), /changed or deleted.*still keeps 12 songs.*empty the trash/, { path: '/recovery' }],
    [{ copiesDiskMissing: true }, /copies of desk is unplugged/, on(DESK, 'copies')],
    [unreadable(LAPTOP, 'Jazz'), /^laptop can’t read a music folder \(Jazz\)/, on(LAPTOP, 'folders')],
    [unreadable(LAPTOP), /^laptop has damaged/, on(LAPTOP, 'damaged')],
    [{ ...unreadable(DESK), verification: { damaged: 1 }, copyOnly: { songs: 1 } }, /^desk has/, on(DESK, 'damaged')],
    [{ copyOnly: { songs: 1, onRetiring: 1 } }, /^Once the retiring computer is gone/, on(DESK, 'copy-only')],
    [{ copyOnly: { songs: 1 } }, /no readable original/, on(DESK, 'copy-only')],
    [{ copies: { missing: 4, machines }, offline: [LAPTOP] }, /^4 songs .* switch laptop on/, { computer: LAPTOP }],
    [{ trash: { massDeletion: { songs: 40, atMs: MARCH_3 } } }, /^40 songs disappeared/, { path: '/recovery' }],
    [{ trash: { wipedTags: 2 } }, /tags of 2 songs/, { path: '/recovery' }],
    [{ database: { damaged: true } }, /^The database on desk is damaged/, { label: 'Recover database' }],
    [{ database: { lossNoticedAtMs: MARCH_3 } }, /^desk has lost .*3 Mar.*private/, { path: '/restore#backups' }],
    [{ verification: { notVerifying: [{ ...LAPTOP, reason: 'off' }] } }, /doesn’t check/, on(LAPTOP, 'damaged')],
    [{ trashAtRisk: 2 }, /trash may lose 2 songs/, { path: '/recovery' }],
    [{ replication: { failures: [{ peer: 'l' }] }, members: [LAPTOP] }, /sync with laptop/, { label: 'Check network' }],
    [{ network: { otherVersions: [{ name: '', address: '192.0.2.7' }] } }, /^192.0.2.7 runs/, { text: /^Update/ }],
    [{ network: { away: true } }, /^desk doesn’t trust/, { label: 'Trust' }],
    [{ disk: 'full' }, /disk on desk is full/, { kind: 'advice' }],
    [{ network: { finding: { id: 'host-firewall' } } }, /^desk has a network .* firewall/, { label: 'Check network' }],
    [{ unreachable: [{ ...LAPTOP, cause: 'local' }] }, /^desk can’t reach laptop/, { text: /firewall/ }],
    [{ network: { joining } }, /but laptop is still open/, { path: '/house#people' }],
  ];
  for (const [changes, text, action] of cases) {
    const items = itemsWith(changes);
    t.match({ count: items.length, ...items[0] }, { count: 1, text, action }, text.source);
  }
  for (const state of ['complete', 'unplugged'] as const) t.strictSame(itemsWith(disk({ state }, 10)), []);
});

t.test('a computer may only be switched off once its songs, alarms and listeners have been checked', async (t) => {
  const computer = { name: 'laptop', isOnline: true, only: 0 };
  const outage = { responded: true, listeners: [{ person: 'Anna', silent: false }], speakers: [], alarms: 0 };
  const say = (changes = {}): string => {
    const { tone, text } = verdictOf({ computer, outage, vanishing: { total: 0, scanning: false }, ...changes });
    return `${tone}: ${text}`;
  };
  t.equal(say(), 'yes: You can switch off laptop. All songs stay available.');
  t.match(say({ outage: { ...outage, speakers: ['Den'] } }), /^yes: .* can’t play on the speaker Den without it/);
  t.equal(
    say({
      computer: { ...computer, only: 2 },
      outage: { ...outage, alarms: 1, listeners: [{ person: 'Ben', silent: true }] },
    }),
    'no: Keep laptop on: 2 songs would be unavailable, 1 alarm wouldn’t ring and the music would be interrupted for Ben.',
  );
  t.match(say({ vanishing: { total: 1 } }), /^no: .* 1 song would/);
  t.match(say({ vanishing: { total: 0, scanning: true } }), /^no: .* still scanning/);
  t.match(say({ vanishing: { total: 0, scanning: null } }), /^no: .* can’t be checked/);
  t.match(say({ isLast: true }), /^no: .* only computer/);
  t.match(say({ computer: { ...computer, isUnreachable: true } }), /^no: .* can’t be checked/);
  t.match(say({ computer: { ...computer, isOnline: false, only: 2 } }), /^no: laptop is offline, so 2 songs/);
  for (const unchecked of [{ outage: undefined }, { vanishing: undefined }, { outage: { listeners: [] } }])
    t.match(say(unchecked), /^neutral: /);
});
