// Chooses the cue sheet that divides an audio file, and explains why any other could not be used.
import { basename } from 'node:path';
import { PeerError } from '../../../lib/errors.ts';
import { plainName } from '../../../lib/music/names.ts';
import { type FileDescription, framesToMs } from '../../../lib/music/song.ts';
import { displayPath } from '../../../lib/system/path-bytes.ts';
import type { Problem } from '../folders/folder.ts';
import { describeTracks, tagsInSheet, titleOf } from './describe-tracks.ts';
import { type FolderSheets, missingAudio, type SheetMatch, unusableSheet } from './folder-sheets.ts';
import { type CueFile, type CueSheet, dividesFiles } from './sheet.ts';
import { namedBySheet } from './untagged-songs.ts';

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

/** Whether a sheet and the tags name albums that have nothing to do with each other. */
function namesOtherAlbum({ tracks: [first] }: CueFile, { tags, details }: FileDescription): boolean {
  const inSheet = plainName(first ? tagsInSheet(first).album : '');
  const tagged = details.guessed.includes('album') ? '' : plainName(tags.album);
  return !inSheet.includes(tagged) && !tagged.includes(inSheet);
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
    if (!dividesFiles(match.sheet)) continue;
    const why = misfit(match.file, whole, name);
    if (match.isPresumed && (why || namesOtherAlbum(match.file, whole)))
      problems.push(missingAudio(match.path, match.file));
    else if (why === undefined) usable.push(match);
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

  const presumed = usable.find(({ isPresumed }) => isPresumed);
  const certain = usable.filter((match) => match !== presumed);
  const best = certain.find(({ file }) => file.tracks.some((track) => titleOf(track) !== '')) ?? certain[0] ?? presumed;
  if (best === undefined) return problems.length > 0 ? { tracks: [], problems } : undefined;
  const [skipped] = best.sheet.skipped;
  if (skipped !== undefined) {
    const reason = `gives no start time for cue track ${skipped}, so that track is not listed separately`;
    problems.push({ path: best.path, reason });
  }

  // A sheet that may belong to another file doesn't overrule an embedded one, but it supplies missing titles.
  const tracks = describeTracks(best, whole, name);
  const titled = presumed?.file.tracks.length === tracks.length ? presumed.file.tracks : [];
  return { tracks: tracks.map((track, i) => namedBySheet(track, titled[i])), problems };
}
