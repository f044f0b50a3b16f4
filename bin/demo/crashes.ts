// Decides which of the demo's computers may crash.
import type { DemoControl, DemoJson } from '../../lib/api/demo.ts';
import { PeerError } from '../../lib/errors.ts';
import { SerialQueue } from '../../lib/async/serial-queue.ts';

export interface Crashable {
  readonly id: string;
  readonly name: string;
  readonly isOn: boolean;
  start(): Promise<void>;
  crash(): Promise<void>;
  /** Whether this computer knows that every song would still play without the computer that has this ID. */
  canSpare(id: string): Promise<boolean>;
}

export class DemoCrashes implements DemoControl {
  readonly #computers: readonly Crashable[];
  /** Serialises crashes and restarts, because two pages may request them at the same time. */
  readonly #changes = new SerialQueue();

  constructor(computers: readonly Crashable[]) {
    this.#computers = computers;
  }

  async list(): Promise<DemoJson> {
    return { computers: this.#computers.map(({ id, name, isOn }) => ({ id, name, isOn })) };
  }

  /** This is idempotent, because a page retries its request if the computer that received it crashes. */
  setRunning(id: string, isOn: boolean): Promise<DemoJson> {
    return this.#changes.run(async () => {
      const computer = this.#computers.find((one) => one.id === id);
      if (!computer) throw new PeerError('NOT_FOUND', 'the demo has no computer with that ID');
      if (computer.isOn !== isOn) await (isOn ? computer.start() : this.#crash(computer));
      return this.list();
    });
  }

  /** Restarts the computer that is down. If all are running, it crashes the coordinator. */
  toggleCoordinator(coordinatorId: () => Promise<string | undefined>): Promise<void> {
    return this.#changes.run(async () => {
      const off = this.#computers.find(({ isOn }) => !isOn);
      if (off) return off.start();
      const id = await coordinatorId();
      const coordinator = this.#computers.find((one) => one.id === id);
      if (!coordinator) throw new PeerError('BUSY', 'no coordinator is known yet; try again in a moment');
      return this.#crash(coordinator);
    });
  }

  async #crash(computer: Crashable): Promise<void> {
    const others = this.#computers.filter((other) => other !== computer);
    // The others take a while to notice a crash, and count the missing computer's copies until then.
    if (others.some(({ isOn }) => !isOn))
      throw new PeerError('BAD_USAGE', 'only one computer can be down at a time; restart the other one first');
    if (!(await others[0]?.canSpare(computer.id)))
      throw new PeerError('BUSY', `some songs on ${computer.name} have no copy yet; try again in a moment`, {
        reason: 'noCopyYet',
      });
    await computer.crash();
  }
}
