// Refuses to play on a device that would stay silent: one whose computer is too old for stations, or network speakers
// that no computer sees. Such a speaker would also start by itself when someone switches it on later.
import type { QueueUpdate } from '../../lib/api/playback.ts';
import { PeerError } from '../../lib/errors.ts';
import type { PeerId } from '../../lib/ids.ts';
import { isStationId } from '../../lib/playback/station-id.ts';
import type { Members } from '../members/members.ts';
import type { Playback } from './change-device.ts';
import { isNetworkSpeakerId } from './open-devices.ts';
import { devicesOf } from './position.ts';
import type { Owner } from './remote-control.ts';

/** @throws PeerError SPEAKER_FAILED */
export async function checkDevicesCanPlay(
  core: Playback & { readonly id: PeerId; session(): Promise<{ readonly members: Pick<Members, 'supports'> }> },
  { who, device }: Owner,
  update: QueueUpdate,
): Promise<void> {
  if (update.playing !== true && !update.devices) return;
  const queue = await core.people(({ queues }) => queues.of(who.profile).get(device));
  const wanted = update.devices ?? (queue ? devicesOf({ profile: who.profile, device, queue }) : [device]);
  if (
    isStationId(
      update.songs ? update.songs[update.index ?? 0] : (update.song ?? queue?.songs[update.index ?? queue.index]),
    )
  ) {
    const [activities, { members }] = await Promise.all([core.house.activities(), core.session()]);
    for (const id of wanted) {
      const computers = [...activities].filter(([, { devices }]) => devices.some((one) => one.id === id));
      if (computers.length > 0 && !computers.some(([peer]) => peer === core.id || members.supports(peer, 'stations')))
        throw new PeerError('SPEAKER_FAILED', 'to play stations on that device, update spotify-peer on its computer');
    }
  }
  if (update.playing !== true || wanted.length === 0 || !wanted.every(isNetworkSpeakerId)) return;
  // Listing all devices means asking the other computers, so it is avoided where possible.
  if (wanted.some((id) => core.house.devices.networkSpeaker(id))) return;
  if ((await core.remote.allDevices()).some(({ id }) => wanted.includes(id))) return;
  throw new PeerError('SPEAKER_FAILED', 'the speaker is offline; switch it on, or choose another device');
}
