// Tests the record of a backup disk's songs, which counts while the disk is unplugged.
import t, { type Test } from 'tap';
import { contentId, type PeerId } from '../../../lib/ids.ts';
import { SEEN_RECENTLY_MS } from '../../../lib/limits.ts';
import type { ConnectedDisk } from '../../../peer/backup-disks/connected-disk.ts';
import { NEW_DISK, type StoredDisk } from '../../../peer/backup-disks/disk-record.ts';
import type { KnownDisks } from '../../../peer/backup-disks/known-disks.ts';
import { DiskReports, type DiskReportsOptions } from '../../../peer/backup-disks/reports.ts';
import { UserDataStates } from '../../../peer/backup-disks/user-data-states.ts';
import { diskField, opaque, opaqueDisk } from '../../../peer/copies/protection/layout-register.ts';
import { migrateDiskInventory } from '../../../peer/core/migrations/disk-inventory.ts';
import { migrateBeforeSession } from '../../../peer/core/migrations/index.ts';
import { Settings } from '../../../peer/core/settings/settings.ts';
import { BackupIndex } from '../../../storage/backup-disk/backup-index.ts';
import type { IndexedSong } from '../../../storage/backup-disk/entry.ts';
import { MUSIC, OLD_TAGS } from '../../../storage/backup-disk/layout.ts';
import { openDatabase, section } from '../../../storage/database.ts';
import type { Holders } from '../../../storage/library/song-view.ts';
import { ManualClock } from '../../fixtures/clocks.ts';
import { file, libraryWith } from '../../fixtures/parts/library.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const self = contentId<PeerId>('peer');
const ONLY_HERE = { owners: [self], copiers: [] };
const SONG = file('Heron');
const RED: StoredDisk = {
  ...NEW_DISK,
  id: contentId('red'),
  library: contentId('library'),
  root: '/media/red/spotify-peer backup',
  turn: 1,
};

const driveNamed = (id: string) => ({ ids: [id], isShare: false });

function diskWithSong(id: string, drive: string, entry: Partial<IndexedSong> = {}): ConnectedDisk {
  const index = new BackupIndex();
  index.apply(['key', { ...SONG, kind: 'song', key: 'key', path: `${MUSIC}/Heron.mp3`, ...entry } as IndexedSong]);
  return { id, connection: { drive: driveNamed(drive) }, backup: { index }, sharers: [] } as unknown as ConnectedDisk;
}

/** A computer whose only song is on the drive `internal`. */
async function laptop(t: Test) {
  const clock = new ManualClock(1e12);
  const database = await openDatabase(temporaryFolder(t));
  t.teardown(() => database.close());
  const library = libraryWith([SONG]);

  function options(disk = RED, musicDrive = 'internal'): DiskReportsOptions {
    const drive = opaqueDisk(driveNamed(musicDrive));
    const layout = { music: [drive], spares: drive, addresses: [] };
    return {
      self,
      clock,
      database,
      known: { here: () => disk, all: [{ ...disk, computer: self }] } as unknown as KnownDisks,
      catalog: {
        counts: { songs: 0, ownSongs: 0, albums: 0, artists: 0 },
        complete: async () => undefined,
        leaves: () => false,
        isForgotten: () => false,
        library: async () => library,
        async *encodings(isWanted) {
          yield [...library.encodings(isWanted)];
        },
      },
      cache: { chunks: { complete: () => false } },
      members: { isOnline: () => true, nameOf: () => 'laptop' },
      places: {
        computers: [],
        measured: { ...layout, music: [driveNamed(musicDrive)] },
        recent: { layoutOf: () => layout, includes: () => true },
        seenAt: () => clock.wall(),
      },
      shared: { sharersOf: () => [] },
      userData: new UserDataStates({ committedTime: 0, listen: () => () => undefined }),
      isOnlyComputer: () => true,
      connected: new Map(),
      unusable: new Map(),
    };
  }

  /** Starts without the disk. */
  async function start(disk = RED, musicDrive = 'internal'): Promise<DiskReports> {
    const reports = new DiskReports(options(disk, musicDrive));
    await reports.inventories.load(disk.id);
    await reports.count();
    return reports;
  }

  /** Runs once with the song on the red disk. */
  async function backUp(drive: string, entry: Partial<IndexedSong> = {}): Promise<void> {
    const disk = diskWithSong(RED.id, drive, entry);
    const reports = await start();
    reports.recordSighting(disk);
    reports.recordContents(disk);
    await reports.inventories.save();
  }

  const safeSongs = async (...args: Parameters<typeof start>) => (await start(...args)).protectedAmong(ONLY_HERE);
  return { clock, database, options, start, backUp, safeSongs };
}

t.test('only whole copies count on an unplugged disk', async (t) => {
  const { backUp, safeSongs } = await laptop(t);
  await backUp('usb');
  t.equal(await safeSongs(), 1);
  for (const entry of [{ fault: 'damaged' }, { fault: 'edited' }, { path: `${OLD_TAGS}/key` }] as const) {
    await backUp('usb', entry);
    t.equal(await safeSongs(), 0, JSON.stringify(entry));
  }
});

t.test("one disk's record doesn't count for another at the same mount point", async (t) => {
  const { backUp, safeSongs } = await laptop(t);
  await backUp('usb');
  t.equal(await safeSongs({ ...RED, id: contentId('blue') }), 0);
});

const FORMER_COPY = '/media/red/spotify-peer copies (laptop)';

/** A laptop whose database has the rows that release 0.5 wrote about the red disk. */
async function upgradedLaptop(t: Test): ReturnType<typeof laptop> {
  const upgraded = await laptop(t);
  const rows = section(upgraded.database, 'backup-disk');
  const record = [FORMER_COPY, upgraded.clock.wall(), diskField.encode(opaqueDisk(driveNamed('usb'))), false];
  await rows.put('disk', Buffer.from(JSON.stringify(record)));
  await rows.put('payloads', Buffer.from(SONG.payload, 'hex'));
  return upgraded;
}

t.test('the full copy of release 0.5 counts while it is unplugged, from the first start on', async (t) => {
  const { database, safeSongs } = await upgradedLaptop(t);
  const settings = await Settings.open(temporaryFolder(t));
  t.teardown(() => settings.close());
  await settings.saveCopies({ folder: FORMER_COPY, full: true });

  for (const start of ['first', 'second']) {
    await migrateBeforeSession(database, settings, '0a0a0a0a');
    t.equal(settings.copies.disks?.length, 1);
    t.equal(await safeSongs(settings.copies.disks?.[0]), 1, `${start} start`);
  }
});

t.test("the record of release 0.5 doesn't count for a newly chosen folder", async (t) => {
  const { database, safeSongs } = await upgradedLaptop(t);
  const afterMigration = async (disk: StoredDisk): Promise<number> => {
    await migrateDiskInventory(database, { disks: [disk] });
    return safeSongs(disk);
  };

  t.equal(await afterMigration({ ...RED, turn: 0, root: '/media/blue/spotify-peer backup' }), 0);
  t.equal(await afterMigration(RED), 0, 'nor for a disk that has been converted');
  t.equal(await afterMigration({ ...RED, turn: 0, isForgotten: true, id: contentId('forgotten') }), 0);
  t.equal(await afterMigration({ ...RED, turn: 0 }), 1);
  t.equal(await afterMigration({ ...RED, turn: 0, id: contentId('next') }), 0, 'but not for the next disk there');
});

t.test('an unplugged disk stops protecting songs after 30 days', async (t) => {
  const { clock, start, backUp } = await laptop(t);
  await backUp('usb');
  const reports = await start();
  await clock.skip(SEEN_RECENTLY_MS - 1);
  t.equal(reports.protectedAmong(ONLY_HERE), 1);
  await clock.skip(1);
  t.equal(reports.protectedAmong(ONLY_HERE), 0);
  t.equal(reports.of(RED.id).state, 'overdue');
});

t.test("a missing folder that was on the music's own disk protects nothing", async (t) => {
  const { backUp, safeSongs } = await laptop(t);
  await backUp('internal');
  t.equal(await safeSongs(), 0);
  t.equal(await safeSongs(RED, 'renamed'), 0, 'even if that disk has another name now');
});

t.test("an unplugged disk still counts when a reboot gives its name to the music's disk", async (t) => {
  const { backUp, safeSongs } = await laptop(t);
  await backUp('sda');
  t.equal(await safeSongs(RED, 'sda'), 1);
});

const BLUE = { ...RED, id: contentId('blue') };
const other = contentId<PeerId>('other peer');

interface Drives {
  readonly cache: string;
  /** That of another instance on the same machine. */
  readonly otherCache: string;
  readonly red?: string;
  readonly blue?: string;
}

/** Backs a song up on the connected disks, reboots with other drives, and counts it with these holders. */
async function safeAfterReboot(t: Test, holders: Holders, before: Drives, after: Drives): Promise<number> {
  const { options } = await laptop(t);

  async function boot({ cache, otherCache, red, blue }: Drives): Promise<DiskReports> {
    const layoutWith = (drive: string) => ({ music: [], spares: driveNamed(drive), addresses: [] });
    const connected = new Map<string, ConnectedDisk>();
    if (red) connected.set(RED.id, diskWithSong(RED.id, red));
    if (blue) connected.set(BLUE.id, diskWithSong(BLUE.id, blue));

    const base = options();
    const reports = new DiskReports({
      ...base,
      known: {
        here: () => RED,
        all: [RED, BLUE].map((disk) => ({ ...disk, computer: self })),
      } as unknown as KnownDisks,
      catalog: {
        ...base.catalog,
        async *encodings(isWanted) {
          for await (const songs of base.catalog.encodings(isWanted))
            yield songs.map((one) => ({ ...one, ...holders }));
        },
      },
      places: {
        ...base.places,
        computers: [self, other],
        measured: layoutWith(cache),
        recent: { layoutOf: (peer) => opaque(layoutWith(peer === self ? cache : otherCache)), includes: () => true },
      },
      connected,
    });
    for (const { id } of [RED, BLUE]) await reports.inventories.load(id);
    for (const disk of connected.values()) reports.recordSighting(disk);
    await reports.count();
    await reports.inventories.save();
    return reports;
  }

  await boot(before);
  return (await boot(after)).protectedAmong(holders);
}

t.test('a missing backup is no second place beside a copy that was on the same drive', async (t) => {
  const before = { cache: 'sda', otherCache: 'sdb' };
  const after = { cache: 'sdx', otherCache: 'sdy' };
  const cases = [
    { copy: "this computer's cache", copiers: [self], drive: 'sda' },
    { copy: "another instance's cache", copiers: [other], drive: 'sdb' },
    { copy: 'another missing backup', copiers: [], drive: 'sdc', blue: [{ blue: 'sdc' }] },
    { copy: 'a connected backup', copiers: [], drive: 'sdc', blue: [{ blue: 'sdc' }, { blue: 'sdz' }] },
  ];

  for (const { copy, copiers, drive, blue = [] } of cases) {
    const safeWithRedOn = (red: string) =>
      safeAfterReboot(t, { owners: [], copiers }, { ...before, ...blue[0], red }, { ...after, ...blue[1] });
    t.equal(await safeWithRedOn(drive), 0, `on the drive of ${copy}`);
    t.equal(await safeWithRedOn('usb'), 1, `apart from ${copy}`);
  }
});
