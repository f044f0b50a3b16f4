// Looking ahead in the list of songs to play.
import t from 'tap';
import { Upcoming } from '../../../bin/player/upcoming.ts';

await t.test('an endless list is read only as far as needed, and keeps its order', async (t) => {
  let read = 0;
  function* endless(): Generator<number> {
    for (;;) yield ++read;
  }
  const upcoming = new Upcoming(endless());
  t.same(await Promise.all([upcoming.peek(1), upcoming.peek(0)]), [2, 1]);
  t.equal(read, 2);
  upcoming.skip();
  upcoming.skip();
  upcoming.putBack(2);
  const seen: number[] = [];
  for await (const item of upcoming) if (seen.push(item) === 3) break;
  t.same(seen, [2, 3, 4]);
  t.equal(read, 4);
});

await t.test('a list that fails gives its earlier items before the error', async (t) => {
  async function* failing(): AsyncGenerator<number> {
    yield* [1, 2];
    throw new Error('no more');
  }
  const upcoming = new Upcoming(failing());
  t.equal(await upcoming.peek(3), undefined);
  const seen: number[] = [];
  await t.rejects(async () => {
    for await (const item of upcoming) seen.push(item);
  }, /no more/);
  t.same(seen, [1, 2]);
});
