// The house's internet radio stations.
import { STATION_NAME_CHARACTERS_MAX, URL_CHARACTERS_MAX } from '../../limits.ts';
import { acknowledged, id, text } from '../fields.ts';
import type { Routes } from '../route.ts';
import { array, type Infer, input, object, string } from '../schema.ts';

const StationSchema = object({ id, name: text, url: text, homePage: text });
export type StationJson = Infer<typeof StationSchema>;

export const stationRoutes = {
  'GET /api/stations': {
    summary: 'List the internet radio stations',
    audience: 'listener',
    response: array(StationSchema),
  },
  'POST /api/stations': {
    summary: 'Add a station',
    audience: 'owner',
    body: input({
      name: string({ maxLength: STATION_NAME_CHARACTERS_MAX }),
      url: string({ maxLength: URL_CHARACTERS_MAX }),
    }),
    response: object({ id, acknowledged }),
  },
} as const satisfies Routes;
