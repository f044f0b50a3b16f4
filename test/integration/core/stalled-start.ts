// Choosing the music folders while one of them doesn't answer.
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { planStart } from '../../../peer/core/startup/start-plan.ts';
import { stall } from '../../fixtures/faults/faulty-disk.ts';

t.test('a start remembers a folder that hangs, even if it has no songs yet', async (t) => {
  const root = realpathSync(t.testdir({ share: {}, local: {} }));
  const folders = [join(root, 'share'), join(root, 'local')];
  t.teardown(stall(folders[0]!).resume);
  const plan = await planStart({}, { folders }, { async *paths() {}, hasFilesIn: async () => false });
  t.same([plan.folders, plan.settings.folders, plan.warnings], [folders, folders, []]);
});
