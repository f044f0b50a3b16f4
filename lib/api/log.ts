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
      origin: { ...id, description: 'Computer on which the event happened' },
      epoch: text,
      seq: count,
      at: {
        ...nullable(text),
        description:
          "ISO 8601 time by the origin's clock; null if the event has none. For display only, not for ordering.",
      },
      kind: {
        ...text,
        description: `One of forget, election, handover, setting, ${USER_KINDS.filter(isEvent).join(', ')}, or a kind added in a newer version`,
      },
      key: {
        ...text,
        description:
          'Key of the changed register. For known kinds, the event also has each part of the key as a field: profile, playlist, item, song, …',
      },
      settled: {
        ...flag,
        description: "Whether the event's position is final: no online computer can still add an event before it",
      },
      name: { ...text, description: 'Name of the origin; empty if unknown' },
    },
    {
      deleted: { ...alwaysTrue, description: 'True if the value was deleted; otherwise absent' },
      moved: { ...alwaysTrue, description: 'True if someone moved this playlist item; otherwise absent' },
      names: {
        ...record(text),
        description:
          'With `names`: display names for the other fields, such as `song`, `playlist`, `profile` or `to`. `album` and `albumId` refer to the song. Unknown names are omitted.',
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
      'Read the event log: user activity, coordinator elections and role changes. The order is the same on every computer.',
    audience: 'listener',
    scope: 'limit',
    query: input(
      {},
      {
        after: {
          ...cursor,
          description: 'Value of `next` from an earlier response. Default: start at the first event.',
        },
        limit: integer({ minimum: 1, maximum: HTTP_PAGE_EVENTS_MAX }),
        last: integer({
          minimum: 1,
          maximum: HTTP_PAGE_EVENTS_MAX,
          description: 'Number of most recent events to return. Cannot be combined with `after` or `limit`.',
        }),
        before: {
          ...cursor,
          description:
            'Value of `previous` from an earlier response. Returns the most recent events before that position. Requires `last`, as do the parameters below.',
        },
        kinds: string({
          pattern: '^[a-z-]+(,[a-z-]+)*$',
          maxLength: 512,
          description:
            'Comma-separated kinds of events to return. A response may contain fewer than `last` events, or none, even when `previous` leads to more.',
        }),
        profile: string({
          minLength: 1,
          maxLength: 4 * PROFILE_CHARACTERS_MAX,
          description: 'Return only the events of this profile',
        }),
        peer: { ...peerId, description: 'ID of a computer. Returns only events that happened on it or concern it.' },
        names: {
          ...flag,
          description: 'Whether to include the names of songs, playlists, people and computers. Default: false.',
        },
      },
    ),
    response: LogSchema,
  },
  'GET /api/log/follow': {
    summary:
      'Subscribe to new log events (Server-Sent Events). Events may arrive out of order; sort them by lamport, origin, epoch and seq.',
    audience: 'listener',
    scope: 'limit',
    type: 'text/event-stream',
    noHead: true,
  },
} as const satisfies Routes;
