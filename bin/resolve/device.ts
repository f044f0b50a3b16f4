// Finds a device by its name or the start of its id, as `devices` lists them.
import type { DeviceJson } from '../../lib/api/playback.ts';
import { codeOf, PeerError } from '../../lib/errors.ts';
import { NETWORK_SPEAKER_PREFIX, shortId } from '../../lib/ids.ts';
import { comparable } from '../../lib/typed-names.ts';
import type { Client } from '../client.ts';
import { printable } from '../output/text.ts';
import { program } from '../program.ts';
import { isMeant as isMeantComputer } from './peer.ts';

const ID_CHARACTERS_MIN = 4;

/** The IDs of all network speakers begin alike, so theirs are shortened to the digits that follow. */
export const shortDeviceId = (id: string): string =>
  shortId(id.startsWith(NETWORK_SPEAKER_PREFIX) ? id.slice(NETWORK_SPEAKER_PREFIX.length) : id);

export interface NamedDevice extends DeviceJson {
  /** The name that a user gave it, or else one derived from its machine or its user. */
  readonly called: string;
}

/** Lists the online devices with their display names. */
export async function fetchOnlineDevices(client: Client): Promise<readonly NamedDevice[]> {
  const [devices, { peer, members }] = await Promise.all([client.api('GET /api/devices'), client.status()]);
  const machineOf = ({ machine }: DeviceJson): string =>
    [peer, ...members].find(({ id }) => id === machine)?.name ?? shortId(machine);
  return devices.map((device) => ({
    ...device,
    called: device.name ?? (device.type === 'speaker' ? machineOf(device) : `${device.person}'s ${device.type}`),
  }));
}

/** Whether a device is that computer's sound output, rather than a network speaker that the computer drives. */
export const isOwnSpeaker = ({ machine, type, isNetworkSpeaker }: DeviceJson, computer: string): boolean =>
  machine === computer && type === 'speaker' && !isNetworkSpeaker;

/** Finds an online device. A computer's name stands for its speaker, even if that has been renamed.
 *  @throws PeerError NOT_FOUND, BAD_USAGE */
export async function findOnlineDevice(client: Client, asked: string): Promise<NamedDevice> {
  const devices = await fetchOnlineDevices(client);
  try {
    return findDevice(devices, asked);
  } catch (error) {
    const { peer, members } = await client.status();
    const online = [peer, ...members.filter(({ state }) => state === 'alive')];
    const [computer, namesake] = online.filter((one) => isMeantComputer(one, asked));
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
  notFound = `no online device is named '${asked}'; see: ${program} devices`,
): Device {
  const named = devices.filter(({ called }) => comparable(called) === comparable(asked));
  const isMeant = ({ id }: Device): boolean =>
    asked.length >= ID_CHARACTERS_MIN && [id, shortDeviceId(id)].some((one) => one.startsWith(asked.toLowerCase()));
  const begun = devices.filter(
    ({ called }) => comparable(asked) !== '' && comparable(called).startsWith(comparable(asked)),
  );
  const found = [named, devices.filter(isMeant)].find(({ length }) => length > 0) ?? begun;

  const [device, another] = found;
  if (device === undefined) throw new PeerError('NOT_FOUND', printable(notFound));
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
