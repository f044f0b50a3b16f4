// Freeing buffers early.
import t from 'tap';
import { discardBuffer } from '../../../lib/system/young-garbage.ts';

t.test('a discarded buffer is emptied, unless it shares its memory with others', async (t) => {
  const whole = Buffer.alloc(100_000, 7);
  discardBuffer(whole.subarray(1));
  t.equal(whole[1], 7);

  discardBuffer(whole);
  t.equal(whole.byteLength, 0);
});
