// Whether the app menu can open a peer.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { dataFolder } from '../../../bin/options/data-folder.ts';
import { isInAppMenu } from '../../../bin/start/app-menu.ts';

void t.test('a peer is in the app menu only if the entry exists and leads to its data folder', async (t) => {
  const folder = t.testdir();
  const entry = join(folder, 'spotify-peer.desktop');
  t.equal(isInAppMenu(dataFolder({}), entry), false);
  await writeFile(entry, '');
  t.equal(isInAppMenu(dataFolder({}), entry), true);
  t.equal(isInAppMenu(folder, entry), false);
});
