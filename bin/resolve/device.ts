// Asks a computer for the online devices, and finds one by its name.
import { findDeviceOrSpeaker, type NamedDevice, withNames } from '../../lib/device-names.ts';
import type { Client } from '../client.ts';

export type { NamedDevice };

/** Lists the online devices with their display names. */
export async function fetchOnlineDevices(client: Client): Promise<readonly NamedDevice[]> {
  const [devices, status] = await Promise.all([client.api('GET /api/devices'), client.status()]);
  return withNames(devices, status);
}

/** @throws PeerError NOT_FOUND, BAD_USAGE */
export async function findOnlineDevice(client: Client, asked: string): Promise<NamedDevice> {
  const [devices, status] = await Promise.all([client.api('GET /api/devices'), client.status()]);
  return findDeviceOrSpeaker(withNames(devices, status), status, asked);
}
