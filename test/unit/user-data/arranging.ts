// Sorting a whole playlist against a plain model: the list becomes what was wanted, with the fewest moves.
import * as fc from 'fast-check';
import t from 'tap';
import type { ItemId, SongId } from '../../../lib/ids.ts';
import { arrange, type Arrangement, type PlacedSong } from '../../../peer/user-data/playlists/reorder.ts';
import { type Position, positionsBetween } from '../../../peer/user-data/playlists/position.ts';
import { seed } from '../../fixtures/effort.ts';

const songs = fc.array(
  fc.constantFrom(...'abcdefgh').map((letter) => letter as SongId),
  { maxLength: 12 },
);
const different = fc.uniqueArray(fc.constantFrom(...'abcdefghijkl').map((letter) => letter as SongId));

const inOrder = (items: readonly PlacedSong[]): PlacedSong[] =>
  [...items].sort((a, b) => ((a.position === b.position ? a.id < b.id : a.position < b.position) ? -1 : 1));

/** @param equal positions that are the same as the one before, as after two people put songs in the same place */
function listOf(held: readonly SongId[], equal: readonly number[] = []): PlacedSong[] {
  const positions = [...(positionsBetween(null, null, held.length) as readonly Position[])];
  for (const i of equal) if (i > 0 && i < held.length) positions[i] = positions[i - 1] as Position;
  return inOrder(held.map((song, i) => ({ song, id: `item ${i + 10}` as ItemId, position: positions[i] as Position })));
}

function applied(items: readonly PlacedSong[], { moved, added, removed }: Arrangement): PlacedSong[] {
  const staying = items
    .filter(({ id }) => !removed.includes(id))
    .map((item) => ({ ...item, position: moved.get(item.id) ?? item.position }));
  return inOrder([...staying, ...added.map((item, i) => ({ ...item, id: `new ${i + 10}` as ItemId }))]);
}

const textOf = (some: readonly { readonly song: SongId }[]): string => some.map(({ song }) => song).join('');
const count = (some: readonly SongId[], song: SongId): number => some.filter((other) => other === song).length;

/** Length of the longest row of songs that both lists have in the same order. */
const inCommon = ([a, ...as]: readonly SongId[], b: readonly SongId[]): number => {
  if (a === undefined) return 0;
  const at = b.indexOf(a);
  return Math.max(inCommon(as, b), at < 0 ? 0 : 1 + inCommon(as, b.slice(at + 1)));
};

t.test('the list becomes the wanted one, and every song that stays keeps its item', async (t) => {
  await fc.assert(
    fc.property(songs, fc.array(fc.nat(12), { maxLength: 4 }), songs, (held, equal, wanted) => {
      const items = listOf(held, equal);
      const arrangement = arrange(items, wanted);
      const surplus = (song: SongId): number => Math.max(0, count(held, song) - count(wanted, song));
      const isKept = [...new Set(held)].every(
        (song) =>
          arrangement.removed.filter((id) => items.find((item) => item.id === id)?.song === song).length ===
          surplus(song),
      );
      return textOf(applied(items, arrangement)) === wanted.join('') && isKept;
    }),
    { seed, numRuns: 2_000 },
  );
  t.pass(`SEED=${seed}`);
});

t.test('as few songs move as possible', async (t) => {
  await fc.assert(
    fc.property(different, different, (held, wanted) => {
      const { moved } = arrange(listOf(held), wanted);
      return moved.size === held.filter((song) => wanted.includes(song)).length - inCommon(held, wanted);
    }),
    { seed, numRuns: 500 },
  );
  const items = listOf(['a', 'b', 'c', 'd'] as SongId[], [2]);
  t.same(
    [...arrange(items, ['a', 'b', 'c', 'd'] as SongId[]).moved],
    [],
    'a list in order stays as it is, with equal positions too',
  );
});

t.test('two people who sort one list at once leave every song in it once', async (t) => {
  await fc.assert(
    fc.property(
      different.chain((held) =>
        fc.tuple(
          fc.constant(held),
          fc.shuffledSubarray(held, { minLength: held.length }),
          fc.shuffledSubarray(held, { minLength: held.length }),
        ),
      ),
      ([held, one, other]) => {
        const items = listOf(held);
        const first = arrange(items, one);
        const second = arrange(items, other);
        const merged = applied(items, { ...first, moved: new Map([...first.moved, ...second.moved]) });
        return [...textOf(merged)].sort().join('') === [...held].sort().join('');
      },
    ),
    { seed, numRuns: 500 },
  );
  t.pass(`SEED=${seed}`);
});
