// Lists of albums by their plays: the most played in the house, and those that a person played last.
import { Ranking } from '../../lib/collections/ranking.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Album } from '../../storage/library/album-artist-genre.ts';
import type { Library } from '../../storage/library/library.ts';
import { albumOrOthersWith } from '../../storage/library/other-songs.ts';
import type { Profile } from '../user-data/base/profile.ts';
import { type TimesOfSongs, UNDATED_BEFORE } from '../user-data/play.ts';
import type { LibraryScope } from './libraries.ts';
import { latestFirst } from './listening-history.ts';
import { albumCounter, tally } from './play-tallies.ts';
import { type AlbumFilter, selectAlbums } from './selections.ts';

export interface FirstAlbums {
  /** The length of the whole list. */
  readonly total: number;
  readonly albums: readonly Album[];
}

/** The plays of a recording count for every album that it is on. @param histories by recording */
export async function mostPlayedAlbums(
  library: Library,
  histories: ReadonlyMap<Profile, TimesOfSongs>,
  { count, ...filter }: AlbumFilter & { readonly count: number },
): Promise<FirstAlbums> {
  const albumsOf = (song: SongId): (Album | undefined)[] =>
    library.recordings.tracksOf(song).map((track) => albumOrOthersWith(library, track));
  const tallies: ReadonlyMap<Album, number>[] = [];
  for (const [person, history] of histories)
    tallies.push(await tally(library, { history }, albumCounter(`with ${person}`, albumsOf)));

  const ranking = new Ranking<Album>({ limit: count, idOf: ({ id }) => id });
  let total = 0;
  for (const album of selectAlbums(library, 'artist', filter)) {
    let plays = 0;
    for (const counts of tallies) plays += counts.get(album) ?? 0;
    if (plays > 0) total += 1;
    ranking.offer(album, plays);
  }
  return { total, albums: ranking.best().map(({ thing }) => thing) };
}

/** Only the album that a song was played from counts. @param history by stored id */
export async function lastPlayedAlbums(
  library: Library,
  { person, history }: { readonly person: Profile; readonly history: TimesOfSongs },
  { count, libraries }: { readonly count: number; readonly libraries?: LibraryScope | undefined },
): Promise<FirstAlbums> {
  const albumOf = (song: SongId): Album | undefined => albumOrOthersWith(library, library.recordings.trackOf(song));
  const counter = albumCounter(`last ${person}`, (song) => [albumOf(song)]);
  const played = await tally(library, { history, period: { from: UNDATED_BEFORE, to: Infinity } }, counter);
  const unlisted = new Set(
    selectAlbums(library, 'artist', { otherSongs: true, libraries }).filter((one) => played.has(one)),
  );

  const total = unlisted.size;
  const albums: Album[] = [];
  for (const { thing: song } of latestFirst(history)) {
    if (albums.length >= Math.min(count, total)) break;
    const album = albumOf(song);
    if (album && unlisted.delete(album)) albums.push(album);
  }
  return { total, albums };
}
