// Remembers that a comparison found some of this computer's registers to match its files, so that a restart needn't
// repeat it. The result stands while the comparison's input is the same, and this computer's log has neither lost
// anything nor gained one of those registers.
import { checker } from '../../lib/check.ts';
import { decode, encode } from '../../lib/codec.ts';
import { contentId, type PeerId } from '../../lib/ids.ts';
import { SUMMARY_BYTES_MAX } from '../../lib/limits.ts';
import { covers, EMPTY_VECTOR, type Vector, vectorFromTuples, vectorToTuples } from '../../lib/protocol/vector.ts';
import type { OperationStore } from '../../storage/operation-store.ts';
import { ifReadable } from '../../storage/stores/file-rows.ts';

export type MatchStore = Pick<
  OperationStore,
  'registersBeyond' | 'saveSummary' | 'storedVectors' | 'summary' | 'tableId'
>;

interface Comparison {
  readonly store: MatchStore;
  readonly self: PeerId;
  /** Change it when a release would give the same input other registers. */
  readonly name: string;
  /** Identifies everything that the registers are made from. */
  readonly input: string;
  readonly isCompared: (key: string) => boolean;
}

export interface LastMatch {
  /** Whether comparing would find no difference. */
  readonly stands: boolean;
  /** Records that the registers matched at the time of `lastMatchOf`. */
  confirm(): Promise<void>;
}

const check = checker('BAD_OPERATION');

/** Call this before reading anything that is compared. */
export async function lastMatchOf(comparison: Comparison): Promise<LastMatch> {
  const { store, self, name } = comparison;
  const input = contentId<string>(`${store.tableId} ${self} ${comparison.input}`);
  const vectors = await store.storedVectors();
  const now = vectors.get(self) ?? EMPTY_VECTOR;

  const row = await store.summary(name);
  const then = row && ifReadable(() => vectorIn(row, input));
  const stands =
    then !== undefined && covers(now, then) && !(await hasWrittenBeyond(new Map(vectors).set(self, then), comparison));

  // If this can't be saved, the next start compares again.
  const confirm = (): Promise<void> =>
    store.saveSummary(name, encode([input, vectorToTuples(now)])).catch(() => undefined);
  return { stands, confirm };
}

/** @returns undefined if the row is about another input */
function vectorIn(row: Uint8Array, input: string): Vector | undefined {
  const [compared, vector] = check.list(decode(row, { bytesMax: SUMMARY_BYTES_MAX, code: 'BAD_OPERATION' }), 2);
  return compared === input ? vectorFromTuples(vector) : undefined;
}

async function hasWrittenBeyond(
  base: ReadonlyMap<PeerId, Vector>,
  { store, self, isCompared }: Comparison,
): Promise<boolean> {
  for await (const registers of store.registersBeyond(base))
    if (registers.some(({ origin, key }) => origin === self && isCompared(key))) return true;
  return false;
}
