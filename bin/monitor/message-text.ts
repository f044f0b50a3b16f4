// Formats protocol messages for the monitor, as JSON and as text.
import { ELECTION, HANDOVER } from '../../lib/protocol/coordination-events.ts';
import { type PeerId, shortId } from '../../lib/ids.ts';
import { isEvent, kindOf } from '../../lib/protocol/kinds.ts';
import type { Beat, Message } from '../../lib/protocol/messages.ts';
import type { Operation } from '../../lib/protocol/operation.ts';
import { describeEvent } from '../../peer/user-data/describe-event.ts';
import { electionWords, handOverWords, listed, passedWords } from '../output/coordination-words.ts';
import { plural } from '../output/text.ts';
import { coordinationText, type NameOf, pulseText } from './coordination-text.ts';

export type JsonFields = Record<string, unknown>;

/** Contains no raw bytes: hashes are in hex, and values are given by their length and their event log fields. */
export function messageJson(message: Message): JsonFields {
  switch (message.kind) {
    case 'beat': {
      const { root, head } = message;
      return { ...message, root: hexOf(root), head: head && `${shortId(head.epoch)}:${head.seq}` };
    }
    case 'operations': {
      const { kind, network, operations } = message;
      return { kind, network, origin: operations[0]?.origin, operations: operations.map(operationJson) };
    }
    case 'challenge':
      return { kind: message.kind, nonce: hexOf(message.nonce) };
    case 'proof':
      return { kind: message.kind, nonce: hexOf(message.nonce), counter: message.counter };
    case 'probe':
    case 'probed':
      return { ...message, padding: message.padding.byteLength };
    default:
      return { ...message };
  }
}

const hexOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');

function operationJson({ epoch, seq, lamport, key, value }: Operation): JsonFields {
  const own = { epoch, seq, lamport, key, bytes: value?.byteLength ?? null };
  return isEvent(key) ? { ...describeEvent({ key, value }), ...own } : own;
}

/** Only a terminal gets the names of the algorithms, because scripts may be matching the piped lines. */
export function messageText(message: Message, sender: PeerId, nameOf: NameOf = shortId, isTerminal = false): string {
  switch (message.kind) {
    case 'beat':
      return beatText(message, sender, nameOf, isTerminal ? 'Lamport time' : 'time');
    case 'goodbye':
      return 'goodbye: shutting down';
    case 'ping':
    case 'pong':
      return `${message.kind} ${message.nonce}`;
    case 'operations':
      return operationsText(message.operations, sender, nameOf, isTerminal ? 'at Lamport time' : 'at');
    case 'election':
    case 'answer':
    case 'coordinator':
      return `${isTerminal ? 'Bully ' : ''}${coordinationText(message, sender, nameOf)}`;
    case 'challenge':
      return 'challenge: requesting proof of liveness';
    case 'proof':
      return `proof: online, ${plural(message.counter, 'datagram')} sent`;
    case 'probe':
      return `probe ${message.number}: requesting replies to ${message.answer}`;
    case 'probed':
      return `probed: received probe ${message.number}, ${message.heard} by multicast so far`;
    default:
      return coordinationText(message, sender, nameOf) ?? message.kind;
  }
}

function beatText(beat: Beat, sender: PeerId, nameOf: NameOf, timeLabel: string): string {
  const { pulse, lamport, head, root, heard, asks } = beat;
  const parts = [
    `${timeLabel} ${lamport}`,
    `root ${shortId(hexOf(root))}`,
    ...(head ? [`log ${shortId(head.epoch)}:${head.seq}`] : []),
    `sees ${heard.length > 0 ? listed(heard.map(nameOf)) : 'no one'}`,
    ...(asks ? ['requesting unicast'] : []),
    ...(beat.distant ? [] : [paceText(beat)]),
  ];
  return `beat: ${pulseText(pulse, sender, nameOf)}; ${parts.join('; ')}`;
}

function paceText({ pulse, activeForMs }: Beat): string {
  if (activeForMs === undefined) return 'always active';
  if (pulse.resting) return 'resting';
  // A computer that is only active because another one runs an older release, which can't rest, has no time to show.
  return activeForMs > 0 ? `active for another ${Math.ceil(activeForMs / 1_000)} s` : 'active';
}

/** The most operations to list in one line. */
const NAMED_MAX = 4;

function operationsText(operations: readonly Operation[], sender: PeerId, nameOf: NameOf, timeLabel: string): string {
  const origin = operations[0]?.origin;
  const whose = origin === undefined || origin === sender ? '' : ` from ${nameOf(origin)}`;
  const named = operations
    .slice(0, NAMED_MAX)
    .map((operation) => `${timeLabel} ${operation.lamport}: ${operationText(operation, nameOf)}`);
  const more = operations.length > NAMED_MAX ? [`${operations.length - NAMED_MAX} more`] : [];
  return `operation${operations.length === 1 ? '' : 's'}${whose} ${[...named, ...more].join('; ')}`;
}

/** Matches long ids in keys, which are shortened for display. */
const LONG_ID = /([0-9a-f]{8})[0-9a-f]{24}/g;

/** Longest text of a value. */
const VALUE_MAX = 60;

/** Formats an operation as its key and value, or as a sentence for an election or a hand-over. */
export function operationText({ key, value }: Pick<Operation, 'key' | 'value'>, nameOf: NameOf): string {
  const short = key.replace(LONG_ID, '$1');
  if (value === null) return `${short} deleted`;
  try {
    return coordinationEvent(kindOf(key), value, nameOf) ?? `${short} (${valueText({ key, value })})`;
  } catch {
    return `${short} (${plural(value.byteLength, 'byte')}, from another version)`;
  }
}

/** Describes a value by its event log fields, such as the name of a playlist, or else by its size. */
function valueText({ key, value }: Pick<Operation, 'key'> & { readonly value: Uint8Array }): string {
  const {
    kind: _,
    key: __,
    at: ___,
    ...facts
  } = isEvent(key) ? describeEvent({ key, value }) : { kind: '', key, at: null };
  const told = Object.values(facts).filter(
    (fact) => ['string', 'number'].includes(typeof fact) && !key.includes(String(fact)),
  );
  return told.join(', ').replace(LONG_ID, '$1').slice(0, VALUE_MAX) || plural(value.byteLength, 'byte');
}

/** @throws PeerError BAD_OPERATION for a form that this version does not know */
function coordinationEvent(kind: string, value: Uint8Array, nameOf: NameOf): string | undefined {
  if (kind === 'election') {
    const { coordinator, before, term, reason } = ELECTION.decode(value);
    const why = electionWords(reason, before === null ? undefined : nameOf(before));
    return `${nameOf(coordinator)} is now the coordinator, term ${term}: ${why}`;
  }
  if (kind !== 'handover') return undefined;
  const { role, from: holder, to, why } = HANDOVER.decode(value);
  const from = holder === null ? undefined : nameOf(holder);
  return `${passedWords([role], { from, to: nameOf(to), again: holder === to })}: ${handOverWords(why, from)}`;
}
