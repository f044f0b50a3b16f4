// A running peer saves its daily backups without being asked.
import { mkdir, readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { backupName } from '../../../peer/recovery/backup/automatic.ts';
import { SkippingClock } from '../../fixtures/clocks.ts';
import { computer } from '../../fixtures/computer.ts';
import { settled } from '../../fixtures/settled.ts';

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

t.test('a running computer saves a backup every day, and leaves other files in that folder alone', async (t) => {
  const clock = new SkippingClock();
  // The test starts just after midnight, so that its first hour is on the same day.
  await clock.skip(DAY_MS - (clock.wall() % DAY_MS) + 1_000);
  const today = backupName(clock.wall());
  const tomorrow = backupName(clock.wall() + DAY_MS);
  const { api, data, peer } = await computer(t, 'attic', undefined, { clock });
  await api.act('playlists', { name: 'Marsh' });
  const folder = join(data, 'backups');
  await mkdir(folder);
  await writeFile(join(folder, 'mine.jsonl.gz'), '');

  const filesAfter = async (ms: number): Promise<string[]> => {
    await clock.skip(ms);
    await settled(peer);
    return (await readdir(folder)).sort();
  };
  t.strictSame(await filesAfter(HOUR_MS), ['mine.jsonl.gz', today], 'soon after the start');
  t.strictSame(await filesAfter(DAY_MS), ['mine.jsonl.gz', today, tomorrow]);
});
