// Completes the album and artist names that an ID3v1 tag has cut off after 30 bytes, from other songs in the folder.
// The song's row gets the whole name, so grouping, lists and search need no rule of their own. When a song with a long
// name comes or goes, the songs with a cut one are described again, so their order of arrival makes no difference.
import type { SongId } from '../../../lib/ids.ts';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { fold } from '../../../lib/music/fold.ts';
import { plainName } from '../../../lib/music/names.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { albumsOfTags, artistIdOf, creditedArtists, hashOf } from '../names.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';

const COLUMN_OF = { album: 'longAlbum', artist: 'longArtist' } as const;
type Field = keyof typeof COLUMN_OF;

/** The part of the song table that finds long names. */
interface NameIndex {
  having(column: (typeof COLUMN_OF)[Field], key: number, limit?: number): Row[];
}

const ID3V1_BYTES = 128;
const CUT_BYTES_MAX = 30;
/** A name may have lost a space or part of a character at its end, or room for a terminator. */
const CUT_BYTES_MIN = 28;
/** Every cut name has this many characters, in any script. */
const START_CHARACTERS = 8;
/** Nothing is completed among more songs than this, because each cut name is compared with all of them. */
const NEIGHBOURS_MAX = 1_000;
/** The bit of a key that marks a name as possibly cut. */
const CUT = 1;

/** The tag's encoding is no longer known. It had one byte for each character, or two outside ASCII, or was UTF-8. */
const possibleBytesOf = (name: string): number[] => [
  name.length,
  name.replace(/[^ -~]/g, '..').length,
  Buffer.byteLength(name),
];

/** A file with a tag at its start has room for whole names, so "Vol. I" there is not the start of "Vol. II". */
function mayBeCut({ tags, details, prefixBytes, suffixBytes, excerpt }: FileDescription, field: Field): boolean {
  if (prefixBytes > 0 || suffixBytes < ID3V1_BYTES || excerpt || details.guessed.includes(field)) return false;
  return possibleBytesOf(tags[field]).some((bytes) => bytes >= CUT_BYTES_MIN && bytes <= CUT_BYTES_MAX);
}

/** Equal for the long names in one folder that begin alike; 0 for a short name. */
function keyOf({ tags, details }: FileDescription, field: Field): number {
  if (details.folder === '' || Buffer.byteLength(tags[field]) < CUT_BYTES_MIN) return 0;
  return (hashOf(details.folder + fold(tags[field]).slice(0, START_CHARACTERS)) & ~CUT) >>> 0;
}

/** The cell by which cut and whole names find each other. @param shown with corrections and completed names */
export function longNameCell(field: Field, file: { original: FileDescription; shown: FileDescription }): number {
  const key = keyOf(file.shown, field);
  return key !== 0 && mayBeCut(file.original, field) ? key + CUT : key;
}

/** The songs with the only name that a cut one can stand for, in a fixed order. @param fits may rule a name out */
function songsWithWholeName(
  cut: string,
  neighbours: readonly Row[],
  { nameOf, fits = () => true }: { nameOf: (song: Row) => string; fits?: (songs: readonly Row[]) => boolean },
): Row[] {
  // Half a character is decoded as a replacement character.
  const start = fold(cut.replace(/\ufffd+$/, ''));
  const matching = neighbours.filter((song) => song.is('live') && fold(nameOf(song)).startsWith(start));
  const [only = [], other] = [...groupBy(matching, (song) => plainName(nameOf(song))).values()].filter(fits);
  return other ? [] : only.sort((a, b) => (a.id < b.id ? -1 : 1));
}

function wholeAlbumOf({ tags }: FileDescription, neighbours: readonly Row[]): string | undefined {
  const titleHash = hashOf(plainName(tags.title));
  const hasItsPlace = (song: Row): boolean =>
    tags.track > 0 && song.cell(COLUMN.track) === tags.track && (tags.disc === 0 || (song.disc || 1) === tags.disc);
  // An album that has another song at this position is another volume.
  const fits = (songs: readonly Row[]): boolean =>
    !songs.some((song) => hasItsPlace(song) && song.titleHash !== titleHash);

  const nameOf = (song: Row): string => song.albumTags.name;
  return songsWithWholeName(tags.album, neighbours, { nameOf, fits }).map(nameOf)[0];
}

/** The guests of another song are left out, unless the cut name reaches into them. */
function wholeArtistOf({ tags }: FileDescription, neighbours: readonly Row[]): Row['credit'] | undefined {
  const creditOf = ({ credit }: Row): Row['credit'] => {
    const [main = ''] = credit.names;
    return main.length >= tags.artist.length ? { text: main, names: [main] } : credit;
  };
  return songsWithWholeName(tags.artist, neighbours, { nameOf: (song) => creditOf(song).text }).map(creditOf)[0];
}

/** A song with its cut names completed, unless someone has edited them. It lists the ids of the cut names as former.
 *  @param shown the file with people's corrections applied */
export function withWholeNames<T extends FileDescription>(shown: T, original: FileDescription, table: NameIndex): T {
  const neighboursFor = (field: Field): Row[] => {
    if (!mayBeCut(original, field) || shown.tags[field] !== original.tags[field]) return [];
    const songs = table.having(COLUMN_OF[field], keyOf(shown, field), NEIGHBOURS_MAX + 1);
    return songs.length > NEIGHBOURS_MAX ? [] : songs;
  };

  const albums = neighboursFor('album');
  const artists = neighboursFor('artist');
  if (albums.length + artists.length === 0) return shown;

  const { tags, details } = shown;
  const album = wholeAlbumOf(shown, albums) ?? tags.album;
  const artist = wholeArtistOf(shown, artists);
  const cutArtists = creditedArtists(shown).map((name) => artistIdOf(name).slice('ar-'.length));
  return {
    ...shown,
    tags: { ...tags, album, artist: artist?.text ?? tags.artist },
    details: {
      ...details,
      formerAlbums: [...albumsOfTags(tags), ...details.formerAlbums],
      ...(artist && { artists: artist.names, formerArtists: [...cutArtists, ...details.formerArtists] }),
    },
  };
}

/** The audios whose cut names this song may complete, and which have to be put again when it comes or goes. */
export function audiosCompletedBy(song: Row, table: NameIndex): SongId[] {
  return Object.values(COLUMN_OF).flatMap((column) => {
    const key = song.cell(COLUMN[column]);
    return key === 0 || key & CUT ? [] : table.having(column, key + CUT).map(({ audio }) => audio);
  });
}
