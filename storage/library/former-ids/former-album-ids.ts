// The ids that an album may have had. Apps store them, and likes, ratings and pins are stored under them.
// An edition is one of several albums with the same artist and name. Its id is made with a mark: a text, such as its
// year, that tells it from the others.
//
// Frozen: see README.md in this folder.
import { splitDisc } from '../../../lib/music/names.ts';
import { isUnknownCd } from '../../scanner/tags/path-words.ts';
import type { LibrarySong } from '../album-artist-genre.ts';
import { fullDateOf, sharedDateOf } from '../grouping/concerts.ts';
import { editionMarkOf } from '../grouping/editions.ts';
import { folderCreditOf } from '../grouping/scattered-albums.ts';
import { isInMergedAlbum, versionMarksOf } from '../grouping/versions.ts';
import { type AlbumId, albumIdOf, artistIdOf, editionIdOf, otherSongsIdOf, VARIOUS_ARTISTS } from '../names.ts';
import { formerSpokenIdsOf } from './former-spoken-ids.ts';
import { COLUMN } from '../table/columns.ts';

/** The marks that a song's edition may have had. Editions with the same mark are named after their first songs, so a
 *  song that may have been the first also gives marks with its id and its title. */
function marksOf(song: LibrarySong, isFirst: boolean, mark = editionMarkOf(song)): string[] {
  const details = isFirst ? [song.id, song.titleHash] : [];
  return [...versionMarksOf(song).map((version) => mark + version), ...details.map((detail) => `${mark} ${detail}`)];
}

/** The `place` (disc and track) of the first song on each disc, if there are several discs. The discs may have been
 *  editions, as "Part 1" and "Part 2" were. */
function discStartsOf(songs: readonly LibrarySong[]): ReadonlySet<number> {
  const starts = new Map<number, number>();
  for (const { disc, place } of songs)
    if (place > 0) starts.set(disc || 1, Math.min(place, starts.get(disc || 1) ?? place));
  return new Set(starts.size > 1 ? starts.values() : []);
}

/** The ids that an album had before its tags were corrected, while it shared its name with another album, while its
 *  discs or duets were separate albums, and while too few of its songs were known to tell its artist.
 *  @param songs all of its encodings */
export function formerAlbumIdsOf(id: AlbumId, songs: readonly LibrarySong[]): readonly AlbumId[] {
  const ids = new Set<AlbumId>();
  const editions = new Set<AlbumId>();
  const artists = new Set<string>();
  const names = new Set<string>();
  const marks = new Set<string>();
  const discStarts = discStartsOf(songs);
  const date = sharedDateOf(songs);
  let base = id;

  for (const song of songs) {
    const { albumTags, albumCredit, credit } = song;
    const name = splitDisc(albumTags.name).album;
    const [own = ''] = credit.names;
    const isFirstTrack = song.cell(COLUMN.track) === 1;

    for (const former of albumTags.former ?? []) ids.add(`al-${former}` as AlbumId);
    if (song.joinedName !== '') continue;
    if (artists.size === 0) base = albumIdOf(albumCredit.text, name);
    artists.add(albumCredit.text);
    names.add(name).add(albumTags.name);

    const mayHaveNamedEdition = (isFirstTrack && (id !== base || isInMergedAlbum(song))) || discStarts.has(song.place);
    for (const mark of marksOf(song, mayHaveNamedEdition)) marks.add(mark);
    if (date !== '' && fullDateOf(song) === date)
      for (const mark of marksOf(song, mayHaveNamedEdition, date)) marks.add(mark);
    if (song.cell(COLUMN.concertOf) !== 0) editions.add(song.columns.texts.at(song.cell(COLUMN.concertOf)) as AlbumId);

    if (song.namesAlbumArtist) continue;
    const isGuest = own !== '' && own !== albumCredit.text;
    if (isGuest) artists.add(own).add(VARIOUS_ARTISTS);

    // Releases up to 0.8 had duets and the songs of other folders on other albums, which may have been editions.
    const folderCredit = folderCreditOf(song).text;
    const wasApart =
      folderCredit !== albumCredit.text || albumCredit.former || (isGuest && folderCredit !== VARIOUS_ARTISTS);
    for (const artist of wasApart ? new Set([own, folderCredit, VARIOUS_ARTISTS]) : []) {
      artists.add(artist);
      for (const mark of marksOf(song, isFirstTrack)) editions.add(editionIdOf(albumIdOf(artist, name), mark));
    }
  }

  const bases = [base, ...ids];
  for (const artist of artists) for (const name of names) ids.add(albumIdOf(artist, name));
  for (const one of bases) for (const mark of marks) ids.add(editionIdOf(one, mark));
  for (const edition of editions) ids.add(edition);

  // Releases up to 0.8 listed an unknown CD among its artist's other songs.
  if ([...names].some(isUnknownCd))
    for (const { credit } of songs) ids.add(otherSongsIdOf(artistIdOf(credit.names[0] ?? '')));

  if (songs.every((song) => song.is('spoken'))) for (const former of formerSpokenIdsOf(songs)) ids.add(former);

  ids.delete(id);
  return [...ids];
}
