// The house overview: current listeners, transfers, and the effect of a machine going offline.
import { ROLES } from '../protocol/roles.ts';
import { count, id, maybeId, OkSchema, peerId, personName, songId, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, flag, type Infer, input, number, object, oneOf, string } from './schema.ts';

const SongSchema = object({ id, title: text, artist: text, album: text, cover: maybeId });

const ListenerSchema = object({
  player: { ...text, description: 'Tells this player from others' },
  person: text,
  here: { ...flag, description: 'Whether the sound comes out of this machine, and not of a phone that it serves' },
  song: SongSchema,
});

const SendingSchema = object({
  to: id,
  copy: { ...flag, description: 'Whether the other machine keeps it as a copy. Otherwise somebody listens.' },
  bytesPerSecond: count,
});

const HouseSchema = array(
  object({
    id,
    listeners: array(ListenerSchema),
    sends: array(SendingSchema, { description: 'Music that this machine sends to others' }),
  }),
  { description: 'Machines that answered. Those of earlier versions do not.' },
);
export type HouseJson = Infer<typeof HouseSchema>;

const OffSchema = object({
  coordinator: { ...maybeId, description: 'Machine that would coordinate then' },
  roles: array(
    object({ role: oneOf(ROLES), to: { ...maybeId, description: 'Null if no other machine may hold it' } }),
    { description: 'Roles that would pass on' },
  ),
  listeners: array(
    object({
      player: text,
      person: text,
      silent: { ...flag, description: 'Whether their music would stop' },
      from: array(id, { description: 'Machines that have the rest of the song' }),
    }),
    { description: 'People who would notice, or whose song would come from elsewhere' },
  ),
});
export type OffJson = Infer<typeof OffSchema>;

const TimeSchema = object({
  houseMs: number({ description: 'Milliseconds with fractions, near the time of day since 1970' }),
});

export const houseRoutes = {
  'GET /api/house': {
    summary: 'Show who listens on which machine, and which machine sends music to which',
    audience: 'listener',
    response: HouseSchema,
  },
  'GET /api/house/:id/off': {
    summary: 'Show what would happen if a machine went off: who takes over its roles, and who would hear it',
    audience: 'listener',
    params: input({ id: peerId }),
    response: OffSchema,
  },
  'GET /api/time': {
    summary: 'Get the time that all machines share, for players that play in step',
    audience: 'listener',
    response: TimeSchema,
  },
  'POST /api/playing': {
    summary: 'Tell what a player does, so that the house shows who listens. To be told when that changes.',
    audience: 'listener',
    body: input({
      player: string({ minLength: 1, maxLength: 100, description: 'Any text that no other player uses' }),
      profile: personName,
      song: songId,
      state: { ...choice(['playing', 'paused', 'stopped']), description: 'playing, paused or stopped' },
      positionMs: count,
    }),
    response: OkSchema,
    uncounted: true,
  },
} as const satisfies Routes;
