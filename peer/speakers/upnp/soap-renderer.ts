// Implements `Renderer` with the actions of a device's UPnP services.
import type { Description } from './description.ts';
import { didlOf } from './didl.ts';
import { badResponse } from './http.ts';
import type { Media, Renderer, RendererStatus } from '../renderer.ts';
import { type Arguments, call, ignoreRefusal, type Results } from './soap.ts';
import { formatTime, parseTime } from './times.ts';
import { VolumeControl } from './volume.ts';

type State = RendererStatus['state'];

const STATES: ReadonlyMap<string, State> = new Map([
  ['STOPPED', 'stopped'],
  ['NO_MEDIA_PRESENT', 'stopped'],
  ['PLAYING', 'playing'],
  ['PAUSED_PLAYBACK', 'paused'],
  ['PAUSED', 'paused'],
]);

/** The URL that a device reports; empty for none. Rygel, a renderer for Linux, escapes URLs twice. */
const urlOf = (text = ''): string => (text === 'NOT_IMPLEMENTED' ? '' : text.replaceAll('&amp;', '&'));

export class SoapRenderer implements Renderer {
  readonly id: string;
  readonly name: string;
  readonly model?: string;
  readonly host: string;
  readonly localHost: string;
  readonly #device: Description;
  readonly #volume: VolumeControl;
  #contentTypes: readonly string[] | undefined;

  constructor(device: Description) {
    this.id = device.udn;
    this.name = device.name;
    this.model = device.model;
    this.host = device.host;
    this.localHost = device.localHost;
    this.#device = device;
    this.#volume = new VolumeControl(device);
  }

  async contentTypes(): Promise<readonly string[]> {
    const { connections } = this.#device;
    if (this.#contentTypes !== undefined || connections === undefined) return this.#contentTypes ?? [];
    const results = await call(this.#device, connections, 'GetProtocolInfo', {}).catch(ignoreRefusal);
    // Each entry has the form protocol:network:type:details. The type may be any printable ASCII except a colon.
    const types = (results?.('Sink') ?? '')
      .split(',')
      .flatMap((entry) => /^http-get:[^:]*:([ -9;-~]{1,100}):/.exec(entry.trim())?.[1] ?? []);
    return (this.#contentTypes = [...new Set(types)]);
  }

  async status(): Promise<RendererStatus> {
    // The state is read last. Otherwise a song that ends between the two requests would seem to play from 0:00 again.
    const position = await this.#transport('GetPositionInfo').catch(ignoreRefusal);
    let url = urlOf(position?.('TrackURI'));
    // Some devices only report a track while they are playing it, and some never do.
    if (url === '') url = urlOf((await this.#transport('GetMediaInfo').catch(ignoreRefusal))?.('CurrentURI'));
    return { state: await this.#state(), url, seconds: parseTime(position?.('RelTime') ?? '') };
  }

  async load(media: Media): Promise<void> {
    const metadata = didlOf(media, this.#device);
    // Sonos only takes an endless stream under its own scheme.
    const url = media.isLive && this.#device.isSonos ? media.url.replace(/^http:/, 'x-rincon-mp3radio:') : media.url;
    await this.#transport('SetAVTransportURI', { CurrentURI: url, CurrentURIMetaData: metadata });
  }

  async loadNext(media: Media | undefined): Promise<void> {
    const metadata = media === undefined ? '' : didlOf(media, this.#device);
    await this.#transport('SetNextAVTransportURI', { NextURI: media?.url ?? '', NextURIMetaData: metadata });
  }

  play(): Promise<void> {
    return this.#enter(['playing'], 'Play', { Speed: 1 });
  }

  pause(): Promise<void> {
    return this.#enter(['paused'], 'Pause');
  }

  stop(): Promise<void> {
    return this.#enter(['stopped'], 'Stop');
  }

  async seek(seconds: number): Promise<void> {
    await this.#transport('Seek', { Unit: 'REL_TIME', Target: formatTime(seconds) });
  }

  volume(): Promise<number | undefined> {
    return this.#volume.get();
  }

  setVolume(percent: number): Promise<void> {
    return this.#volume.set(percent);
  }

  isMuted(): Promise<boolean | undefined> {
    return this.#volume.isMuted();
  }

  unmute(): Promise<void> {
    return this.#volume.unmute();
  }

  async #state(): Promise<State> {
    const state = (await this.#transport('GetTransportInfo'))('CurrentTransportState');
    if (state === '') throw badResponse(this.#device, 'no playback state');
    // Besides TRANSITIONING, makers have their own names for buffering, such as LG_TRANSITIONING.
    return STATES.get(state.toUpperCase()) ?? 'loading';
  }

  /** Many devices refuse to enter the state that they are already in, which isn't a failure for the caller. */
  async #enter(states: readonly State[], action: string, args?: Arguments): Promise<void> {
    try {
      await this.#transport(action, args);
    } catch (error) {
      ignoreRefusal(error);
      if (!states.includes(await this.#state())) throw error;
    }
  }

  #transport(action: string, args?: Arguments): Promise<Results> {
    return call(this.#device, this.#device.transport, action, { InstanceID: 0, ...args });
  }
}
