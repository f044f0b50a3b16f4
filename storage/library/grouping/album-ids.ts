// Divides the songs with one album artist and album name into albums, and gives each its id.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { type AlbumId, editionIdOf } from '../names.ts';
import { type SpokenEdition, spokenEditionsOf } from '../spoken/spoken-editions.ts';
import type { Row } from '../table/row.ts';
import { concertsIn, sharedDateOf } from './concerts.ts';
import { editionMarkOf, editionsOf } from './editions.ts';
import { versionsOf } from './versions.ts';

export interface GroupedAlbum<T> {
  readonly id: AlbumId;
  readonly songs: readonly T[];
  /** Set for a whole book whose album tag names its series. */
  readonly isNamedByTitle: boolean;
  /** Set if it takes a full date to tell the album from another: the id of the edition that it is, or is part of. */
  readonly concertOf: AlbumId | undefined;
}

interface Marked<T> {
  readonly songs: readonly T[];
  readonly first: T;
  /** The text that tells it from the others. */
  readonly mark: string;
}

const editionsAmong = <T extends Row>(songs: readonly T[]): SpokenEdition<T>[] =>
  songs.every((song) => song.is('spoken'))
    ? spokenEditionsOf(songs)
    : editionsOf(songs).map((edition) => ({ songs: edition }));

/** An album keeps the id of its artist and name (`base`) unless it has to share it. Those with the same mark are named
 *  after their first songs.
 *  @param existing all albums of that name, without those of deleted files */
function idsAmong<T extends Row>(existing: readonly Marked<T>[], base: AlbumId): (album: Marked<T>) => AlbumId {
  const byMark = groupBy(existing, ({ mark }) => mark);
  return ({ first, mark }) => {
    const hasRivals = existing.some((other) => other.first !== first);
    const namesakes = byMark.get(mark)?.filter((other) => other.first !== first) ?? [];
    const detail = namesakes.some((other) => other.first.titleHash === first.titleHash) ? first.id : first.titleHash;
    return hasRivals ? editionIdOf(base, namesakes.length === 0 ? mark : `${mark} ${detail}`) : base;
  };
}

/** Whether another edition has the same year or release, but another full date. */
function differsInDate<T extends Row>(edition: Marked<T>, existing: readonly Marked<T>[]): boolean {
  const date = existing.length > 1 && !edition.first.is('spoken') ? sharedDateOf(edition.songs) : '';
  return date !== '' && existing.some(({ mark, songs }) => mark === edition.mark && sharedDateOf(songs) !== date);
}

/** Editions get their ids before they are divided into concerts. So a division changes the id of no other edition,
 *  and no concert takes the id that they all had. */
export function albumsAmong<T extends Row>(all: readonly T[], base: AlbumId): GroupedAlbum<T>[] {
  if (all.length === 0) return [];
  const editions = versionsOf(all).flatMap(([version, some]) =>
    editionsAmong(some).map(({ songs, mark }) => {
      const first = songs[0] as T;
      const concerts = (first.is('spoken') ? [] : concertsIn(songs)).map((concert) => ({
        songs: concert.songs,
        first: concert.songs[0] as T,
        mark: concert.date + version,
      }));
      return {
        songs,
        first,
        mark: (mark ?? editionMarkOf(first)) + version,
        isWholeBook: mark !== undefined,
        concerts,
      };
    }),
  );

  const existing = editions.filter(({ first }) => first.exists);
  const allConcerts = editions.flatMap(({ concerts }) => concerts);
  const idOfEdition = idsAmong(existing, base);
  const idOfConcert = idsAmong(allConcerts, base);
  const isSeries = new Set(existing.filter((one) => one.isWholeBook).map(({ first }) => first.titleHash)).size > 1;

  return editions.flatMap((edition): GroupedAlbum<T>[] => {
    const { songs, concerts, isWholeBook } = edition;
    const id = idOfEdition(edition);
    if (concerts.length > 0)
      return concerts.map((one) => ({ id: idOfConcert(one), songs: one.songs, isNamedByTitle: false, concertOf: id }));

    const concertOf = differsInDate(edition, existing) ? id : undefined;
    return [{ id, songs, isNamedByTitle: isWholeBook && isSeries, concertOf }];
  });
}
