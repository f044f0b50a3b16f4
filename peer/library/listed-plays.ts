// Narrows a history to a library other than Music, which may have a hundredth of its songs. A list that stops when it
// is full would otherwise look up every song that was ever played, for each request.
import type { SongId } from '../../lib/ids.ts';
import type { Library } from '../../storage/library/library.ts';
import type { Times, TimesOfSongs } from '../user-data/play.ts';
import { coversMusic, type LibraryScope, scopeKey } from './libraries.ts';
import { addPlays, tally } from './play-tallies.ts';
import { songWithin } from './scope.ts';

/** Keeps at least the songs that are in some libraries, so callers still test each song that they list.
 *  @param name tells this history from all others, by its person and its form */
export async function listedPlays(
  library: Library,
  libraries: LibraryScope | undefined,
  { name, history }: { readonly name: string; readonly history: TimesOfSongs },
): Promise<TimesOfSongs> {
  if (!libraries || coversMusic(libraries)) return history;

  const listed = await tally(
    library,
    { history },
    {
      key: `listed ${name} ${scopeKey(libraries)}`,
      empty: () => new Map<SongId, number>(),
      add(counts, song, plays) {
        if (songWithin(library, libraries, song)) addPlays(counts, song, plays);
      },
    },
  );

  const narrowed = new Map<SongId, Times>();
  for (const song of listed.keys()) {
    const times = history.get(song);
    if (times) narrowed.set(song, times);
  }
  return narrowed;
}
