// Songs that lead from one song to another, each a little less like the first and more like the last.
import { type SetOrUnion, SetUnion } from '../../lib/collections/set-union.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Track } from './collection.ts';
import { rank, type Sources } from './ranking.ts';
import type { Suggested } from './radio.ts';
import { reasonFor } from './reasons.ts';
import { diversify } from './variety.ts';

/** Songs that each step chooses from. */
const CHOICE = 60;

interface Ends {
  readonly from: SongId;
  readonly to: SongId;
}

/** @param count of songs, both ends included */
export function pathBetween(
  { from, to }: Ends,
  {
    count,
    sources,
    unwanted,
  }: { readonly count: number; readonly sources: Sources; readonly unwanted: SetOrUnion<SongId> },
): Suggested[] {
  const steps =
    stepsBySound({ from, to }, { count, sources, unwanted }) ?? stepsByTags({ from, to }, { count, sources, unwanted });
  const path = [from, ...steps, ...(to === from ? [] : [to])];
  return path.map((song, i) => {
    const before = path[i - 1];
    return { song, reason: before === undefined ? { kind: 'start' } : reasonFor(song, [before], sources) };
  });
}

type Options = Parameters<typeof pathBetween>[1];

function stepsBySound(
  { from, to }: Ends,
  { count, sources: { library, sounds, isHere }, unwanted }: Options,
): SongId[] | undefined {
  const begin = sounds.of(from);
  const end = sounds.of(to);
  if (begin === undefined || end === undefined) return undefined;

  const nearest = sounds.nearestBetween(begin, end);
  const taken = new Set([from, to]);
  const without = new SetUnion(taken, unwanted);
  // The two ends come first, so that `diversify` takes them into account. They are cut off at the end.
  const row = [from, to].flatMap((song) => library.song(song) ?? []);
  for (let step = 1; step < count - 1; step++) {
    const near = nearest(step / (count - 1), CHOICE, without).flatMap(({ song }) => library.song(song) ?? []);
    const [next] = diversify(near.filter(isHere), { count: 1, before: row });
    if (next === undefined) break;
    taken.add(next.id);
    row.push(next);
  }
  return row.slice(2).map(({ id }) => id);
}

/** Without sounds, half of the songs are like the first one, and half like the last. */
function stepsByTags({ from, to }: Ends, { count, sources, unwanted }: Options): SongId[] {
  const half = (count - 2) / 2;
  const nearTo = (end: SongId, some: number, before: readonly Track[]): Track[] => {
    const without = new SetUnion(new Set([from, to, ...before.map(({ id }) => id)]), unwanted);
    return diversify(
      rank({ like: [end], without }, sources).map(({ song }) => song),
      { count: some, before },
    );
  };
  const first = nearTo(from, Math.ceil(half), []);
  return [...first, ...nearTo(to, Math.floor(half), first).reverse()].map(({ id }) => id);
}
