// Live notifications of changes.
import type { USER_DATA_TOPICS } from '../user-data/kinds.ts';
import { deviceId } from './fields.ts';
import { DEVICE_TYPES, person } from './playback.ts';
import type { Routes } from './route.ts';
import { choice, input } from './schema.ts';

/** A browser tab that can play music sends a device ID, and is listed as a device for as long as it is connected. */
const EventsQuerySchema = input(
  {},
  {
    device: {
      ...deviceId,
      description: 'Random ID chosen by the device. Others can play music on it while it is connected.',
    },
    type: choice(DEVICE_TYPES),
    profile: person,
  },
);

/** The kind of data that has changed. The web app reloads such data if it is showing it. */
export type ApiEventKind = 'cache' | 'catalog' | 'members' | 'network' | 'playing' | 'scan' | 'userData';

export type UserDataTopic = (typeof USER_DATA_TOPICS)[number];

/** A change of user data. Without `profile` or `playlist`, it may concern any of them. */
export interface UserDataChange {
  readonly kind: UserDataTopic;
  /** The lower-case name of the person whose listening has changed. */
  readonly profile?: string;
  readonly playlist?: string;
}

/** The data of an event in the stream. */
export interface ApiEventData {
  /** Only in `userData` events. If it is absent, as with older computers, any user data may have changed. */
  readonly changes?: readonly UserDataChange[] | undefined;
}

export interface ApiEvent extends ApiEventData {
  readonly kind: ApiEventKind;
}

export const eventRoutes = {
  'GET /api/events': {
    summary:
      'Subscribe to changes (Server-Sent Events). Each event names the kind of data that changed. ' +
      'A `userData` event may list `changes`, each with a `kind` and, where known, a `profile` or `playlist`. ' +
      'The field `session` repeats the response of /api/session, as it was when the stream had opened.',
    audience: 'listener',
    scope: 'none',
    type: 'text/event-stream',
    noHead: true,
    query: EventsQuerySchema,
  },
} as const satisfies Routes;
