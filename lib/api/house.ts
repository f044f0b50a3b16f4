// The house overview: current listeners, transfers, and the effect of a machine going offline.
import { ROLES } from '../protocol/roles.ts';
import { count, id, maybeId, OkSchema, peerId, personName, songId, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, extensible, flag, type Infer, input, number, object, string } from './schema.ts';

const SongSchema = object({ id, title: text, artist: text, album: text, cover: maybeId });

const ListenerSchema = object({
  player: { ...text, description: 'Unique identifier of the player' },
  person: text,
  here: {
    ...flag,
    description: 'Whether the audio plays on this computer itself, rather than on a phone it is serving',
  },
  song: SongSchema,
});

const SendingSchema = object({
  to: id,
  copy: { ...flag, description: 'Whether the other computer is storing a copy. If false, someone is listening.' },
  bytesPerSecond: count,
});

const HouseSchema = array(
  object({
    id,
    listeners: array(ListenerSchema),
    sends: array(SendingSchema, { description: 'Music that this computer is sending to others' }),
  }),
  { description: 'Computers that responded. Those running older versions do not.' },
);
export type HouseJson = Infer<typeof HouseSchema>;

const OutageSchema = object(
  {
    coordinator: { ...maybeId, description: 'Computer that would become coordinator' },
    roles: array(
      object({
        role: extensible(ROLES),
        to: { ...maybeId, description: 'Null if no other computer is allowed to hold it' },
      }),
      { description: 'Roles that would move to another computer' },
    ),
    listeners: array(
      object(
        {
          player: text,
          person: text,
          silent: { ...flag, description: 'Whether their music would stop' },
          from: array(id, { description: 'Computers that have the rest of the song' }),
        },
        { local: { ...flag, description: 'Whether their browser seems to run on that computer itself' } },
      ),
      { description: 'People who would be affected, or whose song would continue from another computer' },
    ),
  },
  {
    responded: { ...flag, description: 'Whether that computer reported its listeners and speakers' },
    speakers: array(text, { description: 'Names of the speakers that no other computer can play on' }),
    alarms: { ...count, description: "Number of everyone's alarms that would have no speaker to ring on" },
  },
);
export type OutageJson = Infer<typeof OutageSchema>;

const TimeSchema = object({
  houseMs: number({ description: 'Fractional milliseconds, close to Unix time' }),
  steadyMs: number({ description: "This computer's own clock, which counts the time asleep and is never corrected" }),
});

export const houseRoutes = {
  'GET /api/house': {
    summary: 'Show who is listening on each computer, and which computers are sending music to which',
    audience: 'listener',
    scope: 'limit',
    query: input({}, { wake: { ...flag, description: 'Keep the house at its active pace for the next minute' } }),
    response: HouseSchema,
  },
  'GET /api/house/:id/off': {
    summary:
      'Show what would happen if a computer went offline: which computers would take over its roles, and which listeners would be affected',
    audience: 'listener',
    scope: 'none',
    params: input({ id: peerId }),
    response: OutageSchema,
  },
  'GET /api/time': {
    summary: 'Get the clock shared by all computers, for synchronised playback',
    audience: 'listener',
    scope: 'none',
    response: TimeSchema,
  },
  'POST /api/playing': {
    summary: "Report a player's state, so that others can see who is listening. Call this whenever the state changes.",
    audience: 'listener',
    scope: 'unlimited',
    body: input({
      player: string({ minLength: 1, maxLength: 100, description: 'Any string that is unique to this player' }),
      profile: personName,
      song: songId,
      state: { ...choice(['playing', 'paused', 'stopped']), description: 'playing, paused or stopped' },
      positionMs: count,
    }),
    response: OkSchema,
    uncounted: true,
  },
} as const satisfies Routes;
