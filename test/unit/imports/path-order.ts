import t from 'tap';
import { inNaturalOrder } from '../../../peer/features/imports/following/path-order.ts';

t.test('numbers sort by value, and extensions only break ties', async (t) => {
  const sorted = ['/02.mp3', '/2.mp3', '/10.mp3', '/Z.mp3', '/a~.mp3', '/a.flac', '/a.mp3', '/a b.mp3', '/é.mp3'];
  t.strictSame(inNaturalOrder(sorted.toReversed()), sorted);
});
