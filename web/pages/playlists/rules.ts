// The rules of a smart playlist, as its editor holds them. peer/user-data/playlists/smart/rules.ts defines the format.
import type { FieldKind, FieldName } from '../../../lib/music/smart-fields.ts';

/** The kind of each field, which decides the operators that it offers. */
export const KINDS: { readonly [Name in FieldName]: FieldKind<Name> } = {
  starred: 'flag',
  albumStarred: 'flag',
  artistStarred: 'flag',
  heard: 'date',
  plays: 'number',
  rating: 'number',
  albumRating: 'number',
  skips: 'number',
  starredAt: 'date',
  albumPlays: 'number',
  artistPlays: 'number',
  albumHeard: 'date',
  artistHeard: 'date',
  playlist: 'playlist',
  library: 'library',
  title: 'text',
  artist: 'text',
  albumArtist: 'text',
  album: 'text',
  genre: 'text',
  composer: 'text',
  comment: 'text',
  mood: 'text',
  grouping: 'text',
  work: 'text',
  releaseType: 'text',
  isrc: 'text',
  tagPath: 'text',
  bpm: 'number',
  explicit: 'flag',
  clean: 'flag',
  year: 'number',
  track: 'number',
  disc: 'number',
  added: 'date',
  changed: 'date',
  length: 'number',
  size: 'number',
  files: 'number',
  codec: 'text',
  fileType: 'text',
  bitrate: 'number',
  sampleRate: 'number',
  bitDepth: 'number',
  channels: 'number',
  trackGain: 'number',
  trackPeak: 'number',
  albumGain: 'number',
  albumPeak: 'number',
  compilation: 'flag',
  cover: 'flag',
  lyrics: 'flag',
  sortTitle: 'text',
  sortArtist: 'text',
  sortAlbum: 'text',
  sortAlbumArtist: 'text',
  recordingId: 'text',
  trackId: 'text',
  releaseId: 'text',
  releaseGroupId: 'text',
  artistId: 'text',
  albumArtistId: 'text',
};
export type { FieldName };

/** Fields that the editor offers. Rules from elsewhere may use the others, which then stay as they are. */
export const OFFERED: readonly FieldName[] = [
  ...(['starred', 'genre', 'artist', 'album', 'title', 'year', 'plays', 'heard', 'added', 'rating', 'length'] as const),
  ...(['albumStarred', 'artistStarred', 'albumRating', 'releaseType'] as const),
  ...(['playlist', 'library', 'composer', 'skips', 'bitrate', 'lyrics', 'cover', 'compilation'] as const),
  ...(['explicit', 'bpm', 'mood', 'comment', 'grouping', 'tagPath', 'files'] as const),
];

export type Operator =
  | 'is'
  | 'isNot'
  | 'contains'
  | 'notContains'
  | 'startsWith'
  | 'endsWith'
  | 'moreThan'
  | 'lessThan'
  | 'atLeast'
  | 'atMost'
  | 'between'
  | 'inTheLast'
  | 'notInTheLast'
  | 'before'
  | 'since'
  | 'exists';

export const OPERATORS: Readonly<Record<(typeof KINDS)[FieldName], readonly Operator[]>> = {
  text: ['is', 'isNot', 'contains', 'notContains', 'startsWith', 'endsWith'],
  number: ['is', 'isNot', 'moreThan', 'lessThan', 'atLeast', 'atMost', 'between'],
  date: ['notInTheLast', 'inTheLast', 'since', 'before', 'between'],
  flag: ['is'],
  playlist: ['is', 'isNot'],
  library: ['is', 'isNot'],
};

type One = string | number | boolean;
export interface Condition {
  readonly field: FieldName;
  readonly op: Operator;
  readonly value: One | readonly One[];
}
/** How a group combines its rules: a song has to match all of them, or any one. */
export type Joint = 'all' | 'any';
export type Group = { readonly [Kind in Joint]?: readonly Rule[] };
export type Rule = Group | Condition;

export interface Order {
  readonly by: string;
  readonly descending?: boolean;
}
export type Rules = Group & {
  readonly order?: readonly Order[];
  readonly limit?: { readonly songs: number } | { readonly percent: number } | null;
};

export const isCondition = (rule: Rule): rule is Condition => 'field' in rule;
export const jointOf = (group: Group): Joint => (group.any === undefined ? 'all' : 'any');
export const rulesIn = (group: Group): readonly Rule[] => group.all ?? group.any ?? [];

/** Condition that a new row begins with. */
export function conditionFor(field: FieldName): Condition {
  const kind = KINDS[field];
  const [op = 'is'] = OPERATORS[kind];
  return { field, op, value: firstValue(field, op) };
}

const YEAR = new Date().getFullYear();
const USUAL: Partial<Record<FieldName, number>> = { year: YEAR - 30, rating: 4, albumRating: 4, length: 180, bpm: 120 };
const today = (): string => new Date().toISOString().slice(0, 10);

/** A value that fits an operator. Texts begin empty. */
export function firstValue(field: FieldName, op: Operator): Condition['value'] {
  const kind = KINDS[field];
  if (kind === 'flag' || op === 'exists') return true;
  if (op === 'inTheLast' || op === 'notInTheLast') return 60;
  if (kind === 'date') return op === 'between' ? [`${YEAR}-01-01`, today()] : today();
  if (kind !== 'number') return '';
  const usual = USUAL[field] ?? 1;
  return op === 'between' ? [usual, usual + (field === 'rating' || field === 'albumRating' ? 1 : 9)] : usual;
}

/** Whether a condition is complete: no value is blank, and a range doesn't end before it starts. */
const isWhole = ({ value }: Condition): boolean => {
  const values = [value].flat();
  const [first, last] = values;
  return values.every((one) => one !== '' && !Number.isNaN(one)) && (last === undefined || (first as One) <= last);
};

/** Removes incomplete conditions and empty groups from a group. @returns undefined if nothing is left */
export function whole<T extends Group>(group: T): T | undefined {
  const rules = rulesIn(group).flatMap((rule): Rule[] => {
    if (isCondition(rule)) return isWhole(rule) ? [rule] : [];
    const inner = whole(rule);
    return inner === undefined ? [] : [inner];
  });
  return rules.length === 0 ? undefined : { ...group, [jointOf(group)]: rules };
}

/** All whole conditions in the order in which they are written, as the peer counts them. */
export const conditionsOf = (group: Group): Condition[] =>
  rulesIn(group).flatMap((rule) => (isCondition(rule) ? (isWhole(rule) ? [rule] : []) : conditionsOf(rule)));

/** The orders that the editor offers, by the keys of their labels in `smartRules.orders`. */
export const ORDERS = {
  artist: { by: 'artist', descending: false },
  random: { by: 'random', descending: false },
  heardLongAgo: { by: 'heard', descending: false },
  mostPlayed: { by: 'plays', descending: true },
  newest: { by: 'added', descending: true },
  bestRated: { by: 'rating', descending: true },
  latestYear: { by: 'year', descending: true },
  earliestYear: { by: 'year', descending: false },
  title: { by: 'title', descending: false },
} as const satisfies Readonly<Record<string, Order>>;
export type OrderName = keyof typeof ORDERS;

/** Name of an order; undefined for one that was made elsewhere. */
export function orderName(orders: Rules['order']): OrderName | undefined {
  const [order, ...more] = orders ?? [ORDERS.artist];
  if (order === undefined || more.length > 0) return undefined;
  const { by, descending = false } = order;
  return (Object.keys(ORDERS) as OrderName[]).find(
    (name) => ORDERS[name].by === by && ORDERS[name].descending === descending,
  );
}
