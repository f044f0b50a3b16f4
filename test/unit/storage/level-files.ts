// The rescue reads the files that LevelDB writes, and never returns an altered row.
import { createHash } from 'node:crypto';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import t from 'tap';
import { openDatabase } from '../../../storage/database.ts';
import { type Row, rowsOfLog, rowsOfTable } from '../../../storage/rescue/level-files.ts';

const data = t.testdir();
const textOf = ({ key, sequence, value }: Row): string => `${sequence} ${key} ${value?.toString('hex')}`;

async function fileEndingIn(ending: string): Promise<Buffer> {
  const name = (await readdir(join(data, 'db'))).find((one) => one.endsWith(ending));
  return readFile(join(data, 'db', name as string));
}

const written = new Set<string>();
const database = await openDatabase(data);
for (let sequence = 1; sequence <= 300; sequence++) {
  const key = `canción ${sequence}`;
  const noise = createHash('shake256', { outputLength: sequence }).update(key).digest();
  const value = sequence % 7 === 0 ? null : Buffer.alloc(sequence === 150 ? 70_000 : 300, noise);
  await (value ? database.put(key, value) : database.del(key));
  written.add(textOf({ key, sequence, value }));
}
await database.close();
const log = await fileEndingIn('.log');
await (await openDatabase(data)).close();

for (const [name, file, rowsOf] of [
  ['log', log, rowsOfLog],
  ['table', await fileEndingIn('.ldb'), rowsOfTable],
] as const) {
  t.test(`damage to a ${name} loses only nearby rows, and alters none`, async (t) => {
    t.strictSame(Array.from(rowsOf(file), textOf).sort(), [...written].sort());
    for (let tenth = 0; tenth < 10; tenth++) {
      const at = Math.floor((file.length * tenth) / 10);
      const rows = Array.from(rowsOf(Buffer.from(file).fill(0xa5, at, at + 8)), textOf);
      t.ok(rows.length > 150 && rows.length < 300, `${rows.length} rows are left`);
      t.ok([...rows, ...Array.from(rowsOf(file.subarray(0, at)), textOf)].every((row) => written.has(row)));
    }
  });
}
