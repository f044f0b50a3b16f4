// What a file inherits from its earlier record: the time when it was added, its former albums and artists, whose ids apps
// store, and the other readings of its tags, which edits depend on.
import type { FileDescription } from '../../lib/music/song.ts';
import { withReadingsOf, withUnchangedReadings } from '../library/replaced-tags.ts';
import type { CueTracks } from './cue/cue-tracks.ts';
import { formerIdsOf } from './former-ids.ts';
import type { KnownFile } from './known-file.ts';

const NO_SHEET = new Uint8Array();

/** @param isUnchanged both were read from the same bytes */
function inherit(after: FileDescription, before: FileDescription, isUnchanged: boolean): FileDescription {
  const { details } = isUnchanged ? withReadingsOf(after, before) : withUnchangedReadings(after, before);
  const addedMs = before.details.addedMs || details.addedMs;
  return { ...after, details: { ...details, addedMs, ...formerIdsOf({ before, after }) } };
}

/** A cue track that is new inherits the history of the whole file. */
export function withHistory(
  file: KnownFile,
  before: FileDescription | null | undefined,
  cueBefore?: CueTracks,
): KnownFile {
  const { description, cue } = file;
  if (!description || !before) return file;

  const isSameFile = description.file === before.file;
  const isSameSheet = Buffer.compare(cue?.sheetBytes ?? NO_SHEET, cueBefore?.sheetBytes ?? NO_SHEET) === 0;
  const tracks = cue?.tracks.map((track, i) => {
    const earlier = cueBefore?.tracks[i];
    return inherit(track, earlier ?? before, earlier !== undefined && isSameFile && isSameSheet);
  });
  return {
    ...file,
    description: inherit(description, before, isSameFile),
    ...(cue && tracks && { cue: { ...cue, tracks } }),
  };
}
