// Finds the uploaded songs that must keep their file names, because those may be all that puts them in order. The rest
// of an album can arrive in a later upload, so a track number that is unique now may turn out to be shared.
import { basename, parse } from 'node:path';
import { groupBy } from '../../../lib/collections/group-by.ts';
import { isSame } from '../../../lib/music/fold.ts';
import { nameNumbersOf } from '../../../storage/scanner/tags/name-numbers.ts';
import { folderOf, type Song } from './examine.ts';

const SEPARATOR = ' - ';

const trackOf = ({ audio }: Song): number => audio.description.tags.track;

/** Whether the name has numbers besides the track's. Those in "Blink-182 - 03 Title" are the same for the whole album. */
function hasOwnNumbers({ staged, audio }: Song): boolean {
  const { tags } = audio.description;
  const { name, ext } = parse(staged);
  const isShared = (part: string): boolean =>
    /\p{L}/u.test(part) && [tags.artist, tags.albumArtist, tags.album].some((text) => isSame(part, text));

  const ownParts = name.split(SEPARATOR).filter((part) => !isShared(part));
  const numbers = nameNumbersOf(ownParts.join(SEPARATOR) + ext, tags);
  return numbers.length > 0 && numbers.join() !== `${tags.track}`;
}

/** Whether the numbers contradict the tracks, as they do if files are named after titles such as "Route 66". */
function haveStrayNumbers(songs: readonly Song[]): boolean {
  const firstNumbers = songs
    .toSorted((a, b) => trackOf(a) - trackOf(b))
    .map((song) => nameNumbersOf(basename(song.staged), song.audio.description.tags)[0] ?? trackOf(song));
  return firstNumbers.some((number, i) => number < (firstNumbers[i - 1] ?? 0));
}

/** The songs of one disc that keep their names. */
function keepingNamesOn(disc: readonly Song[]): readonly Song[] {
  const untracked = disc.filter((song) => trackOf(song) === 0);
  const tracked = disc.filter((song) => trackOf(song) > 0);
  if (!tracked.some(hasOwnNumbers)) return untracked;

  const isOrderedByTags = new Set(tracked.map(trackOf)).size === disc.length;
  return isOrderedByTags && haveStrayNumbers(disc) ? [] : disc;
}

export function songsOrderedByName(songs: readonly Song[]): Set<Song> {
  const discs = groupBy(songs, (song) => {
    const { tags, codec } = song.audio.description;
    return JSON.stringify([folderOf(song), tags.album, tags.disc, codec]);
  });
  return new Set([...discs.values()].flatMap(keepingNamesOn));
}
