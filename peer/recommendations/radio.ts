// The next songs of a radio. It keeps nothing: whoever listens says what was heard, liked and skipped so far, so any
// machine can go on with it.
import type { SongId } from '../../lib/ids.ts';
import type { Random } from '../../lib/random.ts';
import { draw, shuffleTop } from './chance.ts';
import type { Track } from './collection.ts';
import { rank, type Sources } from './ranking.ts';
import { type Reason, reasonFor } from './reasons.ts';
import { diversify } from './variety.ts';

export interface RadioState {
  /** Songs that it begins with. */
  readonly from: readonly SongId[];
  /** Songs that it had already, the latest last. */
  readonly heard: readonly SongId[];
  readonly liked: readonly SongId[];
  readonly skipped: readonly SongId[];
  /** From 0, close to the beginning, to 1, far away. */
  readonly far: number;
  /** Songs that the listener never wants, or always skips. */
  readonly unwanted: ReadonlySet<SongId>;
}

export interface Suggested {
  readonly song: SongId;
  readonly reason: Reason;
}

/** Songs of an artist or a playlist that speak for all. */
const FROM_MAX = 20;
/** Skips that still count: tastes of an evening change. */
const SKIPS_MAX = 10;
/** Heard songs that lead the way on, if it may go far. */
const TRAIL = 3;
/** Songs to choose from for each one that is wanted, close to the beginning and far away. */
const CHOICE = { near: 2, far: 12 } as const;

export function nextOfRadio(
  state: RadioState,
  { count, sources, random }: { readonly count: number; readonly sources: Sources; readonly random: Random },
): Suggested[] {
  const { from, heard, liked, skipped, far, unwanted } = state;
  const begins =
    heard.length === 0
      ? draw(
          from.filter((song) => !unwanted.has(song)),
          1,
          random,
        )
      : [];
  const trail = far > 0.5 ? heard.filter((song) => !skipped.includes(song)).slice(-TRAIL) : [];
  const like = [...new Set([...liked.toReversed(), ...trail, ...draw(from, FROM_MAX, random)])];
  const without = new Set([...heard, ...skipped, ...begins, ...unwanted]);
  const ranked = rank({ like, unlike: skipped.slice(-SKIPS_MAX), without }, sources).map(({ song }) => song);

  const wanted = count - begins.length;
  const choice = Math.ceil(wanted * (CHOICE.near + far * (CHOICE.far - CHOICE.near)));
  const candidates = shuffleTop(ranked, { choice, spread: far, random });
  const next = diversify(candidates, { count: wanted, before: songsIn([...heard, ...begins], sources) });
  const found = [
    ...begins.map((song) => ({ song, reason: { kind: 'start' as const } })),
    ...next.map(({ id }) => ({ song: id, reason: reasonFor(id, like, sources) })),
  ];
  if (found.length >= count) return found;
  return [...found, ...again(state, { count: count - found.length, sources })];
}

/** Songs for a house in which everything was heard: those heard longest ago, and skipped ones last. */
function again(
  { heard, unwanted, skipped }: RadioState,
  { count, sources: { library, isHere } }: { readonly count: number; readonly sources: Sources },
): Suggested[] {
  const isLeft = (id: SongId): boolean => {
    const song = library.song(id);
    return song !== undefined && isHere(song) && !unwanted.has(id);
  };
  const latestFirst = [...new Set(heard.toReversed())].filter(isLeft);
  const old = latestFirst.reverse().sort((a, b) => Number(skipped.includes(a)) - Number(skipped.includes(b)));
  return old.slice(0, count).map((song) => ({ song, reason: { kind: 'rest' } }));
}

const songsIn = (ids: readonly SongId[], { library }: Sources): Track[] =>
  ids.flatMap((song) => library.song(song) ?? []);
