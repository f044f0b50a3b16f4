// Pins the lists that derive from the table of kinds, because stored data and older peers depend on them.
import t from 'tap';
import { isEvent, LISTENING_KINDS, QUIET_KINDS, USER_KINDS } from '../../../lib/protocol/kinds.ts';
import {
  declareKind,
  DECLARATIONS,
  type KindDeclaration,
  kindsWith,
  OFFERED_COUNTS,
  PROFILE_TOPICS,
  USER_DATA_TOPICS,
  registersWhere,
  RESTORE_COUNTS,
  declarationOf,
  USER_DATA_KINDS,
} from '../../../lib/user-data/kinds.ts';
import { BACKUPS, type BackupTable, KINDS, type KindTable } from '../../../peer/user-data/kinds.ts';

const words = (text: string): string[] => text.trim().split(/\s+/);

// The kinds of the latest release. The lists ignore later kinds, so adding one needs no change here.
const REGISTERS = words(`
  profile privacy gone visibility comment cover playlist item star late-like rating hidden correction history play skip
  bookmark session party-song party-vote party-link party-guest device removed account password app app-day logout`);
const NAMES = words(`
  profiles privacy playlists stars lateLikes ratings hidden corrections plays bookmarks queues party devices accounts`);

const among = (known: readonly string[], list: readonly string[]): string[] =>
  list.filter((one) => known.includes(one));
const registersIn = (list: readonly string[]): string[] => among([...REGISTERS, 'picture'], list).sort();
const namesIn = (list: readonly string[]): string[] => among([...NAMES, 'smartSongs'], list).sort();

t.test('each kind implements exactly the registers that it declares', async (t) => {
  t.strictSame(
    Object.entries(KINDS).map(([name, { registers }]) => [name, Object.keys(registers)]),
    Object.entries(USER_DATA_KINDS).map(([name, { registers }]) => [name, registers]),
  );
});

t.test('kinds that share a register have the same rules, because the first part of a key selects them', async (t) => {
  const rulesOf = ({ backup, ...rules }: KindDeclaration) => ({ ...rules, backup: { ...backup, counts: {} } });
  for (const kind of Object.values<KindDeclaration>(USER_DATA_KINDS))
    for (const register of kind.registers) t.strictSame(rulesOf(declarationOf(register) ?? kind), rulesOf(kind));
});

t.test('the released registers keep their order, and their rules for logging and merging networks', async (t) => {
  t.strictSame(among(REGISTERS, USER_KINDS), REGISTERS);
  t.strictSame(
    registersIn(LISTENING_KINDS),
    words('bookmark device history party-guest party-link party-song party-vote play profile session skip'),
  );
  t.strictSame(
    registersIn(QUIET_KINDS),
    words(`
      app-day bookmark comment cover device gone history late-like logout party-guest party-link party-song party-vote
      picture privacy visibility`),
  );
});

t.test('the released kinds keep their privacy', async (t) => {
  const logged = (wanted: string): string[] => registersWhere(({ privacy }) => privacy === wanted).filter(isEvent);
  t.strictSame(registersIn(logged('listening')), words('hidden play rating session skip star'));
  t.strictSame(registersIn(logged('playlist')), words('item playlist'));
  t.strictSame(namesIn(kindsWith({ privacy: 'listening' })), words('bookmarks hidden plays queues ratings stars'));
  t.strictSame(kindsWith({ privacy: 'personal' }).sort(), words('imports lateLikes wishlist'));
});

t.test('the released kinds keep their change events', async (t) => {
  t.strictSame(
    namesIn(USER_DATA_TOPICS),
    words('accounts bookmarks corrections hidden playlists plays privacy profiles ratings smartSongs stars'),
  );
  t.strictSame(namesIn(PROFILE_TOPICS), words('bookmarks hidden plays ratings stars'));
  t.strictSame(namesIn(kindsWith({ event: 'playing' })), words('devices party queues'));
});

t.test('a restore reports the released numbers in their order', async (t) => {
  const released = words('playlists playlistSongs likes ratings hidden plays skips bookmarks edits settings');
  const names = RESTORE_COUNTS.map(({ name }) => name);
  t.strictSame(among(released, names), released);
});

t.test('the kinds of 0.7 keep their rules for renames, lists of songs, moves and backup disks', async (t) => {
  const known = [...NAMES, ...words('placements stations alarms links imports wishlist lookup')];
  const namesWhere = (matches: (kind: KindDeclaration) => boolean): string[] =>
    among(
      known,
      DECLARATIONS.flatMap(([name, kind]) => (matches(kind) ? name : [])),
    ).sort();

  t.strictSame(
    namesWhere((kind) => kind.followsAlbumRenames),
    words('hidden ratings stars'),
  );
  t.strictSame(
    namesWhere((kind) => kind.songLists === 'keep'),
    words('bookmarks devices party placements queues'),
  );
  t.strictSame(
    namesWhere((kind) => kind.songLists === 'announce'),
    words('hidden imports plays ratings stars'),
  );
  t.strictSame(
    namesWhere((kind) => 'staysWithPrivatePlaylists' in kind && kind.staysWithPrivatePlaylists),
    ['queues'],
  );
  t.strictSame(
    namesWhere(({ backup }) => 'counts' in backup && !backup.outdatesDisks),
    words('bookmarks lookup plays'),
  );
  t.strictSame(
    namesWhere(({ backup }) => 'counts' in backup && backup.causesOffer.length > 0),
    words('playlists plays stars'),
  );
  const counts = words(
    'playlists playlistSongs likes ratings hidden stations plays skips bookmarks alarms edits settings',
  );
  t.strictSame(
    among(
      counts,
      OFFERED_COUNTS.map(({ name }) => name),
    ),
    words('playlists playlistSongs likes plays'),
  );
});

t.test('backups omit the kinds that hold secrets, and no two kinds share a type of record', async (t) => {
  const omitted = Object.keys(USER_DATA_KINDS).filter((name) => !Object.hasOwn(BACKUPS, name));
  t.strictSame(namesIn(omitted), words('accounts devices party queues'));
  const types = [...new Set(Object.values(BACKUPS))].flatMap(({ parsers }) => Object.keys(parsers));
  const all = [...types, 'header', 'end', 'song', 'cover'];
  t.strictSame(all, [...new Set(all)]);
});

// The compiler checks the rest of this file: each marked line must be an error.
const basics = {
  registers: ['alarm'],
  event: 'none',
  logged: [],
  keepsNetworksApart: true,
  songLists: 'keep',
} as const;
const undecided = { ...basics, followsAlbumRenames: false } as const;
const privacy = 'public';
const backup = { counts: { alarms: ['alarm'] }, causesOffer: ['alarms'], outdatesDisks: true } as const;
declareKind({ ...undecided, privacy, backup });
// @ts-expect-error no privacy decision
declareKind({ ...undecided, backup });
// @ts-expect-error a person's data, without a decision about private playlists
declareKind({ ...undecided, privacy: 'listening', backup });
// @ts-expect-error no decision about renamed albums
declareKind({ ...basics, privacy, backup });
// @ts-expect-error no backup decision
declareKind({ ...undecided, privacy });
// @ts-expect-error omitted from backups without a reason
declareKind({ ...undecided, privacy, backup: {} });
// @ts-expect-error no decision about restore offers
declareKind({ ...undecided, privacy, backup: { counts: {}, outdatesDisks: true } });
// @ts-expect-error offers a number that it doesn't count
declareKind({ ...undecided, privacy, backup: { ...backup, causesOffer: ['likes'] } });
// @ts-expect-error logs a register that it doesn't have
declareKind({ ...undecided, privacy, backup, logged: ['alarms'] });

const implement = (table: KindTable): KindTable => table;
const { usesStoredIds: _marker, ...handWritten } = KINDS.stars;
implement(KINDS);
// @ts-expect-error declared to follow renamed albums, but implemented without the code that does so
implement({ ...KINDS, stars: handWritten });

const { bookmarks, ...others } = BACKUPS;
const { merger: _, ...exportOnly } = bookmarks;
const register = (table: BackupTable): BackupTable => table;
register({ ...others, bookmarks });
// @ts-expect-error declared as backed up, without backup code
register(others);
// @ts-expect-error exported, but never restored
register({ ...others, bookmarks: exportOnly });
// @ts-expect-error backup code for a kind that backups omit
register({ ...BACKUPS, accounts: bookmarks });
