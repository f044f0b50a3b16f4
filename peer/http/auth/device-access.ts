// Device ownership, and access to the queue that is playing on a device.
import type { DeviceId } from '../../../lib/ids.ts';
import type { Core } from '../../core/core.ts';
import { isNetworkSpeakerId, speakerIdOf } from '../../playback/open-devices.ts';
import type { HouseQueue } from '../../playback/remote.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import type { Viewer } from '../../user-data/viewer.ts';

export const OWN_DEVICES_ONLY = 'guests can only play music on their own device';

/** The online devices that a person is logged in on. */
export async function devicesOf(core: Core, profile: Profile | undefined): Promise<ReadonlySet<DeviceId>> {
  const online = await core.remote.devices();
  return core.people(
    ({ profiles }) => new Set(online.filter(({ person }) => profiles.idOf(person) === profile).map(({ id }) => id)),
  );
}

/** Whether a device is a computer's speaker or a network speaker, online or not. */
export async function isSpeaker(core: Core, device: DeviceId): Promise<boolean> {
  if (isNetworkSpeakerId(device)) return true;
  const { replica } = await core.session();
  return [core.id, ...replica.origins.keys()].some((peer) => speakerIdOf(peer) === device);
}

/** Whether a device is a speaker, or is in use by another account. */
export async function isSomeoneElses(core: Core, device: DeviceId, profile: Profile | undefined): Promise<boolean> {
  if (await isSpeaker(core, device)) return true;
  const online = (await core.remote.allDevices()).find(({ id }) => id === device);
  if (online === undefined) return false;
  // A device that names no person counts as someone else's too.
  if (online.person === '') return true;
  const account = await core.people(({ accounts }) => accounts.named(online.person));
  return account !== undefined && account.profile !== profile;
}

/** The queues that a viewer may see. They include a private queue that its owner has sent to the viewer's device,
 *  because that device has to play it, but not one that was sent to an earlier user of that device. */
export async function queuesFor(core: Core, viewer: Viewer): Promise<readonly HouseQueue[]> {
  const all = await core.remote.queues();
  const isLent = ({ queue }: HouseQueue): boolean =>
    queue.sounding?.lentTo?.some((one) => one === viewer.profile) ?? false;
  const mayBeSeen = all.filter((queue) => viewer.seesListeningOf(queue.profile) || isLent(queue));
  // Listing the devices means asking the other computers, so it is avoided where possible.
  if (mayBeSeen.every(({ profile }) => viewer.seesListeningOf(profile))) return mayBeSeen;
  const own = await devicesOf(core, viewer.profile);
  return mayBeSeen.filter(
    ({ profile, device, devices }) =>
      viewer.seesListeningOf(profile) || devices.some((id) => id !== device && own.has(id)),
  );
}
