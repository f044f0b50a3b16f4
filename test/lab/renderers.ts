// Real UPnP renderers on lab hosts. Each has its own sound card, and what it plays is decoded as a coded album.
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Passage, Transcript } from './coded-album.ts';
import { curl } from './curl.ts';
import type { Host } from './lab.ts';
import type { Running } from './running.ts';
import { SoundCard } from './sound-card.ts';
import { until } from './until.ts';
import { installed } from './world.ts';

export const RENDERER_KINDS = ['gmediarender', 'rygel'] as const;
export type RendererKind = (typeof RENDERER_KINDS)[number];

export const RENDERER_PORT = 49_494;
/** A renderer counts as silent after this long without sound. */
const SILENT_MS = 1_500;
/** TCP repeats a dropped connection attempt after a second. */
const DELAY_CONNECTIONS = `table inet starting {
  chain input { type filter hook input priority 0; tcp dport ${RENDERER_PORT} drop; }
}
`;

const SERVICES = {
  gmediarender: {
    version: 1,
    AVTransport: '/upnp/control/rendertransport1',
    RenderingControl: '/upnp/control/rendercontrol1',
  },
  rygel: {
    version: 2,
    AVTransport: '/Control/Playbin/RygelAVTransport',
    RenderingControl: '/Control/Playbin/RygelRenderingControl',
  },
} as const;

/** Why this renderer can't run here, in the form of tap's `skip` option; false if it can. */
export function rendererMissing(kind: RendererKind): false | string {
  const missing = [kind, 'pulseaudio', 'pactl', 'parec', 'dbus-daemon', 'ffmpeg', 'curl'].filter((p) => !installed(p));
  return missing.length > 0 && `${missing.join(', ')} not installed (.ci/tools lists the packages)`;
}

export class LabRenderer {
  readonly kind: RendererKind;
  readonly host: Host;
  readonly name: string;
  readonly transcript = new Transcript();
  readonly #card: SoundCard;
  readonly #env: NodeJS.ProcessEnv;
  #process: Running | undefined;

  private constructor(kind: RendererKind, host: Host, name: string, card: SoundCard) {
    this.kind = kind;
    this.host = host;
    this.name = name;
    this.#card = card;
    const bus = `unix:path=${join(host.directory, 'bus')}`;
    this.#env = { ...card.stereo(), DBUS_SESSION_BUS_ADDRESS: bus, DBUS_SYSTEM_BUS_ADDRESS: bus };
    host.spawn('dbus-daemon', ['--session', '--nofork', `--address=${bus}`], { name: 'dbus', env: this.#env });
    this.transcript.follow(card);
  }

  /** Starts a renderer and records it until `close`. */
  static async start(kind: RendererKind, host: Host, name: string): Promise<LabRenderer> {
    const renderer = new LabRenderer(kind, host, name, await SoundCard.start(join(host.directory, 'card')));
    await until('D-Bus is running', () => existsSync(join(host.directory, 'bus')), Boolean);
    // GStreamer leaves its volume to PulseAudio, which resets it for each new stream. With this module, a volume that
    // was set during playback lasts.
    await host.exec('pactl', ['load-module', 'module-stream-restore'], { env: renderer.#env });
    await renderer.switchOn();
    return renderer;
  }

  get process(): Running {
    return this.#process as Running;
  }

  /** Starts the program, also after it was killed. It keeps its identity and its port. */
  async switchOn(): Promise<void> {
    const argv = this.kind === 'rygel' ? this.#rygelArguments() : this.#gmediarenderArguments();
    // gmediarender accepts requests before it has finished starting, and aborts if one is in progress at that moment.
    // Running peers would send one as soon as it announces itself.
    await this.host.run('nft', ['-f', '-'], DELAY_CONNECTIONS);
    this.#process = this.host.spawn(this.kind, argv, { name: this.kind, env: this.#env });
    const isReady = (output: string): boolean => this.kind !== 'gmediarender' || output.includes('Ready for rendering');
    await until(`${this.kind} has started`, () => this.process.tail(), isReady);
    await this.host.run('nft', ['delete', 'table', 'inet', 'starting']);
    const state = (): Promise<string> =>
      this.state().catch((error: Error) => `${error.message}\n${this.process.tail()}`);
    await until(`${this.kind} responds`, state, (now) => /^[A-Z_]+$/.test(now));
  }

  close(): void {
    this.#card.stop();
  }

  /** Waits until a passage that started after `sinceMs` has lasted a second and satisfies `holds`. */
  async hear(claim: string, sinceMs: number, holds: (passage: Passage) => boolean = () => true): Promise<Passage> {
    const fits = (passage: Passage): boolean =>
      passage.startMs >= sinceMs && passage.endMs - passage.startMs >= 1_000 && holds(passage);
    const passages = (): Passage[] => this.transcript.passages(sinceMs);
    const { value } = await until(`${this.name}: ${claim}`, passages, (all) => all.some(fits));
    return value.find(fits) as Passage;
  }

  /** Waits for one more second of unbroken sound. */
  async stillPlays(): Promise<void> {
    const { nowMs } = this.transcript;
    const goesOn = ({ startMs, endMs }: Passage): boolean => endMs - Math.max(startMs, nowMs) >= 1_000;
    const passages = (): Passage[] => this.transcript.passages(nowMs);
    await until(`${this.name} is playing`, passages, (all) => all.some(goesOn));
  }

  /** Waits for silence. @returns the last passage before it */
  async silence(): Promise<Passage> {
    const last = (): Passage | undefined => this.transcript.passages().at(-1);
    const isSilent = (passage?: Passage): boolean => this.transcript.nowMs - (passage?.endMs ?? 0) >= SILENT_MS;
    return (await until(`${this.name} is silent`, last, isSilent)).value as Passage;
  }

  // The device's own buttons and display. These requests never leave its host.

  async press(button: 'Play' | 'Pause' | 'Stop'): Promise<void> {
    await this.#call('AVTransport', button, button === 'Play' ? { Speed: 1 } : {});
  }

  /** Plays a URL, as another app would. */
  async playUrl(url: string): Promise<void> {
    if ((await this.state()) !== 'STOPPED') await this.press('Stop');
    await this.#call('AVTransport', 'SetAVTransportURI', { CurrentURI: url, CurrentURIMetaData: '' });
    await this.press('Play');
  }

  async setVolume(percent: number): Promise<void> {
    await this.#call('RenderingControl', 'SetVolume', { Channel: 'Master', DesiredVolume: percent });
  }

  async volume(): Promise<number> {
    return Number(field(await this.#call('RenderingControl', 'GetVolume', { Channel: 'Master' }), 'CurrentVolume'));
  }

  async state(): Promise<string> {
    return field(await this.#call('AVTransport', 'GetTransportInfo'), 'CurrentTransportState');
  }

  /** The URL and the escaped DIDL-Lite metadata of what is loaded. */
  async media(): Promise<{ readonly url: string; readonly metadata: string }> {
    const xml = await this.#call('AVTransport', 'GetMediaInfo');
    return { url: field(xml, 'CurrentURI'), metadata: field(xml, 'CurrentURIMetaData') };
  }

  async #call(service: 'AVTransport' | 'RenderingControl', action: string, args: object = {}): Promise<string> {
    const { version, [service]: path } = SERVICES[this.kind];
    const type = `urn:schemas-upnp-org:service:${service}:${version}`;
    const values = Object.entries({ InstanceID: 0, ...args }).map(([name, value]) => `<${name}>${value}</${name}>`);
    const envelope =
      '<?xml version="1.0"?><s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/"><s:Body>' +
      `<u:${action} xmlns:u="${type}">${values.join('')}</u:${action}></s:Body></s:Envelope>`;
    const headers = ['-H', 'Content-Type: text/xml; charset="utf-8"', '-H', `SOAPAction: "${type}#${action}"`];
    const url = `http://${this.host.address}:${RENDERER_PORT}${path}`;
    const { status, body } = await curl(this.host, url, ...headers, '--data-binary', envelope);
    if (status !== 200) throw new Error(`${this.name} answered ${action} with ${status}: ${body}`);
    return body;
  }

  #gmediarenderArguments(): string[] {
    const uuid = `00000000-0000-4000-8000-${String(this.host.number).padStart(12, '0')}`;
    const device = ['-I', 'eth0', '-p', String(RENDERER_PORT), '-f', this.name, '-u', uuid];
    return [...device, '--gstout-audiosink', 'pulsesink', '--logfile', join(this.host.directory, 'actions.log')];
  }

  #rygelArguments(): string[] {
    const folder = this.#env['XDG_CONFIG_HOME'] as string;
    mkdirSync(folder, { recursive: true });
    const settings = `[general]\nipv6=false\n[MediaExport]\nenabled=false\n[Playbin]\nenabled=true\ntitle=${this.name}\n`;
    writeFileSync(join(folder, 'rygel.conf'), settings);
    return ['-n', 'eth0', '-p', String(RENDERER_PORT)];
  }
}

const field = (xml: string, name: string): string => new RegExp(`<${name}>([^<]*)<`).exec(xml)?.[1] ?? '';
