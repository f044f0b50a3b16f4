// Controls a device by its name. Its queue is changed as through the queue's own route, with the same permissions.
import { runHere, say } from '../../../lib/advice.ts';
import type { ControlRequest, controlRoutes } from '../../../lib/api/control.ts';
import { findDeviceOrSpeaker, type NamedDevice, withNames } from '../../../lib/device-names.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { DeviceId } from '../../../lib/ids.ts';
import { jumpBetween } from '../../../lib/playback/jumps.ts';
import { isSpoken } from '../../../lib/playback/resumable.ts';
import { NORMAL_SPEED } from '../../../lib/playback/speed.ts';
import { isStationId } from '../../../lib/playback/station-id.ts';
import { formatDuration } from '../../../lib/text/duration-text.ts';
import { printable } from '../../../lib/text/printable.ts';
import type { Core } from '../../core/core.ts';
import { changeDevice } from '../../playback/change-device.ts';
import { progressOf } from '../../library/progress.ts';
import type { ResolvedUpdate } from '../../playback/remote-control.ts';
import type { HouseQueue } from '../../playback/remote.ts';
import { GUESTS_LISTEN } from '../auth/access.ts';
import { playbackAccessOf } from '../auth/playback-access.ts';
import { viewerOf } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { changeQueue, devicesJson } from './playback.ts';

const PLAYER_KEYS = "for music in a terminal, use the player's keys there (in mpv, Space pauses and Enter skips)";

/** The actions that need a value, and its field. */
const FIELDS = { seek: 'positionMs', volume: 'volume', speed: 'speed', sleep: 'sleep' } as const;

/** @throws PeerError BAD_USAGE */
function checkFields(request: ControlRequest): void {
  for (const [action, field] of Object.entries(FIELDS)) {
    const isGiven = request[field] !== undefined;
    if (action === request.action && !isGiven) throw new PeerError('BAD_USAGE', `the action ${action} needs ${field}`);
    if (action !== request.action && isGiven) throw new PeerError('BAD_USAGE', `${field} needs the action ${action}`);
  }
}

const queueOn = ({ id }: NamedDevice, queues: readonly HouseQueue[]): HouseQueue | undefined =>
  queues.find(({ devices }) => devices.includes(id as DeviceId));

/** The device with that name. By default it is the only one that is playing, or else the only one with a queue.
 *  @throws PeerError BAD_USAGE, NOT_FOUND */
async function deviceFor(core: Core, name: string | undefined, queues: readonly HouseQueue[]): Promise<NamedDevice> {
  const [online, computers] = await Promise.all([devicesJson(core), core.status({ copies: false })]);
  const devices = withNames(online, computers);
  if (name !== undefined) return findDeviceOrSpeaker(devices, computers, name);

  const playing = devices.filter((one) => queueOn(one, queues)?.place.playing);
  const [device, another] = playing.length > 0 ? playing : devices.filter((one) => queueOn(one, queues));
  if (device === undefined) throw new PeerError('NOT_FOUND', `no speaker or web player is playing; ${PLAYER_KEYS}`);
  if (another === undefined) return device;
  const advice = say`choose one with --on (to list them, ${runHere('devices')})`;
  throw new PeerError('BAD_USAGE', say`more than one device is in use; ${advice}`);
}

/** Why a queue can't do what is asked, if it can't. */
function refusalOf(request: ControlRequest, device: NamedDevice, house: HouseQueue): string | undefined {
  const { positionMs, speed, sleep } = request;
  const { queue, recording, devices } = house;

  if (positionMs !== undefined && isStationId(queue.songs[queue.index]))
    return "a station is live, so you can't seek in it";
  // The book would count as finished.
  if (positionMs !== undefined && house.isResumable && recording?.durationMs && positionMs > recording.durationMs)
    return `that position is beyond the end, which is at ${formatDuration(recording.durationMs)}`;

  if (sleep?.afterChapter && !isSpoken(recording)) return 'only audiobooks and podcasts have chapters';

  if (speed === undefined) return undefined;
  if (!isSpoken(recording)) return 'only audiobooks and podcasts can play at another speed';
  if (speed === NORMAL_SPEED) return undefined;
  if (devices.length > 1) return "devices that play in sync can't change their speed; play the book on one device";
  return device.isNetworkSpeaker ? "UPnP and Cast speakers can't change their speed" : undefined;
}

function updateOf({ action, positionMs, speed, sleep }: ControlRequest): ResolvedUpdate {
  if (action === 'pause' || action === 'play') return { playing: action === 'play' };
  if (action === 'next' || action === 'previous' || action === 'toggle') return { press: action };
  return { ...(positionMs !== undefined && { positionMs }), ...(speed && { speed }), ...(sleep && { sleep }) };
}

/** The earlier place in a book or long recording, if its queue is now far from there. */
async function longJumpFrom(core: Core, before: HouseQueue) {
  const { profile, device, recording, place, queue } = before;
  const song = queue.songs[place.index];
  if (!recording || !song || !before.isResumable) return undefined;

  const after = (await core.remote.queues()).find((one) => one.profile === profile && one.device === device);
  if (!after?.recording) return undefined;

  const library = await (await core.session()).catalog.library();
  const parts = await core.people((people) => progressOf(profile, { people, library }).partsOf(recording));
  const positionMs = Math.max(0, Math.round(place.positionMs));
  const reached = { recording: after.recording, positionMs: after.place.positionMs };
  if (!jumpBetween({ recording, positionMs }, reached, { earlier: undefined, restedMs: 0, parts })?.isLong)
    return undefined;
  return { title: library.song(song)?.title ?? '', positionMs, isSameFile: after.recording.id === recording.id };
}

export const controlHandlers: Handlers<typeof controlRoutes> = {
  'POST /api/control': async (call) => {
    const { core, body } = call;
    checkFields(body);
    const viewer = await viewerOf(call);
    const queues = await playbackAccessOf(call).queues();
    const found = await deviceFor(core, body.device, queues);
    const device = { id: found.id, name: found.called };

    if (body.volume !== undefined) {
      if (viewer.isGuest) throw new PeerError('FORBIDDEN', GUESTS_LISTEN);
      return { acknowledged: await changeDevice(core, found.id as DeviceId, { volume: body.volume }), device };
    }

    const house = queueOn(found, queues);
    if (house === undefined) throw new PeerError('NOT_FOUND', printable(`nothing is queued on ${found.called}`));
    const refusal = refusalOf(body, found, house);
    if (refusal) throw new PeerError('BAD_USAGE', refusal);

    const acknowledged = await changeQueue(call, { person: house.person, id: house.device }, updateOf(body));
    const jumpedFrom = await longJumpFrom(core, house);
    return { acknowledged, device, ...(jumpedFrom && { jumpedFrom }) };
  },
};
