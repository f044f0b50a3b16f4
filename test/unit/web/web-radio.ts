// The radio of the web app as plain data: what it asks for, and how answers change the queue.
import t from 'tap';
import { webModule } from '../../fixtures/web-module.ts';

Object.defineProperty(globalThis, 'navigator', { value: { languages: ['en'] }, configurable: true });

const radios = await webModule('recommendations/radio-state.ts');
const queues = await webModule('player/queue.ts');

const answer = (names: string): object[] => [...names].map((id) => ({ song: { id }, reason: { kind: 'sound' } }));
const titles = ({ entries }: any): string => entries.map(({ song }: any) => song.id).join('');
const lovesOnly =
  (names = '') =>
  (id: string): boolean =>
    names.includes(id);

/** A radio that began with the song a. */
function begun(names: string): any {
  const radio = { from: ['a'], name: 'A', far: 35, chosen: [], skipped: [] };
  const queue = { ...queues.EMPTY, index: 0, source: { name: 'Radio A', href: '/radio/a', radio } };
  return radios.filled(queue, answer(names), { isAnew: false, isLoved: lovesOnly() });
}
const question = (queue: any, loved = ''): any => radios.questionOf(queue, lovesOnly(loved));

t.test('more songs come behind the others, and are not asked for again', async (t) => {
  const queue = radios.filled(begun('abc'), answer('de'), { isAnew: false, isLoved: lovesOnly() });
  t.equal(titles(queue), 'abcde');
  t.same(question(queue).heard, ['a', 'b', 'c', 'd', 'e']);
});

t.test('other songs replace those that wait, but not what was added by hand or is liked now', async (t) => {
  const waiting = queues.withNext(begun('abcd'), [{ id: 'x' }]);
  const how = { isAnew: true, isLoved: lovesOnly('c') };
  t.same(question(radios.unfilled(waiting, how), 'c').heard, ['x', 'a', 'c'], 'songs that never began may come again');
  const queue = radios.filled(waiting, answer('ef'), how);
  t.equal(titles(queue), 'axcef');
  t.same(question(queue, 'c').liked, ['c']);
});

t.test('a song that was loved before teaches nothing', async (t) => {
  const queue = radios.filled(begun('a'), answer('b'), { isAnew: false, isLoved: lovesOnly('b') });
  t.same(question(queue, 'b').liked, []);
});

t.test('an answer that comes late does not play the current song twice', async (t) => {
  const queue = radios.filled({ ...begun('abc'), index: 1 }, answer('bd'), { isAnew: true, isLoved: lovesOnly() });
  t.equal(titles(queue), 'abd');
});

t.test('a question after days of radio still fits into a request', async (t) => {
  const id = (number: number): string => number.toString(16).padStart(32, '0');
  const songs = Array.from({ length: 1_000 }, (_, i) => ({ song: { id: id(i) }, reason: { kind: 'rest' } }));
  const isLoved = (): boolean => true;
  let queue = radios.filled(begun('a'), songs, { isAnew: false, isLoved: lovesOnly() });
  for (const { song } of songs) queue = radios.withSkipped(queue, song.id);
  const from = songs.slice(0, radios.FROM_MAX).map(({ song }) => song.id);
  const asked = { ...radios.questionOf(queue, isLoved), from, profile: 'x'.repeat(200), limit: 10 };
  t.ok(JSON.stringify(asked).length < 16 * 1024);
  t.same(asked.skipped.at(-1), id(999), 'the latest count');
});

t.test('other music ends the radio', async (t) => {
  t.equal(radios.radioOf(queues.started(begun('abc'), [{ id: 'z' }], {})), undefined);
});
