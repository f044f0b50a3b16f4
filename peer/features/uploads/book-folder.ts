// The folders of an uploaded book or show. It keeps its own, below Audiobooks or Podcasts, because they join its files.
import { posix } from 'node:path';
import { ownFolderOf } from '../../../storage/library/spoken/own-folder.ts';
import { FOLDERS_BELOW_SHELF_MAX, fromShelf, type Shelf } from '../../../storage/library/spoken/shelves.ts';
import { isAudioName } from '../../../storage/scanner/folders/folder.ts';
import { nameNumbersOf } from '../../../storage/scanner/tags/name-numbers.ts';
import { DISC } from '../../../storage/scanner/tags/path-words.ts';
import { safeName } from '../../recovery/file-names.ts';
import { scannedPathOf, type Song } from './examine.ts';

/** The folders that lead to an album, and those inside it that lead to one of its files. */
export interface AlbumPath {
  readonly album: readonly string[];
  readonly disc: readonly string[];
}

/** A file that comes without a folder of its own gets one from its tags. */
export function bookPathOf(song: Song, shelf: Shelf): AlbumPath {
  const all = posix.dirname(scannedPathOf(song)).split('/');
  const [oldShelf, ...belowShelf] = fromShelf(all);
  const kept = (oldShelf ? belowShelf : all).filter((name) => !/^\.?$/.test(name)).slice(-FOLDERS_BELOW_SHELF_MAX);
  const { isInSubfolder } = ownFolderOf([...kept, ''].join('/'), { isEpisode: shelf === 'Podcasts' });
  const depth = kept.length - (isInSubfolder || DISC.test(kept.at(-1) ?? '') ? 1 : 0);

  // The episodes of one show may each name another artist.
  const { tags } = song.audio.tracks[0] ?? song.audio.description;
  const author = shelf === 'Audiobooks' ? tags.albumArtist || tags.artist : '';
  const own = depth > 0 ? kept.slice(0, depth) : [...(author ? [author] : []), tags.album];

  const safe = (names: readonly string[]): string[] => names.map((name) => safeName(name, 'Untitled'));
  return { album: [shelf, ...safe(own)], disc: safe(kept.slice(depth)) };
}

const numbersIn = (name: string): string =>
  nameNumbersOf(name, { disc: 0, track: 0 }).reduce((a, b) => `${a} ${b}`, '');

/** Whether a folder already has a file for this part of a book, as "Tide 01.mp3" is for "01 Ebb.mp3". A name without
 *  numbers stands for a whole book, unless the file's track number says otherwise. */
export function hasRivalPart(song: Song, name: string, stored: readonly string[]): boolean {
  const own = numbersIn(name);
  const others = stored.filter(isAudioName).map(numbersIn);
  if (own === '') return song.audio.description.tags.track <= 1 && others.length > 0;
  return others.some((other) => other !== '' && (other.endsWith(own) || own.endsWith(other)));
}
