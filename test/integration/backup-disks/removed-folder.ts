// A conversion and the move of the user data both remove the old folder of copies, and either may come first.
import { existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { callInPool } from '../../../storage/gate/calls.ts';
import { routeCalls } from '../../../storage/gate/fs.ts';
import { gateOf } from '../../../storage/gate/gates.ts';
import { computer } from '../../fixtures/computer.ts';
import { writeSong } from '../../fixtures/faults/damage.ts';
import { settled } from '../../fixtures/settled.ts';
import { home } from '../../fixtures/whole-peer.ts';

t.test('a disk is filled although its old folder vanishes at the end of the conversion', async (t) => {
  const folders = await home(t);
  const { music: disk } = await home(t);
  await writeSong(folders, 'Rain');
  const laptop = await computer(t, 'laptop', folders);
  await laptop.api.post('storage/folder', { folder: disk });
  const old = join(disk, 'spotify-peer copies (laptop)');
  let removals = 0;
  routeCalls((path) => ({
    run: async (call) => {
      if (call.name === 'open' && path === old && (!existsSync(old) || readdirSync(old).length === 0)) {
        rmSync(old, { recursive: true, force: true });
        removals += 1;
      }
      return gateOf(path)?.run(call) ?? callInPool(call);
    },
  }));
  await laptop.api.post('storage', { fullCopy: true });
  await settled(laptop);
  t.equal(removals, 1);
  t.match((await laptop.peer.core.session()).backupDisks.reports.all, [{ state: 'complete', songs: 1 }]);
});
