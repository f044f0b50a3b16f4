// Lets the computers of an open network find each other on a LAN that they don't trust, such as behind a new router or
// in a hotel. It announces only this peer's id and port. Without a network name, strangers' peers don't try to join.
import type { Candidate, Instance } from '../../discovery/instance.ts';
import type { Interface } from '../../discovery/interfaces.ts';
import { Names } from '../../discovery/names.ts';
import { PROTOCOL_VERSION } from './stream/hello.ts';

export const isBeacon = ({ network }: Instance): boolean => network === '';

export class Beacon {
  readonly #instance: Instance;
  readonly #onCandidate: (candidate: Candidate) => void;
  #names: Names | undefined;
  #addresses = '';

  constructor({ peer, port }: Pick<Instance, 'peer' | 'port'>, onCandidate: (candidate: Candidate) => void) {
    this.#instance = { peer, port, name: '', network: '', version: PROTOCOL_VERSION, httpPort: 0 };
    this.#onCandidate = onCandidate;
  }

  /** Runs on these interfaces from now on. With none, it stops. */
  async setInterfaces(interfaces: readonly Interface[]): Promise<void> {
    const addresses = interfaces.map(({ address }) => address).join();
    if (addresses === this.#addresses) return;
    this.#addresses = addresses;
    const previous = this.#names;
    this.#names = undefined;
    if (interfaces.length > 0) {
      this.#names = new Names({ interfaces });
      this.#names.on('candidate', this.#onCandidate);
      this.#names.publish(this.#instance);
      this.#names.browse();
    }
    await previous?.stop();
  }
}
