// A song's disc and track, where the tags have no plain numbers: sides of records, and numbers in the path.
import { isSame, keyOf } from '../../../lib/music/fold.ts';
import { cleanNumber } from './clean-text.ts';
import { discOfFolder, type FolderNames, guessTags } from './guess-tags.ts';
import { type NativeTags, tagNames } from './native-tags.ts';
import type { ParsedTags } from './parse-tags.ts';
import { isBy, PART, PART_IN_NAME } from './path-words.ts';

export interface Position {
  /** 0 when unknown, as is the track. */
  readonly disc: number;
  readonly track: number;
}

/** Names that stand in for missing tags. */
export interface FileNames {
  /** The path below the music folder. */
  readonly name: string;
  /** The name of the music folder itself. */
  readonly rootName?: string | undefined;
  /** Asked only when a tag is missing. */
  readonly folder: { readonly songNames: FolderNames };
}

const TRACK = tagNames('TRACKNUMBER TRCK TRK TRACK WM/TrackNumber ITRK IPRT');
/** "A1", "b-2", "C03/12", and "B" for a side with one song. Not "N/A", "T01" or a Roman "I". */
const ON_SIDE = /^([A-H]|[I-P](?=\d))(?:[ .-]?(\d\d?))?(?: ?\/ ?[A-P]?\d+)?$/i;
/** "2.03" and "CD2-3". A bare "2-12" may as well be the second of twelve. */
const ON_DISC = /^(?:(\d\d?)\.(?!0$)|CD ?(\d\d?)[.-])(\d\d?)$/i;
/** File names that may begin with a disc or a side: "2-03", "203", "B3". */
const NAME_WITH_DISC = /^(?:\d\d?[-.]\d|\d{3}|[A-H]\d)/;

/** The letter of the record's side in the track number, or ''. */
export const sideOf = (tags: NativeTags): string => ON_SIDE.exec(tags.first(TRACK))?.[1]?.toUpperCase() ?? '';

/** Each side of a record counts as a disc, because one file doesn't tell how many songs the sides before it have. */
export function positionInTags({ common }: ParsedTags, tags: NativeTags, path: string): Position {
  const disc = cleanNumber(common.discNumber, 999);
  const written = tags.first(TRACK);
  const [, letter, onSide = 1] = ON_SIDE.exec(written) ?? [];
  if (letter !== undefined) {
    const side = letter.toUpperCase().charCodeAt(0) - 64;
    const sidesBefore = 2 * ((disc || discOfFolder(path) || 1) - 1);
    // The second record of a set has the sides C and D, or A and B again.
    return { disc: side > sidesBefore ? side : sidesBefore + side, track: Number(onSide) };
  }
  const [, dotted, named, track] = ON_DISC.exec(written) ?? [];
  if (track !== undefined) return { disc: disc || Number(dotted ?? named), track: Number(track) };
  return { disc, track: cleanNumber(common.trackNumber, 9_999) };
}

/** The disc that a folder such as "Part 2" stands for. It is 0 if the tags show that the folder holds a whole album. */
export function partOf(path: string, { artist, album }: { readonly artist: string; readonly album: string }): number {
  const [, folder = '', above = ''] = path.split(/[\\/]/).reverse();
  const part = Number(PART.exec(folder)?.[1] ?? 0);
  if (part === 0) return 0;
  if (album === '') return artist !== '' && isBy(artist, above) ? 0 : part;

  // "Part 2 - The Return" is one book of a series if its album is "The Return".
  const namesAlbum = (name: string): boolean => keyOf(name).includes(keyOf(album));
  const isWholeAlbum = Number(PART_IN_NAME.exec(album)?.[1]) === part || (namesAlbum(folder) && !namesAlbum(above));
  return isWholeAlbum ? 0 : part;
}

/** Whether the tags say "disc 1" and know of no other, as many programs write by default. */
export const hasDefaultDisc = ({ common }: ParsedTags, tags: NativeTags): boolean =>
  common.discNumber === 1 && (common.discTotal ?? 1) <= 1 && sideOf(tags) === '';

/**
 * The disc and track that the path suggests for a song whose tags name its album.
 * @param said the position and title in the tags
 */
export function positionInPath(said: Position & { readonly title: string }, { name, folder }: FileNames): Position {
  const stem = name.replace(/^.*[\\/]|\.[^.]*$/g, '');
  const byFolder = { disc: said.disc || discOfFolder(name), track: 0 };
  if (said.track > 0 && (byFolder.disc > 0 || !NAME_WITH_DISC.test(stem))) return byFolder;
  const names = folder.songNames;
  // The number in "5. Sinfonie" belongs to the title, unless the files around it are numbered.
  if (isSame(stem, said.title) && !names.numbers.has('01')) return byFolder;
  const { disc, track } = guessTags(name, names, { partsAreDiscs: false });
  return said.track === 0 || said.track === track ? { disc, track } : byFolder;
}
