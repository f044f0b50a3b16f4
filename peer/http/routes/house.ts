// Routes for what happens in the house: who listens where, and what changes if a machine goes off.
import type { PeerId, SongId } from '../../../lib/ids.ts';
import type { Activity } from '../../playback/activity.ts';
import type { PlayerState } from '../../playback/players.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { ApiPeer } from '../api-peer.ts';
import {
  type HouseJson,
  HouseSchema,
  type OffJson,
  OffParamsSchema,
  OffSchema,
  PlayingBodySchema,
  type TimeJson,
  TimeSchema,
} from '../house-schemas.ts';
import { isFromHere } from '../auth/origins.ts';
import type { Route } from './index.ts';
import { OkSchema, type SongJson } from '../schemas.ts';

type HousePeer = Pick<ApiPeer, 'house' | 'songs'>;

async function songsPlayed(
  peer: HousePeer,
  activities: ReadonlyMap<PeerId, Activity>,
): Promise<ReadonlyMap<SongId, SongJson>> {
  const ids = new Set([...activities.values()].flatMap(({ listeners }) => listeners.map(({ song }) => song)));
  const songs = await peer.songs([...ids]);
  return new Map(songs.flatMap((song) => (song === null ? [] : [[song.id as SongId, song]])));
}

async function houseNow(peer: HousePeer): Promise<HouseJson> {
  const activities = await peer.house.activities();
  const songs = await songsPlayed(peer, activities);
  return [...activities].map(([machine, { listeners, sends }]) => ({
    id: machine,
    listeners: listeners.flatMap(({ player, person, isHere, song }) => {
      const known = songs.get(song);
      if (known === undefined) return [];
      const { id, title, artist, album, cover = null } = known;
      return [{ player, person, here: isHere, song: { id, title, artist, album, cover } }];
    }),
    sends: sends.map(({ to, isCopy, bytesPerSecond }) => ({ to, copy: isCopy, bytesPerSecond })),
  }));
}

/** What happens when a machine goes off: to jobs, and to those who listen on it or get their song from it. */
async function houseWithout(peer: HousePeer, off: PeerId): Promise<OffJson> {
  const { coordinator, roles } = await peer.house.without(off);
  const activities = await peer.house.activities();
  const songs = await songsPlayed(peer, activities);
  const listeners = [...activities].flatMap(([machine, { listeners: here }]) => {
    const isSource = machine === off || activities.get(off)?.sends.some(({ to, isCopy }) => to === machine && !isCopy);
    if (!isSource) return [];
    return here.map(({ player, person, song, isHere }) => {
      const from = (songs.get(song)?.providers ?? []).filter((one) => one !== off && activities.has(one as PeerId));
      return { player, person, silent: from.length === 0 || (machine === off && isHere), from };
    });
  });
  return { coordinator, roles: [...roles].map(([role, to]) => ({ role, to })), listeners };
}

export const houseRoutes = (peer: HousePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/house',
    summary: 'Show who listens on which machine, and which machine sends music to which',
    audience: 'listener',
    answer: HouseSchema,
    handle: () => houseNow(peer),
  },
  {
    method: 'GET',
    path: '/api/house/:id/off',
    summary: 'Show what would happen if a machine went off: who takes over its roles, and who would hear it',
    audience: 'listener',
    params: OffParamsSchema,
    answer: OffSchema,
    handle: ({ params }) => houseWithout(peer, params.id as PeerId),
  },
  {
    method: 'GET',
    path: '/api/time',
    summary: 'Get the time that all machines share, for players that play in step',
    audience: 'listener',
    answer: TimeSchema,
    handle: (): TimeJson => ({ houseMs: peer.house.time.now() }),
  },
  {
    method: 'POST',
    path: '/api/playing',
    summary: 'Tell what a player does, so that the house shows who listens. To be told when that changes.',
    audience: 'listener',
    body: PlayingBodySchema,
    answer: OkSchema,
    uncounted: true,
    handle: ({ body }, request) => {
      peer.house.players.set({
        player: body.player as string,
        person: profileNamed(body.profile as string).name,
        app: 'spotify-peer',
        song: body.song as SongId,
        state: body.state as PlayerState,
        positionMs: body.positionMs as number,
        isHere: isFromHere(request),
        at: Date.now(),
      });
      return { ok: true };
    },
  },
];
