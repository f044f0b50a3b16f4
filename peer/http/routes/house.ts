// Routes for what happens in the house: who listens where, and what changes if a machine goes off.
import type { HouseJson, houseRoutes, OutageJson } from '../../../lib/api/house.ts';
import type { SongJson } from '../../../lib/api/songs.ts';
import { awakeClock } from '../../../lib/awake.ts';
import type { PeerId } from '../../../lib/ids.ts';
import { systemClock } from '../../../lib/time.ts';
import type { Core } from '../../core/core.ts';
import type { Activity, Listener } from '../../playback/activity.ts';
import { affectedListeners, strandedAlarms, strandedSpeakers } from '../../playback/outage.ts';
import { isLocalRequest } from '../auth/origins.ts';
import { playbackAccessOf } from '../auth/playback-access.ts';
import { type Caller, type ScopedCaller, viewerOf } from '../auth/viewers.ts';
import type { Handlers } from '../route.ts';
import { failoverAddresses } from './machines.ts';

const steadyClock = awakeClock(systemClock);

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

async function houseNow(caller: ScopedCaller): Promise<HouseJson> {
  const activities = await activitiesFor(caller);
  const playback = playbackAccessOf(caller);
  const songs = new Map<string, SongJson | null>();
  for (const { song } of [...activities.values()].flatMap(({ listeners }) => listeners))
    if (!songs.has(song)) songs.set(song, await playback.song(song));

  return [...activities].map(([machine, { listeners, sends }]) => ({
    id: machine,
    listeners: listeners.flatMap(({ player, person, isHere, song }) => {
      const known = songs.get(song);
      if (!known) return [];
      const { id, title, artist, album, cover = null } = known;
      return [{ player, person, here: isHere, song: { id, title, artist, album, cover } }];
    }),
    sends: sends.map(({ to, isCopy, bytesPerSecond }) => ({ to, copy: isCopy, bytesPerSecond })),
  }));
}

/** Predicts how switching off a computer would affect roles, listeners, speakers and alarms. */
async function houseWithout(caller: Caller, off: PeerId): Promise<OutageJson> {
  const { core } = caller;
  const { members } = await core.session();
  // A computer's page asks for this every few seconds while it is visible, and no other page does.
  members.wake('house-page');

  const { coordinator, roles } = await core.house.without(off);
  const activities = await activitiesFor(caller);
  const songs = await songsPlayed(core, activities);

  const stranded = strandedSpeakers(off, activities);
  const speakers = stranded.length > 0 ? await core.remote.devices() : [];
  const schedule = await core.people(({ alarms }) => ({ alarms: alarms.all(), now: alarms.now() }));

  return {
    coordinator,
    roles: [...roles].map(([role, to]) => ({ role, to })),
    listeners: affectedListeners(off, activities, {
      providersOf: (song) => songs.get(song)?.providers.filter((id) => members.isOnline(id as PeerId)) ?? [],
      canFailOver: off !== core.id || (await failoverAddresses(caller)).length > 0,
    }),
    responded: activities.has(off),
    speakers: speakers.filter(({ id }) => stranded.includes(id)).map(({ name }) => name ?? core.nameOf(off)),
    alarms: strandedAlarms(off, activities, schedule).length,
  };
}

export const houseHandlers: Handlers<typeof houseRoutes> = {
  'GET /api/house': async (call) => {
    if (call.query.wake) (await call.core.session()).members.wake('house-page');
    return houseNow(call);
  },

  'GET /api/house/:id/off': (call) => houseWithout(call, call.params.id),

  'GET /api/time': ({ core }) => ({ houseMs: core.house.time.now(), steadyMs: steadyClock.now() }),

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
