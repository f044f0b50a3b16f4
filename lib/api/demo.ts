// Crashes and restarts the computers of `spotify-peer demo`. Other computers have nothing behind these routes.
import { id, peerId, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, object } from './schema.ts';

const DemoSchema = object({
  computers: array(object({ id, name: text, isOn: flag }), { description: 'Empty outside the demo' }),
});
export type DemoJson = Infer<typeof DemoSchema>;

/** Does the work of these routes. It lives in the `demo` command, which started the computers' processes. */
export interface DemoControl {
  list(): Promise<DemoJson>;
  /** @throws PeerError NOT_FOUND, BAD_USAGE, BUSY */
  setRunning(id: string, isOn: boolean): Promise<DemoJson>;
}

export const demoRoutes = {
  'GET /api/demo': {
    summary: 'List the simulated computers of `spotify-peer demo`',
    audience: 'listener',
    scope: 'none',
    response: DemoSchema,
  },
  'POST /api/demo/power': {
    summary: 'Crash a simulated computer, or restart it. Responds with 404 outside the demo.',
    audience: 'member',
    scope: 'none',
    body: input({ computer: peerId, isOn: flag }),
    response: DemoSchema,
  },
} as const satisfies Routes;
