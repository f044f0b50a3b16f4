// Finds the totals and the first few songs of some rules. It tests each song once, and only sorts those that are shown.
import { type Steps, sortedIndexes } from '../../lib/async/in-turns.ts';
import { smallest } from '../../lib/collections/smallest.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import { limitOf, Selection } from '../user-data/playlists/smart/evaluate.ts';
import { dayOf } from '../user-data/playlists/smart/fits.ts';
import { RuleCounts } from '../user-data/playlists/smart/rule-counts.ts';
import { within } from './libraries.ts';
import { factsFor } from './smart-facts.ts';
import { type Search, visitingScope } from './smart-matches.ts';

/** Songs that some rules find now. */
export interface Preview {
  /** The number of songs that the playlist would have. */
  readonly total: number;
  readonly durationMs: Millis;
  /** The first of those songs. */
  readonly songs: readonly SongId[];
  readonly counts: RuleCounts;
}

export function* findPreview(search: Search, shown: number): Steps<Preview> {
  const { library, listening, rules, now } = search;
  const counts = new RuleCounts(rules, dayOf(now));
  const factsOf = factsFor(library, listening);

  const selection = new Selection(rules, search, {
    end: library.glanceAtRow(0).columns.end,
    factsOf: (row) => factsOf(library.glanceAtRow(row)),
  });
  const compare = (a: number, b: number): number => selection.compare(a, b);

  // A recording is listed once, by its first track.
  const unshared: number[] = [];
  const firstOfRecording = new Map<SongId, number>();
  yield* visitingScope(search, (track) => {
    const facts = factsOf(track);
    if (!counts.look(facts)) return;

    const { row } = track;
    const recording = facts.sharedRecording;
    if (recording === undefined) return void unshared.push(row);

    const rival = firstOfRecording.get(recording);
    if (rival === undefined || compare(row, rival) < 0) firstOfRecording.set(recording, row);
  });

  const fitting = unshared.concat([...firstOfRecording.values()]);
  const listed = yield* smallest(fitting, limitOf(rules, fitting.length), compare);
  const durationMs = listed.reduce((sum, row) => sum + library.glanceAtRow(row).durationMs, 0);

  const first = yield* smallest(listed, shown, compare);
  const order = yield* sortedIndexes(first.length, (a, b) => compare(first[a] as number, first[b] as number));

  // Between two steps, a track may have been deleted, and its row given to a song outside the scope.
  const isInScope = within(library, search.scope).track;
  const songs = [...order].flatMap((i) => library.trackAt(first[i] as number) ?? []).filter(isInScope);
  return { total: listed.length, durationMs, songs: songs.map(({ id }) => id), counts };
}
