// Chooses the cue sheet that divides an audio file, and explains why any other could not be used.
import { basename } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import type { FileDescription } from '../../../lib/music/song.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import type { Problem } from '../folders/folder.ts';
import { describeTracks, framesToMs, titleOf } from './describe-tracks.ts';
import { type FolderSheets, type SheetMatch, unusableSheet } from './folder-sheets.ts';
import { type CueFile, type CueSheet, dividesFiles } from './sheet.ts';

/** What cue sheets say about one audio file. */
export interface CueTracks {
  /** Empty if the file is a single song. */
  readonly tracks: readonly FileDescription[];
  /** Includes the folder's sheets that match no file, so that they are reported while any of its songs exists. */
  readonly problems: readonly Problem[];
  /** The contents of the sheet beside the file, which are stored with its copies. */
  readonly sheetBytes?: Uint8Array;
}

export interface SheetSources {
  readonly beside: FolderSheets;
  /** Each reads one kind of embedded sheet, the preferred kind first, and throws a PeerError if it is broken. */
  readonly embedded: readonly (() => CueSheet | undefined)[];
}

/** @returns why the tracks do not fit the file, or undefined if they do */
function misfit({ tracks }: CueFile, { durationMs }: FileDescription, name: string): string | undefined {
  if (durationMs === 0) return `the length of "${name}" is unknown`;
  const late = tracks.find(({ startFrames }) => framesToMs(startFrames) >= durationMs);
  return late && `track ${late.number} starts after the end of "${name}"`;
}

/**
 * A sheet with titles beats one without. Otherwise a sheet beside the file wins, because it is the easiest to edit.
 * @returns undefined if no sheet concerns the file
 */
export function findCueTracks(path: string, whole: FileDescription, sources: SheetSources): CueTracks | undefined {
  const name = displayPath(basename(path));
  const problems = [...sources.beside.problems];
  const usable: SheetMatch[] = [];
  for (const match of sources.beside.matches.get(basename(path)) ?? []) {
    const why = misfit(match.file, whole, name);
    if (why === undefined) usable.push(match);
    else problems.push(unusableSheet(match.path, why));
  }

  const reportEmbedded = (why: string): void => {
    if (usable.length === 0) problems.push({ path, reason: `has an embedded cue sheet that cannot be used: ${why}` });
  };
  // Tools that split an image often copy its sheet into the tags of every track.
  const isAlbumTrack = whole.tags.track > 0 && !whole.details.guessed.some((it) => it === 'track' || it === 'title');
  for (const read of sources.embedded) {
    try {
      const sheet = read();
      const [file, otherFile] = sheet?.files ?? [];
      if (!sheet || !file || otherFile || !dividesFiles(sheet)) continue;
      const why = misfit(file, whole, name);
      if (why === undefined) usable.push({ path, sheet, file });
      else if (!isAlbumTrack) reportEmbedded(why);
    } catch (error) {
      if (!(error instanceof PeerError)) throw error;
      reportEmbedded(error.message);
    }
  }

  const best = usable.find(({ file }) => file.tracks.some((track) => titleOf(track) !== '')) ?? usable[0];
  if (best === undefined) return problems.length > 0 ? { tracks: [], problems } : undefined;
  const [skipped] = best.sheet.skipped;
  if (skipped !== undefined) {
    const reason = `gives no start time for cue track ${skipped}, so that track is not listed separately`;
    problems.push({ path: best.path, reason });
  }
  return { tracks: describeTracks(best, whole, name), problems };
}
