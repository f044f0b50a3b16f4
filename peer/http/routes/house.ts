// Routes for what happens in the house: who listens where, and what changes if a machine goes off.
import type { HouseJson, houseRoutes, OutageJson } from '../../../lib/api/house.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import type { PeerId } from '../../../lib/ids.ts';
import type { Core } from '../../core/core.ts';
import type { Activity, Listener } from '../../playback/activity.ts';
import { isLocalRequest } from '../auth/origins.ts';
import { type Caller, viewerOf } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';

async function songsPlayed(
  core: Core,
  activities: ReadonlyMap<PeerId, Activity>,
): Promise<ReadonlyMap<string, SongJson>> {
  const ids = new Set([...activities.values()].flatMap(({ listeners }) => listeners.map(({ song }) => song)));
  const songs = await core.songs.getMany([...ids]);
  return new Map(songs.flatMap((song) => (song === null ? [] : [[song.id, song]])));
}

/** What each computer is doing, without the listeners that the caller may not see. */
async function activitiesFor(caller: Caller): Promise<ReadonlyMap<PeerId, Activity>> {
  const [activities, viewer] = await Promise.all([caller.core.house.activities({ isExact: false }), viewerOf(caller)]);
  // A device may be playing someone else's queue, and is listed under the name of its own user.
  const queues = viewer.isUnrestricted ? [] : await caller.core.remote.queues();
  const hidden = new Set<string>(
    queues.flatMap(({ profile, devices }) => (viewer.seesListeningOf(profile) ? [] : devices)),
  );
  const isShown = ({ person, player }: Listener): boolean => viewer.seesListeningOf(person) && !hidden.has(player);
  return new Map(
    [...activities].map(([machine, activity]) => [
      machine,
      { ...activity, listeners: activity.listeners.filter(isShown) },
    ]),
  );
}

async function houseNow(caller: Caller): Promise<HouseJson> {
  const { core } = caller;
  const activities = await activitiesFor(caller);
  const songs = await songsPlayed(core, activities);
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
async function houseWithout(caller: Caller, off: PeerId): Promise<OutageJson> {
  const { core } = caller;
  const { coordinator, roles } = await core.house.without(off);
  const activities = await activitiesFor(caller);
  const songs = await songsPlayed(core, activities);
  const online = new Set<string>(activities.keys());
  // A network speaker falls silent unless another computer sees it and can take over.
  const isSeenElsewhere = (player: string): boolean =>
    [...activities].some(([machine, { devices }]) => machine !== off && devices.some(({ id }) => id === player));
  const stranded = new Set<string>(
    activities.get(off)?.devices.flatMap(({ id, network }) => (network && !isSeenElsewhere(id) ? [id] : [])),
  );
  const listeners = [...activities].flatMap(([machine, { listeners: here }]) => {
    const isSource = machine === off || activities.get(off)?.sends.some(({ to, isCopy }) => to === machine && !isCopy);
    if (!isSource) return [];
    return here.map(({ player, person, song, isHere }) => {
      const from = (songs.get(song)?.providers ?? []).filter((one) => one !== off && online.has(one));
      return { player, person, silent: from.length === 0 || (machine === off && isHere) || stranded.has(player), from };
    });
  });
  return { coordinator, roles: [...roles].map(([role, to]) => ({ role, to })), listeners };
}

export const houseHandlers: Handlers<typeof houseRoutes> = {
  'GET /api/house': houseNow,

  'GET /api/house/:id/off': (call) => houseWithout(call, call.params.id),

  'GET /api/time': ({ core }) => ({ houseMs: core.house.time.now() }),

  'POST /api/playing': ({ body, who, core, request }) => {
    core.house.players.set({
      player: body.player,
      person: who.name,
      app: 'spotify-peer',
      song: body.song,
      state: body.state,
      positionMs: body.positionMs,
      isHere: isLocalRequest(request),
      at: Date.now(),
    });
    return { ok: true };
  },
};
