// Routes for remote control: the queues and the devices of the house.
import assert from 'node:assert/strict';
import type { playbackRoutes, QueueJson } from '../../../lib/api/playback.ts';
import { PeerError } from '../../../lib/errors.ts';
import type { DeviceId } from '../../../lib/ids.ts';
import type { Core } from '../../core/core.ts';
import type { HouseDevice, HouseQueue } from '../../playback/remote.ts';
import { type NamedProfile, profileNamed } from '../../user-data/profile.ts';
import type { Handlers, InputOf } from '../route.ts';
import { written } from './shared.ts';

/** Silent queues that are shown. Those of devices that nobody uses any more lie behind them. */
const SILENT_SHOWN_MAX = 20;

async function shown(core: Core, queues: readonly HouseQueue[]): Promise<QueueJson[]> {
  const current = queues.map(({ queue, place }) => queue.songs[place.index]);
  const found = await core.songs(current.filter((song) => song !== undefined));
  const songOf = new Map(found.flatMap((song) => (song === null ? [] : [[song.id, song]])));
  return queues.map(({ person, device, devices, queue, place, now }, i) => ({
    person,
    id: device,
    devices: [...devices],
    chosen: queue.sounding?.chosen ?? 0,
    index: place.index,
    positionMs: Math.round(place.positionMs),
    placeAtMs: now + Math.round(place.positionMs) - place.positionMs,
    playing: place.playing,
    repeat: queue.sounding?.repeat ?? 'off',
    savedAtMs: queue.at,
    song: songOf.get(current[i] ?? '') ?? null,
  }));
}

/** @throws PeerError NOT_FOUND */
async function queueNamed(
  { remote }: Core,
  { person, id }: InputOf<'GET /api/queues/:person/:id', 'params'>,
): Promise<HouseQueue> {
  const { profile } = profileNamed(person);
  const queue = (await remote.queues()).find((one) => one.profile === profile && one.device === id);
  if (queue === undefined) throw new PeerError('NOT_FOUND', 'nobody has played anything there');
  return queue;
}

/** True if a person is logged in on all these devices. */
async function belongTo({ remote }: Core, { profile }: NamedProfile, devices: readonly DeviceId[]): Promise<boolean> {
  if (devices.length === 0) return true;
  const open = await remote.devices();
  const isOwn = ({ person }: HouseDevice): boolean => person !== '' && profileNamed(person).profile === profile;
  return devices.every((device) => open.some((one) => one.id === device && isOwn(one)));
}

export const playbackHandlers: Handlers<typeof playbackRoutes> = {
  'GET /api/queues': async ({ core }) => {
    const all = await core.remote.queues();
    return shown(
      core,
      all.filter(({ place }, i) => place.playing || i < SILENT_SHOWN_MAX),
    );
  },

  'GET /api/queues/:person/:id': async ({ params, core }) => {
    const queue = await queueNamed(core, params);
    const [one] = await shown(core, [queue]);
    assert(one);
    return { ...one, songs: queue.queue.songs };
  },

  'GET /api/queues/:person/:id/songs': async ({ params, core }) => {
    const { queue } = await queueNamed(core, params);
    return (await core.songs(queue.songs)).filter((song) => song !== null);
  },

  'POST /api/queues/:person/:id': async ({ params, body, core, access, request }) => {
    const who = profileNamed(params.person);
    const visitor = await access.visitorOf(request);
    const devices = body.devices;
    const isOwn = visitor.kind === 'person' && visitor.account.profile === who.profile;
    // Guests play on devices that they brought along.
    const isAllowed =
      isOwn &&
      (await belongTo(
        core,
        who,
        (devices ?? []).filter((one) => one !== params.id),
      ));
    if (!isAllowed) await access.check(request, { audience: 'member', open: core.open });
    const { placeAtMs: placeAt, ifBeganAtMs: ifBeganAt, ...rest } = body;
    const wish = { ...rest, placeAt, ifBeganAt };
    return written(core.remote.change({ who, device: params.id }, wish));
  },

  'GET /api/devices': async ({ core }) =>
    (await core.remote.devices()).map(
      ({ id, name = null, type, person, machine, offMs = null, volume = null, lateMs }) => {
        return { id, name, type, person, machine, offMs, volume, lateMs };
      },
    ),

  'GET /api/devices/:id': async ({ params, core }) => {
    const known = await core.people(({ devices }) => devices.get(params.id));
    return { name: known.name ?? null, volume: known.volume ?? null, lateMs: known.lateMs };
  },

  'POST /api/devices/:id/step': async ({ params, body, core }) => {
    const isKnown = core.house.devices.isOff(params.id, body.offMs);
    if (!isKnown) throw new PeerError('NOT_FOUND', 'this device is not connected here');
    return { ok: true };
  },

  'POST /api/devices/:id': ({ params, body, core }) =>
    written(core.people(({ devices }) => devices.change(params.id, body))),
};
