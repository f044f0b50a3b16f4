// Splits and merges that people make by hand. They are corrections of single files: `recording` for a song, and `edition`
// for its album. A split has the name of the version, and files that were merged share a key.

export const GROUPING_FIELDS = ['recording', 'edition'] as const;
export type GroupingField = (typeof GROUPING_FIELDS)[number];
export type ManualGrouping = { readonly [Field in GroupingField]?: string | undefined };

export const isGroupingField = (field: string): boolean => GROUPING_FIELDS.some((one) => one === field);

const SPLIT = 'split: ';
const MERGE = 'merge: ';
const FORMERLY = '\nformerly: ';
const FORMER_LABELS_MAX = 4;

export const splitAs = (label: string): string => SPLIT + label;
/** @param key for songs, any id; for albums, one line each for the artist, the name, any earlier edit of the
 *  name, and any earlier edit of the album artist */
export const mergedAs = (key: string): string => MERGE + key;

const after = (prefix: string, value = ''): string =>
  value.startsWith(prefix) ? (value.slice(prefix.length).split(FORMERLY)[0] as string) : '';

/** The half that stays behind has a split without a name. */
export const isSplit = (value = ''): boolean => value.startsWith(SPLIT);
export const labelOf = (value?: string): string => after(SPLIT, value);
export const mergeKeyOf = (value?: string): string => after(MERGE, value);

/** The names of the current split and of earlier ones, latest first. */
export const allLabelsOf = (value?: string): string[] =>
  value === undefined ? [] : [labelOf(value), ...value.split(FORMERLY).slice(1)].filter(Boolean);

/** An album's id contains the name of its split. A later correction remembers that name, so that likes and links follow. */
export const withFormerLabels = (value = '', before?: string): string | undefined =>
  [value.split(FORMERLY)[0], ...new Set(allLabelsOf(before))].slice(0, 1 + FORMER_LABELS_MAX).join(FORMERLY) ||
  undefined;
