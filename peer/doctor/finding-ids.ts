// Names of all findings of `doctor`. Scripts rely on them, and on the exit codes.
import type { FindingId } from '../../lib/api/status.ts';

/** The findings are listed in the order in which they should be fixed. */
export const EXIT_CODES = {
  'no-network': 10,
  'port-taken': 11,
  'host-firewall': 12,
  'wrong-interface': 13,
  'send-blocked': 26,
  'stale-address': 14,
  'untrusted-lan': 27,
  isolated: 15,
  'snooping-without-querier': 16,
  'one-way': 17,
  'multicast-blocked': 18,
  'small-frames': 19,
  'receive-buffer': 20,
  'weak-connection': 21,
  unreachable: 28,
  'other-lan': 22,
  'other-version': 23,
  'other-network': 24,
  'nobody-answers': 25,
} as const satisfies Record<FindingId, number>;

export type { FindingId };
export const FINDING_IDS = Object.keys(EXIT_CODES) as FindingId[];
