// The interfaces that a kind of network output implements. A renderer is a device that fetches and plays a URL, such as
// a network amplifier, a TV or a Sonos.
import type { Interface } from '../../discovery/interfaces.ts';
import type { Millis } from '../../lib/time.ts';

/** A song's URL and metadata, as sent to a renderer. */
export interface Media {
  readonly url: string;
  /** In the renderer's own spelling. */
  readonly contentType: string;
  /** Tells a DLNA device whether it can seek. */
  readonly dlnaFeatures?: string;
  readonly durationMs: Millis;
  readonly isLive?: boolean;
  readonly title: string;
  readonly artist: string;
  readonly album: string;
  readonly coverUrl: string | undefined;
}

export interface RendererStatus {
  readonly state: 'stopped' | 'loading' | 'playing' | 'paused';
  /** The URL of the current track; empty if there is none. */
  readonly url: string;
  /** Many devices count whole seconds, and some report no position at all. */
  readonly seconds: number | undefined;
}

/** Each call rejects with a PeerError whose message a listener can understand: TIMED_OUT or NO_PEER if the device
 *  doesn't respond, BAD_MESSAGE if its response makes no sense, FORBIDDEN if it doesn't allow remote control, and
 *  UNSUPPORTED if it refuses the action. */
export interface Renderer {
  /** Unique among all kinds of renderers, and unchanged by restarts and new addresses. For UPnP it is the UDN. */
  readonly id: string;
  readonly name: string;
  /** Its maker and model, for bug reports. Never the name that its owner gave it. */
  readonly model?: string;
  /** Its IP address. */
  readonly host: string;
  /** This computer's address on the interface that leads to it. */
  readonly localHost: string;
  /** The content types that it says it can play; empty if it doesn't say. */
  contentTypes(): Promise<readonly string[]>;
  status(): Promise<RendererStatus>;
  load(media: Media): Promise<void>;
  /** Sets or clears the track that follows without a gap. */
  loadNext(media: Media | undefined): Promise<void>;
  play(): Promise<void>;
  pause(): Promise<void>;
  stop(): Promise<void>;
  seek(seconds: number): Promise<void>;
  /** In percent of the device's own scale; undefined if it has no volume control. */
  volume(): Promise<number | undefined>;
  setVolume(percent: number): Promise<void>;
  /** Muting is separate from the volume. Undefined if the device doesn't say. */
  isMuted(): Promise<boolean | undefined>;
  unmute(): Promise<void>;
}

export interface RendererFinder {
  /** Emitted for a new renderer, and again whenever its address or name changes. */
  on(event: 'found', listener: (renderer: Renderer) => void): unknown;
  on(event: 'lost', listener: (id: string) => void): unknown;
  /** Searches on these interfaces only, and loses the renderers on others. It opens no socket before this call. */
  setInterfaces(interfaces: readonly Interface[]): void;
  /** Loses a renderer that has stopped responding, until it is found again. */
  forget(id: string): void;
  close(): Promise<void>;
}
