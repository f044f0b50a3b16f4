import type { SongId } from '../../lib/ids.ts';
import type { Catalog } from '../../storage/library/catalog.ts';
import type { Song } from '../../storage/library/song-view.ts';

/** Like `catalog.encoding` for each id, but usually in one read of the database. */
export async function readEncodings(
  catalog: Pick<Catalog, 'songs'>,
  audios: readonly SongId[],
): Promise<(Song | undefined)[]> {
  const songs = await catalog.songs(audios);
  // The replacement of a deleted encoding answers to its id, but has other audio.
  return songs.map((song, i) => (song?.files[0].description.song === audios[i] ? song : undefined));
}
