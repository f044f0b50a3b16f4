// Live notifications of changes.
import { deviceId } from './fields.ts';
import { DEVICE_TYPES, person } from './playback.ts';
import type { Routes } from './route.ts';
import { choice, input } from './schema.ts';

/** A page that can play names itself, and is a device for as long as it is connected. */
const EventsQuerySchema = input(
  {},
  {
    device: {
      ...deviceId,
      description: 'Random id that the device chose for itself. Others can play music on it while it follows.',
    },
    type: choice(DEVICE_TYPES),
    profile: person,
  },
);

/** Kind of data that has changed. A page that shows such data asks for it again. */
export type ApiEventKind = 'cache' | 'catalog' | 'members' | 'network' | 'playing' | 'scan' | 'userData';

export interface ApiEvent {
  readonly kind: ApiEventKind;
}

export const eventRoutes = {
  'GET /api/events': {
    summary: 'Follow changes (Server-Sent Events). Each event names the kind of data that changed.',
    audience: 'listener',
    type: 'text/event-stream',
    noHead: true,
    query: EventsQuerySchema,
  },
} as const satisfies Routes;
