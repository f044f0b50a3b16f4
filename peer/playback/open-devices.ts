// Devices that are connected to this machine at this moment: open web pages, the machine's own speaker, and
// the network speakers that it sees.
import type { DEVICE_TYPES } from '../../lib/api/playback.ts';
import { contentId, type DeviceId, type PeerId, NETWORK_SPEAKER_PREFIX } from '../../lib/ids.ts';
import type { Millis } from '../../lib/time.ts';
import type { SpeakerProblemCode } from '../../lib/api/playback.ts';

export type DeviceType = (typeof DEVICE_TYPES)[number];

/** The device id of a computer's speaker. */
export const speakerIdOf = (peer: PeerId): DeviceId => contentId<DeviceId>('device', 'loudspeaker', peer);

/** The device id of a network speaker, which is the same on every computer that sees it. Ids are stored, so the
 *  'upnp' in the hash stays for all kinds of renderers. */
export const networkSpeakerIdOf = (rendererId: string): DeviceId =>
  (NETWORK_SPEAKER_PREFIX + contentId('device', 'upnp', rendererId).slice(NETWORK_SPEAKER_PREFIX.length)) as DeviceId;

export const isNetworkSpeakerId = (id: DeviceId): boolean => id.startsWith(NETWORK_SPEAKER_PREFIX);

/** A network speaker's state, according to a computer on its LAN. */
export interface NetworkSpeakerState {
  /** The name that the device gives itself. */
  readonly name: string;
  /** In percent, as last read from the device. */
  readonly volume: number | undefined;
  /** Whether this computer is the one that controls its playback. */
  readonly isDriven: boolean;
  /** The reason that it last failed to play. */
  readonly problem: string | undefined;
  readonly problemCode?: SpeakerProblemCode | undefined;
}

/** `muted` means that a speaker is playing, but says that it is muted. */
export const SOUNDS = ['silent', 'muted', 'audible'] as const;
export type Sound = (typeof SOUNDS)[number];

/** A speaker that reports whether it can be heard. */
export interface SoundSource {
  /** Whether it is playing a queue's music right now, rather than loading or buffering it. */
  isPlaying(): Promise<boolean>;
  /** Undefined if it doesn't say. */
  isMuted(): Promise<boolean | undefined>;
  unmute(): Promise<void>;
}

export interface NetworkSpeaker extends SoundSource {
  state(): NetworkSpeakerState;
  /** Only call this when a person asks. Raising the volume unmutes.
   *  @throws PeerError if the device doesn't accept it */
  setVolume(percent: number): Promise<void>;
}

export interface OpenDevice {
  readonly id: DeviceId;
  readonly type: DeviceType;
  /** Name of the person who uses the device; empty for a speaker. */
  readonly person: string;
  /** True if the sound comes out of this machine, and not of a phone that asks it for music. */
  readonly isHere: boolean;
  /** How far its playback is from the queue's expected position, while several devices play it. Undefined otherwise. */
  readonly offMs?: Millis | undefined;
  /** Set for a computer's speaker that found no audio output when it last tried to play. */
  readonly lacksOutput?: true;
  /** Only for a network speaker. Every computer that sees one lists it. */
  readonly network?: NetworkSpeakerState | undefined;
}

export class OpenDevices {
  /** By id, the latest connection last. A page that connects again may come before its old connection has ended. */
  readonly #open = new Map<DeviceId, OpenDevice[]>();
  readonly #off = new WeakMap<OpenDevice, Millis | undefined>();
  readonly #onChange: (gone?: DeviceId) => void;
  readonly #networkSpeakers = new Map<DeviceId, NetworkSpeaker>();
  readonly #soundSources = new Map<DeviceId, SoundSource>();
  readonly #withoutOutput = new Set<DeviceId>();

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

  /** Lists a network speaker, or with undefined stops listing it. Call it again when its state has changed. Its queue is
   *  left alone, because other computers may still see it. */
  setNetworkSpeaker(id: DeviceId, speaker: NetworkSpeaker | undefined): void {
    if (speaker) this.#networkSpeakers.set(id, speaker);
    else this.#networkSpeakers.delete(id);
    this.#onChange();
  }

  setLacksOutput(id: DeviceId, lacksOutput: boolean): void {
    if (lacksOutput === this.#withoutOutput.has(id)) return;
    if (lacksOutput) this.#withoutOutput.add(id);
    else this.#withoutOutput.delete(id);
    this.#onChange();
  }

  networkSpeaker(id: DeviceId): NetworkSpeaker | undefined {
    return this.#networkSpeakers.get(id);
  }

  /** Registers the player of this computer's speaker. */
  setSoundSource(id: DeviceId, source: SoundSource): void {
    this.#soundSources.set(id, source);
  }

  soundSource(id: DeviceId): SoundSource | undefined {
    return this.#networkSpeakers.get(id) ?? this.#soundSources.get(id);
  }

  /** Records the `offMs` that a device reports. @returns whether the device is connected here */
  recordOffset(id: DeviceId, offMs: Millis | undefined): boolean {
    const connections = this.#open.get(id);
    const latest = connections?.at(-1);
    if (latest === undefined) return false;
    this.#off.set(latest, offMs);
    return true;
  }

  all(): readonly OpenDevice[] {
    const connected = [...this.#open.values()].map((connections): OpenDevice => {
      const latest = connections.at(-1) as OpenDevice;
      return {
        ...latest,
        offMs: this.#off.get(latest),
        ...(this.#withoutOutput.has(latest.id) && { lacksOutput: true }),
      };
    });
    const speakers = [...this.#networkSpeakers].map(([id, speaker]): OpenDevice => ({
      id,
      type: 'speaker',
      person: '',
      isHere: false,
      network: speaker.state(),
    }));
    return [...connected, ...speakers];
  }
}
