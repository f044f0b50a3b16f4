// The measurements of the link to each machine, as `doctor` prints them.
import { formatAddress } from '../../discovery/address.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import { jitterOf, type ProbedMachine, median, percentLost, SIZES } from './probed-machine.ts';

export interface MeshJson {
  readonly id: PeerId;
  readonly name: string;
  readonly address: string;
  /** Figures are null where nothing was measured, because the machine is silent. */
  readonly roundTripMs: Millis | null;
  readonly jitterMs: Millis | null;
  readonly lossPercent: number | null;
  /** The loss of multicasts on the way to the machine (`there`), and on the way from it (`here`). */
  readonly multicastLossPercent: { readonly there: number | null; readonly here: number | null };
  /** The longest datagram that was answered. */
  readonly bytesMax: number | null;
  /** Does it answer at all? */
  readonly answers: boolean;
  /** Whether it is on another LAN. Multicast is then not measured. */
  readonly distant: boolean;
}

const rounded = (ms: Millis | null): Millis | null => (ms === null ? null : Math.round(ms * 100) / 100);

/** @param calls the number of multicast probes that this computer sent */
export const meshRow = (machine: ProbedMachine, calls: number): MeshJson => ({
  id: machine.peer,
  name: machine.name,
  address: machine.address ? formatAddress(machine.address) : '',
  roundTripMs: rounded(median(machine.roundTripsMs)),
  jitterMs: rounded(jitterOf(machine.roundTripsMs)),
  lossPercent: percentLost(machine.questions),
  multicastLossPercent: {
    there:
      machine.isDistant || machine.callsHeard === undefined
        ? null
        : percentLost({ sent: calls, arrived: machine.callsHeard }),
    here: machine.isDistant ? null : percentLost(machine.multicastReplies.members),
  },
  bytesMax: SIZES.findLast((size) => machine.sizes[size].arrived > 0) ?? null,
  answers: machine.answers,
  distant: machine.isDistant,
});
