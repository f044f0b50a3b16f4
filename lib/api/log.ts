// The event log.
import { HTTP_PAGE_EVENTS_MAX, PROFILE_CHARACTERS_MAX } from '../limits.ts';
import { isEvent, USER_KINDS } from '../protocol/kinds.ts';
import { STAMP_TEXT_PATTERN } from '../protocol/stamp-text.ts';
import { count, id, peerId, text } from './fields.ts';
import type { Routes } from './route.ts';
import {
  alwaysTrue,
  array,
  flag,
  type Infer,
  input,
  integer,
  nullable,
  object,
  record,
  type Schema,
  string,
} from './schema.ts';

/** The fields of an event that may hold the id of a machine. */
export const PEER_FIELDS = ['peer', 'coordinator', 'before', 'from', 'to'] as const;

const cursor = string({ pattern: STAMP_TEXT_PATTERN });

const KnownFieldsSchema = {
  ...object(
    {
      lamport: { ...count, description: 'Logical time. Events are ordered by lamport, then origin, epoch and seq.' },
      origin: { ...id, description: 'Peer on which the event happened' },
      epoch: text,
      seq: count,
      at: {
        ...nullable(text),
        description:
          'Time by the clock of the origin, in ISO form; null if the event has none. For display only, not for ordering.',
      },
      kind: {
        ...text,
        description: `One of forget, election, handover, setting, ${USER_KINDS.filter(isEvent).join(', ')}, or a kind that only newer versions know`,
      },
      key: {
        ...text,
        description:
          'Key of the changed register. For known kinds, the event also has each part of the key as a field: profile, playlist, item, song, …',
      },
      settled: {
        ...flag,
        description: 'Whether the place in the log is final: no living peer can add an event before this one any more',
      },
      name: { ...text, description: 'Name of the origin; empty if unknown' },
    },
    {
      deleted: { ...alwaysTrue, description: 'True if the value was deleted; otherwise absent' },
      names: {
        ...record(text),
        description:
          'With `names`: what people call the things in the other fields, such as `song`, `playlist`, `profile` or `to`. `album` and `albumId` belong to the song. Unknown names are left out.',
      },
    },
  ),
  additionalProperties: true,
};
export type EventJson = Infer<typeof KnownFieldsSchema> & { readonly [part: string]: unknown };

/** Each kind of event adds its own fields. */
const EventSchema: Schema<EventJson> = KnownFieldsSchema;

const LogSchema = object(
  {
    events: array(EventSchema, { maxItems: HTTP_PAGE_EVENTS_MAX }),
    next: { ...nullable(cursor), description: 'Value for `after` to get the next events; null while the log is empty' },
    settled: { ...count, description: 'Logical time (lamport) up to which events are settled' },
  },
  {
    previous: {
      ...nullable(cursor),
      description: 'With `last`: value for `before` to get earlier events; null if there are none',
    },
  },
);
export type LogJson = Infer<typeof LogSchema>;

export const logRoutes = {
  'GET /api/log': {
    summary:
      'Read the event log: what people did, who coordinated and who held roles. The order is the same on every peer.',
    audience: 'listener',
    query: input(
      {},
      {
        after: { ...cursor, description: 'Value of `next` in an earlier answer. Default: start with the first event.' },
        limit: integer({ minimum: 1, maximum: HTTP_PAGE_EVENTS_MAX }),
        last: integer({
          minimum: 1,
          maximum: HTTP_PAGE_EVENTS_MAX,
          description: 'Number of latest events to return. Not to be combined with `after` and `limit`.',
        }),
        before: {
          ...cursor,
          description:
            'Value of `previous` in an earlier answer. The latest events before that place are returned. Needs `last`, as all that follow do.',
        },
        kinds: string({
          pattern: '^[a-z-]+(,[a-z-]+)*$',
          maxLength: 512,
          description:
            'Kinds of events to return, with commas between them. An answer may have fewer than `last` events, or none, while `previous` leads to more.',
        }),
        profile: string({
          minLength: 1,
          maxLength: 4 * PROFILE_CHARACTERS_MAX,
          description: 'Name of the profile whose events to return',
        }),
        peer: { ...peerId, description: 'Id of a peer. Events that happened there or are about it are returned.' },
        names: {
          ...flag,
          description: 'Whether to add the names of songs, playlists, people and machines. Default: false.',
        },
      },
    ),
    response: LogSchema,
  },
  'GET /api/log/follow': {
    summary:
      'Follow new events of the log (Server-Sent Events). Events may arrive out of order: sort them by lamport, origin, epoch and seq.',
    audience: 'listener',
    type: 'text/event-stream',
    noHead: true,
  },
} as const satisfies Routes;
