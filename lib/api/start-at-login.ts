// Whether spotify-peer starts when its user logs in to the computer that serves the API.
import type { Routes } from './route.ts';
import { alwaysTrue, flag, type Infer, input, object, oneOf } from './schema.ts';

const StartAtLoginSchema = object(
  { state: oneOf(['on', 'off', 'unavailable']) },
  {
    /** Set on a Mac, where the service doesn't inherit Terminal's permissions. */
    needsPermissions: alwaysTrue,
  },
);
export type StartAtLoginJson = Infer<typeof StartAtLoginSchema>;

/** The command line implements this, because only it knows how the peer was started. */
export interface StartAtLogin {
  get(): Promise<StartAtLoginJson>;
  set(isOn: boolean): Promise<StartAtLoginJson>;
}

export const startAtLoginRoutes = {
  'GET /api/start-at-login': {
    summary: 'Show whether spotify-peer starts at login. Unavailable in a container, or beside a different service.',
    audience: 'machine',
    scope: 'none',
    response: StartAtLoginSchema,
  },
  'POST /api/start-at-login': {
    summary: "Register or remove the user's service for this data folder, without starting or stopping anything",
    audience: 'machine',
    scope: 'none',
    body: input({ isOn: flag }),
    response: StartAtLoginSchema,
  },
} as const satisfies Routes;
