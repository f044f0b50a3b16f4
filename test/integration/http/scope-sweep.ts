// Calls every route of the OpenAPI document and every Subsonic call, with inputs that are made from their schemas, and
// looks for the markers of music that the caller's scope leaves out.
import { gunzipSync } from 'node:zlib';
import t from 'tap';
import { routes } from '../../../lib/api/index.ts';
import type { AnyInput, RouteName } from '../../../lib/api/request.ts';
import type { Route } from '../../../lib/api/route.ts';
import { libraryIdOf, MUSIC } from '../../../lib/music/libraries.ts';
import { internetRadio } from '../../../peer/features/stations/subsonic.ts';
import { Access } from '../../../peer/http/auth/access.ts';
import { ENDPOINTS } from '../../../peer/http/subsonic/endpoints.ts';
import { scopeKindOf } from '../../../peer/http/subsonic/scopes.ts';
import type { Values } from '../../fixtures/clients/music-app.ts';
import { inputsOf, type Suggest } from '../../fixtures/clients/schema-inputs.ts';
import { DEVICE, houseWithLimitedChild, MARKER } from '../../fixtures/houses/limited-child.ts';
import { PASSWORD } from '../../fixtures/private-house.ts';

/** The requests that may ignore a limit, by the reason. */
const UNLIMITED: Readonly<Record<string, readonly string[]>> = {
  "a person's backup has all their data": ['GET /api/backup/profile'],
  'a party is for everyone': ['GET /api/party'],
  'reports of listening are accepted for any song, and answer with no names': [
    ...['POST /api/plays', 'POST /api/skips', 'POST /api/playing', 'POST /api/bookmarks', 'POST /api/stars'],
    ...['scrobble', 'reportPlayback', 'createBookmark', 'deleteBookmark', 'star', 'unstar'],
  ],
};

/** The requests that may return Kids while Music is chosen, by the reason. */
const IN_ANY_LIBRARY: Readonly<Record<string, readonly string[]>> = {
  'search finds everything': ['GET /api/search', 'GET /api/party/search'],
  'likes and ratings have everything': ['GET /api/stars', 'GET /api/ratings'],
  'a playlist has whatever was put in it': [
    'GET /api/playlists/:id',
    'GET /api/playlists/:id/zip',
    'getPlaylist',
    'download',
    'getCoverArt',
  ],
  'a queue is what plays': [
    'GET /api/queues',
    'GET /api/queues/:person/:id',
    'GET /api/queues/:person/:id/songs',
    'GET /api/queues/:person/:id/entries',
  ],
  'records of what happened are complete': ['GET /api/plays', 'GET /api/log', 'GET /api/backup/profile'],
  'managing a computer is about all its files': ['GET /api/files', 'GET /api/leave', 'GET /api/safe'],
  'a song of Kids leads to more of Kids': ['GET /api/songs/:id/similar', 'GET /api/songs/:id/path'],
  'the protocol names no music folder for these': [
    'getArtist',
    'getArtistInfo',
    'getArtistInfo2',
    'getGenres',
    'getMusicDirectory',
    'getTopSongs',
    'getSimilarSongs',
    'getSimilarSongs2',
    'findSonicPath',
  ],
};

/** These would reach beyond the test's own computer, and name no music. */
const NOT_SENT = [
  'POST /api/network-speakers',
  'POST /api/scrobbling/connect',
  'POST /api/scrobbling/finish',
  'POST /api/stations/search',
];

// The limit on changes per second would make the sweep take minutes.
Access.prototype.countChange = () => undefined;

const { peer, anna, ben, ids, first, copied, logIn } = await houseWithLimitedChild(t);
type Person = typeof ben;

const document = (await ben.caller.ask('GET /api/openapi.json')).json;
const ROUTES = Object.entries<object>(document.paths).flatMap(([path, methods]) =>
  Object.keys(methods).map((method) => `${method.toUpperCase()} ${path.replace(/\{(\w+)\}/g, ':$1')}` as RouteName),
);
const CALLS = Object.keys({ ...ENDPOINTS, ...internetRadio });

const prefixed = (prefix: string, kind: string): string[] => ids[kind]!.map((id) => `${prefix}${id}`);
const everyId = Object.values(ids).flat();
const SOURCES = [
  ...prefixed('pl-', 'playlists'),
  ...prefixed('album:', 'albums'),
  ...prefixed('playlist:', 'playlists'),
];
const WORDS = ['thing', 'thinng', 'half', '1994', ''];

function suggestions(name: RouteName, person: Person, library: number | undefined): Suggest {
  const isRead = name.startsWith('GET');
  const people = isRead ? [...new Set([person.name, 'Anna'])] : [person.name];
  const byField: Readonly<Record<string, readonly unknown[]>> = {
    ...Object.fromEntries(['profile', 'person', 'progressOf'].map((field) => [field, people])),
    ...Object.fromEntries(['song', 'songs', 'next', 'to'].map((field) => [field, [...ids['songs']!, copied.id]])),
    library: library ? [library] : [MUSIC, libraryIdOf('Kids')],
    q: WORDS,
    peer: [peer.core.id],
    folder: ids['folders']!,
    file: ids['files']!,
    device: [DEVICE],
    devices: [DEVICE],
    playlists: ids['playlists']!,
    decade: [1990],
    limit: [40],
    time: ['03:00'],
    timeZone: ['UTC'],
    password: [PASSWORD],
    rules: [{ all: [{ field: 'title', op: 'contains', value: 'thing' }] }],
  };

  const subject = name.split('/')[2]!;
  return (field, { pattern, type }) => {
    const candidates =
      field === 'id' ? (ids[subject] ?? everyId) : (byField[field] ?? (pattern ? [...everyId, ...SOURCES] : []));
    const own = field === 'id' && subject === 'songs' ? [copied.id] : [];
    const fitting = [...candidates, ...own].filter(
      (value) =>
        (typeof value === 'string') === [type].flat().includes('string') &&
        new RegExp(pattern ?? '').test(String(value)),
    );
    // A field of a change that takes any id only gets a few, which keeps the sweep short.
    return fitting.length > 0
      ? fitting.slice(0, isRead || field === 'id' || field in byField ? undefined : 3)
      : undefined;
  };
}

async function bytesOf(response: Response): Promise<Buffer> {
  const type = response.headers.get('content-type') ?? '';
  if (type.includes('event-stream')) return Buffer.from((await response.body?.cancel()) ?? '');

  const body = Buffer.from(await response.arrayBuffer());
  return Buffer.concat([
    Buffer.from(JSON.stringify([...response.headers])),
    type.includes('gzip') ? gunzipSync(body) : body,
  ]);
}

/** The text around a marker in a response, or in the audio that it leads to.
 *  @param sent what the request had, which the response may repeat */
async function markerIn(response: Response, marker: string, sent = ''): Promise<string | undefined> {
  const all = (await bytesOf(response)).toString('latin1');
  const text = sent.includes(marker) ? all.replaceAll(first.title, '').replaceAll(first.artist, '') : all;
  const at = text.toLowerCase().indexOf(marker.toLowerCase());
  if (at >= 0) return text.slice(Math.max(0, at - 60), at + 30);

  const isOutside =
    marker === MARKER.adults && ids['songs']!.some((id) => sent.includes(id)) && !sent.includes(copied.id);
  if (isOutside && response.ok && response.headers.get('content-type')?.startsWith('audio/')) return 'audio';
  const playUrl = /\/play\/[0-9a-f]{48}/.exec(text)?.[0];
  return playUrl && markerIn(await fetch(peer.httpUrl + playUrl), marker, sent);
}

type Leaks = Record<string, string>;

async function sweepRoutes(names: readonly RouteName[], person: Person, marker: string, library?: number) {
  const leaks: Leaks = {};
  for (const name of names.filter((one) => !NOT_SENT.includes(one))) {
    const route: Route = routes[name];
    const suggest = suggestions(name, person, library);
    const namesMusic = (values: readonly unknown[]): boolean =>
      everyId.some((id) => JSON.stringify(values).includes(id));
    const inputs: AnyInput[] = route.body
      ? inputsOf(route.body, suggest, namesMusic).map((body) => ({ body }))
      : inputsOf(route.query, suggest).map((query) => ({
          query: route.query?.properties?.['library'] ? { library, ...query } : query,
        }));

    for (const params of inputsOf(route.params, suggest)) {
      for (const input of inputs) {
        const response = await person.caller.send(name, { params, ...input });
        const sent = JSON.stringify({ params, ...input });
        const leak = await markerIn(response, marker, sent);
        if (leak) leaks[name] ??= `${sent} -> ${leak}`;
        if (response.status === 401 && route.audience !== 'anybody') person = await logIn(person.name);
        if ([401, 403].includes(response.status) && input === inputs[0]) break;
      }
      if (['owner', 'machine'].includes(route.audience)) break;
    }
  }
  return leaks;
}

const APP_IDS = [
  ...[...prefixed('so-', 'songs'), `so-${copied.id}`, ...prefixed('co-', 'covers'), ...prefixed('pl-', 'playlists')],
  ...[...ids['albums']!, ...ids['artists']!, ...ids['folders']!, ...prefixed('fo-', 'folders'), '0', String(MUSIC)],
];
const LISTS = [
  'random',
  'newest',
  'frequent',
  'recent',
  'highest',
  'starred',
  'alphabeticalByName',
  'byYear',
  'byGenre',
];

/** Calls have no schemas, so each gets every parameter that can name music. */
const APP_INPUTS: readonly Values[] = [
  {},
  ...WORDS.map((query) => ({ query, any: query, count: 50 })),
  ...LISTS.map((type) => ({ type, size: 50, count: 50, fromYear: 1990, toYear: 2000, genre: 'Pop' })),
  { artist: first.artist, title: first.title },
  { artist: 'Both Sides' },
  { genre: first.genre[0] },
  ...APP_IDS.map((id) => ({
    ...{ id, songId: id, songIdToAdd: id, startSongId: id, endSongId: id, mediaId: id, current: id },
    ...{
      name: 'Test',
      mediaType: 'song',
      action: 'get',
      position: 1_000,
      rating: 4,
      playlistId: prefixed('pl-', 'playlists')[2],
    },
  })),
];

async function sweepCalls(names: readonly string[], { app }: Person, marker: string, musicFolderId?: number) {
  const leaks: Leaks = {};
  for (const name of names) {
    for (const input of APP_INPUTS) {
      const sent = JSON.stringify(input);
      const leak = await markerIn(await app.send(name, { ...input, musicFolderId }), marker, sent);
      if (leak) leaks[name] ??= `${sent.slice(0, 80)} -> ${leak}`;
    }
  }
  return leaks;
}

function without(leaks: Leaks, reasons: typeof UNLIMITED): Leaks {
  const listed = Object.values(reasons).flat();
  return Object.fromEntries(Object.entries(leaks).filter(([name]) => !listed.includes(name)));
}

const READS = ROUTES.filter((name) => name.startsWith('GET'));
const isReadingCall = (name: string): boolean => /^(get|search|find|stream|download|ping)/.test(name);
const READING_CALLS = CALLS.filter(isReadingCall);

async function readAll(person: Person, marker: string, library?: number): Promise<Leaks> {
  const leaks = await sweepRoutes(READS, person, marker, library);
  return { ...leaks, ...(await sweepCalls(READING_CALLS, person, marker, library)) };
}

t.test('whatever declares that it ignores limits has a reason here', async (t) => {
  const declared = [
    ...ROUTES.filter((name) => routes[name].scope === 'unlimited'),
    ...CALLS.filter((name) => scopeKindOf(name) === 'unlimited'),
  ];
  t.strictSame(declared.sort(), Object.values(UNLIMITED).flat().sort());
});

t.test('with Music chosen, only the listed requests return Kids', async (t) => {
  const leaks = await readAll(anna, MARKER.kids, MUSIC);
  t.strictSame(without(leaks, IN_ANY_LIBRARY), {});
  const listed = Object.values(IN_ANY_LIBRARY).flat();
  t.strictSame(
    listed.filter((name) => !name.match(/imilar|path|Path|Info/) && !(name in leaks)),
    [],
    'and each of them does, apart from suggestions, which vary',
  );
});

t.test('a limited person reads nothing from outside the limit', async (t) => {
  const leaks = await readAll(ben, MARKER.adults);
  t.strictSame(without(leaks, UNLIMITED), {});
  t.ok(leaks['GET /api/backup/profile'], 'apart from their backup');
});

t.test("a limited person's history, charts and activity keep what is within the limit", async (t) => {
  for (const [route, query] of [
    ['GET /api/history/recent', { profile: 'Ben' }],
    ['GET /api/history/top', { profile: 'Ben' }],
    ['GET /api/charts', { from: 0 }],
  ] as const)
    t.match(JSON.stringify((await ben.caller.ask(route, { query })).json.songs), MARKER.kids, route);

  const { text } = await ben.caller.ask('GET /api/log', { query: { last: 100, kinds: 'play', names: true } });
  t.match(text, MARKER.kids);
});

t.test('a limited person edits and regroups only what is within the limit', async (t) => {
  const edit = async (song: string) =>
    (await ben.caller.ask('POST /api/corrections', { body: { profile: 'Ben', songs: [song], year: 1994 } })).status;
  t.equal(await edit(first.id), 404);
  t.equal(await edit(copied.id), 200);

  const split = { params: { id: copied.albumId }, body: { profile: 'Ben', name: 'Mine', songs: [copied.id] } };
  t.equal((await ben.caller.ask('POST /api/versions/:id/split', split)).status, 404, 'half of this album is outside');
});

t.test('no change answers with anything from outside the limit, or unlocks it', async (t) => {
  const changes = ROUTES.filter((name) => !READS.includes(name));
  const aboutMusic = changes.filter((name) => routes[name].scope !== 'none');
  // Playlists are only deleted once they have been changed in every other way.
  const isRemoval = (name: string): boolean => /delete|remove|forget|\/end$/i.test(name);
  const changingCalls = CALLS.filter((name) => !isReadingCall(name));

  t.strictSame(
    await sweepRoutes(
      aboutMusic.filter((name) => !isRemoval(name)),
      ben,
      MARKER.adults,
    ),
    {},
  );
  t.strictSame(
    await sweepCalls(
      changingCalls.filter((name) => !isRemoval(name)),
      ben,
      MARKER.adults,
    ),
    {},
  );
  t.strictSame(without(await readAll(ben, MARKER.adults), UNLIMITED), {});

  t.strictSame(await sweepCalls(changingCalls.filter(isRemoval), ben, MARKER.adults), {});
  const rest = [...aboutMusic.filter(isRemoval), ...changes.filter((name) => !aboutMusic.includes(name))];
  t.strictSame(await sweepRoutes(rest, ben, MARKER.adults), {});
});
