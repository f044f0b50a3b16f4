// Reading whole files: reused buffers, and turns on a disk.
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import t from 'tap';
import { inTurn } from '../../../storage/files/in-turn.ts';
import { BLOCK_BYTES_MAX, blocksOf } from '../../../storage/gate/fs.ts';

const large = randomBytes(2 * BLOCK_BYTES_MAX + 1);
const small = randomBytes(100);
const folder = t.testdir({ large, small });

const open = (name: string, bytes = large.byteLength): AsyncGenerator<Buffer> =>
  inTurn(join(folder, name), bytes, blocksOf(join(folder, name)));

async function drain(blocks: AsyncIterable<Buffer>, buffers = new Set<ArrayBufferLike>()): Promise<Buffer> {
  const copies: Buffer[] = [];
  for await (const block of blocks) {
    buffers.add(block.buffer);
    copies.push(Buffer.from(block));
  }
  return Buffer.concat(copies);
}

t.test('files share one buffer, until a reader gives up', async (t) => {
  const buffers = new Set<ArrayBufferLike>();
  t.ok(large.equals(await drain(open('large'), buffers)));
  t.ok(small.equals(await drain(open('small'), buffers)));
  t.equal(buffers.size, 1);
  const abandoned = open('large');
  await abandoned.next();
  await abandoned.return(undefined);
  await drain(open('large'), buffers);
  t.equal(buffers.size, 2);
});

t.test('a small file neither waits for a large one nor overwrites its block', async (t) => {
  const blocks = open('large');
  const { value: first } = await blocks.next();
  t.ok(small.equals(await drain(open('small', small.byteLength))));
  t.ok(large.equals(Buffer.concat([Buffer.from(first), await drain(blocks)])));
});

t.test('a file that fails keeps its error, and ends its turn', async (t) => {
  await t.rejects(drain(open('missing')), { code: 'ENOENT', syscall: 'open' });
  await t.rejects(drain(open('.')), { code: 'EISDIR' });
  t.ok(large.equals(await drain(open('large'))));
});
