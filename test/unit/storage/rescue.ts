// LevelDB's files also hold the earlier values of a row, and a rescue must not bring those back.
import { join } from 'node:path';
import t from 'tap';
import { openNetwork } from '../../../lib/crypto/network-key.ts';
import { openDatabase } from '../../../storage/database.ts';
import { rescue } from '../../../storage/rescue/rescue.ts';

t.test('a rescue keeps the latest value of each row, whichever file it is in', async (t) => {
  const data = t.testdir();
  const database = await openDatabase(join(data, 'old'));
  const put = (name: string, value: string): Promise<void> => database.put(`!names!${name}`, Buffer.from(value));
  for (const name of ['unchanged', 'table', 'log', 'deleted']) await put(name, 'old');
  await put('table', 'new');
  await database.del('!names!deleted');
  // Reopening moves the log into a table, which lists a row's new value before its old one.
  await database.close();
  await database.open();
  await put('log', 'new');
  await database.close();

  const target = await openDatabase(join(data, 'new'));
  await rescue(database.location, target, openNetwork('home'));
  const rows = await target.iterator({ gt: '!names!', lt: '!names"' }).all();
  await target.close();
  t.strictSame(Object.fromEntries(rows.map(([key, value]) => [key, Buffer.from(value).toString()])), {
    '!names!unchanged': 'old',
    '!names!table': 'new',
    '!names!log': 'new',
  });
});
