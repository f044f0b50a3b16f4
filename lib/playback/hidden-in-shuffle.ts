// Decides which songs a client leaves out when it shuffles a list, such as a playlist or an artist's songs.

/** An album or a search has exactly the songs that the listener asked for. */
const CHOSEN_SOURCE = /^\/(?:albums\/|search\b)/;

/** The list of songs has this source while it is limited to a hidden computer, which the listener then wants. */
export const CHOSEN_COMPUTER_HREF = '/songs?computer';

/** Leaves out the songs that play only when chosen, unless the list has nothing else.
 *  @param href the page that the list is from */
export function songsToShuffle<Song>(
  songs: readonly Song[],
  isHidden: (song: Song) => boolean,
  href = '',
): readonly Song[] {
  if (CHOSEN_SOURCE.test(href) || href === CHOSEN_COMPUTER_HREF) return songs;
  const wanted = songs.filter((song) => !isHidden(song));
  return wanted.length > 0 ? wanted : songs;
}
