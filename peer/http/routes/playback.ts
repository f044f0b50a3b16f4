// Routes for remote control: the queues and the devices of the house.
import type { FastifyRequest } from 'fastify';
import { PeerError } from '../../../lib/errors.ts';
import type { DeviceId, SongId } from '../../../lib/ids.ts';
import type { DeviceType } from '../../playback/open-devices.ts';
import type { HouseDevice, HouseQueue } from '../../playback/remote.ts';
import { type NamedProfile, profileNamed } from '../../user-data/profile.ts';
import type { Repeat } from '../../user-data/queue.ts';
import type { ApiPeer } from '../api-peer.ts';
import { isFromHere } from '../auth/origins.ts';
import { written, WrittenSchema } from './fields.ts';
import {
  DeviceBodySchema,
  type DeviceJson,
  DeviceParamsSchema,
  DevicesSchema,
  type KnownDeviceJson,
  KnownDeviceSchema,
  QueueParamsSchema,
  type QueueJson,
  QueueSchema,
  QueueSongsSchema,
  QueuesSchema,
  StepSchema,
  type WholeQueueJson,
  WishSchema,
} from '../remote-schemas.ts';
import { OkSchema } from '../schemas.ts';
import type { Checked, Route, RouteContext } from './index.ts';

/** Silent queues that are shown. Those of devices that nobody uses any more lie behind them. */
const SILENT_SHOWN_MAX = 20;

async function shown(peer: ApiPeer, queues: readonly HouseQueue[]): Promise<QueueJson[]> {
  const current = queues.map(({ queue, place }) => queue.songs[place.index]);
  const found = await peer.songs(current.filter((song) => song !== undefined));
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
async function queueNamed({ remote }: ApiPeer, { person, id }: Checked['params']): Promise<HouseQueue> {
  const { profile } = profileNamed(person as string);
  const queue = (await remote.queues()).find((one) => one.profile === profile && one.device === id);
  if (queue === undefined) throw new PeerError('NOT_FOUND', 'nobody has played anything there');
  return queue;
}

/** True if a person is logged in on all these devices. */
async function belongTo(
  { remote }: ApiPeer,
  { profile }: NamedProfile,
  devices: readonly DeviceId[],
): Promise<boolean> {
  if (devices.length === 0) return true;
  const open = await remote.devices();
  const isOwn = ({ person }: HouseDevice): boolean => person !== '' && profileNamed(person).profile === profile;
  return devices.every((device) => open.some((one) => one.id === device && isOwn(one)));
}

/** A page that follows the events is a device until its connection ends. */
export function followAsDevice(
  { house }: ApiPeer,
  { device, type, profile }: Checked['query'],
  request: FastifyRequest,
): void {
  const close = house.devices.open({
    id: device as DeviceId,
    type: (type as DeviceType | undefined) ?? 'computer',
    person: profile === undefined ? '' : profileNamed(profile as string).name,
    isHere: isFromHere(request),
  });
  request.raw.once('close', close);
}

export const remoteRoutes = ({ peer, access }: RouteContext): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/queues',
    summary: 'List what people play, and what they played lately, with the devices; the latest first',
    audience: 'listener',
    answer: QueuesSchema,
    handle: async () => {
      const all = await peer.remote.queues();
      return shown(peer, all.filter(({ place }, i) => place.playing || i < SILENT_SHOWN_MAX));
    },
  },
  {
    method: 'GET',
    path: '/api/queues/:person/:id',
    summary: 'Show a queue with the ids of its songs',
    audience: 'listener',
    params: QueueParamsSchema,
    answer: QueueSchema,
    handle: async ({ params }): Promise<WholeQueueJson> => {
      const queue = await queueNamed(peer, params);
      const [one] = await shown(peer, [queue]);
      return { ...(one as QueueJson), songs: queue.queue.songs };
    },
  },
  {
    method: 'GET',
    path: '/api/queues/:person/:id/songs',
    summary: 'List the songs of a queue, without those that nobody has any more',
    audience: 'listener',
    params: QueueParamsSchema,
    answer: QueueSongsSchema,
    handle: async ({ params }) => {
      const { queue } = await queueNamed(peer, params);
      return (await peer.songs(queue.songs)).filter((song) => song !== null);
    },
  },
  {
    method: 'POST',
    path: '/api/queues/:person/:id',
    summary:
      'Play, pause, seek, change the songs, or take the music to other devices. What is left out stays as it is.',
    audience: 'listener',
    params: QueueParamsSchema,
    body: WishSchema,
    answer: WrittenSchema,
    handle: async ({ params, body }, request) => {
      const who = profileNamed(params.person as string);
      const visitor = await access.visitorOf(request);
      const devices = body.devices as readonly DeviceId[] | undefined;
      const isOwn = visitor.kind === 'person' && visitor.account.profile === who.profile;
      // Guests play on devices that they brought along.
      const isAllowed = isOwn && (await belongTo(peer, who, (devices ?? []).filter((one) => one !== params.id)));
      if (!isAllowed) await access.check(request, { audience: 'member', open: peer.open });
      const wish = {
        songs: body.songs as readonly SongId[] | undefined,
        index: body.index as number | undefined,
        song: body.song as SongId | undefined,
        positionMs: body.positionMs as number | undefined,
        placeAt: body.placeAtMs as number | undefined,
        ifBeganAt: body.ifBeganAtMs as number | undefined,
        playing: body.playing as boolean | undefined,
        devices,
        repeat: body.repeat as Repeat | undefined,
      };
      return written(peer.remote.change({ who, device: params.id as DeviceId }, wish));
    },
  },
  {
    method: 'GET',
    path: '/api/devices',
    summary: 'List the devices that are on: open web players, and machines with loudspeakers',
    audience: 'listener',
    answer: DevicesSchema,
    handle: async (): Promise<DeviceJson[]> =>
      (await peer.remote.devices()).map(
        ({ id, name = null, type, person, machine, offMs = null, volume = null, lateMs }) => {
          return { id, name, type, person, machine, offMs, volume, lateMs };
        },
      ),
  },
  {
    method: 'GET',
    path: '/api/devices/:id',
    summary: 'Show the name and the volume of a device, whether it is on or not',
    audience: 'listener',
    params: DeviceParamsSchema,
    answer: KnownDeviceSchema,
    handle: async ({ params }): Promise<KnownDeviceJson> => {
      const known = await peer.people(({ devices }) => devices.get(params.id as DeviceId));
      return { name: known.name ?? null, volume: known.volume ?? null, lateMs: known.lateMs };
    },
  },
  {
    method: 'POST',
    path: '/api/devices/:id/step',
    summary: 'Tell how far a device is from its place in the music. For devices that are connected to this machine.',
    audience: 'listener',
    params: DeviceParamsSchema,
    body: StepSchema,
    answer: OkSchema,
    uncounted: true,
    handle: async ({ params, body }) => {
      const isKnown = peer.house.devices.isOff(params.id as DeviceId, body.offMs as number | undefined);
      if (!isKnown) throw new PeerError('NOT_FOUND', 'this device is not connected here');
      return { ok: true };
    },
  },
  {
    method: 'POST',
    path: '/api/devices/:id',
    summary: 'Name a device, or set its volume. What is left out stays as it is.',
    audience: 'member',
    params: DeviceParamsSchema,
    body: DeviceBodySchema,
    answer: WrittenSchema,
    handle: ({ params, body }) => written(peer.people(({ devices }) => devices.change(params.id as DeviceId, body))),
  },
];
