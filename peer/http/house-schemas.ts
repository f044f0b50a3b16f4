// The house as JSON: who listens where, what is on its way, and what happens if a machine goes off; see schemas.ts.
import type { XStatic } from 'typebox/schema';
import { PROFILE_CHARACTERS_MAX } from '../../lib/limits.ts';
import { ROLES } from '../../lib/protocol/roles.ts';
import { ID_PATTERN } from './schemas.ts';

const text = { type: 'string' } as const;
const count = { type: 'integer', minimum: 0 } as const;
const flag = { type: 'boolean' } as const;
const id = { type: 'string', pattern: ID_PATTERN } as const;
const maybeId = { anyOf: [id, { type: 'null' }] } as const;

const SongSchema = {
  type: 'object',
  required: ['id', 'title', 'artist', 'album', 'cover'],
  properties: { id, title: text, artist: text, album: text, cover: maybeId },
} as const;

const ListenerSchema = {
  type: 'object',
  required: ['player', 'person', 'here', 'song'],
  properties: {
    player: { ...text, description: 'Tells this player from others' },
    person: text,
    here: { ...flag, description: 'Whether the sound comes out of this machine, and not of a phone that it serves' },
    song: SongSchema,
  },
} as const;

const SendingSchema = {
  type: 'object',
  required: ['to', 'copy', 'bytesPerSecond'],
  properties: {
    to: id,
    copy: { ...flag, description: 'Whether the other machine keeps it as a copy. Otherwise somebody listens.' },
    bytesPerSecond: count,
  },
} as const;

export const HouseSchema = {
  type: 'array',
  description: 'Machines that answered. Those of earlier versions do not.',
  items: {
    type: 'object',
    required: ['id', 'listeners', 'sends'],
    properties: {
      id,
      listeners: { type: 'array', items: ListenerSchema },
      sends: { type: 'array', items: SendingSchema, description: 'Music that this machine sends to others' },
    },
  },
} as const;
export type HouseJson = XStatic<typeof HouseSchema>;

export const OffParamsSchema = { type: 'object', additionalProperties: false, required: ['id'], properties: { id } } as const;

export const OffSchema = {
  type: 'object',
  required: ['coordinator', 'roles', 'listeners'],
  properties: {
    coordinator: { ...maybeId, description: 'Machine that would coordinate then' },
    roles: {
      type: 'array',
      description: 'Roles that would pass on',
      items: {
        type: 'object',
        required: ['role', 'to'],
        properties: { role: { enum: ROLES }, to: { ...maybeId, description: 'Null if no other machine may hold it' } },
      },
    },
    listeners: {
      type: 'array',
      description: 'People who would notice, or whose song would come from elsewhere',
      items: {
        type: 'object',
        required: ['player', 'person', 'silent', 'from'],
        properties: {
          player: text,
          person: text,
          silent: { ...flag, description: 'Whether their music would stop' },
          from: { type: 'array', items: id, description: 'Machines that have the rest of the song' },
        },
      },
    },
  },
} as const;
export type OffJson = XStatic<typeof OffSchema>;

export const TimeSchema = {
  type: 'object',
  required: ['houseMs'],
  properties: {
    houseMs: { type: 'number', description: 'Milliseconds with fractions, near the time of day since 1970' },
  },
} as const;
export type TimeJson = XStatic<typeof TimeSchema>;

export const PlayingBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['player', 'profile', 'song', 'state', 'positionMs'],
  properties: {
    player: { type: 'string', minLength: 1, maxLength: 100, description: 'Any text that no other player uses' },
    profile: { type: 'string', minLength: 1, maxLength: 4 * PROFILE_CHARACTERS_MAX },
    song: id,
    state: { type: 'string', pattern: '^(playing|paused|stopped)$', description: 'playing, paused or stopped' },
    positionMs: count,
  },
} as const;
