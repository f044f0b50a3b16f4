// Routes for remote control: the queues and the devices of the house.
import assert from 'node:assert/strict';
import type { DeviceJson, playbackRoutes, QueueSourceJson, QueueUpdate } from '../../../lib/api/playback.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { PlaylistId, SongId } from '../../../lib/ids.ts';
import type { Core } from '../../core/core.ts';
import { currentPage } from '../../library/current-page.ts';
import { within } from '../../library/libraries.ts';
import { songWithin } from '../../library/scope.ts';
import { changeDevice, setDiscovery } from '../../playback/change-device.ts';
import { folderOf } from '../../playback/edit-queue.ts';
import { checkDevicesCanPlay } from '../../playback/offline-speaker.ts';
import { isNetworkSpeakerId } from '../../playback/open-devices.ts';
import { queuePageJson, toQueuesJson } from '../../playback/queue-json.ts';
import type { HouseQueue } from '../../playback/remote.ts';
import type { ResolvedUpdate } from '../../playback/remote-control.ts';
import type { Acknowledgement } from '../../replication/acknowledgement.ts';
import type { Profile } from '../../user-data/base/profile.ts';
import { GUESTS_LISTEN } from '../auth/access.ts';
import { devicesOf, isSomeoneElses, OWN_DEVICES_ONLY } from '../auth/device-access.ts';
import { playbackAccessOf } from '../auth/playback-access.ts';
import { type Caller, readableProfile, type ScopedCaller, viewerOf } from '../auth/viewers.ts';
import type { Handlers, InputOf } from '../route.ts';
import { written } from '../shared.ts';

/** Queues that aren't playing are only listed up to this position. Those of devices that nobody uses any more come
 *  after it. */
const SILENT_SHOWN_MAX = 20;

type QueueName = InputOf<'GET /api/queues/:person/:id', 'params'>;

/** @throws PeerError NOT_FOUND, also for a queue that the caller may not see */
async function queueNamed(caller: ScopedCaller, { person, id }: QueueName): Promise<HouseQueue> {
  const { profile } = await caller.core.person(person);
  const queues = await playbackAccessOf(caller).queues();
  const queue = queues.find((one) => one.profile === profile && one.device === id);
  if (queue === undefined) throw new PeerError('NOT_FOUND', 'nothing has been played in that queue');
  return queue;
}

const ifWithin = <T>(thing: T | undefined, isWithin: (thing: T) => boolean): T | undefined =>
  thing && isWithin(thing) ? thing : undefined;

/** A queue's album or artist may have been renamed. Its folder's name isn't stored, and it has no source while that
 *  is hidden or gone. A person can name any page as a source, so only those within their limit are looked up. */
async function currentSource({ core, scope }: ScopedCaller, source: QueueSourceJson): Promise<QueueSourceJson> {
  const { catalog, folderTree } = await core.session();
  const id = folderOf(source);
  if (id === undefined) {
    const library = await catalog.soFar();
    const isWithin = within(library, scope.limit);
    return currentPage(source, {
      album: (one) => ifWithin(library.album(one), isWithin.album),
      artist: (one) => ifWithin(library.artist(one), isWithin.artist),
    });
  }

  const folder = (await folderTree.view(scope.limit)).find(id);
  return folder ? { ...source, name: folder.name } : { ...source, name: '', href: '' };
}

/** Guests control only their own queues, on their own devices. @throws PeerError FORBIDDEN */
async function checkGuest({ core }: Caller, params: QueueName, body: QueueUpdate, guest?: Profile): Promise<void> {
  if ((await core.person(params.person)).profile !== guest) throw new PeerError('FORBIDDEN', GUESTS_LISTEN);
  // The device that a queue is named after plays it by default, and may not have connected yet.
  const others = (body.devices ?? []).filter((one) => one !== params.id);
  const own = await devicesOf(core, guest);
  if (!others.every((one) => own.has(one)) || (await isSomeoneElses(core, params.id, guest)))
    throw new PeerError('FORBIDDEN', OWN_DEVICES_ONLY);
}

/** A limited person's own queue skips what is outside their limit. Someone else's doesn't, and its radio or shuffle
 *  would pick from its owner's libraries. @throws PeerError FORBIDDEN, NOT_FOUND */
async function checkLimit(caller: ScopedCaller, name: QueueName, update: QueueUpdate): Promise<void> {
  const { queue, rules } = await queueNamed(caller, name);
  const { songs = [], insert, song, source } = update;
  if (source?.radio || source?.isLibrary)
    throw new PeerError('FORBIDDEN', 'you can only start a radio or shuffle in a queue of your own');

  // A device names the song that it moves on to, which is added if the queue lacks it.
  const isNew = song !== undefined && !queue.entries.some((one) => one.song === song && rules.isAvailable(one));
  await playbackAccessOf(caller).checkAdded([...songs, ...(insert?.songs ?? []), ...(isNew ? [song] : [])]);
}

/** Updates a queue, if the caller may. @throws PeerError BAD_USAGE, FORBIDDEN, NOT_FOUND, SPEAKER_FAILED, TOO_LARGE */
export async function changeQueue(
  caller: ScopedCaller,
  name: QueueName,
  update: ResolvedUpdate,
): Promise<Acknowledgement> {
  const { core, scope } = caller;
  const who = await core.person(name.person);
  const viewer = await viewerOf(caller);
  if (viewer.isGuest) await checkGuest(caller, name, update, viewer.profile);
  // Otherwise a member could read a private queue by moving it to their own device.
  else if (!viewer.seesListeningOf(who.profile)) await queueNamed(caller, name);
  // A radio's seed may be a playlist. `viewer.playlist` throws if the caller may not see it.
  for (const seed of update.source?.radio ?? [])
    if (seed.startsWith('pl-')) viewer.playlist(seed.slice(3) as PlaylistId);

  const isSent = scope.profile !== who.profile;
  if (isSent && scope.limit) await checkLimit(caller, name, update);

  const owner = { who, device: name.id };
  await checkDevicesCanPlay(core, owner, update);
  return core.remote.change(owner, { ...update, isSent }, viewer.profile);
}

const NO_OUTPUT = {
  problem: 'no audio output was found; connect one, or choose another in the settings of that computer',
  problemCode: 'noOutput',
} as const;

export const devicesJson = async (core: Core): Promise<DeviceJson[]> =>
  (await core.remote.devices()).map(
    ({
      id,
      name = null,
      type,
      person,
      machine,
      offMs = null,
      volume = null,
      lateMs,
      hasFixedVolume,
      network,
      lacksOutput,
    }) => {
      const kind = { isNetworkSpeaker: network !== undefined };
      const { problem = null, problemCode } = lacksOutput ? NO_OUTPUT : (network ?? {});
      return {
        id,
        name,
        type,
        person,
        machine,
        offMs,
        volume,
        lateMs,
        ...(hasFixedVolume && { hasFixedVolume }),
        ...kind,
        problem,
        ...(problemCode && { problemCode }),
      };
    },
  );

export const playbackHandlers: Handlers<typeof playbackRoutes> = {
  'GET /api/queues': async (call) => {
    const all = await playbackAccessOf(call).queues();
    return toQueuesJson(
      call.core,
      all.filter(({ place }, i) => place.playing || i < SILENT_SHOWN_MAX),
    );
  },

  'GET /api/queues/:person/:id': async (call) => {
    const queue = await queueNamed(call, call.params);
    const [one] = await toQueuesJson(call.core, [queue]);
    assert(one);
    return { ...one, songs: queue.queue.songs };
  },

  'GET /api/queues/:person/:id/songs': async (call) => {
    const { queue, rules } = await queueNamed(call, call.params);
    return call.core.songs.list(queue.entries.flatMap((entry) => (rules.isOutsideLimit(entry) ? [] : entry.song)));
  },

  'GET /api/queues/:person/:id/entries': async (call) => {
    const queue = await queueNamed(call, call.params);
    const library = await (await call.core.session()).catalog.soFar();
    const mayName = (song: SongId): boolean => songWithin(library, call.scope.limit, song) !== undefined;
    const page = await queuePageJson(call.core, queue, { ...call.query, mayName, viewer: await viewerOf(call) });
    return { ...page, source: await currentSource(call, page.source) };
  },

  'POST /api/queues/:person/:id': (call) => written(changeQueue(call, call.params, call.body)),

  'GET /api/autoplay': async (call) => {
    const profile = await readableProfile(call, call.query.profile);
    const isOn = await call.core.people(({ queues }) => queues.autoplayOf(profile));
    return isOn === undefined ? { isOn: false, isDefault: true } : { isOn };
  },

  'POST /api/autoplay': ({ body, who, core }) =>
    written(core.people(({ queues }) => queues.setAutoplay(who, body.isOn))),

  'GET /api/devices': ({ core }) => devicesJson(core),

  'GET /api/devices/:id': async ({ params, core }) => {
    const known = await core.people(({ devices }) => devices.get(params.id));
    if (isNetworkSpeakerId(params.id)) {
      const here = core.house.devices.networkSpeaker(params.id)?.state();
      const speaker = here ?? (await core.remote.allDevices()).find(({ id }) => id === params.id)?.network;
      return { name: known.name ?? speaker?.name ?? null, volume: speaker?.volume ?? null, lateMs: 0 };
    }
    return { name: known.name ?? null, volume: known.volume ?? null, lateMs: known.lateMs };
  },

  'GET /api/devices/:id/sound': async ({ params, core }) => ({
    sound: (await core.house.sound.check(params.id, { unmutes: false })) ?? 'unknown',
  }),

  'POST /api/devices/:id/step': async ({ params, body, core }) => {
    const isKnown = core.house.devices.recordOffset(params.id, body.offMs);
    if (!isKnown) throw new PeerError('NOT_FOUND', 'this device is not connected to this computer');
    return { ok: true };
  },

  'POST /api/devices/:id': ({ params, body, core }) => written(changeDevice(core, params.id, body)),

  'GET /api/network-speakers': async ({ core }) => ({
    isOn: await core.people(({ devices }) => devices.findsNetworkSpeakers()),
    hidden: (await core.remote.allDevices()).flatMap(({ id, name = '', isHidden }) => (isHidden ? [{ id, name }] : [])),
  }),

  'POST /api/network-speakers': ({ body, core }) => written(setDiscovery(core, body.isOn)),
};
