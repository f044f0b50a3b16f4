// The things that an import counts, in the order in which they are shown.

export const IMPORT_COUNTS = ['playlists', 'playlistSongs', 'likes', 'ratings', 'hidden', 'plays', 'dates'] as const;
export type ImportCount = (typeof IMPORT_COUNTS)[number];
export type ImportCounts = Record<ImportCount, number>;

/** The reasons why a row of an imported file is skipped. */
export const LEFT_OUT_REASONS = ['short', 'private', 'repeated', 'notMusic', 'incomplete', 'future'] as const;
export type LeftOutReason = (typeof LEFT_OUT_REASONS)[number];

/** `added` is new to the library, and `known` was there already. `missing` is about music that the library lacks. */
export interface Tally {
  added: number;
  known: number;
  missing: number;
}

export const forEachImportCount = <T>(valueOf: (name: ImportCount) => T): Record<ImportCount, T> =>
  Object.fromEntries(IMPORT_COUNTS.map((name) => [name, valueOf(name)])) as Record<ImportCount, T>;

export const importCounts = (countOf: (name: ImportCount) => number = () => 0): ImportCounts =>
  forEachImportCount(countOf);

/** A row of the summary, with each thing in exactly one column. The API counts the missing songs of playlists as added
 *  or known too. */
export function shownTally(
  summary: Readonly<Record<ImportCount, Tally>> & { readonly latePlaylistSongs?: number },
  name: ImportCount,
): Tally {
  // Release 0.3 reports no dates.
  const { added, known, missing } = summary[name] ?? { added: 0, known: 0, missing: 0 };
  // Late songs are the playlist entries that were added although their songs are missing.
  const late = summary.latePlaylistSongs;
  if (name !== 'playlistSongs' || late === undefined) return { added, known, missing };
  return { added: added - late, known: known - (missing - late), missing };
}

/** Whether an import has plays, marks or dates that wait for missing music. */
export const hasWaitingData = ({ plays, likes, ratings, hidden, dates }: Record<ImportCount, Tally>): boolean =>
  plays.missing + likes.missing + ratings.missing + hidden.missing + dates.missing > 0;

/** Whether a scan may still find something that an import has missed. */
export const isAheadOfScan = (summary: Record<ImportCount, Tally> & { readonly scanning: boolean }): boolean =>
  summary.scanning && IMPORT_COUNTS.some((name) => shownTally(summary, name).missing > 0);
