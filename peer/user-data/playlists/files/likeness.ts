// Comparisons of known songs with an entry of a playlist file.
import { plainName, splitDisc } from '../../../../lib/music/names.ts';
import { inEitherSpelling, unifyArabic } from '../../../../lib/music/typed-letters.ts';
import { withoutEdition } from '../../../../storage/library/names.ts';
import { isSameName, matchName } from './match-name.ts';
import { isBy } from '../../../../storage/scanner/tags/path-words.ts';
import { namesIn } from './artist-names.ts';
import type { Credit } from '../../../../lib/music/credit.ts';
import type { PlaylistEntry } from './entries.ts';
import type { KnownSong } from './known-songs.ts';
import { isLiveAlbum, plainTitle } from '../../../../lib/music/title-notes.ts';
import { isGenericTitle, mainTitle, plainAlbum, readTitle } from './store-title.ts';

/** Lengths this close count as the same, because programs count the silence at both ends of a song differently. */
const DIFFERENCE_SECONDS = 5;
/** Editions of an album may also fade a song out, or divide two songs, at different points. */
const EDITION_DIFFERENCE_SECONDS = 20;

export const isSameTitle = inEitherSpelling((a, b) => readTitle(a).name === readTitle(b).name);

/** Whether two artists may be the same: "Nora Feld & Ivo Stern" fits "Nora Feld". An unknown artist fits everybody. */
export const isSameArtist = inEitherSpelling((one, other) => {
  const a = unifyArabic(one.normalize('NFKD'));
  const b = unifyArabic(other.normalize('NFKD'));
  return a === '' || b === '' || isBy(a, b) || isBy(b, a);
});

const albumName = (album: string): string => matchName(withoutEdition(splitDisc(album).album));
const isSameAlbum = inEitherSpelling((a, b) => albumName(a) === albumName(b));

/** Whether the song is on the entry's album, in any edition. */
const isOnAnyEdition = ({ album = '' }: PlaylistEntry, song: KnownSong): boolean =>
  album !== '' && [song.album, song.latinAlbum].some((name) => name && isSameAlbum(name, album));

const isOnAlbum = ({ album = '' }: PlaylistEntry, song: KnownSong): boolean =>
  album !== '' && isSameName(splitDisc(album).album, splitDisc(song.album).album);

/** Difference of the lengths in whole seconds, since most playlists have no fractions. 0 when a length is unknown. */
const secondsBetween = ({ durationMs = 0 }: PlaylistEntry, song: KnownSong): number =>
  durationMs > 0 && song.durationMs > 0 ? Math.floor(Math.abs(durationMs - song.durationMs) / 1_000) : 0;

export const hasLengthOf = (entry: PlaylistEntry, song: KnownSong): boolean =>
  secondsBetween(entry, song) <= DIFFERENCE_SECONDS;

/** Whether the entry has more in common with a song than names: its album, or a length that both have. */
const isConfirmed = (entry: PlaylistEntry, song: KnownSong): boolean =>
  isOnAnyEdition(entry, song) || (Boolean(entry.durationMs) && song.durationMs > 0 && hasLengthOf(entry, song));

/** Whether the entry means the "Intro" of another album. An entry with a path may have a mere folder name as its album,
 *  so the exact length overrules that. */
export function isGenericNamesake(entry: PlaylistEntry, song: KnownSong): boolean {
  if (!entry.album || song.album === '' || isOnAnyEdition(entry, song) || !isGenericTitle(song.title)) return false;
  return !(entry.path !== undefined && isConfirmed(entry, song) && secondsBetween(entry, song) === 0);
}

/** Whether one credit is the other with more artists. "A, B" fits "A" and "B & A", but neither "B" nor "A & C". */
const isSameCredit = inEitherSpelling((wanted, known) => {
  if (wanted === '' || known === '' || matchName(wanted) === matchName(known)) return true;
  const ours = namesIn(wanted);
  const theirs = namesIn(known);
  return (
    ours.every((name) => theirs.includes(name)) ||
    (theirs.includes(ours[0] ?? '') && theirs.every((name) => ours.includes(name)))
  );
});

/** Whether a song with the wanted name is also the wanted recording. */
function isRecording(entry: PlaylistEntry, wanted: Credit, song: KnownSong): boolean {
  if (isGenericNamesake(entry, song)) return false;

  const ours = readTitle(wanted.title);
  const theirs = readTitle(song.title);
  if (!hasLengthOf(entry, song) && !(isOnAlbum(entry, song) && ours.edit === theirs.edit)) return false;

  const isSure = isConfirmed(entry, song);
  if (!isSure && !isSameCredit(wanted.artist, song.artist)) return false;

  const weAreLive = ours.live !== '' || isLiveAlbum(entry.album ?? '');
  const theyAreLive = theirs.live !== '' || isLiveAlbum(song.album);
  // An album's name is only a hint, which the same length overrules.
  if (ours.live === theirs.live) return isSure || weAreLive === theyAreLive;
  // One says "Live" and the other names the concert, or they are two concerts.
  return weAreLive && theyAreLive && (isSure || ours.live === 'live');
}

/** The song that an entry means, among songs with its name. Another edit counts only if the wanted one is missing. */
export function recordingAmong(
  entry: PlaylistEntry,
  wanted: Credit,
  songs: readonly KnownSong[],
): KnownSong | undefined {
  const fitting = songs.filter((song) => isRecording(entry, wanted, song));
  if (fitting.length < 2) return fitting[0];

  const { edit, live } = readTitle(wanted.title);
  const sameVersion = fitting.filter(({ title }) => readTitle(title).edit === edit && readTitle(title).live === live);
  const isExact = (song: KnownSong): number => Number(plainName(song.title) === plainName(wanted.title));
  return nearest(
    entry,
    (sameVersion.length > 0 ? sameVersion : fitting).toSorted((a, b) => isExact(b) - isExact(a)),
  );
}

const plainKey = (title: string): string => readTitle(plainTitle(title)).name;
const hasSamePlainKey = inEitherSpelling((a, b) => plainKey(a) === plainKey(b));

/** The song that an entry means, among songs with its main title. Within one album, in any edition, the lengths may
 *  differ more, and one side may lack the subtitle if no other song there has that main title. */
export function similarAmong(entry: PlaylistEntry, wanted: Credit, songs: readonly KnownSong[]): KnownSong | undefined {
  if (songs.length === 0) return undefined;

  const name = plainKey(wanted.title);
  const album = plainAlbum(entry.album ?? '');
  const hasName = (song: KnownSong): boolean => hasSamePlainKey(song.title, wanted.title);
  const onAlbum = songs.filter((song) => album !== '' && isSameName(plainAlbum(song.album), album));

  const names = new Set(onAlbum.map((song) => plainKey(song.title)));
  const main = mainTitle(wanted.title);
  const lacksSubtitle = names.size === 1 && (name === main || names.has(main)) && !isGenericTitle(main);

  const fitting = onAlbum.filter(
    (song) =>
      (hasName(song) || lacksSubtitle) &&
      secondsBetween(entry, song) <= EDITION_DIFFERENCE_SECONDS &&
      isRecording({ ...entry, album: song.album }, wanted, song),
  );
  return recordingAmong(entry, wanted, songs.filter(hasName)) ?? nearest(entry, fitting);
}

/** The best of several songs. The right album counts first, then the closest length, then the order in `songs`. */
export function nearest(entry: PlaylistEntry, songs: readonly KnownSong[]): KnownSong | undefined {
  const [first] = songs.toSorted(
    (a, b) =>
      Number(isOnAlbum(entry, b)) - Number(isOnAlbum(entry, a)) ||
      Number(isOnAnyEdition(entry, b)) - Number(isOnAnyEdition(entry, a)) ||
      secondsBetween(entry, a) - secondsBetween(entry, b),
  );
  return first;
}
