// Makes requests for every route of the API from its declaration. A required field gets a sample by its name, or else by
// its type. A query's choices, such as the orders of a list, each get a request.
import { type AnyInput, prepare } from '../../lib/api/request.ts';
import { routes } from '../../lib/api/index.ts';
import type { Route } from '../../lib/api/route.ts';
import { HTTP_PAGE_ALBUMS_MAX, HTTP_PAGE_SONGS_MAX } from '../../lib/limits.ts';
import { SMART_RULES } from '../years/aged-house.ts';
import { LISTENER } from './heavy-house.ts';
import { RULES } from './private-house.ts';
import { type LeftOut, mapValues, type SweepRequest } from './request.ts';
import { RETRIED_SEARCHES, type Samples, SEARCH_WORD } from './samples.ts';

type RouteName = keyof typeof routes;
type Fields = Readonly<Record<string, unknown>>;

interface JsonSchema {
  readonly type?: string;
  readonly pattern?: string;
  readonly minimum?: number;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, JsonSchema>>;
}

const DEVICE = 'a'.repeat(32);
/** POST routes that change nothing. */
const READS = /\/(preview|check|duplicates|paths|files|browse|find|outside-limit)$|^POST \/api\/(radio|play)$/;
const REACHES_OUTSIDE = /lookup|scrobbling\/|stations\/search|diagnostics|network-speakers$/;
/** What the other requests need would be gone, or hidden. */
const ENDS_THE_SAMPLES = /profiles\/|\/forget$|\/delete$|\/users\/|\/privacy$|\/visibility$|\/history$/;

function reasonToLeaveOut(name: string, { type, upload, audience }: Route): string | undefined {
  if (type === 'text/event-stream' || name.endsWith('stations/:id/audio')) return 'never ends';
  if (upload) return 'needs a file';
  if (REACHES_OUTSIDE.test(name)) return 'reaches outside the computer';
  if (name.startsWith('GET') || READS.test(name)) return undefined;
  if (['owner', 'machine', 'anybody'].includes(audience)) return 'manages the computer, the house or a login';
  return ENDS_THE_SAMPLES.test(name) ? 'would take away what other requests need' : undefined;
}

function samplesByName(name: string, samples: Samples, call: number): Fields {
  const { song, songs, album, artist, genre, longPlaylist, mix, computer, items } = samples;
  const ids: Fields = { albums: album, versions: album, artists: artist.id, genres: genre.id, mixes: mix };
  const others: Fields = {
    composers: samples.composer,
    playlists: longPlaylist,
    house: computer,
    queues: DEVICE,
    devices: DEVICE,
  };
  return {
    id: { ...ids, ...others }[name.split('/')[2] ?? ''] ?? song,
    person: LISTENER,
    profile: LISTENER,
    name: `Sweep ${call}`,
    q: SEARCH_WORD,
    song,
    songs,
    from: name.startsWith('POST /api/radio') ? [song] : samples.music,
    to: name.startsWith('GET') ? songs.at(-1) : call,
    item: items[0],
    items: [items.at(-1 - call)],
    playlists: [longPlaylist],
    places: [{ song, positionMs: 1_000 * call }],
    rules: SMART_RULES[0],
    queue: songs,
    device: DEVICE,
    devices: [DEVICE],
    player: DEVICE,
    listenedMs: 200_000,
    time: '07:00',
    timeZone: 'UTC',
    url: `http://radio.invalid/${call}`,
  };
}

const choicesOf = ({ pattern = '' }: JsonSchema): string[] =>
  /^\^\(([\w|-]+)\)\$$/.exec(pattern)?.[1]?.split('|') ?? [];

function sampleOfType(schema: JsonSchema): unknown {
  if (schema.type === 'boolean') return true;
  if (schema.type === 'integer' || schema.type === 'number') return Math.max(1, schema.minimum ?? 0);
  return schema.type === 'array' ? [] : (choicesOf(schema)[0] ?? 'sweep');
}

/** The required fields, and the person wherever one may be named. */
function filled(schema: JsonSchema | undefined, samples: Fields): Fields | undefined {
  if (!schema) return undefined;
  const fields = Object.entries(schema.properties ?? {}).filter(
    ([name]) => name === 'profile' || schema.required?.includes(name),
  );
  return Object.fromEntries(fields.map(([name, field]) => [name, samples[name] ?? sampleOfType(field)]));
}

/** Inputs that cost more than the required fields alone, by their names. */
function variantsOf(name: RouteName, samples: Samples): Readonly<Record<string, AnyInput>> {
  const { song, songs, album, albumSongs, artist, podcast, playlist, smartPlaylists, computer, folder, library } =
    samples;
  const year = new Date().getFullYear();
  const lastYear = { from: Date.UTC(year - 1, 0), to: Date.UTC(year, 0) };
  const listed: Partial<Record<RouteName, Record<string, AnyInput>>> = {
    'GET /api/albums': {
      all: { query: { limit: HTTP_PAGE_ALBUMS_MAX } },
      books: { query: { books: 'only', progressOf: LISTENER } },
      decade: { query: { decade: 2000 } },
    },
    'GET /api/albums/:id': { podcast: { params: { id: podcast } } },
    'GET /api/albums/:id/chapters': { podcast: { params: { id: podcast } } },
    'GET /api/playlists': { song: { query: { song } }, uncounted: { query: { countSmart: false } } },
    'GET /api/playlists/:id': {
      ...mapValues(smartPlaylists, (id) => ({ params: { id } })),
      page: { query: { limit: HTTP_PAGE_SONGS_MAX } },
    },
    'GET /api/stars': { page: { query: { limit: HTTP_PAGE_SONGS_MAX } } },
    'GET /api/search': mapValues({ groups: SEARCH_WORD, ...RETRIED_SEARCHES }, (q) => ({ query: { q, groups: true } })),
    'GET /api/playlists/:id/zip': { '': { params: { id: playlist } } },
    'GET /api/composers/:id': { works: { query: { works: true, otherSongs: true } } },
    'GET /api/genres/:id/songs': { wholeWorks: { query: { wholeWorks: true } } },
    'GET /api/history/recent': { everyPlay: { query: { everyPlay: true } } },
    'GET /api/log': { activity: { query: { last: 100, names: true } } },
    'POST /api/albums/find': { '': { body: { songs: albumSongs } } },
    'GET /api/safe': { computer: { query: { peer: computer } } },
    'GET /api/tree': { folder: { query: { folder } } },
    'GET /api/tree/songs': { shuffled: { query: { shuffle: true } } },
    'GET /api/history/top': { year: { query: lastYear } },
    'GET /api/charts': { ever: { query: { from: 0 } }, year: { query: lastYear } },
    'POST /api/playlists/preview': {
      genre: { body: { rules: { all: [{ field: 'genre', op: 'is', value: 'Jazz' }] } } },
      ...mapValues(RULES, (rules) => ({ body: { rules } })),
    },
    'POST /api/corrections': { title: { body: { songs: [song], title: 'Edited' } } },
    'POST /api/stars': {
      song: { body: { songs: [song] } },
      album: { body: { albums: [album] } },
      artist: { body: { artists: [artist.id] } },
    },
    'POST /api/hidden': { song: { body: { songs: [song] } } },
    'POST /api/playlists/:id/add': { song: { body: { songs: [song] } } },
    'POST /api/queues/:person/:id': {
      songs: { body: { songs } },
      last: { body: { insert: { songs: albumSongs, place: 'last' } } },
    },
  };

  const { query, audio } = routes[name] as Route;
  // The house's songs are random bytes, which can't be converted to another format.
  const fields = audio ? [] : Object.entries((query as JsonSchema | undefined)?.properties ?? {});
  const values = (field: string, schema: JsonSchema): string[] =>
    field === 'library' ? [library] : field === 'q' ? [SEARCH_WORD] : choicesOf(schema);
  const chosen = fields.flatMap(([field, schema]) =>
    values(field, schema).map((value) => [
      field === 'library' ? field : `${field}=${value}`,
      { query: { [field]: value } },
    ]),
  );
  return { '': {}, ...Object.fromEntries(name.startsWith('GET') ? chosen : []), ...listed[name] };
}

export function apiRequests(samples: Samples): (SweepRequest | LeftOut)[] {
  return (Object.entries(routes) as [RouteName, Route][]).flatMap(([name, route]): (SweepRequest | LeftOut)[] => {
    const reason = reasonToLeaveOut(name, route);
    if (reason) return [{ name, reason }];

    return Object.entries(variantsOf(name, samples)).map(([variant, given]) => ({
      name: `${name} ${variant}`.trim(),
      isWrite: name.startsWith('POST') && !READS.test(name),
      needsComputer: route.audience === 'machine',
      prepare(call: number) {
        const byName = samplesByName(name, samples, call);
        const part = (which: 'params' | 'query' | 'body'): Fields | undefined =>
          route[which] && { ...filled(route[which] as JsonSchema, byName), ...(given[which] as Fields) };
        return prepare(name, { params: part('params'), query: part('query'), body: part('body') } as AnyInput);
      },
    }));
  });
}
