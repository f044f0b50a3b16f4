// Decides which of the demo's computers may lose power.
import type { DemoControl, DemoJson } from '../../lib/api/demo.ts';
import { PeerError } from '../../lib/errors.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';

export interface Switchable {
  readonly id: string;
  readonly name: string;
  readonly isOn: boolean;
  start(): Promise<void>;
  cutPower(): Promise<void>;
  /** Whether this computer knows that every song would still play without the computer that has this ID. */
  canSpare(id: string): Promise<boolean>;
}

export class DemoPower implements DemoControl {
  readonly #computers: readonly Switchable[];
  /** Serialises power changes, because two pages may request them at the same time. */
  readonly #changes = new SerialQueue();

  constructor(computers: readonly Switchable[]) {
    this.#computers = computers;
  }

  async list(): Promise<DemoJson> {
    return { computers: this.#computers.map(({ id, name, isOn }) => ({ id, name, isOn })) };
  }

  /** This is idempotent, because a page retries its request if the computer that received it loses power. */
  setPower(id: string, isOn: boolean): Promise<DemoJson> {
    return this.#changes.run(async () => {
      const computer = this.#computers.find((one) => one.id === id);
      if (!computer) throw new PeerError('NOT_FOUND', 'the demo has no computer with that ID');
      if (computer.isOn !== isOn) await (isOn ? computer.start() : this.#cutPower(computer));
      return this.list();
    });
  }

  /** Restarts the computer that is off. If all are on, it cuts the coordinator's power. */
  toggleCoordinator(coordinatorId: () => Promise<string | undefined>): Promise<void> {
    return this.#changes.run(async () => {
      const off = this.#computers.find(({ isOn }) => !isOn);
      if (off) return off.start();
      const id = await coordinatorId();
      const coordinator = this.#computers.find((one) => one.id === id);
      if (!coordinator) throw new PeerError('BUSY', 'no coordinator is known yet; try again in a moment');
      return this.#cutPower(coordinator);
    });
  }

  async #cutPower(computer: Switchable): Promise<void> {
    const others = this.#computers.filter((other) => other !== computer);
    // The others take a while to notice a power cut, and count the missing computer's copies until then.
    if (others.some(({ isOn }) => !isOn))
      throw new PeerError('BAD_USAGE', 'only one computer can be off at a time; switch the other one back on first');
    if (!(await others[0]?.canSpare(computer.id)))
      throw new PeerError('BUSY', `some songs on ${computer.name} have no copy yet; try again in a moment`, {
        reason: 'noCopyYet',
      });
    await computer.cutPower();
  }
}
