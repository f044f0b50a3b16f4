// Counts the files that take up space for a song on each computer.
import type { PeerId } from '../../lib/ids.ts';
import { type LibrarySong, withVersions } from './album-artist-genre.ts';
import { COLUMN } from './table/columns.ts';
import type { HolderTable, OriginalFile } from './table/holder-table.ts';

export function fileCountsOf(files: readonly OriginalFile[]): ReadonlyMap<PeerId, number> {
  const counts = new Map<PeerId, number>();
  for (const { computer, timesStored } of files) counts.set(computer, (counts.get(computer) ?? 0) + timesStored);
  return counts;
}

/** The largest number of files that one computer has of a track, in all encodings. A cue track has none of its own. */
export function mostFilesOnOneComputer(
  library: { readonly holders: HolderTable; originalFilesOf(entry: LibrarySong): readonly OriginalFile[] },
  track: LibrarySong,
): number {
  // A smart playlist asks this about every track, and most have a single file.
  const isPlain = !track.is('cueTrack') && !track.is('reissue') && !track.versions?.length;
  const count = isPlain ? library.holders.soleFileCount(track.cell(COLUMN.audio)) : undefined;
  if (count !== undefined) return count;

  const files = withVersions(track).flatMap((entry) => (entry.is('cueTrack') ? [] : library.originalFilesOf(entry)));
  return Math.max(0, ...fileCountsOf(files).values());
}
