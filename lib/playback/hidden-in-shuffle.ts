// Decides which songs a client leaves out when it shuffles a list, such as a playlist or an artist's songs.

/** An album or a search has exactly the songs that the listener asked for. */
const CHOSEN_SOURCE = /^\/(?:albums\/|search\b)/;

/** Leaves out the songs of hidden albums and genres, unless the list has nothing else.
 *  @param href the page that the list is from */
export function songsToShuffle<Song>(
  songs: readonly Song[],
  isHidden: (song: Song) => boolean,
  href = '',
): readonly Song[] {
  if (CHOSEN_SOURCE.test(href)) return songs;
  const wanted = songs.filter((song) => !isHidden(song));
  return wanted.length > 0 ? wanted : songs;
}
