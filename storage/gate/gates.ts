// Finds the gate of a path. A gate carries the file calls into one folder, and limits the threads that a hung disk or
// share can block (gate.ts). There is one list of gates for the process, because there is one thread pool.
import type { PathLike } from 'node:fs';
import { resolve, sep } from 'node:path';
import { pathFromBytes } from '../../lib/system/path-bytes.ts';
import { Gate } from './gate.ts';
import { PoolShare } from './pool-share.ts';

interface Entry {
  /** Ends in a separator. */
  readonly prefix: string;
  /** Undefined for a folder that is exempt from the gates around it. */
  readonly gate: Gate | undefined;
  /** The number of callers that have yet to release it. */
  holders: number;
}

export interface HeldGate {
  readonly gate: Gate;
  release(): void;
}

const pool = new PoolShare();
/** Longest first, so that the innermost folder wins. */
let entries: Entry[] = [];

const prefixOf = (folder: string): string => (folder.endsWith(sep) ? folder : folder + sep);
/** A released gate stays while it has calls, or each new attempt would block more threads. */
const isInUse = ({ holders, gate }: Entry): boolean => holders > 0 || gate?.isIdle === false;

function hold(folder: string, gate: Gate | undefined): { entry: Entry; release: () => void } {
  const prefix = prefixOf(resolve(folder));
  const entry = entries.find((one) => one.prefix === prefix && !one.gate === !gate) ?? { prefix, gate, holders: 0 };
  entry.holders += 1;
  entries = [...new Set([...entries, entry])].filter(isInUse).sort((a, b) => b.prefix.length - a.prefix.length);
  let isHeld = true;
  const release = (): void => {
    if (isHeld) entry.holders -= 1;
    isHeld = false;
  };
  return { entry, release };
}

/**
 * Puts a folder behind a gate, without touching the disk.
 * @param sameAs the gate of another path to the same folder
 */
export function holdGate(folder: string, sameAs?: Gate): HeldGate {
  const { entry, release } = hold(folder, sameAs ?? new Gate(resolve(folder), pool));
  return { gate: entry.gate!, release };
}

/** Keeps the data folder working when it is inside a music folder that is away. @returns a function that ends this */
export const exemptFromGates = (folder: string): (() => void) => hold(folder, undefined).release;

/** Runs work on a folder that a person has just named, which may be on a share that hangs. */
export async function withGate<T>(folder: string, work: () => Promise<T>): Promise<T> {
  const { release } = holdGate(folder, gateOf(folder));
  try {
    return await work();
  } finally {
    release();
  }
}

function entryOf(path: PathLike): Entry | undefined {
  const text = prefixOf(Buffer.isBuffer(path) ? pathFromBytes(path) : String(path));
  return entries.find((entry) => text.startsWith(entry.prefix) && isInUse(entry));
}

export const gateOf = (path: PathLike): Gate | undefined => entryOf(path)?.gate;

/** The gated folder that a path is in. Several folders may share a gate. */
export function placeOf(path: string): string | undefined {
  const entry = entryOf(path);
  if (!entry?.gate) return undefined;
  const { folder } = entry.gate;
  return entry.prefix.startsWith(prefixOf(folder)) && gateOf(folder) === entry.gate ? folder : resolve(entry.prefix);
}

export const allGates = (): Gate[] => [...new Set(entries.filter(isInUse).flatMap(({ gate }) => gate ?? []))];
