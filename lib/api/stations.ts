// The house's internet radio stations.
import { STATION_NAME_CHARACTERS_MAX, STATION_PLAYLIST_BYTES_MAX, URL_CHARACTERS_MAX } from '../limits.ts';
import { acknowledged, count, id, songId, text, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, object, string } from './schema.ts';

const StationSchema = object({ id, name: text, url: text, homePage: text });
export type StationJson = Infer<typeof StationSchema>;

const FoundSchema = object({ name: text, url: text, homePage: text, country: text, codec: text, kbps: count });
export type FoundStationJson = Infer<typeof FoundSchema>;

const name = string({ minLength: 1, maxLength: STATION_NAME_CHARACTERS_MAX });
const url = string({ maxLength: URL_CHARACTERS_MAX });
const params = input({ id: songId });
const publicOnly = { ...flag, description: 'Refuse a local address even from an owner. Set this for search results.' };

export const stationRoutes = {
  'GET /api/stations': {
    summary: 'List the internet radio stations',
    audience: 'listener',
    scope: 'none',
    response: array(StationSchema),
  },
  'POST /api/stations': {
    summary: 'Add a station, unless its address is listed. Only owners may enter a local address.',
    audience: 'member',
    scope: 'none',
    body: input({ name, url }, { homePage: url, publicOnly }),
    response: object(
      { id, acknowledged },
      { listedAs: { ...text, description: 'The name of the station that already had this address' } },
    ),
  },
  'POST /api/stations/:id/edit': {
    summary: 'Edit a station, which keeps its ID',
    audience: 'member',
    scope: 'none',
    params,
    body: input({}, { name, url, homePage: url }),
    response: object({ id, acknowledged }),
  },
  'POST /api/stations/:id/remove': {
    summary: 'Remove a station',
    audience: 'member',
    scope: 'none',
    params,
    response: WrittenSchema,
  },
  'POST /api/stations/import': {
    summary: 'Add the stations in an M3U or PLS file',
    audience: 'member',
    scope: 'none',
    bodyBytesMax: Math.ceil((STATION_PLAYLIST_BYTES_MAX * 4) / 3) + 1_024,
    body: input({ content: { ...text, description: 'Base64-encoded file content' } }),
    response: object({
      added: count,
      existing: count,
      refused: array(object({ name: text, reason: text })),
      acknowledged,
    }),
  },
  'POST /api/stations/search': {
    summary: 'Search the Radio Browser directory. This sends the words to the internet.',
    audience: 'member',
    scope: 'none',
    body: input({ words: name }),
    response: array(FoundSchema),
  },
} as const satisfies Routes;
