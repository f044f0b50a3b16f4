// Sorts downloaded albums and songs the way a computer sorts the library.
import type { AlbumJson } from '../../../../lib/api/library.ts';
import type { SongLettersJson } from '../../../../lib/api/song-list.ts';
import type { SongJson } from '../../../../lib/api/songs.ts';
import { mix } from '../../../../lib/mix.ts';
import { compareSortTexts } from '../../../../lib/music/collation.ts';
import { fold } from '../../../../lib/music/fold.ts';
import { letterOf, type LetterOffset, letterOffsets, LETTERS, NAMELESS } from '../../../../lib/music/letters.ts';
import { NOT_IN_NAMES, sortText } from '../../../../lib/music/names.ts';
import { releaseDayIn } from '../../../../lib/music/release-day.ts';
import { discOf, positionOf } from '../../../../lib/music/song-position.ts';
import { piecesOf } from '../../../../lib/playback/shuffle-list.ts';
import { remembering } from '../../../../lib/collections/remembering.ts';

/** A stable sort that computes each item's keys once. */
function sortedBy<T>(items: readonly T[], keysOf: (item: T) => readonly (string | number)[]): T[] {
  const keyed = items.map((item) => ({ item, keys: keysOf(item) }));
  keyed.sort((a, b) => {
    for (let i = 0; i < a.keys.length; i++) {
      const x = a.keys[i] ?? 0;
      const order = typeof x === 'string' ? compareSortTexts(x, b.keys[i] as string) : x - (b.keys[i] as number);
      if (order !== 0) return order;
    }
    return 0;
  });
  return keyed.map(({ item }) => item);
}

export const byName = <T extends { readonly name: string; readonly sortName?: string }>(items: readonly T[]): T[] =>
  sortedBy(items, ({ name, sortName }) => [sortText(name, sortName)]);

const dateOf = (album: AlbumJson): number[] => [album.year, releaseDayIn(album.year, album)];

export const byYear = (albums: readonly AlbumJson[]): AlbumJson[] => sortedBy(albums, dateOf);

export const inAlbumOrder = (songs: readonly SongJson[]): SongJson[] =>
  sortedBy(songs, (song) => [discOf(song), positionOf(song), song.title]);

/** A random-looking order that is repeated for the same seed, so that the pages of a list fit together. */
const shuffled = <T extends { readonly id: string }>(items: readonly T[], seed: number): T[] =>
  sortedBy(items, ({ id }) => [mix(Number.parseInt(id.slice(-8), 16) ^ mix(seed))]);

/** The same for songs, with the movements of each work together and in order. */
export function shuffledWorks(songs: readonly SongJson[]): SongJson[] {
  const byAlbum = sortedBy(inAlbumOrder(songs), ({ albumId }) => [albumId ?? '']);
  const pieces = piecesOf(byAlbum, (song) => song).map((piece) => ({ id: (piece[0] as SongJson).id, piece }));
  return shuffled(pieces, 0).flatMap(({ piece }) => piece);
}

/** Play counts aren't stored, so sorting by plays leaves the albums in the order of their names.
 *  @param albums sorted by name */
export function sortedAlbums(albums: readonly AlbumJson[], order = 'artist', seed = Date.now()): readonly AlbumJson[] {
  if (order === 'artist') return sortedBy(albums, (album) => [sortText(album.artist), ...dateOf(album)]);
  if (order === 'newest') return sortedBy(albums, ({ addedAtMs }) => [-addedAtMs]);
  if (order === 'year') return sortedBy(albums, (album) => dateOf(album).map((part) => -part));
  return order === 'random' ? shuffled(albums, seed) : albums;
}

/** @returns undefined unless the order is alphabetical */
export function albumLetters(albums: readonly AlbumJson[], order = 'artist'): LetterOffset[] | undefined {
  if (order === 'artist') return letterOffsets(albums.map(({ artist }) => sortText(artist)));
  return order === 'name' ? letterOffsets(albums.map(({ name, sortName }) => sortText(name, sortName))) : undefined;
}

const wordsOf = (text: string): string => fold(text).replace(NOT_IN_NAMES, ' ').trim().replace(/^the /, '') || text;
const letterIn = (words: string): number => (words === '' ? NAMELESS : letterOf(words.codePointAt(0) ?? 0));

export function sortedSongs(songs: readonly SongJson[], order = 'title', isDescending = false): SongJson[] {
  const words = remembering(wordsOf);
  const place = (song: SongJson) => [
    words(song.albumArtist || song.artist),
    words(song.album),
    discOf(song),
    positionOf(song),
  ];
  if (order === 'title' || order === 'artist' || order === 'album') {
    const sorted = sortedBy(songs, (song) => [letterIn(words(song[order])), words(song[order]), ...place(song)]);
    return isDescending ? sorted.reverse() : sorted;
  }
  const valueOf = ({ addedAtMs = 0, durationMs }: SongJson): number =>
    ({ added: addedAtMs, length: durationMs })[order] ?? 0;
  return sortedBy(songs, (song) => [valueOf(song) * (isDescending ? -1 : 1), ...place(song)]);
}

export function lettersOf(texts: readonly string[]): SongLettersJson['letters'] {
  const letters = texts.map((text) => LETTERS[letterIn(wordsOf(text))]);
  return letters.flatMap((letter, offset) => (letter && letter !== letters[offset - 1] ? { letter, offset } : []));
}
