// Devices: names of phones, browsers and loudspeakers, how loud each is, and how late its sound comes out.
// Shared data does not tell if a device is on: the machine that it is connected to knows that (playback/open-devices.ts).
//
// `device/<device>` -> [name or null, volume in percent or null, ms that its sound is late, 1 if it is hidden or 2 if its
// volume is fixed, …]
import { checker } from '../../lib/check.ts';
import { decodeTuple, encode } from '../../lib/codec.ts';
import { contentId, type DeviceId, isId } from '../../lib/ids.ts';
import { DEVICE_NAME_CHARACTERS_MAX, SOUND_LATE_MS_MAX } from '../../lib/limits.ts';
import type { Value } from '../../lib/protocol/operation.ts';
import type { Millis } from '../../lib/time.ts';
import { typedName } from '../../lib/typed-names.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { newest, setOrDelete } from './base/merge.ts';
import { unchanged } from './base/move.ts';

export interface Device {
  /** Undefined until somebody names it. */
  readonly name: string | undefined;
  /** Percent; undefined until somebody changes it. */
  readonly volume: number | undefined;
  /** Time from the clock's moment to the sound. A Bluetooth speaker needs a fifth of a second. */
  readonly lateMs: Millis;
  /** Only network speakers can be hidden. Earlier versions don't write this element, but they preserve it. */
  readonly isHidden: boolean;
  /** Only browsers report this. */
  readonly hasFixedVolume?: boolean;
  /** Further elements that a newer version wrote. An edit keeps them. */
  readonly rest: readonly unknown[];
}

type Devices = Map<DeviceId, Device>;

const check = checker('BAD_OPERATION');
const UNKNOWN: Device = { name: undefined, volume: undefined, lateMs: 0, isHidden: false, rest: [] };
/** Discovery is off while this pseudo-device is hidden. Earlier versions would show a new kind of register in their
 *  event log, and would refuse to merge two networks that both have one. */
const ALL_NETWORK_SPEAKERS = contentId<DeviceId>('device', 'all UPnP and Cast speakers');

export const deviceKey = (device: DeviceId): string => `device/${device}`;

function parseDeviceKey(key: string): { readonly device: DeviceId } | undefined {
  const [kind, device, more] = key.split('/');
  return kind === 'device' && isId(device) && more === undefined ? { device: device as DeviceId } : undefined;
}

export function encodeDevice({ name, volume, lateMs, isHidden, hasFixedVolume, rest }: Device): Value {
  const mark = Number(isHidden) || (hasFixedVolume ? 2 : 0);
  return encode([name ?? null, volume ?? null, lateMs, ...(mark || rest.length > 0 ? [mark, ...rest] : [])]);
}

/** @throws PeerError BAD_OPERATION */
export function decodeDevice(value: Value): Device {
  const elements = decodeTuple(value, 3);
  const [name, volume, lateMs, mark, ...rest] = elements;
  if (volume !== null && check.count(volume) > 100) check.fail('a volume');
  if (!Number.isSafeInteger(lateMs) || Math.abs(lateMs as number) > SOUND_LATE_MS_MAX) check.fail('a delay');
  return {
    name: name === null ? undefined : check.text(name, DEVICE_NAME_CHARACTERS_MAX),
    volume: volume === null ? undefined : (volume as number),
    lateMs: lateMs as number,
    isHidden: mark === 1,
    ...(mark === 2 && { hasFixedVolume: true }),
    rest,
  };
}

export const devices = defineKind({
  registers: {
    device: defineRegister<Devices, { readonly device: DeviceId }>({
      parts: parseDeviceKey,
      move: unchanged,
      put: (data, { device }, winners) => setOrDelete(data, device, newest(winners, decodeDevice)?.record),
    }),
  },
  empty: (): Devices => new Map(),
  actions: (writer, data) => ({
    get: (device: DeviceId): Device => data().get(device) ?? UNKNOWN,

    /** Changes what is given. @param change.name '' takes the name back
     *  @throws PeerError BAD_USAGE */
    change: (device: DeviceId, change: Partial<Omit<Device, 'rest'>>): Promise<Acknowledgement> =>
      writer.inTurn(`device ${device}`, () => {
        const now = { ...(data().get(device) ?? UNKNOWN), ...change };
        const name =
          now.name && typedName(now.name, { what: 'a device name', charactersMax: DEVICE_NAME_CHARACTERS_MAX });
        return writer.write([{ key: deviceKey(device), value: encodeDevice({ ...now, name: name || undefined }) }]);
      }),

    findsNetworkSpeakers: (): boolean => data().get(ALL_NETWORK_SPEAKERS)?.isHidden !== true,

    setFindsNetworkSpeakers: (isOn: boolean): Promise<Acknowledgement> =>
      writer.inTurn(`device ${ALL_NETWORK_SPEAKERS}`, () => {
        const value = encodeDevice({ ...(data().get(ALL_NETWORK_SPEAKERS) ?? UNKNOWN), isHidden: !isOn });
        return writer.write([{ key: deviceKey(ALL_NETWORK_SPEAKERS), value }]);
      }),
  }),
});
