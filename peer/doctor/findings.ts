// Applies the rules to an examination's evidence. A finding is a cause, with its evidence and advice.
import { type Part, partsOf } from '../../lib/advice.ts';
import type { Evidence, Rule, Diagnosis } from './evidence.ts';
import * as between from './faults-between.ts';
import * as here from './faults-here.ts';
import { FINDING_IDS, type FindingId } from './finding-ids.ts';

export interface Finding extends Readonly<Record<keyof Diagnosis, string>> {
  readonly id: FindingId;
  /** The same texts as data, for a terminal or a page to adapt. */
  readonly parts?: Readonly<Record<keyof Diagnosis, readonly Part[]>>;
}

const findingOf = (id: FindingId, { cause, evidence, advice }: Diagnosis): Finding => ({
  id,
  cause: String(cause),
  evidence: String(evidence),
  advice: String(advice),
  parts: { cause: partsOf(cause), evidence: partsOf(evidence), advice: partsOf(advice) },
});

const RULES: { readonly [Id in FindingId]: Rule } = {
  'no-network': (evidence) => here.onlyIpv6(evidence) ?? here.noNetwork(evidence),
  'port-taken': here.portTaken,
  'host-firewall': (evidence) => here.windowsFirewall(evidence) ?? here.hostFirewall(evidence),
  'wrong-interface': here.wrongInterface,
  'send-blocked': here.sendBlocked,
  'stale-address': (evidence) => here.foreignAddress(evidence) ?? between.movedMachine(evidence),
  'untrusted-lan': here.untrustedLan,
  isolated: between.isolated,
  'snooping-without-querier': between.forgetfulSwitch,
  'one-way': between.oneWay,
  'multicast-blocked': between.multicastBlocked,
  'small-frames': between.smallFrames,
  'receive-buffer': here.receiveBuffer,
  'weak-connection': between.weakConnection,
  unreachable: between.unreachableMember,
  'other-lan': between.otherLan,
  'other-version': (evidence) => between.outdatedRelease(evidence) ?? between.otherVersion(evidence),
  'other-network': between.otherNetwork,
  'nobody-answers': between.nobodyAnswers,
};

/** These findings are reported even if something else is wrong with the connection between machines. */
const BESIDES: readonly FindingId[] = ['port-taken', 'small-frames', 'receive-buffer', 'weak-connection'];

/** These findings explain why nobody answers, so they don't apply to a house that is all on this computer. */
const ALONE: readonly FindingId[] = ['other-network', 'nobody-answers'];

/** @returns the findings, in the order in which to fix them. Apart from those in `BESIDES`, only the first is reported,
 *  because the others are usually its consequences. */
export function findingsOf(evidence: Evidence): readonly Finding[] {
  const found = FINDING_IDS.flatMap((id) => {
    const told = evidence.isWholeHouseHere && ALONE.includes(id) ? undefined : RULES[id](evidence);
    return told ? [findingOf(id, told)] : [];
  });
  const apart = found.find(({ id }) => !BESIDES.includes(id));
  // A computer has to be updated whatever else is wrong.
  return found.filter(({ id }) => id === apart?.id || id === 'other-version' || BESIDES.includes(id));
}
