// Names devices as `devices` lists them, and finds one by its name or the start of its id.
import { type Message, runHere, say } from './advice.ts';
import type { DeviceJson } from './api/playback.ts';
import { codeOf, PeerError } from './errors.ts';
import { NETWORK_SPEAKER_PREFIX, shortId } from './ids.ts';
import { printable } from './text/printable.ts';
import { comparable, isMeant } from './typed-names.ts';

const ID_CHARACTERS_MIN = 4;

export interface NamedDevice extends DeviceJson {
  /** The name that a user gave it, or else one derived from its machine or its user. */
  readonly called: string;
}

interface Computer {
  readonly id: string;
  readonly name: string;
}

/** The computers of the house, as the status lists them. */
interface Computers {
  readonly peer: Computer;
  readonly members: readonly (Computer & { readonly state: string })[];
}

export function withNames(devices: readonly DeviceJson[], { peer, members }: Computers): readonly NamedDevice[] {
  const machineOf = ({ machine }: DeviceJson): string =>
    [peer, ...members].find(({ id }) => id === machine)?.name ?? shortId(machine);
  return devices.map((device) => ({
    ...device,
    called: device.name ?? (device.type === 'speaker' ? machineOf(device) : `${device.person}'s ${device.type}`),
  }));
}

/** The IDs of all network speakers begin alike, so theirs are shortened to the digits that follow. */
export const shortDeviceId = (id: string): string =>
  shortId(id.startsWith(NETWORK_SPEAKER_PREFIX) ? id.slice(NETWORK_SPEAKER_PREFIX.length) : id);

/** Whether a device is that computer's sound output, rather than a network speaker that the computer drives. */
export const isOwnSpeaker = ({ machine, type, isNetworkSpeaker }: DeviceJson, computer: string): boolean =>
  machine === computer && type === 'speaker' && !isNetworkSpeaker;

/** Like `findDevice`, but a computer's name stands for its speaker, even if that has been renamed.
 *  @throws PeerError NOT_FOUND, BAD_USAGE */
export function findDeviceOrSpeaker(devices: readonly NamedDevice[], computers: Computers, asked: string): NamedDevice {
  try {
    return findDevice(devices, asked);
  } catch (error) {
    const online = [computers.peer, ...computers.members.filter(({ state }) => state === 'alive')];
    const [computer, namesake] = online.filter((one) => isMeant(one, asked));
    if (codeOf(error) !== 'NOT_FOUND' || !computer || namesake) throw error;

    const speaker = devices.find((device) => isOwnSpeaker(device, computer.id));
    if (speaker) return speaker;
    const advice = 'restart it with --speaker, which needs mpv';
    throw new PeerError('NOT_FOUND', printable(`${computer.name} is online, but isn't a speaker; ${advice}`));
  }
}

/** Finds a device by its name, else by the beginning of its ID, else by the beginning of its name.
 *  @throws PeerError NOT_FOUND, or BAD_USAGE with the ids of all matches if there are several */
export function findDevice<Device extends Pick<NamedDevice, 'called' | 'id'>>(
  devices: readonly Device[],
  asked: string,
  notFound: Message = say`no online device is named '${printable(asked)}'; to list them, ${runHere('devices')}`,
): Device {
  const named = devices.filter(({ called }) => comparable(called) === comparable(asked));
  const hasId = ({ id }: Device): boolean =>
    asked.length >= ID_CHARACTERS_MIN && [id, shortDeviceId(id)].some((one) => one.startsWith(asked.toLowerCase()));
  const begun = devices.filter(
    ({ called }) => comparable(asked) !== '' && comparable(called).startsWith(comparable(asked)),
  );
  const found = [named, devices.filter(hasId)].find(({ length }) => length > 0) ?? begun;

  const [device, another] = found;
  if (device === undefined) throw new PeerError('NOT_FOUND', notFound);
  if (another && found === begun) {
    const names = found.map(({ called, id }) => `${called} (${shortDeviceId(id)})`).join(', ');
    throw new PeerError('BAD_USAGE', printable(`more than one device begins with '${asked}': ${names}`));
  }
  if (another) {
    const ids = found.map(({ id }) => shortDeviceId(id)).join(', ');
    throw new PeerError('BAD_USAGE', printable(`more than one device is named '${asked}'; use an ID instead: ${ids}`));
  }
  return device;
}
