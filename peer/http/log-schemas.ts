// The event log as JSON; see schemas.ts.
import type { XStatic } from 'typebox/schema';
import { isEvent } from '../../lib/protocol/kinds.ts';
import { HTTP_PAGE_EVENTS_MAX, PROFILE_CHARACTERS_MAX } from '../../lib/limits.ts';
import { STAMP_TEXT_PATTERN } from '../../lib/protocol/stamp-text.ts';
import { REGISTERS } from '../user-data/kinds.ts';
import { ID_PATTERN } from './schemas.ts';

const count = { type: 'integer', minimum: 0 } as const;
const cursor = { type: 'string', pattern: STAMP_TEXT_PATTERN } as const;

export const EventSchema = {
  type: 'object',
  required: ['lamport', 'origin', 'epoch', 'seq', 'at', 'kind', 'key', 'settled', 'name'],
  additionalProperties: true,
  properties: {
    lamport: { ...count, description: 'Logical time. Events are ordered by lamport, then origin, epoch and seq.' },
    origin: { type: 'string', pattern: ID_PATTERN, description: 'Peer on which the event happened' },
    epoch: { type: 'string' },
    seq: count,
    at: { anyOf: [{ type: 'string' }, { type: 'null' }], description: 'Time by the clock of the origin, in ISO form; null if the event has none. For display only, not for ordering.' },
    kind: { type: 'string', description: `One of forget, election, handover, setting, ${[...REGISTERS.keys()].filter(isEvent).join(', ')}, or a kind that only newer versions know` },
    key: { type: 'string', description: 'Key of the changed register. For known kinds, the event also has each part of the key as a field: profile, playlist, item, song, …' },
    deleted: { const: true, description: 'True if the value was deleted; otherwise absent' },
    settled: { type: 'boolean', description: 'Whether the place in the log is final: no living peer can add an event before this one any more' },
    name: { type: 'string', description: 'Name of the origin; empty if unknown' },
    names: {
      type: 'object',
      additionalProperties: { type: 'string' },
      description: 'With `names`: what people call the things in the other fields, such as `song`, `playlist`, `profile` or `to`. `album` and `albumId` belong to the song. Unknown names are left out.',
    },
  },
} as const;
export type EventJson = XStatic<typeof EventSchema> & { readonly [part: string]: unknown };

export const LogSchema = {
  type: 'object',
  required: ['events', 'next', 'settled'],
  properties: {
    events: { type: 'array', maxItems: HTTP_PAGE_EVENTS_MAX, items: EventSchema },
    next: { anyOf: [cursor, { type: 'null' }], description: 'Value for `after` to get the next events; null while the log is empty' },
    settled: { ...count, description: 'Logical time (lamport) up to which events are settled' },
    previous: { anyOf: [cursor, { type: 'null' }], description: 'With `last`: value for `before` to get earlier events; null if there are none' },
  },
} as const;
export type LogJson = Omit<XStatic<typeof LogSchema>, 'events'> & { readonly events: readonly EventJson[] };

export const LogQuerySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    after: { ...cursor, description: 'Value of `next` in an earlier answer. Default: start with the first event.' },
    limit: { type: 'integer', minimum: 1, maximum: HTTP_PAGE_EVENTS_MAX },
    last: { type: 'integer', minimum: 1, maximum: HTTP_PAGE_EVENTS_MAX, description: 'Number of latest events to return. Not to be combined with `after` and `limit`.' },
    before: { ...cursor, description: 'Value of `previous` in an earlier answer. The latest events before that place are returned. Needs `last`, as all that follow do.' },
    kinds: { type: 'string', pattern: '^[a-z-]+(,[a-z-]+)*$', maxLength: 512, description: 'Kinds of events to return, with commas between them. An answer may have fewer than `last` events, or none, while `previous` leads to more.' },
    profile: { type: 'string', minLength: 1, maxLength: 4 * PROFILE_CHARACTERS_MAX, description: 'Name of the profile whose events to return' },
    peer: { type: 'string', pattern: ID_PATTERN, description: 'Id of a peer. Events that happened there or are about it are returned.' },
    names: { type: 'boolean', description: 'Whether to add the names of songs, playlists, people and machines. Default: false.' },
  },
} as const;
