// Tests the two files with a backup's id, and the creation time that tells it from a clone.
import type { Stats } from 'node:fs';
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { join, parse } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import t, { type Test } from 'tap';
import { randomId } from '../../../lib/ids.ts';
import { wereCreatedApart } from '../../../storage/backup-disk/birth-time.ts';
import { birthOf, OURS, readIdentity, repairIdentity, setUpBackup } from '../../../storage/backup-disk/layout.ts';
import { Gate } from '../../../storage/gate/gate.ts';
import { withGate } from '../../../storage/gate/gates.ts';
import { temporaryFolder } from '../../fixtures/temporary-folder.ts';

const identity = { id: randomId(), library: randomId() };

async function backup(t: Test): Promise<string> {
  const root = join(temporaryFolder(t), 'backup');
  await setUpBackup({ ...identity, root }, []);
  await repairIdentity(root, identity);
  // Files that are created from now on must have a later time.
  await pause(50);
  return root;
}

t.test('each file restores the other, and the backup does not become a clone', async (t) => {
  const root = await backup(t);
  const birthMs = await birthOf(root);
  for (const damage of [(path: string) => writeFile(path, 'junk'.repeat(100)), rm])
    for (const path of ['disk-2.json', 'disk.json'].map((name) => join(root, OURS, name))) {
      await damage(path);
      t.strictSame([await readIdentity(root), await birthOf(root)], [identity, birthMs]);
      await repairIdentity(root, identity);
      t.match([JSON.parse(await readFile(path, 'utf8')), await birthOf(root)], [identity, birthMs]);
    }
});

t.test('a copy is a clone, even with only the spare file', async (t) => {
  const root = await backup(t);
  const copy = `${root} copy`;
  const birthMs = await birthOf(root);
  await cp(root, copy, { recursive: true });
  t.equal(wereCreatedApart(birthMs, await birthOf(copy)), birthMs > 0);
  await rm(join(copy, OURS, 'disk.json'));
  t.equal(wereCreatedApart(birthMs, await birthOf(copy)), birthMs > 0);
});

t.test('the creation time is unknown on a system that reports the last change instead', async (t) => {
  const root = await backup(t);
  const { perform } = Gate.prototype;
  t.teardown(() => void (Gate.prototype.perform = perform));
  Gate.prototype.perform = async function (call, thread) {
    const result = (await perform.call(this, call, thread)) as Stats;
    return call.name === 'lstat' ? Object.assign(result, { birthtimeMs: result.ctimeMs }) : result;
  };
  t.equal(await withGate(parse(root).root, () => birthOf(root)), 0);
});
