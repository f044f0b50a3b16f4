// Devices that are connected to this machine at this moment: open web pages, and the machine's own loudspeaker.
import type { DEVICE_TYPES } from '../../lib/api/playback.ts';
import { contentId, type DeviceId, type PeerId } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';

export type DeviceType = (typeof DEVICE_TYPES)[number];

/** The device id of a computer's speaker. */
export const speakerIdOf = (peer: PeerId): DeviceId => contentId<DeviceId>('device', 'loudspeaker', peer);

export interface OpenDevice {
  readonly id: DeviceId;
  readonly type: DeviceType;
  /** Name of the person who uses the device; empty for a loudspeaker. */
  readonly person: string;
  /** True if the sound comes out of this machine, and not of a phone that asks it for music. */
  readonly isHere: boolean;
  /** Distance to the place where its queue should be, while several devices play it. Undefined otherwise. */
  readonly offMs?: Millis | undefined;
}

export class OpenDevices {
  /** By id, the latest connection last. A page that connects anew may come before its old connection has ended. */
  readonly #open = new Map<DeviceId, OpenDevice[]>();
  readonly #off = new WeakMap<OpenDevice, Millis | undefined>();
  readonly #onChange: (gone?: DeviceId) => void;

  /** @param onChange is told which device has left, if one has */
  constructor(onChange: (gone?: DeviceId) => void) {
    this.#onChange = onChange;
  }

  /** @returns a function that ends the connection */
  open(device: OpenDevice): () => void {
    this.#open.set(device.id, [...(this.#open.get(device.id) ?? []), device]);
    this.#onChange();
    return () => {
      const left = (this.#open.get(device.id) ?? []).filter((one) => one !== device);
      if (left.length > 0) this.#open.set(device.id, left);
      else this.#open.delete(device.id);
      this.#onChange(left.length > 0 ? undefined : device.id);
    };
  }

  /** Notes how far a device is off. @returns whether it is connected here */
  isOff(id: DeviceId, offMs: Millis | undefined): boolean {
    const connections = this.#open.get(id);
    const latest = connections?.at(-1);
    if (latest === undefined) return false;
    this.#off.set(latest, offMs);
    return true;
  }

  all(): readonly OpenDevice[] {
    return [...this.#open.values()].map((connections) => {
      const latest = connections.at(-1) as OpenDevice;
      return { ...latest, offMs: this.#off.get(latest) };
    });
  }
}
