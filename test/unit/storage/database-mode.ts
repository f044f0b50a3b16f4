// Other users of a computer must not read the database, whatever the mode of the data folder.
import { chmodSync, statSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { openDatabase } from '../../../storage/database.ts';

const skip = process.platform === 'win32' && 'Windows has no file modes';

t.test('a new database is private in a data folder that everyone can read', { skip }, async (t) => {
  const data = t.testdir();
  chmodSync(data, 0o1777);
  await (await openDatabase(data)).close();
  t.equal(statSync(join(data, 'db')).mode & 0o777, 0o700);
  t.equal(statSync(data).mode & 0o7777, 0o1777, 'the data folder keeps its mode');
});
