// Remote control of a device by its name, for commands, buttons and home automation.
import { DEVICE_NAME_CHARACTERS_MAX } from '../limits.ts';
import { SPEED_MAX, SPEED_MIN } from '../playback/speed.ts';
import { count, id, text, WrittenSchema } from './fields.ts';
import { sleepTimer } from './playback.ts';
import type { Routes } from './route.ts';
import { choice, extend, flag, input, integer, number, object, type Parsed, string } from './schema.ts';

const ControlSchema = input(
  { action: choice(['pause', 'play', 'toggle', 'next', 'previous', 'seek', 'volume', 'speed', 'sleep']) },
  {
    device: string({
      maxLength: 4 * DEVICE_NAME_CHARACTERS_MAX,
      description: "A device's name or ID, or the start of either. Default: the only device that is in use",
    }),
    positionMs: { ...count, description: 'For `seek`' },
    volume: integer({ minimum: 0, maximum: 100, description: 'For `volume`, in percent. Not for guests.' }),
    speed: number({ minimum: SPEED_MIN, maximum: SPEED_MAX, description: 'For `speed`, in a book or podcast' }),
    sleep: { ...sleepTimer, description: 'For `sleep`. An empty object turns the timer off.' },
  },
);
export type ControlRequest = Parsed<typeof ControlSchema>;

export const controlRoutes = {
  'POST /api/control': {
    summary: 'Control a device by its name. In a book, `next` and `previous` move by chapter.',
    audience: 'listener',
    scope: 'limit',
    body: ControlSchema,
    response: extend(
      WrittenSchema,
      { device: object({ id, name: text }) },
      {
        jumpedFrom: {
          ...object({ title: text, positionMs: count, isSameFile: flag }),
          description: 'Where a book or long recording was, if it has jumped more than five minutes',
        },
      },
    ),
  },
} as const satisfies Routes;
