// A file that replaces another, or joins it in a new format, follows the splits and merges that were made by hand.
import { GROUPING_FIELDS, type GroupingField, type ManualGrouping, mergeKeyOf } from '../manual-grouping.ts';
import { COLUMN } from '../table/columns.ts';
import type { Row } from '../table/row.ts';

/** A song's folder. Its cell also names the album, which is cut off here because corrections change it. */
export const folderOf = (song: Row): string | undefined =>
  song.columns.texts.at(song.cell(COLUMN.folder)).split(' ')[0];

/** The splits and merges that apply to a song. A merge applies to all files with the same tags. A split tells such
 *  files apart, so it stays within its folder.
 *  @param twins entries whose files have the same tags
 *  @param newestOf the corrections that were made for any of these entries */
export function groupingOf<T extends Row>(
  song: T,
  twins: readonly T[],
  newestOf: (songs: readonly T[]) => ManualGrouping | undefined,
): ManualGrouping {
  const neighbours = twins.filter((twin) => folderOf(twin) === folderOf(song));
  const nearestFirst = [[song], neighbours.filter(({ format }) => format.codec === song.format.codec), neighbours].map(
    newestOf,
  );
  const valueOf = (field: GroupingField): string | undefined => {
    const elsewhere = newestOf(twins)?.[field];
    return nearestFirst.find((one) => one?.[field])?.[field] ?? (mergeKeyOf(elsewhere) ? elsewhere : undefined);
  };
  return Object.fromEntries(GROUPING_FIELDS.map((field) => [field, valueOf(field)]));
}
