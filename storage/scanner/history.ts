// A file's history, which it inherits from its earlier record: its date added, its former albums and artists, whose ids apps
// store, and the other readings of its tags, which edits depend on.
import type { FileDescription } from '../../lib/music/song.ts';
import { withReadingsOf, withUnchangedReadings } from '../library/replaced-tags.ts';
import { formerIdsOf } from '../library/former-ids/ids-before-retags.ts';
import type { KnownFile } from './known-file.ts';

type EarlierRecord = Pick<KnownFile, 'description' | 'cue' | 'sheetStamp'>;

/** @param isUnchanged both were read from the same bytes */
function inherit(after: FileDescription, before: FileDescription, isUnchanged: boolean): FileDescription {
  const { details } = isUnchanged ? withReadingsOf(after, before) : withUnchangedReadings(after, before);
  const addedMs = before.details.addedMs || details.addedMs;
  return { ...after, details: { ...details, addedMs, ...formerIdsOf({ before, after }) } };
}

/** A sheet that is too large to be stored is compared by the state of its folder's sheets. */
function hasSameSheet(a: EarlierRecord, b: EarlierRecord): boolean {
  const mine = a.cue?.sheetBytes;
  const theirs = b.cue?.sheetBytes;
  return mine && theirs ? Buffer.compare(mine, theirs) === 0 : a.sheetStamp === b.sheetStamp;
}

/** A cue track that is new inherits the history of the whole file. */
export function withHistory(file: KnownFile, earlier: EarlierRecord | undefined): KnownFile {
  const { description, cue } = file;
  const before = earlier?.description;
  if (!description || !before) return file;

  const isSameFile = description.file === before.file;
  const isSameSheet = isSameFile && hasSameSheet(file, earlier);
  const tracks = cue?.tracks.map((track, i) => {
    const trackBefore = earlier.cue?.tracks[i];
    return inherit(track, trackBefore ?? before, trackBefore !== undefined && isSameSheet);
  });
  return {
    ...file,
    description: inherit(description, before, isSameFile),
    ...(cue && tracks && { cue: { ...cue, tracks } }),
  };
}

function withFormerIdsOf(own: FileDescription, other: FileDescription): FileDescription {
  const hasOwn = own.details.formerAlbums.length + own.details.formerArtists.length > 0;
  const { formerAlbums, formerArtists } = other.details;
  return hasOwn ? own : { ...own, details: { ...own.details, formerAlbums, formerArtists } };
}

/** Takes over the readings and former ids that the house has of a file's bytes, so that they outlast the records that
 *  have them. */
export function withHistoryInHouse(file: KnownFile, inHouse: readonly FileDescription[]): KnownFile {
  const { description } = file;
  const same = inHouse.filter((other) => other.file === description?.file && !other.excerpt);
  if (!description) return file;
  return { ...file, description: same.reduce(withFormerIdsOf, same.reduce(withReadingsOf, description)) };
}
