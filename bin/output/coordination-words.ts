// Words for elections, hand-overs and leases, in `events` and in the lines of `start`. Each kind of reason has a table.
// A reason of a newer version is shown by its code.
import type { ElectionReason } from '../../peer/coordination/election-steps.ts';
import type { HandOverReason } from '../../peer/coordination/grants.ts';

/** @param before name of the former coordinator */
const ELECTION: Readonly<Record<ElectionReason, (before: string) => string>> = {
  first: () => 'there was no coordinator',
  died: (before) => `the process on ${before} exited`,
  silent: (before) => `${before} stopped responding`,
  left: (before) => `${before} left`,
  deaf: (before) => `${before} lost contact with the others`,
  'stepped-down': (before) => `${before} stepped down`,
  greater: (before) => `it has a higher term than ${before}`,
  promised: () => 'a higher term had already been claimed',
  slept: () => 'after waking from sleep',
};

/** @param holder name of the former holder */
const HAND_OVER: Readonly<Record<HandOverReason, (holder: string) => string>> = {
  first: () => 'it was unassigned',
  died: (holder) => `the process on ${holder} exited`,
  left: (holder) => `${holder} left`,
  silent: (holder) => `${holder} stopped responding`,
  unheard: (holder) => `${holder} did not confirm the role`,
  balance: () => 'to balance the load',
  revoked: (holder) => `it was revoked from ${holder}`,
  leaving: (holder) => `${holder} is leaving`,
  failed: (holder) => `it kept failing on ${holder}`,
  expired: (holder) => `the lease expired on ${holder}`,
  unable: (holder) => `${holder} is no longer eligible`,
  superseded: () => 'it had been reassigned',
};

const wordsOf = (table: Readonly<Record<string, (name: string) => string>>, reason: string, name: string): string =>
  Object.hasOwn(table, reason) ? (table[reason] as (name: string) => string)(name) : reason;

/** The reason after `kitchen coordinates now: `. */
export const electionWords = (reason: string, before: string | undefined): string => wordsOf(ELECTION, reason, before ?? 'the previous coordinator');

export const wonWords = (name: string, term: unknown): string => `${name} won the Bully election, term ${String(term)}`;

/** The reason after `users passed from study to attic: `. */
export const handOverWords = (why: string, holder: string | undefined): string => wordsOf(HAND_OVER, why, holder ?? 'the previous holder');

/** 'users passed from study to attic', 'users and music went to attic', 'users stays on attic'. */
export function passedWords(roles: readonly string[], { from, to, again = false }: { readonly from: string | undefined; readonly to: string; readonly again?: boolean }): string {
  const what = listed(roles);
  if (again) return `${what} ${roles.length === 1 ? 'stays' : 'stay'} on ${to}`;
  return from === undefined ? `${what} assigned to ${to}` : `${what} moved from ${from} to ${to}`;
}

/** 'gateway', 'gateway and users', 'gateway, users and music'. */
export const listed = (words: readonly string[]): string => [words.slice(0, -1).join(', '), ...words.slice(-1)].filter(Boolean).join(' and ');
