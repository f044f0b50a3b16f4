// The ids that a book or show may have had while its files were on several albums: under the rules for music, which
// releases up to 0.9 applied to it, or before its folder had the files that now name it.
//
// Frozen: see README.md in this folder.
import { groupBy } from '../../../lib/collections/group-by.ts';
import { splitDisc } from '../../../lib/music/names.ts';
import { editionMarkOf } from '../grouping/editions.ts';
import { ownAlbumCredit } from '../grouping/folder-album.ts';
import { type AlbumId, albumIdOf, editionIdOf, VARIOUS_ARTISTS } from '../names.ts';
import type { Row } from '../table/row.ts';
import { mayBeWholeBook, wholeBookMarkOf } from '../spoken/whole-books.ts';

const byPlace = (a: Row, b: Row): number => a.place - b.place || (a.id < b.id ? -1 : 1);

/** @param songs all encodings of a spoken album */
export function formerSpokenIdsOf(songs: readonly Row[]): AlbumId[] {
  const groups = groupBy(songs, (song) =>
    [song.albumTags.name, ownAlbumCredit(song).text, editionMarkOf(song), song.disc].join('\0'),
  );

  return [...groups.values()].flatMap((group) => {
    const [first] = group.sort(byPlace);
    const { albumCredit, albumTags, joinedName } = first;
    const name = splitDisc(albumTags.name).album;
    const artists = new Set([ownAlbumCredit(first).text, albumCredit.text]);
    if (joinedName && !first.namesAlbumArtist) artists.add(VARIOUS_ARTISTS);

    // An edition is named after its first song. That is any of these if the numbers start again.
    const firsts = first.place === 0 ? [first] : group.filter(({ place }) => place === first.place);
    const mark = editionMarkOf(first);
    const marks = [
      ...(groups.size > 1 || firsts.length > 1 ? [mark] : []),
      ...(songs.length > 1 ? firsts.flatMap(({ id, titleHash }) => [`${mark} ${id}`, `${mark} ${titleHash}`]) : []),
      ...(songs.every(mayBeWholeBook) ? group.flatMap(wholeBookMarksOf) : []),
    ];

    const bases = [...artists].map((artist) => albumIdOf(artist, name));
    const joined = joinedName ? [...artists].map((artist) => albumIdOf(artist, joinedName)) : [];
    return [...bases, ...joined, ...bases.flatMap((base) => marks.map((each) => editionIdOf(base, each)))];
  });
}

const wholeBookMarksOf = (song: Row): string[] => [wholeBookMarkOf(song), `${wholeBookMarkOf(song)} ${song.id}`];
