// Lets several kinds of record share one register's name, because older releases know how to treat that name's keys.
import type { KeyFormat } from '../../../lib/records/keys.ts';
import { defineRegister, type Register } from './kind.ts';
import type { Winners } from './merge.ts';
import type { Move } from './move.ts';

/** @returns undefined for another record's key */
type RecordReader<Data> = (key: string) => ((data: Data, winners: Winners) => void) | undefined;

/** One kind of record, which is recognised by the form of its key. */
export const recordAt =
  <Data, Parts>(
    format: KeyFormat<Parts>,
    put: (data: Data, parts: Parts, winners: Winners) => void,
  ): RecordReader<Data> =>
  (key) => {
    const parts = format.parse(key);
    return parts === undefined ? undefined : (data, winners) => put(data, parts, winners);
  };

/** The first record whose form matches a key reads it. The event log can't describe such a register. */
export function defineSharedRegister<Data>(move: Move<Data>, records: readonly RecordReader<Data>[]): Register<Data> {
  return defineRegister<Data, { readonly read: (data: Data, winners: Winners) => void }>({
    parts: (key) => {
      for (const record of records) {
        const read = record(key);
        if (read) return { read };
      }
      return undefined;
    },
    move,
    put: (data, { read }, winners) => read(data, winners),
  });
}
