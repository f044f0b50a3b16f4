// Reads and sets a renderer's volume in percent, whatever scale the device itself uses, and unmutes it.
import { PeerError } from '../../../lib/errors.ts';
import type { Description } from './description.ts';
import { badResponse, send } from './http.ts';
import { type Arguments, call, ignoreRefusal, type Results, type Service } from './soap.ts';
import { child, descendants, parseXml, textOf } from './xml.ts';

interface Range {
  readonly min: number;
  readonly max: number;
}

const PERCENT: Range = { min: 0, max: 100 };
const INSTANCE = { InstanceID: 0 } as const;
const MASTER = { ...INSTANCE, Channel: 'Master' } as const;

const integerOf = (text: string): number | undefined => (/^-?\d{1,6}$/.test(text) ? Number(text) : undefined);
/** UPnP allows three spellings of a boolean. */
const booleanOf = (text: string): boolean | undefined =>
  /^(1|true|yes)$/i.test(text) ? true : /^(0|false|no)$/i.test(text) ? false : undefined;
const clamp = (percent: number): number => Math.min(100, Math.max(0, percent));

/** Fails if the scale can't be read: on an amplifier that counts to 40, a guess would turn 40% into full volume. */
async function fetchRange(device: Description, { descriptionUrl }: Service): Promise<Range> {
  if (descriptionUrl === undefined) return PERCENT;
  const { status, text } = await send(device, descriptionUrl);
  if (status === 404) return PERCENT;
  if (status !== 200) throw badResponse(device, `HTTP status ${status}`);

  const variables = descendants(await parseXml(device, text), 'stateVariable');
  const volume = variables.find((variable) => textOf(variable, 'name') === 'Volume');
  const range = child(volume, 'allowedValueRange');
  const min = integerOf(textOf(range, 'minimum')) ?? 0;
  const max = integerOf(textOf(range, 'maximum'));
  return max !== undefined && max > min ? { min, max } : PERCENT;
}

export class VolumeControl {
  readonly #device: Description;
  #range: Range | undefined;

  constructor(device: Description) {
    this.#device = device;
  }

  async get(): Promise<number | undefined> {
    const { rendering, groupRendering } = this.#device;
    const service = groupRendering ?? rendering;
    if (service === undefined) return undefined;

    const request = groupRendering
      ? call(this.#device, service, 'GetGroupVolume', INSTANCE)
      : call(this.#device, service, 'GetVolume', MASTER);
    const results = await request.catch(ignoreRefusal);
    const level = integerOf(results?.('CurrentVolume') ?? '');
    if (level === undefined) return undefined;

    const { min, max } = groupRendering ? PERCENT : await this.#rangeOf(service);
    return clamp(Math.round(((level - min) * 100) / (max - min)));
  }

  async set(percent: number): Promise<void> {
    const { name, rendering, groupRendering } = this.#device;
    if (groupRendering !== undefined) {
      // Sonos keeps the rooms in the proportions of the latest snapshot, which may predate a change on one of them.
      await call(this.#device, groupRendering, 'SnapshotGroupVolume', INSTANCE).catch(ignoreRefusal);
      const level = Math.round(clamp(percent));
      await call(this.#device, groupRendering, 'SetGroupVolume', { ...INSTANCE, DesiredVolume: level });
      return;
    }

    if (rendering === undefined) throw new PeerError('UNSUPPORTED', `${name} has no remote volume control.`);
    const { min, max } = await this.#rangeOf(rendering);
    const level = Math.round(min + (clamp(percent) * (max - min)) / 100);
    await call(this.#device, rendering, 'SetVolume', { ...MASTER, DesiredVolume: level });
  }

  async isMuted(): Promise<boolean | undefined> {
    return booleanOf((await this.#callMute('Get', {}))?.('CurrentMute') ?? '');
  }

  async unmute(): Promise<void> {
    await this.#callMute('Set', { DesiredMute: 0 });
  }

  /** @returns undefined if the device can't be muted */
  async #callMute(verb: 'Get' | 'Set', args: Arguments): Promise<Results | undefined> {
    const { rendering, groupRendering } = this.#device;
    const request = groupRendering
      ? call(this.#device, groupRendering, `${verb}GroupMute`, { ...INSTANCE, ...args })
      : rendering && call(this.#device, rendering, `${verb}Mute`, { ...MASTER, ...args });
    return request?.catch(ignoreRefusal);
  }

  async #rangeOf(service: Service): Promise<Range> {
    return (this.#range ??= await fetchRange(this.#device, service));
  }
}
