// Saving settings while an earlier change is still being written.
import t from 'tap';
import { Settings } from '../../../peer/core/settings/settings.ts';

t.test('overlapping changes to the settings for copies are both kept', async (t) => {
  const folder = t.testdir();
  const settings = await Settings.open(folder);
  await Promise.all([settings.saveCopies({ lastDisk: 'red' }), settings.saveCopies({ areDisksPaused: true })]);
  t.strictSame((await Settings.open(folder)).copies, { lastDisk: 'red', areDisksPaused: true });
});
