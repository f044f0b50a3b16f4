// Describes a failover in the demo's terminal, from the events that its computers report.
import { passedWords, wonWords } from '../output/coordination-words.ts';
import type { CoordinatorFacts, HandoverFacts } from '../start/role-lines.ts';

/** All but `power-cut` are lines of `start --json`. */
export type DemoEvent =
  | { readonly event: 'ready'; readonly peer: string; readonly name: string; readonly http: string }
  | { readonly event: 'power-cut'; readonly name: string }
  | ({ readonly event: 'coordinator' } & CoordinatorFacts)
  | ({ readonly event: 'handover' } & HandoverFacts);

export function failoverText(event: DemoEvent): string | undefined {
  if (event.event === 'power-cut') return `${event.name} has lost power`;
  if (event.event === 'ready') return `${event.name} is back on`;
  if (event.event === 'coordinator' && event.self) return wonWords(event.name, event.term);
  if (event.event !== 'handover' || event.from === event.to) return undefined;
  return passedWords([`the ${event.role} role`], { from: event.names.from ?? undefined, to: event.names.to });
}
