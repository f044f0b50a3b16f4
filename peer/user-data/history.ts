// Choices of a person about their listening history: whether suggestions may use it, and what is cleared.
import * as codec from '../../lib/records/codecs.ts';
import { defineKey } from '../../lib/records/keys.ts';
import { withOmissible } from '../../lib/records/omissible.ts';
import { defineOpenValue } from '../../lib/records/values.ts';
import { type Clearing, clearingByTime, clearingField, mergeClearings } from './clearing.ts';
import { newest, readable, type Winners } from './base/merge.ts';
import { profileInKey } from './base/profile.ts';

export const HISTORY_KEY = defineKey('history', { profile: profileInKey });

export const HISTORY = withOmissible(
  defineOpenValue({
    /** Whether suggestions and charts may use what this person hears. */
    counts: codec.checked((wire) => wire !== false),
    /** Releases up to 0.3 hide the plays up to this time. No cleared play is later. */
    clearedAt: codec.count,
  }),
  {
    /** Absent if only releases up to 0.3 have cleared the history, or nobody has. */
    clearing: { codec: clearingField, isPresent: Array.isArray },
  },
);

export type History = codec.Decoded<typeof HISTORY>;

export const DEFAULT_HISTORY: History = { counts: true, clearedAt: 0, rest: [] };

export const clearingOf = ({ clearedAt, clearing }: History): Clearing => clearing ?? clearingByTime(clearedAt);

/** Last write wins, except that cleared plays stay cleared whatever another computer wrote meanwhile. */
export function mergeHistory(winners: Winners): History | undefined {
  const current = newest(winners, HISTORY.decode)?.record;
  if (current === undefined) return undefined;
  const all = winners.flatMap(({ value }) => (value && readable(value, HISTORY.decode)) ?? []);
  const clearedAt = Math.max(...all.map((history) => history.clearedAt));
  const clearings = all.flatMap(({ clearing }) => clearing ?? []);
  if (clearings.length === 0) return { ...current, clearedAt };
  // A `clearedAt` that matches no clearing was written by a release that clears by time alone.
  const byOlderReleases = all
    .filter((history) => !clearings.some(({ atMs }) => atMs === history.clearedAt))
    .map((history) => clearingByTime(history.clearedAt));
  return { ...current, clearedAt, clearing: [...clearings, ...byOlderReleases].reduce(mergeClearings) };
}
