// Decides which Sonos players are offered as speakers. Every player announces a renderer, but only the coordinator of
// a group accepts playback commands, and it plays on the whole group.
import { codeOf } from '../../../lib/errors.ts';
import type { Description } from './description.ts';
import { call } from './soap.ts';
import { descendants, parseXml } from './xml.ts';

/** Whether a player is grouped under another one, or is a stereo partner, a surround speaker or a subwoofer. */
export async function isSonosFollower(device: Description, signal?: AbortSignal): Promise<boolean> {
  if (device.topology === undefined) return false;
  let state: string;
  try {
    state = (await call({ ...device, signal }, device.topology, 'GetZoneGroupState', {}))('ZoneGroupState');
  } catch (error) {
    // A player with UPnP turned off stays in the list, so that choosing it explains the setting. Very large systems
    // refuse this action.
    if (codeOf(error) === 'FORBIDDEN' || codeOf(error) === 'UNSUPPORTED') return false;
    throw error;
  }
  if (state === '') return false;
  const root = await parseXml(device, state);
  // The renderer of the player RINCON_1 is called uuid:RINCON_1_MR.
  const id = device.udn.replace(/^uuid:|_MR$/g, '');
  for (const group of descendants(root, 'ZoneGroup')) {
    const members = [...descendants(group, 'ZoneGroupMember'), ...descendants(group, 'Satellite')];
    const player = members.find((member) => member.attributes.UUID === id);
    if (player === undefined) continue;
    return group.attributes.Coordinator !== id || player.attributes.Invisible === '1';
  }
  return false;
}
