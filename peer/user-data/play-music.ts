// Leaves the plays of audiobooks and podcasts out of a person's history.
import type { SongId } from '../../lib/ids.ts';
import type { WallClock } from '../../lib/time.ts';
import type { MusicTest } from '../../storage/library/music-test.ts';

type History = ReadonlyMap<SongId, readonly WallClock[]>;

/** Returns the history itself if it has no books. */
export function musicIn(history: History, isMusic: MusicTest): History {
  const books = [...history.keys()].filter((song) => !isMusic(song));
  if (books.length === 0) return history;

  const music = new Map(history);
  for (const song of books) music.delete(song);
  return music;
}

const kept = new WeakMap<History, { readonly isMusic: MusicTest; readonly music: History }>();

/** `musicIn` for a history that is replaced rather than changed. The result is the same map until then, which tells
 *  recommendations that they have nothing to build again. */
export function keptMusicIn(history: History, isMusic: MusicTest): History {
  const known = kept.get(history);
  if (known?.isMusic === isMusic) return known.music;

  const music = musicIn(history, isMusic);
  kept.set(history, { isMusic, music });
  return music;
}
