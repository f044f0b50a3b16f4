// The songs that a person played last, from a history that is too long to be sorted in one batch.
import t from 'tap';
import { recentlyPlayed } from '../../../peer/library/listening-history.ts';
import { audioNamed, emptyLibrary, file, putFiles } from '../../fixtures/parts/library.ts';

t.test('the latest songs are found behind any number of songs that are gone', async (t) => {
  const library = emptyLibrary();
  const plays = new Map(Array.from({ length: 1_500 }, (_, i) => [audioNamed(`${i}`), [1e11, 1e12 - i]]));
  const names = ['0', '127', '128', '1023', '1024', '1499'];
  for (const name of names) putFiles(library, audioNamed(name), [file(name, { title: name, album: name })]);
  const { songs, firstPlayedAtMs } = recentlyPlayed(plays, { library, isOnline: () => true, limit: 10, scope: {} });
  const titles = songs.map(({ song }) => song.title);
  t.strictSame([titles, firstPlayedAtMs], [names, 1e11]);
});
