// What the event log says of an operation beside its stamp: the parts of its key by their names, and what this version understands of its
// value. Each kind says that itself, with the functions that the views use too, so the log tells nothing that the views would not show.
// Kinds and forms of newer versions are shown by kind and key alone.
import { ELECTION, ELECTION_KEY, HANDOVER, HANDOVER_KEY } from '../../lib/protocol/coordination-events.ts';
import { forgottenPeer } from '../../lib/protocol/forget.ts';
import { isId } from '../../lib/ids.ts';
import { kindOf } from '../../lib/protocol/kinds.ts';
import type { Operation, Value } from '../../lib/protocol/operation.ts';
import { tokenText } from '../../lib/protocol/roles.ts';
import { COPIES, COPIES_SETTING, TRASH_SETTING } from '../../lib/protocol/setting.ts';
import type { Facts, Register } from './base/kind.ts';
import { REGISTERS } from './kinds.ts';

/** JSON of one event, without what depends on who looks. */
export interface EventFacts {
  readonly kind: string;
  readonly key: string;
  /** Wall time in ISO form, if the value carries one: for display, it orders nothing. */
  readonly at: string | null;
  readonly deleted?: true;
  readonly [part: string]: unknown;
}

type Described = Pick<Register<unknown>, 'parts' | 'facts'>;

/** What machines say, and what people decide for a whole network. */
const OF_MACHINES: Readonly<Record<string, Described>> = {
  forget: {
    parts: (key) => {
      const peer = forgottenPeer(key);
      return isId(peer) ? { peer } : undefined;
    },
  },
  election: {
    parts: ELECTION_KEY.parse,
    facts: (value) => ({ ...ELECTION.decode(value) }),
  },
  handover: {
    parts: HANDOVER_KEY.parse,
    facts: (value) => {
      const { token, ...facts } = HANDOVER.decode(value);
      return { ...facts, token: tokenText(token) };
    },
  },
  setting: {
    parts: (key) => (key === COPIES_SETTING ? { setting: 'copies' } : key === TRASH_SETTING ? { setting: 'trash' } : undefined),
    facts: (value, { setting }: { readonly setting?: string }) => (setting === 'copies' ? { copies: COPIES.decode(value).machines } : {}),
  },
};
/** What a Date can hold. */
const WALL_MS_MAX = 8.64e15;

export function describeEvent({ key, value }: Pick<Operation, 'key' | 'value'>): EventFacts {
  const kind = kindOf(key);
  const described = REGISTERS.get(kind)?.register ?? (Object.hasOwn(OF_MACHINES, kind) ? OF_MACHINES[kind] : undefined);
  const parts = described?.parts(key);
  const { at, ...facts } = (described && parts && value && factsOf(described, value, parts)) ?? {};
  return {
    ...facts,
    ...parts,
    kind,
    key,
    at: at !== undefined && Math.abs(at) <= WALL_MS_MAX ? new Date(at).toISOString() : null,
    ...(value === null && { deleted: true }),
  };
}

function factsOf(described: Described, value: Value, parts: object): Facts | undefined {
  try {
    return described.facts?.(value, parts);
  } catch {
    return undefined;
  }
}
