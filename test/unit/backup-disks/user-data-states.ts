// When the user data on a backup disk counts as saved.
import t from 'tap';
import type { Operation } from '../../../lib/protocol/operation.ts';
import { saveDelayMs, UserDataStates } from '../../../peer/backup-disks/user-data-states.ts';
import type { ReplicaListener } from '../../../peer/replication/replica.ts';
import { diskJson } from '../../fixtures/backups/disk-json.ts';

const RED = { id: 'red', withData: true, savesData: true };

async function afterSave() {
  let listener: ReplicaListener;
  const states = new UserDataStates({
    committedTime: 10,
    listen(added) {
      listener = added;
      return () => undefined;
    },
  });
  await states.track(RED, 0, async () => 'saved');
  return {
    states,
    write: (key: string, lamport = 11) => listener.changed([], [{ key, lamport } as Operation]),
    stateOf: (disk = RED) => states.reportOn(disk.id, disk).userData,
  };
}

t.test('edits are pending even if they were made long ago, but listening is not', async (t) => {
  const keys = {
    pending: ['star/a', 'item/a', 'playlist/a', 'gone/a', 'rating/a'],
    saved: ['play/a', 'session/a', 'bookmark/a', 'gone/series/a', 'gone/trash/a', 'holding/disk/a'],
  };
  for (const [state, some] of Object.entries(keys))
    for (const key of some) {
      const { write, stateOf } = await afterSave();
      write(key, 1);
      t.equal(stateOf(), state, key);
    }
});

t.test('a save covers neither a later connection nor an edit that arrives meanwhile', async (t) => {
  const { states, write, stateOf } = await afterSave();
  t.equal(stateOf({ ...RED }), 'pending');
  const saving = states.track(RED, 0, async () => 'saved');
  write('star/a');
  await saving;
  t.equal(stateOf(), 'pending');
});

t.test("another computer's report stops counting as soon as there is a later edit", async (t) => {
  const { states, write } = await afterSave();
  const fromOlderRelease = diskJson({ state: 'complete', withData: true, canUnplug: true });
  const report = { ...fromOlderRelease, ...states.reportOn(RED.id, RED) };
  t.has(states.combine(report), { state: 'complete', userData: 'saved' });
  write('star/a');
  t.has(states.combine(report), { state: 'copying', userData: 'pending', canUnplug: false });
  t.has(states.combine(fromOlderRelease), { userData: 'unknown' });
});

t.test('a slow backup waits twenty times as long as it took', async (t) => {
  t.strictSame([100, 10_000].map(saveDelayMs), [30_000, 200_000]);
});
