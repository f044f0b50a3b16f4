// Notices that an entry's path ends like that of a file on this computer, but names another artist. Many artists have a
// "Greatest Hits/01 Stay.mp3".
import { fold, keyOf } from '../../../../lib/music/fold.ts';
import {
  isUnknownArtist,
  keyBeforeBrackets,
  UNKNOWN_ALBUM,
  VARIOUS,
} from '../../../../storage/scanner/tags/path-words.ts';
import type { KnownSong } from './known-songs.ts';
import { hasLengthOf, isSameArtist } from './likeness.ts';
import { unescaped } from './location.ts';
import { partsOf } from './path-ends.ts';
import type { Meaning } from './readings.ts';

const COMMON_ALBUM = /^(?:the )?(?:(?:greatest )?hits|(?:very )?best of|christmas|live|unplugged|singles|demos?)$/i;

const wordsOf = (name: string): string[] => fold(unescaped(name)).match(/[\p{L}\p{N}]+/gu) ?? [];

/** "Reed, Ada" and "Ada Reed Discography" both mention Ada Reed. */
const mentions = (text: string, artist: string): boolean =>
  wordsOf(artist).every((word) => word === 'the' || wordsOf(text).includes(word));

/** @param path the song's file on this computer */
export function namesOtherArtist({ entry, artist, guess }: Meaning, song: KnownSong, path: string): boolean {
  const isUnknownAlbum = UNKNOWN_ALBUM.has(keyBeforeBrackets(partsOf(entry.path ?? '').at(-2) ?? ''));
  if (!guess || !(guess.album || isUnknownAlbum)) return false;
  if (isUnknownArtist(guess.artist) || VARIOUS.has(keyOf(guess.artist))) return false;
  if (isSameArtist(artist, song.artist) || mentions(entry.path ?? '', song.artist)) return false;
  if (mentions(path, guess.artist) || (entry.durationMs && !entry.artist && hasLengthOf(entry, song))) return false;
  // If albums are not filed by artist, the folder above one may be called anything.
  const isFiledByArtist = partsOf(path)
    .slice(0, -2)
    .some((folder) => mentions(folder, song.artist));
  return isFiledByArtist || COMMON_ALBUM.test(guess.album) || isUnknownAlbum;
}
