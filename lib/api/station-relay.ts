// The audio and the current title of internet radio stations.
import { songId, text } from './fields.ts';
import type { Routes } from './route.ts';
import { type Infer, input, nullable, object } from './schema.ts';

const NowPlayingSchema = object({
  title: { ...nullable(text), description: 'Null if the station sends none, or if nobody is listening' },
  problem: { ...nullable(text), description: 'Why the station is silent, in English' },
});
export type NowPlayingJson = Infer<typeof NowPlayingSchema>;

export const stationRelayRoutes = {
  'GET /api/stations/:id/audio': {
    summary: "Stream a station. To play it on a device, put its ID in a queue in place of a song's.",
    audience: 'listener',
    scope: 'none',
    params: input({ id: songId }),
    type: 'audio/*',
  },
  'GET /api/stations/:id/now': {
    summary: 'Get the current title of a station that is playing',
    audience: 'listener',
    scope: 'none',
    params: input({ id: songId }),
    response: NowPlayingSchema,
  },
} as const satisfies Routes;
