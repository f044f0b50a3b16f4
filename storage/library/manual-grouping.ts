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

// The merge of an album may end with these two lines, in this order. Release 0.10 reads the line after the key as an
// earlier edit of the album artist, which is harmless because no edit has such a value.
const DISC_LINE = /\n\tdisc (\d+), volume (\d+)(?:, edited (\d+))?/;
const VERSION_LINE = '\n\tversion ';

/** The disc that a merge has given a song, because the albums' numbers clashed. */
export interface MergedDisc {
  readonly disc: number;
  /** The number in the name of its former album, or 0. */
  readonly volume: number;
  /** An earlier edit of the disc, which the merge overrules. */
  readonly editBefore?: number | undefined;
}

export const splitAs = (label: string): string => SPLIT + label;
/** @param key for songs, any id; for albums, one line each for the artist, the name, any earlier edit of the
 *  name, and any earlier edit of the album artist */
export const mergedAs = (key: string): string => MERGE + key;

const after = (prefix: string, value = ''): string =>
  value.startsWith(prefix) ? (value.slice(prefix.length).split(FORMERLY)[0] as string) : '';

/** The half that stays behind has a split without a name. */
export const isSplit = (value = ''): boolean => value.startsWith(SPLIT) || value.includes(VERSION_LINE);
export const labelOf = (value?: string): string =>
  after(SPLIT, value) || (after(MERGE, value).split(VERSION_LINE)[1] ?? '');
export const mergeKeyOf = (value?: string): string => after(MERGE, value).split('\n\t')[0] as string;

export function withMergedDisc(merge: string, { disc, volume, editBefore }: MergedDisc): string {
  return `${merge}\n\tdisc ${disc}, volume ${volume}${editBefore === undefined ? '' : `, edited ${editBefore}`}`;
}

export function mergedDiscOf(value = ''): MergedDisc | undefined {
  const [, disc, volume, edited] = DISC_LINE.exec(value) ?? [];
  if (disc === undefined) return undefined;
  return { disc: Number(disc), volume: Number(volume), editBefore: edited === undefined ? undefined : Number(edited) };
}

/** A merge without any split of the merged album. Undefined for anything but a merge. */
export function onlyMerge(value?: string): string | undefined {
  const [merge] = after(MERGE, value).split(VERSION_LINE);
  return merge ? MERGE + merge : undefined;
}

/** Splits a song off its album. It keeps any merge, or songs of two merged albums would return to their own. */
export function splitKeepingMerge(label: string, value?: string): string {
  const merge = onlyMerge(value);
  return merge ? merge + VERSION_LINE + label : splitAs(label);
}

/** The names of the current split and of earlier ones, latest first. */
export const allLabelsOf = (value?: string): string[] =>
  value === undefined ? [] : [labelOf(value), ...value.split(FORMERLY).slice(1)].filter(Boolean);

/** An album's id contains the name of its split. A later correction remembers that name, so that likes and links follow. */
export const withFormerLabels = (value = '', before?: string): string | undefined =>
  [value.split(FORMERLY)[0], ...new Set(allLabelsOf(before))].slice(0, 1 + FORMER_LABELS_MAX).join(FORMERLY) ||
  undefined;
