// Merges a privacy setting so that the stricter of two choices wins unless the other was made knowing of it. Logical time
// alone would let the busier computer win.
//
// value  -> [setting, a field of the register's own or null, choice, …]
// choice -> [author 16, level of `setting`, chosen level, logical time of the choice or null, [[origin 16, time], …]]
//
// The list names the choices that the author had seen. Releases up to 0.4.0 write no choice, but copy that of the value
// they replace, so a choice only counts if its author and level match. A value without one replaces all earlier ones.
import { checker } from '../../../lib/check.ts';
import { decodeTuple, encode } from '../../../lib/codec.ts';
import { idToBytes, type PeerId } from '../../../lib/ids.ts';
import type { Lamport } from '../../../lib/lamport.ts';
import { PRIVACY_WRITERS_MAX } from '../../../lib/limits.ts';
import { compareStamps, type Operation, type Stamp, type Value } from '../../../lib/protocol/operation.ts';
import { readable, type Winners } from './merge.ts';

/** The values of a setting, from the default to the strictest. A level is an index into it. */
export type Scale = readonly unknown[];

interface Choice extends Stamp {
  readonly level: number;
  readonly seen?: ReadonlyMap<PeerId, Lamport>;
  readonly elements: readonly unknown[];
}

export interface Choices {
  readonly winner: Choice;
  /** Each computer's choice, the latest write first. */
  readonly all: readonly Choice[];
}

const check = checker('BAD_OPERATION');

export const elementsOf = (value: Value): unknown[] => decodeTuple(value, 1);

/** A value from a newer version may restrict access in some way, so the safe reading is the strictest. */
const levelOf = (scale: Scale, setting: unknown): number =>
  scale.includes(setting) ? scale.indexOf(setting) : scale.length - 1;

function decodeChoice(value: Value) {
  const [author, shown, level, at, rows] = check.list(elementsOf(value)[2], 5);
  const pairs = check.list(rows).map((row) => check.list(row, 2));
  return {
    author: check.id<PeerId>(author),
    shown,
    level: check.count(level),
    at: at === null ? Infinity : check.count(at),
    seen: new Map(pairs.map(([origin, time]) => [check.id<PeerId>(origin), check.count(time)])),
  };
}

const rowsOf = (seen: ReadonlyMap<PeerId, Lamport>): unknown[] =>
  Array.from(seen, ([origin, time]) => [idToBytes(origin), time]);

function choiceIn({ value, origin, lamport, epoch, seq }: Operation, scale: Scale): Choice | undefined {
  const elements = value ? readable(value, elementsOf) : [scale[0]];
  if (!elements) return undefined;
  const plain = { origin, lamport, epoch, seq, elements, level: levelOf(scale, elements[0]) };
  const stored = value && readable(value, decodeChoice);
  if (stored?.author !== origin || stored.shown !== plain.level) return plain;
  const level = Math.min(stored.level, scale.length - 1);
  return { ...plain, level, lamport: Math.min(stored.at, lamport), seen: stored.seen };
}

export function mergeChoices(winners: Winners, scale: Scale): Choices | undefined {
  const latestFirst = (a: Stamp, b: Stamp): number => compareStamps(b, a);
  const all = winners.toSorted(latestFirst).flatMap((operation) => choiceIn(operation, scale) ?? []);
  const replacedUntil = new Map<PeerId, Lamport>();
  let winner: Choice | undefined;
  for (const choice of all.toSorted(latestFirst)) {
    const isUnseen = choice.lamport > (replacedUntil.get(choice.origin) ?? 0);
    if (!winner || (isUnseen && choice.level > winner.level)) winner = choice;
    if (!choice.seen) break;
    for (const [origin, time] of choice.seen) replacedUntil.set(origin, Math.max(time, replacedUntil.get(origin) ?? 0));
  }
  return winner && { winner, all };
}

interface NewChoice {
  readonly self: PeerId;
  readonly scale: Scale;
  readonly setting: unknown;
  /** The register's own second field. */
  readonly note?: unknown;
}

/** A value that replaces the given choices, and no stricter one that has yet to arrive. */
export function encodeChoice(known: Choices | undefined, { self, scale, setting, note = null }: NewChoice): Value {
  const seen = new Map(known?.all.toReversed().map(({ origin, lamport }) => [origin, lamport]));
  const level = levelOf(scale, setting);
  const choice = seen.size > PRIVACY_WRITERS_MAX ? null : [idToBytes(self), level, level, null, rowsOf(seen)];
  return encode([setting, note, choice, ...(known?.winner.elements.slice(3) ?? [])]);
}

/** Releases up to 0.4.0 follow the latest write. If that is this computer's and it has lost, this is the value that shows
 *  them the winning setting. It holds the same choice as before, so it changes nothing for later releases. */
export function concession(known: Choices | undefined, self: PeerId, scale: Scale): Value | undefined {
  const latest = known?.all[0];
  if (!known || latest?.origin !== self || !latest.seen) return undefined;
  const { level } = known.winner;
  if (levelOf(scale, latest.elements[0]) === level) return undefined;
  const choice = [idToBytes(self), level, latest.level, latest.lamport, rowsOf(latest.seen)];
  return encode(latest.elements.with(0, scale[level]).with(2, choice));
}
