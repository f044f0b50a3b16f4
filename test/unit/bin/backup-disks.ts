// What `status` and `safe` say about backup disks, and about songs that aren't safe.
import pc from 'picocolors';
import t from 'tap';
import { copiesLines, safeText } from '../../fixtures/parts/printed-status.ts';
import type { DiskJson } from '../../../lib/api/backup-disks.ts';
import type { SafeJson } from '../../../lib/api/copies.ts';
import type { ProtectionJson } from '../../../lib/api/protection.ts';
import { diskJson, MARCH_3 } from '../../fixtures/backups/disk-json.ts';
import { STATUS } from '../../fixtures/parts/example-json.ts';

/** The output of both commands, for a house in which 4 of 7 songs are safe. */
function outputs(protection: Partial<ProtectionJson>, rest: Partial<SafeJson> = {}): string[] {
  const counts = { songs: 4, total: 7, playable: 7, withoutSpare: 0, sameDisk: 0 };
  const safe: SafeJson = {
    wanted: 2,
    songs: { 1: 7 },
    toDo: 0,
    missing: 0,
    scanning: false,
    foldersMissing: [],
    vanishing: null,
    protection: { ...counts, offline: [], isOnlyComputer: false, backupDisk: null, ...protection },
    ...rest,
  };
  return [copiesLines(safe, pc.createColors(false)).join('\n'), safeText(safe)];
}

t.test('each state of a disk comes with what would help', async (t) => {
  const cases: readonly (readonly [Partial<DiskJson>, RegExp])[] = [
    [{ state: 'full', neededBytes: 2e6 }, /The backup disk is full, and needs 2 MB more\..*To add a backup disk/s],
    [{ state: 'copying' }, /3 MB to go\.\n {2}RED on laptop: 4 of 7 songs, last complete on 3 Mar 2026\n/],
    [{ state: 'complete', canUnplug: true }, /up to date\.\n.*; can be unplugged/],
    [{ state: 'complete', withData: true, userData: 'unknown' }, /has every song.*recent changes may be missing/s],
    [{ withData: true, userData: 'pending' }, /Playlists and likes: .* keep it connected/],
    [{ state: 'paused' }, /run this on laptop: .* backup-disk add DIR/],
    [{ state: 'failing', error: 'read-only\u001b' }, /can't be updated: read-only ?\n/],
    [{ state: 'unrecognised' }, /is a clone.*backup-disk add DIR/],
    [{ state: 'unplugged', seenAtMs: MARCH_3 }, /\(last seen 3 Mar 2026\)\. Connect it to back up 3 songs/],
    [{ state: 'overdue', seenAtMs: MARCH_3, onlyThere: 1 }, /no longer counts.*last copy of 1 song\./s],
    [{ state: 'unplugged', isComputerOffline: true }, /disk gets no new songs, because laptop is offline\.\n/],
    [{ state: 'overdue', isComputerOffline: true }, /disk no longer counts, because laptop is offline\.\n/],
    [{ heldSongs: 5, heldLeftOut: 5 }, /keeps 5 songs that are no longer shared.\n.*folders add DIR\n.*on purpose/],
    [{ heldSongs: 6, heldLeftOut: 5 }, /5 songs that are no longer shared.*1 song that was changed or deleted/s],
    [{ state: 'complete', canUnplug: true, isSameDisk: true }, /^(?!.*can be unplugged).*own disk/s],
    [
      { heldSongs: 5 },
      /keeps 5 songs.*changed or deleted.*restore --from.*on purpose, run this on laptop: .* empty-trash/s,
    ],
  ];
  for (const [disk, text] of cases)
    for (const output of outputs({ backupDisks: [diskJson(disk)] })) t.match(output, text);
});

t.test("advice names the disk's computer, unless that is this one", async (t) => {
  const here = { id: STATUS.peer.id, name: 'desk' };
  const cases: readonly (readonly [Partial<DiskJson>, RegExp])[] = [
    [{ state: 'paused', computer: here }, /To resume, run: .* backup-disk add DIR$/m],
    [{ userData: 'nowhere', computer: here }, /To include them, run: .* backup-disk add DIR --with-data$/m],
    [{ userData: 'nowhere' }, /To include them, run this on laptop: .* backup-disk add DIR --with-data$/m],
  ];
  for (const [disk, text] of cases)
    for (const output of outputs({ backupDisks: [diskJson(disk)] })) t.match(output, text);
});

t.test('two homes with one computer each are offered a disk and an off-site backup', async (t) => {
  const elsewhere = [{ id: 'c'.repeat(32), name: 'cottage', link: 'tunnel' } as const];
  for (const output of outputs({ songs: 0, backupDisks: [] }, { elsewhere }))
    t.match(output, /0 of 7 songs safe.*To add a backup disk.*cottage.*storage --offsite/s);
  t.notMatch(outputs({ songs: 7, backupDisks: [] }, { elsewhere })[0], /To add|--offsite/);
});
