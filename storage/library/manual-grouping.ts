// Splits and merges that people make by hand. They are corrections of single files: `recording` for a song, and `edition`
// for its album. A split has the name of the version, and files that were merged share a key.

export const GROUPING_FIELDS = ['recording', 'edition'] as const;
export type GroupingField = (typeof GROUPING_FIELDS)[number];
export type ManualGrouping = { readonly [Field in GroupingField]?: string | undefined };

export const isGroupingField = (field: string): boolean => GROUPING_FIELDS.some((one) => one === field);

const SPLIT = 'split: ';
const MERGE = 'merge: ';

export const splitAs = (label: string): string => SPLIT + label;
/** @param key for songs, any id; for albums, the artist, the name and any earlier edit of the name on three lines */
export const mergedAs = (key: string): string => MERGE + key;

export const labelOf = (value = ''): string => (value.startsWith(SPLIT) ? value.slice(SPLIT.length) : '');
export const mergeKeyOf = (value = ''): string => (value.startsWith(MERGE) ? value.slice(MERGE.length) : '');
