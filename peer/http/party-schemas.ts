// The party as JSON; see schemas.ts.
import type { XStatic } from 'typebox/schema';
import { QUEUE_DEVICES_MAX, QUEUE_SONGS_MAX } from '../../lib/limits.ts';
import { count, id, profile, song, text, time } from './routes/fields.ts';
import { SongSchema } from './schemas.ts';

const names = { type: 'array', items: text } as const;
const songs = { type: 'array', items: id, minItems: 1, maxItems: QUEUE_SONGS_MAX } as const;

const waiting = {
  type: 'object',
  required: ['id', 'song', 'by', 'addedAtMs', 'votes'],
  properties: {
    id,
    song,
    by: { ...text, description: 'Name of the person who added it; empty if the house did' },
    addedAtMs: time,
    votes: { ...names, description: 'Names of the people who voted for it' },
  },
} as const;

export const PartySchema = {
  type: 'object',
  required: ['queue', 'playing', 'songs', 'people', 'guests', 'link', 'you'],
  properties: {
    queue: {
      anyOf: [{ type: 'object', required: ['person', 'id'], properties: { person: text, id } }, { type: 'null' }],
      description: 'Names the queue of the party in /api/queues; null while there is no party',
    },
    playing: { ...song, description: 'The song that plays; null if no known machine has it' },
    songs: { type: 'array', items: waiting, description: 'Songs that wait, in the order in which they will play' },
    people: { ...names, description: 'People who added songs, voted, or have devices there' },
    guests: {
      type: 'array',
      items: {
        type: 'object',
        required: ['name', 'songsMax'],
        properties: { name: text, songsMax: { ...count, description: 'Songs of this guest that may wait at once' } },
      },
      description: 'Guests without an account',
    },
    link: {
      anyOf: [text, { type: 'null' }],
      description: 'Key that lets guests in, behind the # of /party. Null for guests, and on an open network.',
    },
    you: { anyOf: [text, { type: 'null' }], description: 'Name of the guest who asks; null for everybody else' },
  },
} as const;
export type PartyJson = XStatic<typeof PartySchema>;

export const BeginPartySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'songs', 'devices'],
  properties: {
    profile,
    songs: { ...songs, description: 'The first one begins, the others wait' },
    positionMs: { ...count, description: 'Where the first song begins. Default: 0' },
    devices: { type: 'array', items: id, maxItems: QUEUE_DEVICES_MAX, description: 'Devices that sound' },
  },
} as const;

export const AddSongsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'songs'],
  properties: { profile, songs },
} as const;

export const VoteSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'song'],
  properties: { profile, song: id, isFor: { type: 'boolean', description: 'False to take it back. Default: true' } },
} as const;

export const TakeOutSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['songs'],
  properties: { songs },
} as const;

export const EnterSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['name', 'key'],
  properties: { name: profile, key: { type: 'string', maxLength: 64 } },
} as const;

export const GuestSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['name'],
  properties: {
    name: profile,
    songsMax: { type: 'integer', minimum: 0, maximum: QUEUE_SONGS_MAX },
    isOut: { type: 'boolean', description: 'True to put the guest out. The link is another one then.' },
  },
} as const;

export const FindQuerySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['q'],
  properties: { q: { type: 'string' } },
} as const;
export const FoundSchema = {
  type: 'object',
  required: ['songs'],
  properties: { songs: { type: 'array', items: SongSchema } },
} as const;
