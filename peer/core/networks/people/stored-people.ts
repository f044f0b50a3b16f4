// Reads the user data of a network that has no running session.
import type { PeerId } from '../../../../lib/ids.ts';
import type { Operation } from '../../../../lib/protocol/operation.ts';
import type { OperationStore } from '../../../../storage/operation-store.ts';
import { openPeople, type People, type PeopleOptions } from '../../../user-data/user-data.ts';

export type Registers = Pick<OperationStore, 'registers'>;

/** The user data of one network. A session is one too. */
export interface NetworkData {
  readonly people: People;
  readonly store: Registers;
}

export async function readPeople(state: Pick<PeopleOptions, 'store' | 'summaries'>): Promise<NetworkData> {
  let failure: unknown;
  const people = openPeople({
    self: '' as PeerId, // only used for writing
    ...state,
    knowsSong: () => false,
    write: () => Promise.reject(new Error('only read')),
    lamport: () => 0,
    wall: () => 0,
    onError: (error) => (failure = error),
    onChange: () => undefined,
  });
  people.load();
  await people.settled();
  if (failure !== undefined) throw failure;
  return { people, store: state.store };
}

/** Reads the winning operations of the registers under a prefix, by key. Only for kinds with few registers. */
export async function winnersByKey(store: Registers, prefix: string): Promise<Map<string, Operation[]>> {
  const all = new Map<string, Operation[]>();
  for await (const operations of store.registers(prefix))
    for (const operation of operations) all.set(operation.key, [...(all.get(operation.key) ?? []), operation]);
  return all;
}
