// Names the album of a CD that the ripper didn't recognise, so that its songs aren't mixed with those of other CDs. The
// name is the last resort, and counts as a guess: it never replaces one that a folder or a person has given.
import { cleanText } from './clean-text.ts';
import { isTrackNumber } from './guess-tags.ts';
import { DISC, isUnknownCd } from './path-words.ts';

/** Rippers tell their CDs apart with a bracket: "Unknown Album (12.3.2009 4:11:32)", "Unknown Album (2)". */
export const isNumberedCd = (name: string): boolean => isUnknownCd(name) && name.includes(' (');

interface NamelessSong {
  /** The album tag, which is empty or a placeholder. */
  readonly tag: string;
  readonly title: string;
  /** The path below the music folder. */
  readonly path: string;
}

/** Empty for a song that doesn't seem to come from a CD. */
export function unknownCdOf({ tag, title, path }: NamelessSong): string {
  const folders = path.split(/[\\/]/).slice(0, -1);
  const folder = cleanText(folders.findLast((name) => !DISC.test(name))).normalize('NFC');
  const names = [tag, folder].filter(isUnknownCd);

  // Singles end up in "Unknown Album" too, but they have titles. CDs with equal names are told apart by their lengths.
  const isRip = isTrackNumber(title) && (names.length > 0 || folders.length > 0);
  return names.find(isNumberedCd) ?? (isRip ? (names[0] ?? 'Unknown Album') : '');
}
