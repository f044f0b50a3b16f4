// Changes a device's settings. A network speaker's volume is sent to the device and never stored, so that it cannot
// be applied later, when nobody expects it.
import { messageOf, PeerError } from '../../lib/errors.ts';
import type { DeviceId } from '../../lib/ids.ts';
import type { Acknowledgement } from '../replication/acknowledgement.ts';
import type { Device } from '../user-data/device.ts';
import type { House } from './house.ts';
import { isNetworkSpeakerId } from './open-devices.ts';
import type { HouseDevice, Remote, RemoteOptions } from './remote.ts';

export interface Playback extends Pick<RemoteOptions, 'people'> {
  readonly house: House;
  readonly remote: Remote;
}

/** @throws PeerError BAD_USAGE, NOT_FOUND, SPEAKER_FAILED */
export async function changeDevice(
  core: Playback,
  id: DeviceId,
  change: Partial<Omit<Device, 'rest'>>,
): Promise<Acknowledgement> {
  const store = (fields: typeof change): Promise<Acknowledgement> =>
    core.people(({ devices }) => devices.change(id, fields));
  const { volume, ...settings } = change;
  const dependsOnKind = volume !== undefined || change.lateMs !== undefined || change.isHidden === true;
  if (!dependsOnKind) return store(change);

  if (!isNetworkSpeakerId(id)) {
    if (change.isHidden) throw new PeerError('BAD_USAGE', 'only UPnP and Cast speakers can be hidden');
    return store(change);
  }
  if (change.lateMs)
    throw new PeerError('BAD_USAGE', "UPnP and Cast speakers can't play in sync, so they have no delay");
  if (volume === undefined) {
    const acknowledgement = await store(settings);
    // Nobody could select a hidden speaker to stop its music.
    if (settings.isHidden) await core.remote.release(id);
    return acknowledgement;
  }
  // A request with both could fail halfway.
  if (Object.keys(settings).length > 0)
    throw new PeerError('BAD_USAGE', "set this speaker's volume separately from its other settings");
  const speaker = (await core.remote.allDevices()).find((one) => one.id === id);
  await setVolume(core.house, speaker, volume);
  // There is nothing to replicate, and 'local only' would make clients warn about an unsynced change.
  return 'replicated';
}

/** Turns discovery of network speakers on or off. Music that is playing on one of them pauses. */
export async function setDiscovery(core: Playback, isOn: boolean): Promise<Acknowledgement> {
  if (!isOn) for (const { id, network } of await core.remote.allDevices()) if (network) await core.remote.release(id);
  return core.people(({ devices }) => devices.setFindsNetworkSpeakers(isOn));
}

async function setVolume(house: House, speaker: HouseDevice | undefined, percent: number): Promise<void> {
  if (speaker?.network === undefined)
    throw new PeerError('NOT_FOUND', "couldn't set the volume: the speaker is offline");
  try {
    await house.setSpeakerVolume(speaker, percent);
  } catch (cause) {
    // The speaker's own code would mislead clients: they read FORBIDDEN and NO_PEER as being about this computer.
    throw new PeerError('SPEAKER_FAILED', `couldn't set the volume: ${messageOf(cause).replace(/\.$/, '')}`, { cause });
  }
}
