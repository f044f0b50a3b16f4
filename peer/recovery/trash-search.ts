// Finds songs in the trash by search terms.
import type { DeletedSongJson } from '../../lib/api/recovery.ts';
import { findableWords, matching } from '../../storage/library/matching.ts';
import { wordsOf } from '../../storage/library/search/words.ts';

const textsOf = ({ title, artist, album, format }: DeletedSongJson): string[] => [title, artist, album, format];

/** In other searches, a query without words finds everything. These results may be deleted, so here it only finds an
 *  exact name, such as "!!!". */
export function searchTrash(songs: readonly DeletedSongJson[], query: string): DeletedSongJson[] {
  const typed = query.trim();
  if (wordsOf(typed).words.length === 0) return songs.filter((song) => typed !== '' && textsOf(song).includes(typed));
  const findable = songs.map((song) => ({ song, name: '', words: findableWords(...textsOf(song)) }));
  return matching(findable, typed, 0).map(({ song }) => song);
}
