// Merges what several computers have written under the key of one part of an import's record. An entry waits while the
// library lacks its music. When that arrives, a computer rewrites the part with an ordinary entry in its place. A
// rewrite ranks at the logical time of its original, so it can't bring back an import that was undone meanwhile.
import type { Lamport } from '../../../lib/lamport.ts';
import { compareStamps, type Operation } from '../../../lib/protocol/operation.ts';
import { type Entry, isMarkEntry, isPlayEntry, isWaitingEntry } from './entries.ts';

export interface Version {
  readonly operation: Operation;
  /** The logical time of the original, if this is a rewrite. */
  readonly rewriteOf?: Lamport | undefined;
}

export const rankOf = ({ operation, rewriteOf = Infinity }: Version): Lamport => Math.min(operation.lamport, rewriteOf);

/** The latest original and its rewrites, the newest first. None if the part was deleted since. */
export function currentVersions<V extends Version>(versions: readonly V[], deletions: readonly Operation[]): V[] {
  const rank = Math.max(...versions.map(rankOf));
  if (deletions.some(({ lamport }) => lamport >= rank)) return [];
  return versions.filter((one) => rankOf(one) === rank).sort((a, b) => compareStamps(b.operation, a.operation));
}

/** An entry waits only if no computer has resolved it. */
export function mergeEntries([newest = [], ...others]: readonly (readonly Entry[])[]): readonly Entry[] {
  // An older release drops the waiting entries when it moves a part, which shifts the others.
  const aligned = [newest, ...others.filter(({ length }) => length === newest.length)];
  return newest.map((entry, i) => aligned.map((all) => all[i] as Entry).find((one) => !isWaitingEntry(one)) ?? entry);
}

function targetOf(entry: Entry | undefined): string | undefined {
  if (entry && isPlayEntry(entry)) return entry.song;
  if (entry?.type === 'dateAdded') return entry.track;
  return entry && isMarkEntry(entry) ? entry.id : undefined;
}

/** Resolved entries that no longer count, because the import was undone or another computer chose another song. */
export const overruledEntries = (own: readonly Entry[], merged: readonly Entry[]): Entry[] =>
  own.filter((entry, i) => !isWaitingEntry(entry) && targetOf(entry) !== targetOf(merged[i]));
