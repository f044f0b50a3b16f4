// Devices: names of phones, browsers and speakers, how loud each is, and how late its sound comes out.
// Shared data does not tell if a device is on: the machine that it is connected to knows that (playback/open-devices.ts).
import { contentId, type DeviceId } from '../../lib/ids.ts';
import { DEVICE_NAME_CHARACTERS_MAX, SOUND_LATE_MS_MAX } from '../../lib/limits.ts';
import * as codec from '../../lib/records/codecs.ts';
import { defineKey, idPart, type PartsOf } from '../../lib/records/keys.ts';
import { defineOpenValue, defineValue, type ValueFormat, type WithRest } from '../../lib/records/values.ts';
import { typedName } from '../../lib/typed-names.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import { defineKind, defineRegister } from './base/kind.ts';
import { newest, setOrDelete } from './base/merge.ts';
import { unchanged } from './base/move.ts';

const delayField = codec.checked((wire) =>
  Number.isSafeInteger(wire) && Math.abs(Number(wire)) <= SOUND_LATE_MS_MAX
    ? Number(wire)
    : codec.check.fail('a delay'),
);

const DEVICE_KEY = defineKey('device', { device: idPart<DeviceId>() });

const DEVICE_FIELDS = {
  /** Undefined until somebody names it. */
  name: codec.nullAsUndefined(codec.text(DEVICE_NAME_CHARACTERS_MAX)),
  /** Percent; undefined until somebody changes it. */
  volume: codec.nullAsUndefined(codec.between(0, 100)),
  /** The delay between playing a sound and hearing it. A Bluetooth speaker needs a fifth of a second. */
  lateMs: delayField,
};

/** A mark stores `isHidden` or `hasFixedVolume` in one extra field. */
const MARKS = { none: 0, hidden: 1, fixedVolume: 2 } as const;
const UNMARKED_DEVICE = defineValue(DEVICE_FIELDS);
/** Earlier versions don't write a mark, but they preserve it. */
const MARKED_DEVICE = defineOpenValue({ ...DEVICE_FIELDS, mark: codec.unchecked });

export interface Device extends codec.Decoded<typeof UNMARKED_DEVICE>, WithRest {
  /** Only network speakers can be hidden. */
  readonly isHidden: boolean;
  /** Only browsers report this. */
  readonly hasFixedVolume?: boolean;
}

function markOf({ isHidden, hasFixedVolume }: Device): number {
  if (isHidden) return MARKS.hidden;
  return hasFixedVolume ? MARKS.fixedVolume : MARKS.none;
}

export const DEVICE: ValueFormat<Device> = {
  encode(device) {
    const mark = markOf(device);
    const needsMark = mark !== MARKS.none || device.rest.length > 0;
    return needsMark ? MARKED_DEVICE.encode({ ...device, mark }) : UNMARKED_DEVICE.encode(device);
  },
  decode(value) {
    const { mark, ...device } = MARKED_DEVICE.decode(value);
    return { ...device, isHidden: mark === MARKS.hidden, ...(mark === MARKS.fixedVolume && { hasFixedVolume: true }) };
  },
};

type Devices = Map<DeviceId, Device>;

const UNKNOWN: Device = { name: undefined, volume: undefined, lateMs: 0, isHidden: false, rest: [] };
/** Discovery is off while this pseudo-device is hidden. Earlier versions would show a new kind of register in their
 *  event log, and would refuse to merge two networks that both have one. */
const ALL_NETWORK_SPEAKERS = contentId<DeviceId>('device', 'all UPnP and Cast speakers');

export const devices = defineKind({
  registers: {
    device: defineRegister<Devices, PartsOf<typeof DEVICE_KEY>>({
      parts: DEVICE_KEY.parse,
      move: unchanged,
      put: (data, { device }, winners) => setOrDelete(data, device, newest(winners, DEVICE.decode)?.record),
    }),
  },
  empty: (): Devices => new Map(),
  actions: (writer, data) => ({
    get: (device: DeviceId): Device => data().get(device) ?? UNKNOWN,

    /** Changes the given fields. @param change.name '' removes the name
     *  @throws PeerError BAD_USAGE */
    change: (device: DeviceId, change: Partial<Omit<Device, 'rest'>>): Promise<Acknowledgement> =>
      writer.inTurn(`device ${device}`, () => {
        const now = { ...(data().get(device) ?? UNKNOWN), ...change };
        const name =
          now.name && typedName(now.name, { what: 'a device name', charactersMax: DEVICE_NAME_CHARACTERS_MAX });
        const value = DEVICE.encode({ ...now, name: name || undefined });
        return writer.write([{ key: DEVICE_KEY.of({ device }), value }]);
      }),

    findsNetworkSpeakers: (): boolean => data().get(ALL_NETWORK_SPEAKERS)?.isHidden !== true,

    setFindsNetworkSpeakers: (isOn: boolean): Promise<Acknowledgement> =>
      writer.inTurn(`device ${ALL_NETWORK_SPEAKERS}`, () => {
        const value = DEVICE.encode({ ...(data().get(ALL_NETWORK_SPEAKERS) ?? UNKNOWN), isHidden: !isOn });
        return writer.write([{ key: DEVICE_KEY.of({ device: ALL_NETWORK_SPEAKERS }), value }]);
      }),
  }),
});
