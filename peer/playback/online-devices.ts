// Merges the devices that all computers report into one list.
import type { DeviceId, PeerId } from '../../lib/ids.ts';
import type { Activity } from './activity.ts';
import type { OpenDevice } from './open-devices.ts';

export type OnlineDevice = OpenDevice & { readonly machine: PeerId };

/** Ranks entries that have the same ID. A network speaker wins over a page that claims its ID. Among the computers that
 *  see a speaker, the one that controls it is best informed, followed by one that reports no problem. */
function rankOf({ network }: OpenDevice): number {
  if (network === undefined) return 0;
  if (network.isDriven) return 3;
  return network.problem === undefined ? 2 : 1;
}

function merged(earlier: OnlineDevice, later: OnlineDevice): OnlineDevice {
  const [best, other] = rankOf(earlier) > rankOf(later) ? [earlier, later] : [later, earlier];
  if (best.network === undefined || other.network === undefined) return best;
  const { volume = other.network.volume } = best.network;
  const { problem, problemCode } = best.network.problem === undefined ? other.network : best.network;
  return { ...best, network: { ...best.network, volume, problem, problemCode } };
}

/** Lists each device once. */
export function onlineDevices(activities: ReadonlyMap<PeerId, Activity>): readonly OnlineDevice[] {
  const found = new Map<DeviceId, OnlineDevice>();
  for (const [machine, { devices }] of activities) {
    for (const device of devices) {
      const earlier = found.get(device.id);
      const entry = { ...device, machine };
      found.set(device.id, earlier ? merged(earlier, entry) : entry);
    }
  }
  return [...found.values()];
}
