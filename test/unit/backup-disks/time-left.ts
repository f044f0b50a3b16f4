// The estimate of a backup's remaining time.
import t from 'tap';
import { backupDiskLines } from '../../../bin/output/backup-disks.ts';
import { NO_REPORT, parseReport } from '../../../peer/backup-disks/disk-record.ts';
import { TimeLeft } from '../../../lib/time-left.ts';

t.test('the estimate follows the speed, and leaves out scans and pauses', async (t) => {
  const estimate = new TimeLeft();
  for (const [second, bytesLeft, expected, title] of [
    [0, 500, undefined, 'nothing is copied yet'],
    [100, 1_000, undefined, 'the scan finds more'],
    [110, 900, 90, 'a tenth took ten seconds'],
    [200, 500, 100, 'it slows down'],
    [210, 0, undefined, 'it is paused'],
    [900, 500, undefined, 'it resumes'],
    [901, 400, 4, 'the pause does not count'],
  ] as const) {
    estimate.update(second * 1_000, bytesLeft);
    t.equal(estimate.seconds, expected, title);
  }
});

t.test("another computer's status shows the estimate", async (t) => {
  const report = parseReport({ ...NO_REPORT, state: 'copying', bytesLeft: 2e9, secondsLeft: 5_400 });
  const disk = { ...report, id: '', name: 'RED', withData: false, computer: { id: '', name: 'desk' } };
  t.match(
    backupDiskLines({ backupDisks: [disk] }, { peer: disk.computer, members: [] })[0],
    /to go, about 1 h 30 min left/,
  );
});
