// Decides which albums inherit whatever is stored under an album's id. An album that was split leaves its id to each
// of its halves, of which there may be more than two. Likes, ratings, hidden marks, pins, alarms and downloads all go
// by this.
//
// A claim to a former id (former-album-ids.ts) isn't enough. Every edition claims the id of its artist and name, since
// it may once have been the only one, and two self-titled albums never were one album.
//
// Frozen: see README.md in this folder.
import type { Album, LibrarySong } from '../album-artist-genre.ts';
import { haveOtherTrackLists } from '../grouping/editions.ts';
import { digitsOf } from './ids-before-edits.ts';
import { isSplit } from '../manual-grouping.ts';
import { COLUMN } from '../table/columns.ts';

const isSplitByHand = ({ songs }: Album): boolean => [...songs].some(({ albumTags }) => isSplit(albumTags.edition));

function wereOneAlbum(a: Album, b: Album): boolean {
  if (isSplitByHand(a) && isSplitByHand(b)) return true;

  const songs = [...a.songs];
  const others = [...b.songs];
  const shareCell = (column: typeof COLUMN.albumKey | typeof COLUMN.concertOf): boolean => {
    const cell = (songs[0] as LibrarySong).cell(column);
    return cell !== 0 && cell === others[0]?.cell(column);
  };

  const areNamesakes = shareCell(COLUMN.albumKey);
  return !areNamesakes || shareCell(COLUMN.concertOf) || !haveOtherTrackLists(songs, others);
}

/** How many of an album's songs had this album id before they were retagged or edited. A half that was split off by hand
 *  is an heir however small it is, so it has no count. */
export const songsFrom = (album: Album, former: string): number =>
  isSplitByHand(album)
    ? 0
    : [...album.songs].filter(({ albumTags }) => albumTags.former?.includes(digitsOf(former))).length;

/** @param claimants the albums that claim a former id, starting with the one that the id opens */
export function halvesAmong(claimants: readonly Album[]): readonly Album[] {
  return claimants.filter((album, i) => i === 0 || wereOneAlbum(claimants[0] as Album, album));
}

/** The halves that something stored at this time was meant for, which excludes those that were added later. If they
 *  all were, the library has been rebuilt since, and its dates prove nothing. */
export function halvesAt(halves: readonly Album[], atMs?: number): readonly Album[] {
  if (halves.length < 2 || atMs === undefined) return halves;
  const present = halves.filter(({ seniority }) => seniority * 1_000 <= atMs);
  return present.length > 0 ? present : halves;
}
