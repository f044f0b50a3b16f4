// Examines the network automatically when this machine finds itself alone. It does so once, until it has met others
// again or its addresses change. Machines that answer although multicast doesn't reach them are then contacted by their
// addresses.
import { type Address, parseAddress } from '../../discovery/address.ts';
import type { Interface } from '../../discovery/interfaces.ts';
import { everySecond } from '../../lib/clocks/every-second.ts';
import type { PeerId } from '../../lib/ids.ts';
import type { Clock, Millis } from '../../lib/time.ts';
import { PEER_PORT_DEFAULT } from '../transport/ports.ts';
import type { Examination } from './examine.ts';
import type { FindingId } from './finding-ids.ts';
import type { Finding } from './findings.ts';

/** Longer than machines take to find each other on a bad Wi-Fi. */
const APART_MS: Millis = 12_000;

/** Being alone is no fault, and the other three are reported as problems of their own or are plain to see. */
const NO_WARNING: readonly FindingId[] = ['nobody-answers', 'no-network', 'untrusted-lan', 'unreachable'];

const warningIn = ({ findings }: Examination): Finding | undefined =>
  findings.find(({ id }) => !NO_WARNING.includes(id));

export interface SelfCheckOptions {
  readonly clock: Clock;
  readonly interfaces: () => readonly Interface[];
  /** Whether no other machine is online, or none whose multicasts arrive. */
  readonly isApart: () => boolean;
  readonly examine: (interfaces: readonly Interface[]) => Promise<Examination>;
  /** Receives the finding, or undefined if there is nothing to warn about, as when the others are simply off. */
  readonly onFinding: (finding: Finding | undefined) => void;
  /** Called when the finding no longer applies, because its cause is gone or this machine is on another LAN. */
  readonly onOver: () => void;
  /** Receives each machine that answered, with its address. */
  readonly onMachine: (peer: PeerId, address: Address) => void;
  readonly onError: (error: unknown) => void;
}

export class SelfCheck {
  #finding: Finding | undefined;
  readonly #options: SelfCheckOptions;
  /** This machine's addresses. If they change, it may be on another LAN, where the finding doesn't apply. */
  #place = '';
  #apartSince: Millis | undefined;
  #hasLooked = false;
  #stopLooking: (() => void) | undefined;

  constructor(options: SelfCheckOptions) {
    this.#options = options;
  }

  /** The cause that keeps this machine from others. */
  get finding(): Finding | undefined {
    return this.#finding;
  }

  start(): void {
    this.#stopLooking = everySecond(() => void this.look());
  }

  stop(): void {
    this.#stopLooking?.();
  }

  /** Runs a check that a person asked for, and lets its result replace the finding. */
  async recheck(examine: () => Promise<Examination>): Promise<Examination> {
    const { isApart, onFinding, onOver } = this.#options;
    const place = this.#place;
    const examination = await examine();
    const finding = warningIn(examination);
    if (place !== this.#place || !isApart() || finding?.id === this.#finding?.id) return examination;

    this.#finding = finding;
    if (finding) onFinding(finding);
    else onOver();
    return examination;
  }

  /** Runs every second, and starts the examination once this machine has been alone for `APART_MS`. Only tests wait for
   *  the promise. */
  async look(): Promise<void> {
    const { clock, interfaces, isApart, examine, onFinding, onOver, onMachine, onError } = this.#options;
    const outward = interfaces().filter(({ loopback }) => !loopback);
    const place = outward.map(({ address }) => address).join();

    if (!isApart() || place !== this.#place) {
      this.#place = place;
      this.#apartSince = undefined;
      this.#hasLooked = false;
      const hadFinding = this.#finding !== undefined;
      this.#finding = undefined;
      if (hadFinding) onOver();
    }

    if (!isApart() || outward.length === 0) return;
    this.#apartSince ??= clock.now();
    if (this.#hasLooked || clock.now() - this.#apartSince < APART_MS) return;
    this.#hasLooked = true;

    try {
      const examination = await examine(outward);
      if (place !== this.#place) return;
      this.#finding = warningIn(examination);
      for (const { id, address, answers } of examination.mesh)
        if (answers) onMachine(id, parseAddress(address, PEER_PORT_DEFAULT));
      onFinding(this.#finding);
    } catch (error) {
      onError(error);
    }
  }
}
