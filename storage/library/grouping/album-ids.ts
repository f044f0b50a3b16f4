// Divides the songs with one album artist and album name into albums, and gives each its id.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { type AlbumId, editionIdOf } from '../names.ts';
import { type SpokenEdition, spokenEditionsOf } from '../spoken/spoken-editions.ts';
import type { Row } from '../table/row.ts';
import { editionMarkOf, editionsOf } from './editions.ts';
import { versionsOf } from './versions.ts';

export interface GroupedAlbum<T> {
  readonly id: AlbumId;
  readonly songs: readonly T[];
  /** Set for a whole book whose album tag names its series. */
  readonly isNamedByTitle: boolean;
}

const editionsAmong = <T extends Row>(songs: readonly T[]): SpokenEdition<T>[] =>
  songs.every((song) => song.is('spoken'))
    ? spokenEditionsOf(songs)
    : editionsOf(songs).map((edition) => ({ songs: edition }));

/** An album keeps the id of its artist and name (`base`) unless it has to share it. Editions of deleted files don't
 *  count. */
export function albumsAmong<T extends Row>(all: readonly T[], base: AlbumId): GroupedAlbum<T>[] {
  if (all.length === 0) return [];
  const editions = versionsOf(all).flatMap(([version, some]) =>
    editionsAmong(some).map(({ songs, mark }) => {
      const first = songs[0] as T;
      return { songs, first, mark: (mark ?? editionMarkOf(first)) + version, isWholeBook: mark !== undefined };
    }),
  );
  const existing = editions.filter(({ first }) => first.exists);
  const byMark = groupBy(existing, ({ mark }) => mark);
  const isSeries = new Set(existing.filter((one) => one.isWholeBook).map(({ first }) => first.titleHash)).size > 1;

  return editions.map(({ songs, first, mark, isWholeBook }) => {
    const hasRivals = existing.some((other) => other.first !== first);
    const namesakes = byMark.get(mark)?.filter((other) => other.first !== first) ?? [];
    const detail = namesakes.some((other) => other.first.titleHash === first.titleHash) ? first.id : first.titleHash;
    const id = hasRivals ? editionIdOf(base, namesakes.length === 0 ? mark : `${mark} ${detail}`) : base;
    return { id, songs, isNamedByTitle: isWholeBook && isSeries };
  });
}
