// Leaves the plays of audiobooks and podcasts out of a person's history.
import type { MusicTest } from '../../storage/library/music-test.ts';
import type { TimesOfSongs } from './play.ts';

/** Returns the history itself if it has no books. */
export function musicIn(history: TimesOfSongs, isMusic: MusicTest): TimesOfSongs {
  const books = [...history.keys()].filter((song) => !isMusic(song));
  if (books.length === 0) return history;

  const music = new Map(history);
  for (const song of books) music.delete(song);
  return music;
}

const kept = new WeakMap<TimesOfSongs, { readonly isMusic: MusicTest; readonly music: TimesOfSongs }>();

/** `musicIn` for a history that is replaced rather than changed. The result is the same map until then, which tells
 *  recommendations that they have nothing to build again. */
export function keptMusicIn(history: TimesOfSongs, isMusic: MusicTest): TimesOfSongs {
  const known = kept.get(history);
  if (known?.isMusic === isMusic) return known.music;

  const music = musicIn(history, isMusic);
  kept.set(history, { isMusic, music });
  return music;
}
