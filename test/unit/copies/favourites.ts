// The weights that decide which songs are copied first.
import t from 'tap';
import { Favourites } from '../../../peer/copies/planning/favourites.ts';

t.test('a like updates the weights without reading the history again', async (t) => {
  let liked = ['played', 'dropped', 'kept'];
  let historyReads = 0;
  const favourites = new Favourites({
    clock: { now: () => 0 },
    catalog: {
      settled: async () => undefined,
      current: { song: () => undefined, recordings: { idOf: (id: string) => id } },
    } as never,
    people: {
      plays: { ofAll: () => (historyReads++, new Map([['played', 3]])) },
      profiles: { all: () => [{ profile: 'ann' }] },
      stars: { of: () => liked.map((song) => ({ song })), albumsOf: () => [] },
      playlists: { all: () => [], contents: async () => ({}) },
      settled: async () => undefined,
    } as never,
  });
  t.equal(favourites.weights.size, 3);
  liked = ['kept', 'new'];
  favourites.choicesChanged();
  const updated = Object.fromEntries(favourites.weights);
  t.equal(historyReads, 1);
  await favourites.load();
  t.strictSame(updated, Object.fromEntries(favourites.weights));
});
