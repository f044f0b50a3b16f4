// Messages of coordination in words, for people.
import type { Pulse } from '../../lib/protocol/coordination-messages.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Message } from '../../lib/protocol/messages.ts';
import { type Role, tokenText } from '../../lib/protocol/roles.ts';
import { listed } from '../output/coordination-words.ts';

/** Name of a machine by its id or short id: its nick where that is known. */
export type NameOf = (peer: string) => string;

/** The wire tells no more than 655 s, which mean never. */
const NEVER_MS = 655_000;

const heardText = (ageMs: number): string => (ageMs >= NEVER_MS ? 'not seen recently' : `seen ${ageMs} ms ago`);

function followsText({ coordinator, term, ageMs, lone }: Pulse, sender: PeerId, nameOf: NameOf): string {
  if (coordinator === null) return 'no known coordinator';
  if (coordinator === sender) return `coordinator for term ${term}${lone ? ', no other computers seen' : ''}`;
  return `following ${nameOf(coordinator)} in term ${term}, ${heardText(ageMs)}`;
}

/** The grant's number is that of the coordinator whom the pulse names. */
const claimText = ({ role, number }: { readonly role: Role; readonly number: number }): string =>
  `${role} (${number > 0 ? `grant ${number}` : 'an earlier grant'})`;

export function pulseText(pulse: Pulse, sender: PeerId, nameOf: NameOf): string {
  const { number, rank, asks, claims, renewals } = pulse;
  const renewed = renewals.map((renewal) => `grant ${renewal.number} as of pulse ${renewal.echo}`);
  const parts = [
    followsText(pulse, sender, nameOf),
    ...(claims.length > 0 ? [`holds ${listed(claims.map(claimText))}`] : []),
    ...(renewals.length > 0 ? [`renewing ${listed(renewed)}`] : []),
    ...(asks ? ['requesting renewals'] : []),
  ];
  return `pulse ${number}, rank ${rank}: ${parts.join('; ')}`;
}

/** @returns undefined for other messages */
export function coordinationText(message: Message, sender: PeerId, nameOf: NameOf): string | undefined {
  switch (message.kind) {
    case 'pulse':
      return pulseText(message.pulse, sender, nameOf);
    case 'election':
      return `election: candidate with rank ${message.rank}, latest known term ${message.term}`;
    case 'answer':
      return `answer: ${nameOf(message.higher)} is online and outranks ${nameOf(message.candidate)}`;
    case 'coordinator':
      return `coordinator: elected for term ${message.term}`;
    case 'suspect':
      return `suspect: ${nameOf(message.coordinator)}, coordinator for term ${message.term}, appears to be offline`;
    case 'promised':
      return `promised: term ${message.term} is already taken, a higher term is needed`;
    case 'grant': {
      const { role, term, number, boot, echo } = message;
      const token = tokenText({ term, coordinator: sender, number });
      return `grant: ${role} role with token ${token}, boot ${boot.slice(0, 8)} as of pulse ${echo}`;
    }
    case 'revoke':
      return `revoke: give up the ${message.role} role, term ${message.term}`;
    case 'release':
      return `release: gave up the ${message.role} role (${message.why}), grant ${message.number} of term ${message.term}`;
    case 'relay':
      return `relay: is ${nameOf(message.peer)} online?`;
    case 'relayed':
      return `relayed: ${nameOf(message.peer)} is online`;
    case 'died':
      return `died: the process on ${nameOf(message.peer)} exited, boot ${message.boot.slice(0, 8)}`;
    default:
      return undefined;
  }
}
