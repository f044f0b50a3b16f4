// How the check after new damage keeps its place.
import { mkdir } from 'node:fs/promises';
import t from 'tap';
import { type PendingCheck, Suspicion } from '../../../peer/verification/suspicion.ts';
import { openDatabase } from '../../../storage/database.ts';
import { FileStore } from '../../../storage/file-store.ts';
import { home } from '../../fixtures/whole-peer.ts';

t.test('it continues after a restart, and only starts again for damage in a file that it has passed', async (t) => {
  const { data } = await home(t);
  await mkdir(data);
  const database = await openDatabase(data);
  const files = new FileStore(database);
  const first = new Suspicion(database, files);
  const last = { kind: 'original', path: 'b' } as const;
  await files.beforeNewDamage?.('d');
  await first.passed(first.pending as PendingCheck, last);

  const second = new Suspicion(database, files);
  await second.load();
  await files.beforeNewDamage?.('c');
  t.strictSame(second.pending, { damagedPath: 'd', last });
  await files.beforeNewDamage?.('b');
  t.strictSame(second.pending, { damagedPath: 'b' });
  await database.close();
});
