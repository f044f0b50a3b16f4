// Chooses the next songs of a radio. It keeps no state: the caller says what was heard, liked and skipped so far, so
// any machine can continue the radio.
import { type SetOrUnion, SetUnion } from '../../lib/collections/set-union.ts';
import type { SongId } from '../../lib/ids.ts';
import type { Random } from '../../lib/random.ts';
import { draw, shuffleTop } from './chance.ts';
import type { Track } from './collection.ts';
import { rank, type Sources } from './ranking.ts';
import { type Reason, reasonFor } from './reasons.ts';
import { diversify } from './variety.ts';

export interface RadioState {
  /** The seeds: the songs that the radio was started from. */
  readonly from: readonly SongId[];
  /** The songs that the radio has already had, the latest last. */
  readonly heard: readonly SongId[];
  readonly liked: readonly SongId[];
  readonly skipped: readonly SongId[];
  /** From 0, which stays close to the seeds, to 1, which strays far from them. */
  readonly far: number;
  /** Songs that the listener never wants, or always skips. */
  readonly unwanted: SetOrUnion<SongId>;
}

export interface Suggested {
  readonly song: SongId;
  readonly reason: Reason;
}

/** At most this many seeds are drawn to stand for a whole artist or playlist. */
const FROM_MAX = 20;
/** Only this many of the latest skips steer the radio, because tastes change during an evening. */
const SKIPS_MAX = 10;
/** A radio that may stray far also uses this many of the last heard songs as seeds. */
const TRAIL = 3;
/** The number of candidates for each song that is wanted, when `far` is 0 and when it is 1. */
const CHOICE = { near: 2, far: 12 } as const;

export function nextOfRadio(
  state: RadioState,
  { count, sources, random }: { readonly count: number; readonly sources: Sources; readonly random: Random },
): Suggested[] {
  const { from, heard, liked, skipped, far, unwanted } = state;
  // A new radio starts with one of its seeds.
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
  const without = new SetUnion(new Set([...heard, ...skipped, ...begins]), unwanted);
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

/** Repeats songs when there are too few new ones: those heard longest ago first, and skipped ones last. */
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
