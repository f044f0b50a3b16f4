// Which problems a status has, its headline, and how `status` prints them.
import pc from 'picocolors';
import t from 'tap';
import { problemLines } from '../../../bin/output/problems.ts';
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import type { StatusJson } from '../../../lib/api/status.ts';
import type { ProblemKind } from '../../../lib/problems/kinds.ts';
import type { Extras, Headline } from '../../../lib/problems/problems.ts';
import { diskJson, MARCH_3 } from '../../fixtures/backups/disk-json.ts';
import { STATUS } from '../../fixtures/parts/example-json.ts';
import { reportOf, statusText } from '../../fixtures/parts/printed-status.ts';

type Changes = Record<string, unknown> & Partial<Record<'copies' | 'protection' | 'network' | 'catalog', object>>;

const ATTIC = { id: 'a', name: 'attic' };
const LAN = { interface: 'eth0', subnet: '10.0.0.0/24', trusted: false };
const SAFE = { songs: 7, total: 7, playable: 7, sameDisk: 0, offline: [], backupDisk: null, backupDisks: [] };
const colors = { ...pc.createColors(false), red: (text: unknown) => `!${text}`, yellow: (text: unknown) => `!${text}` };

/** Describes a house with seven safe songs, apart from these changes. */
function house({ protection, copies, network, catalog, backups, profiles, ...rest }: Changes) {
  const status = {
    ...STATUS,
    members: [],
    network: { ...STATUS.network, ...network },
    catalog: { ...STATUS.catalog, scanning: false, ...catalog },
    copies: { wanted: 2, songs: { 1: 7 }, toDo: 0, missing: 0, protection: { ...SAFE, ...protection }, ...copies },
    ...rest,
  } as unknown as StatusJson;
  const extras = { backups, profiles } as Extras;
  const report = reportOf(status, extras);
  const text = [statusText(status, { width: 200, colors }, extras), ...problemLines(report, 'people')].join('\n');
  return { ...report, kinds: report.problems.map(({ kind }) => kind), text };
}

const disk = (changes: Partial<DiskJson>, songs = 4): Changes => ({
  protection: { songs, isOnlyComputer: true, backupDisks: [diskJson({ state: 'complete', ...changes })] },
});
const unsafe = (copies = {}): Changes => ({ protection: { songs: 4 }, copies });
const unreadable = (folders: number, computer: object = ATTIC): Changes => ({
  copies: { unreadable: [{ ...computer, songs: 1, folders, folderNames: [] }] },
});
const verified = (changes: object): Changes => ({ verification: { state: 'idle', verifiedAtMs: null, ...changes } });
const joining = (state: string): Changes => ({ network: { joining: [{ peer: 'a', name: 'attic', state }] } });
const backup = (offered: boolean, isBusy = false): Changes => ({
  backups: { isBusy, disks: [{ name: 'RED', offered, missing: { songs: 9 } }] },
});

const CASES: Record<ProblemKind, readonly [Changes, RegExp]> = {
  'database-damaged': [{ database: { damaged: true, lossNoticedAtMs: MARCH_3 } }, /restore --database/],
  'database-loss': [{ database: { lossNoticedAtMs: MARCH_3, backup: null } }, /database +!Recent changes were lost/],
  'cannot-save': [{ disk: 'full' }, /disk +!full/],
  'mass-deletion': [{ trash: { massDeletion: { songs: 40, atMs: MARCH_3 } } }, /trash +!40 songs disappeared/],
  'wiped-tags': [{ trash: { wipedTags: 2 } }, /!The tags of 2 songs/],
  'unreadable-folders': [unreadable(1), /!attic can't read its music folder, so/],
  'damaged-files': [{ ...unreadable(0, STATUS.peer), ...verified({ damaged: 1 }), copyOnly: { songs: 1 } }, /--repair/],
  'lost-songs': [
    { catalog: { lostSongs: 5 } },
    /5 songs are missing from this computer[^]*folders remove --missing DIR/,
  ],
  'unreadable-files': [unreadable(0), /!1 song on attic is damaged/],
  'copy-only': [{ ...disk({}, 0), copyOnly: { songs: 7 } }, /!7 songs have only copies/],
  away: [{ network: { away: true, lans: [LAN] } }, /!This local network \(10/],
  exposed: [{ network: { publicHost: 'example.org' } }, /!Anyone on the internet/],
  closed: [{ network: { closedBy: { peer: 'a', name: 'attic' } } }, /attic has made the house private/],
  'private-nearby': [{ network: { privateNearby: [{ peer: 'a', name: 'attic' }] } }, /nearby, on attic/],
  'still-open': [joining('open'), /attic: still open/],
  'locked-out': [{ profiles: [{ name: 'Anna' }, { name: 'Ben', locked: true }] }, /Ben is locked out/],
  'restore-offer': [backup(true), /missing +!RED has 9 songs/],
  'missing-libraries': [{ missingLibraries: ['Demos', 'Kids'] }, /2 libraries to set again: Demos, Kids[^]*DIR NAME/],
  'files-on-retiring': [{ copyOnly: { songs: 2, onRetiring: 2 } }, /2 songs will have only copies once/],
  'left-behind': [{ copyOnly: { songs: 0, leftBehind: 2 } }, /!2 songs from a previous house/],
  'trash-at-risk': [{ trashAtRisk: 2 }, /!The last copies of 2 deleted/],
  'offline-songs': [
    { copies: { missing: 4, machines: [{ id: 'a', only: 4 }] }, offline: [{ ...ATTIC, sinceMs: null }] },
    /4 songs again, switch on attic/,
  ],
  'disk-holds-deleted': [disk({ heldSongs: 5 }, 7), /! +It still keeps 5/],
  'disk-shared': [disk({ state: 'paused', sharedBy: ['attic'], isSameDisk: true }), /! +A music folder on attic/],
  'disk-full': [disk({ state: 'full' }), /!The backup disk is full.*To add a backup disk/s],
  'disk-unrecognised': [disk({ state: 'unrecognised', userData: 'nowhere' }), /!The backup disk is a clone/],
  'disk-failing': [disk({ state: 'failing' }), /!The backup disk can't be updated/],
  'disk-overdue': [disk({ state: 'overdue', seenAtMs: MARCH_3 }), /!The backup disk hasn't been seen/],
  'disk-unplugged': [disk({ state: 'unplugged' }), /!The backup disk is unplugged/],
  'disk-paused': [disk({ state: 'paused' }), /!The backup disk is paused/],
  'disk-unconfirmed': [disk({ isSameDisk: true, mayBeSeparate: true }), /!Can't tell/],
  'disk-not-separate': [disk({ isSameDisk: true }), /!The copies seem/],
  'disk-data-failed': [
    disk({ state: 'failing', songsLeft: 0, userData: 'failed' }, 7),
    /! +Playlists and likes: not saved/,
  ],
  'disk-data-outranked': [disk({ userData: 'outranked' }, 7), /! +Playlists and likes: a restore/],
  'disk-data-nowhere': [disk({ userData: 'nowhere' }, 7), /! +Playlists and likes: no current/],
  'copies-disk-missing': [{ ...disk({ computer: STATUS.peer }, 7), copiesDiskMissing: true }, /!The disk that holds/],
  'no-space': [unsafe({ shortfall: { songs: 3, bytes: 5e6, computers: [] } }), /!3 songs can't be copied/],
  'no-backup': [{ protection: { songs: 0, isOnlyComputer: true } }, /!7 songs have no backup/],
  'copies-on-same-disk': [{ protection: { songs: 4, sameDisk: 3 } }, /same disk.*\n +!To add/],
  'checking-files': [
    { protection: { songs: 0, checking: [{ id: 'a', name: 'attic' }] } },
    /attic found a damaged file/,
  ],
  'copies-off': [unsafe({ wanted: 1 }), /!Automatic copies are turned off/],
  'backup-waiting': [disk({ state: 'waiting' }), /!To back up 3 songs/],
  'no-copy': [unsafe(), /!3 songs have no copy/],
  'not-joined': [joining('unseen'), /attic: not joined/],
  'assumed-network': [{ network: { lans: [{ ...LAN, trusted: true, assumed: true }] } }, /eth0 is assumed/],
  'network-trouble': [{ network: { finding: { cause: 'A firewall' } } }, /!A firewall\n.*doctor/],
  unreachable: [{ unreachable: [{ ...ATTIC, viaName: 'hall', cause: 'local' }] }, /can't reach !.*attic/],
  'sync-failing': [
    { replication: { failures: [{ peer: 'a', why: 'timeout', attempts: 2, retryInMs: 0 }] } },
    /!can't sync with a: timeout/,
  ],
  'other-version': [{ network: { otherVersions: [{ address: '10.0.0.7', version: 9 }] } }, /protocol version 9/],
  'ignored-songs': [{ catalog: { ignoredSongs: 2 } }, /Stopped sharing 2 songs because of an ignore file/],
  copying: [unsafe({ toDo: 3 }), / 3 songs are being copied/],
  leaving: [{ peer: { ...STATUS.peer, leaving: true } }, /retire --cancel/],
  'untrusted-network': [{ network: { lans: [LAN] } }, /trust --interface eth0/],
  'other-house': [{ network: { apart: [{ ...ATTIC, peer: 'b' }] } }, /another house .* attic/],
  'not-verifying': [verified({ notVerifying: [{ ...ATTIC, reason: 'off' }] }), /attic doesn't verify/],
};

t.test('each cause is exactly one problem, which status prints', async (t) => {
  for (const [kind, [changes, expected]] of Object.entries(CASES)) {
    const { kinds, text } = house(changes);
    t.strictSame(kinds, [kind]);
    t.match(text, expected, kind);
  }
});

t.test("one problem doesn't hide an unrelated one, and the most pressing comes first", async (t) => {
  const { kinds } = house({ ...unsafe(), ...verified({ damaged: 1 }), copyOnly: { songs: 2 }, trashAtRisk: 1 });
  t.strictSame(kinds, ['damaged-files', 'copy-only', 'trash-at-risk', 'no-copy']);
  t.strictSame(house({ ...unreadable(1), copyOnly: { songs: 1 } }).kinds, ['unreadable-folders']);
  t.strictSame(house({ ...unreadable(1), copyOnly: { songs: 2 } }).kinds, ['unreadable-folders', 'copy-only']);
  t.notMatch(house(unreadable(1)).text, /restore --/, 'without copies, there is nothing to restore');
});

t.test('lost songs are listed once, and their folder is not called unreadable', async (t) => {
  const lostOn = (computer: object, { folders = 0 } = {}): Changes => ({
    copies: { unreadable: [{ ...computer, songs: folders, lostSongs: 4, folders, folderNames: [] }] },
    copyOnly: { songs: 4 + folders },
  });
  const here = { catalog: { lostSongs: 4 } };
  t.strictSame(house({ ...lostOn(STATUS.peer), ...here }).kinds, ['lost-songs']);
  t.strictSame(house(lostOn(ATTIC)).kinds, ['lost-songs']);
  t.match(house(lostOn(ATTIC)).text, /4 songs are missing from attic/);
  t.strictSame(house(lostOn(ATTIC, { folders: 1 })).kinds, ['lost-songs', 'unreadable-folders']);
});

t.test('a lone computer with a complete backup gets no warning, and nothing about copies or roles', async (t) => {
  const lone = { network: { open: false }, cache: { bytes: 0, bytesMax: 1e9, songs: 0 }, playback: undefined };
  for (const state of ['complete', 'unplugged'] as const) {
    const backedUp = disk({ state, songsLeft: 0, computer: STATUS.peer }, 7);
    const { kinds, text } = house({ ...lone, ...backedUp, copiesDiskMissing: state === 'unplugged' });
    t.strictSame(kinds, []);
    t.match(text, /^backup +7 of 7 songs safe/m);
    t.notMatch(text, /!|copies|coordinator|roles|sync/);
  }
});

t.test('music is only called safe once all of it is counted and restored, and nothing is critical', async (t) => {
  const cases: readonly (readonly [Changes, Headline])[] = [
    [{}, 'all-safe'],
    [backup(false), 'all-safe'],
    [unsafe(), 'some-safe'],
    [{ protection: { songs: 0 } }, 'none-safe'],
    [{ protection: { songs: 0, total: 0 } }, 'empty'],
    [{ catalog: { scanning: true } }, 'counting'],
    [{ catalog: { indexingPercent: 0 } }, 'counting'],
    [{ copies: { protection: undefined } }, 'counting'],
    [backup(true), 'not-restored'],
    [backup(false, true), 'not-restored'],
  ];
  for (const [changes, expected] of cases) {
    const { headline, text } = house(changes);
    t.equal(headline, expected);
    t.equal(text.includes('7 of 7 songs safe'), expected === 'all-safe');
  }
  t.equal(house(CASES['database-loss'][0]).headline, 'attention');
});

t.test('a retiring computer says so, and sends people to another one to restore its songs', async (t) => {
  const members = [{ ...STATUS.members[0], ...ATTIC, state: 'alive', leaving: false }];
  const { headline, problems } = house({ ...CASES.leaving[0], members, copyOnly: { songs: 7 } });
  t.equal(headline, 'retiring');
  t.match(problems[0], { kind: 'copy-only', computer: ATTIC });
});

t.test('only songs whose files no retiring computer serves are said to have no readable original', async (t) => {
  t.strictSame(house({ copyOnly: { songs: 5, onRetiring: 5 } }).kinds, ['files-on-retiring']);
  t.match(house({ copyOnly: { songs: 5, onRetiring: 3 } }).problems, [
    { kind: 'copy-only', songs: 2 },
    { kind: 'files-on-retiring', songs: 3 },
  ]);
});

t.test("an older peer's status needs none of the optional fields", async (t) => {
  const { peer, members, catalog } = STATUS;
  const oldest = { peer, members, catalog, network: { open: true }, replication: { behind: 0 } } as StatusJson;
  t.strictSame(reportOf(oldest).problems, []);
});
