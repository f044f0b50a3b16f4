// Describes a failover in the demo's terminal, from the events that its computers report.
import { passedWords, wonWords } from '../output/coordination-words.ts';
import type { CoordinatorFacts, HandoverFacts } from '../start/role-lines.ts';

/** All but `crash` are lines of `start --json`. */
export type DemoEvent =
  | { readonly event: 'ready'; readonly peer: string; readonly name: string; readonly http: string }
  | { readonly event: 'crash'; readonly name: string }
  | ({ readonly event: 'coordinator' } & CoordinatorFacts)
  | ({ readonly event: 'handover' } & HandoverFacts);

export function failoverText(event: DemoEvent): string | undefined {
  if (event.event === 'crash') return `${event.name} has crashed`;
  if (event.event === 'ready') return `${event.name} has restarted`;
  if (event.event === 'coordinator' && event.self) return wonWords(event.name, event.term);
  if (event.event !== 'handover' || event.from === event.to) return undefined;
  return passedWords([`the ${event.role} role`], { from: event.names.from ?? undefined, to: event.names.to });
}
