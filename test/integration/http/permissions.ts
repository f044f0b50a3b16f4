// Calls every API route and every /rest method in every role. A new route or method needs a row in one of the two tables.
import t from 'tap';
import { routes } from '../../../lib/api/index.ts';
import type { AnyInput, RouteName } from '../../../lib/api/request.ts';
import { routesOf } from '../../../peer/features/index.ts';
import { ENDPOINTS } from '../../../peer/http/subsonic/endpoints.ts';
import type { Values } from '../../fixtures/clients/music-app.ts';
import { ANNAS_PHONE, houseWithEveryRole, SECRET } from '../../fixtures/houses/every-role.ts';

/** Each role may do everything that the roles before it may do. The value names its caller in the fixture. */
const ROLES = {
  anybody: 'nobody',
  party: 'partyGuest',
  guest: 'Gil',
  member: 'Ben',
  owner: 'Nora',
  machine: 'machine',
} as const;
type Role = keyof typeof ROLES;
const ORDER = Object.keys(ROLES) as readonly Role[];
const from = (least: Role): readonly Role[] => ORDER.slice(ORDER.indexOf(least));

/** Sends malformed JSON. The server checks access before it reads a body, so the call is admitted or refused as usual, but
 *  changes nothing. For routes that would end the logins, the party or the network that the other rows need. */
const DRY = 'dry';

/** The lowest role that is admitted, and the input. A function receives the caller's profile name. */
type Row = readonly [least: Role, input?: typeof DRY | AnyInput | ((profile: string) => AnyInput)];

const { peer, songs, secret, as, apps } = await houseWithEveryRole(t);
const [song, other] = songs;
const { albumId, artists } = (await as.machine.ask('GET /api/songs/:id', { params: { id: song } })).json;
const ofSong = { params: { id: song } };
const ofSecret = (body?: object): AnyInput => ({ params: { id: secret }, body });
const ofArtist = { params: { id: artists?.[0]?.id ?? `ar-${song}` } };
const ofGenre = { params: { id: `ge-${song}` } };
const ofDevice = { params: { id: ANNAS_PHONE } };
const annasQueue = { params: { person: 'Anna', id: ANNAS_PHONE } };
const own = (profile: string): AnyInput => ({ query: { profile } });
const by =
  (body: object) =>
  (profile: string): AnyInput => ({ body: { profile, ...body } });
const rules = { all: [{ field: 'playlist', op: 'is', value: 'Anything' }] };
const item = '0'.repeat(16);

const API: Readonly<Record<string, Row>> = {
  // Logging in.
  'GET /healthz': ['anybody'],
  'GET /login': ['anybody'],
  'GET /api/session': ['anybody'],
  'POST /api/login': ['anybody', DRY],
  'POST /api/join-attempts': ['anybody', DRY],
  'POST /api/logout': ['anybody', DRY],
  'POST /api/logout/others': ['machine', DRY],
  'POST /api/login-link': ['owner'],
  'POST /api/login-link/computer': ['machine'],
  'POST /api/login-link/own': ['guest'],
  'GET /api/machines': ['party'],

  // Managing computers and the network.
  'GET /api/network': ['owner'],
  'GET /api/network/preview': ['owner', { query: { action: 'open' } }],
  'POST /api/network/close': ['owner', DRY],
  'POST /api/network/open': ['owner', DRY],
  'POST /api/network/back': ['owner', DRY],
  'POST /api/network/trust': ['owner', DRY],
  'POST /api/network/untrust': ['owner', DRY],
  'POST /api/network/join': ['owner', DRY],
  'POST /api/network/join-nearby': ['machine', DRY],
  'POST /api/network/set': ['owner', DRY],
  'POST /api/forget': ['owner', DRY],
  'GET /api/leave': ['owner'],
  'POST /api/leave': ['owner', DRY],
  'GET /api/pins': ['owner'],
  'POST /api/pins': ['owner', DRY],
  'GET /api/files': ['owner'],
  'GET /api/files/other': ['machine'],
  'GET /api/pins/collections': ['owner'],
  'POST /api/pins/collections': ['owner', DRY],
  'GET /api/storage': ['owner'],
  'POST /api/storage': ['owner', DRY],
  'POST /api/trash/empty': ['owner', DRY],
  'POST /api/trash/remove': ['owner', DRY],
  'POST /api/trash/put-back': ['owner', DRY],
  'GET /api/trash': ['member'],
  'GET /api/playlists/deleted': ['member'],
  'POST /api/playlists/:id/restore': ['member', ofSecret()],
  'GET /api/computers': ['guest'],
  'GET /api/work': ['machine'],
  'GET /api/folders': ['machine'],
  'GET /api/folders/mixes': ['machine', own('Anna')],
  'POST /api/folders/playlist': ['machine', DRY],
  'POST /api/folders/browse': ['machine', DRY],
  'POST /api/folders/add': ['machine', DRY],
  'POST /api/folders/remove': ['machine', DRY],
  'POST /api/folders/show': ['machine', DRY],
  'POST /api/folders/library': ['machine', DRY],
  'GET /api/folders/lost': ['machine'],
  'POST /api/folders/trash-lost': ['machine', DRY],
  'POST /api/folders/rescan': ['owner'],
  'GET /api/computer': ['owner'],
  'POST /api/computer': ['owner', DRY],
  'POST /api/diagnostics/access': ['machine'],
  'POST /api/diagnostics/network': ['machine', DRY],
  'GET /api/diagnostics/speakers': ['machine'],
  'GET /api/addresses': ['guest'],
  'POST /api/stop': ['machine', DRY],
  'GET /api/start-at-login': ['machine'],
  'POST /api/start-at-login': ['machine', DRY],
  'POST /api/storage/folder': ['machine', DRY],
  'GET /api/restore/disks': ['machine'],
  'POST /api/restore/disks/dismiss': ['machine', DRY],
  'GET /api/storage/drives': ['machine'],
  'POST /api/storage/disks': ['machine', DRY],
  'POST /api/storage/disks/separate': ['machine', DRY],
  'GET /api/storage/disks/data': ['machine', { query: { id: song } }],
  'POST /api/storage/disks/data': ['machine', DRY],
  'POST /api/storage/disks/data/save': ['member', DRY],
  'POST /api/storage/disks/data/delete': ['machine', DRY],
  'POST /api/storage/disks/forget': ['owner', DRY],
  'GET /api/verify': ['machine'],
  'POST /api/verify': ['machine', DRY],
  'POST /api/verify/repair': ['machine', DRY],
  'POST /api/verify/accept': ['machine', DRY],
  'POST /api/verify/cancel': ['machine'],
  'GET /api/restore': ['machine'],
  'POST /api/restore': ['machine', DRY],
  'POST /api/restore/preview': ['machine', DRY],
  'POST /api/restore/cancel': ['machine'],
  'GET /api/replacement': ['machine'],
  'POST /api/replacement': ['machine', DRY],
  'POST /api/replacement/decline': ['machine', DRY],
  'POST /api/replacement/finish': ['machine', DRY],
  'GET /api/backup': ['machine'],
  'GET /api/backup/profile': ['member', own],
  'GET /api/backups': ['machine'],
  'POST /api/backup/restore': ['machine', DRY],
  'POST /api/backup/upload': ['machine', DRY],
  'GET /api/storage/data': ['machine'],
  'POST /api/backup/upload/preview': ['machine', DRY],
  'POST /api/backup/upload/part': ['machine', DRY],
  'POST /api/backups/preview': ['machine', DRY],
  'POST /api/backups/part': ['machine', DRY],
  'POST /api/storage/data': ['machine', DRY],
  'POST /api/backup-disk/list': ['machine', DRY],
  'POST /api/backup-disk/restore': ['machine', DRY],
  'POST /api/backup-disk/rebuild': ['machine', DRY],
  'POST /api/database/recover': ['machine', DRY],
  'GET /api/database/recovery': ['machine'],
  'POST /api/backup-disk/setup': ['machine', DRY],
  'GET /api/playlists/files': ['owner'],
  'POST /api/songs/paths': ['owner', { body: { songs } }],

  // People. The handlers restrict these further; see web-logins.ts.
  'GET /api/profiles': ['guest'],
  'POST /api/profiles/rename': ['member', DRY],
  'POST /api/profiles/remove': ['member', DRY],
  'GET /api/users': ['guest'],
  'POST /api/users/add': ['member', DRY],
  'GET /api/invitations': ['owner'],
  'POST /api/invitations': ['owner', DRY],
  'POST /api/invitations/revoke': ['owner', DRY],
  'POST /api/invitations/check': ['anybody', DRY],
  'POST /api/invitations/accept': ['anybody', DRY],
  'POST /api/users/password': ['member', DRY],
  'POST /api/users/libraries': ['member', DRY],
  'POST /api/missing-libraries/dismiss': ['member', DRY],
  'POST /api/users/explicit': ['member', DRY],
  'POST /api/users/remove': ['member', DRY],
  'POST /api/users/app-password': ['member', DRY],
  'POST /api/users/app-remove': ['member', DRY],

  // Status and events.
  'GET /metrics': ['guest'],
  'GET /api/status': ['guest'],
  'GET /api/roles': ['guest'],
  'GET /api/safe': ['guest'],
  'GET /api/openapi.json': ['guest'],
  'GET /api/time': ['guest'],
  'GET /api/demo': ['guest'],
  'POST /api/demo/power': ['member', { body: { computer: peer.core.id, isOn: false } }],
  'GET /api/house': ['guest'],
  'GET /api/house/:id/off': ['guest', { params: { id: peer.core.id } }],
  'GET /api/events': ['guest'],
  'GET /api/log': ['guest', { query: { names: true, limit: 1_000 } }],
  'GET /api/log/follow': ['guest'],

  // The library.
  'GET /api/scans': ['guest'],
  'POST /api/scans/first': ['guest', { body: { q: 'surprise' } }],
  'GET /api/search': ['guest', { query: { q: 'surprise', groups: true } }],
  'GET /api/albums': ['guest'],
  'GET /api/albums/:id': ['guest', { params: { id: albumId } }],
  'POST /api/songs/outside-limit': ['guest', { body: { songs: [song] } }],
  'POST /api/albums/find': ['guest', { body: { id: albumId, songs: [song] } }],
  'GET /api/albums/:id/zip': ['guest', { params: { id: albumId } }],
  'GET /api/albums/:id/chapters': ['guest', { params: { id: albumId } }],
  'GET /api/artists': ['guest'],
  'GET /api/artists/:id': ['guest', ofArtist],
  'GET /api/artists/:id/songs': ['guest', ofArtist],
  'GET /api/artists/:id/top': ['guest', ofArtist],
  'GET /api/tree': ['guest'],
  'GET /api/tree/songs': ['guest'],
  'GET /api/libraries': ['guest'],
  'GET /api/genres': ['guest'],
  'GET /api/genres/:id': ['guest', ofGenre],
  'GET /api/genres/:id/songs': ['guest', ofGenre],
  'GET /api/decades': ['guest'],
  'GET /api/composers': ['guest'],
  'GET /api/composers/:id': ['guest', { params: { id: `co-${song}` } }],
  'GET /api/songs': ['guest'],
  'GET /api/songs/letters': ['guest'],
  'GET /api/inbox': ['machine'],
  'POST /api/inbox': ['machine', DRY],
  'GET /api/uploads': ['guest'],
  'POST /api/uploads': ['member', DRY],
  'POST /api/uploads/:id/files/:index': ['member', DRY],
  'POST /api/uploads/:id/finish': ['member', DRY],
  'POST /api/uploads/:id/cancel': ['member', DRY],
  'POST /api/uploads/:id/undo': ['member', DRY],
  'POST /api/files/delete': ['machine', DRY],
  'GET /api/uploads/:id': ['member', { params: { id: song + song } }],
  'POST /api/imports': ['member', by({})],
  'POST /api/imports/:id/files': ['member', DRY],
  'POST /api/imports/:id/folders': ['owner', DRY],
  'POST /api/imports/:id/preview': ['member', DRY],
  'POST /api/imports/:id/apply': ['member', DRY],
  'POST /api/imports/:id/undo': ['member', DRY],
  'GET /api/imports': ['member'],
  'GET /api/wishlist': ['guest', own],
  'GET /api/wishlist.csv': ['guest', own],
  'POST /api/wishlist/dismiss': ['member', by({ id: song, dismissed: true })],
  'GET /api/imports/:id': ['member', ofSong],
  'GET /api/songs/ids': ['guest'],
  'POST /api/songs/files': ['guest', { body: { songs } }],
  'GET /api/songs/:id': ['guest', ofSong],
  'GET /api/songs/:id/audio': ['guest', ofSong],
  'GET /api/songs/:id/lyrics': ['guest', ofSong],
  'POST /api/songs/:id/lyrics/lookup': ['guest', ofSong],
  'POST /api/songs/:id/lyrics/reject': ['member', ofSong],
  'GET /api/covers/:id': ['party', ofSong],
  'GET /api/sample': ['guest'],
  'GET /api/transcoding': ['guest'],
  'GET /api/speed-test': ['guest', { query: { bytes: 1 } }],
  'POST /api/play': ['guest', { body: { song } }],
  'GET /play/:key': ['anybody', { params: { key: '0'.repeat(48) } }],
  'POST /api/renderer-media': ['machine', { body: { song, host: '127.0.0.1', contentTypes: [] } }],
  'GET /play/:key/cover.jpg': ['anybody', { params: { key: '0'.repeat(48) } }],
  'GET /api/corrections': ['guest'],
  'GET /api/corrections/:id/spoken-genre': ['guest', ofSong],
  'POST /api/corrections': ['member', DRY],
  'POST /api/corrections/undo': ['member', DRY],
  'POST /api/corrections/revert': ['member', DRY],
  'POST /api/albums/:id/cover/reject': ['member', DRY],
  'GET /api/versions/:id': ['guest', ofSong],
  'POST /api/versions/:id/split': ['member', DRY],
  'POST /api/versions/:id/merge': ['member', DRY],
  'POST /api/versions/:id/undo': ['member', DRY],

  // Playlists.
  'GET /api/playlists': ['guest', { query: { profile: 'Anna', song } }],
  'POST /api/playlists': ['member', by({ name: 'Mine' })],
  'POST /api/playlists/import': ['member', by({ path: 'a.m3u', content: btoa('0.wav') })],
  'POST /api/playlists/preview': ['member', by({ rules })],
  'GET /api/playlists/placements': ['guest', own],
  'POST /api/playlists/placements': ['member', by({ playlists: ['others'], isHidden: false })],
  'GET /api/playlists/:id': ['guest', ofSecret()],
  'GET /api/playlists/:id/zip': ['guest', ofSecret()],
  'POST /api/playlists/:id/add': ['member', ofSecret({ songs: [song] })],
  'POST /api/playlists/:id/remove': ['member', ofSecret({ items: [item] })],
  'POST /api/playlists/:id/move': ['member', ofSecret({ item, to: 0 })],
  'POST /api/playlists/:id/rename': ['member', ofSecret({ name: SECRET.name })],
  'POST /api/playlists/:id/detach': ['member', ofSecret()],
  'POST /api/playlists/:id/comment': ['member', ofSecret({ comment: SECRET.comment })],
  'POST /api/playlists/:id/cover': ['member', ofSecret({ cover: null })],
  'POST /api/playlists/:id/duplicates': ['member', ofSecret({ songs: [song] })],
  'POST /api/playlists/:id/rules': ['member', ofSecret({ rules })],
  'POST /api/playlists/:id/visibility': ['member', (profile) => ofSecret({ profile, visibility: 'private' })],
  'POST /api/playlists/:id/delete': ['member', DRY],

  // Listening. privacy.ts tests reading other people's.
  'GET /api/plays': ['guest', own],
  'POST /api/plays': ['guest', by({ song, listenedMs: 1_000 })],
  'POST /api/skips': ['guest', by({ song, listenedMs: 1 })],
  'GET /api/bookmarks': ['guest', own],
  'POST /api/bookmarks': ['guest', by({ places: [{ song, positionMs: 500 }] })],
  'GET /api/history': ['guest', own],
  'GET /api/history/recent': ['guest', own],
  'GET /api/history/top': ['guest', own],
  'POST /api/history': ['guest', by({ counts: true })],
  'POST /api/history/forget': ['guest', by({})],
  'GET /api/privacy': ['guest', own],
  'POST /api/privacy': ['guest', by({ privateListening: false })],
  'GET /api/stars': ['guest', own],
  'GET /api/stars/ids': ['guest', own],
  'POST /api/stars': ['member', by({ songs: [song], starred: true })],
  'GET /api/ratings': ['guest', own],
  'POST /api/ratings': ['member', by({ song, rating: 3 })],
  'GET /api/library-limit': ['guest', own],
  'GET /api/explicit': ['guest', own],
  'POST /api/explicit': ['guest', by({ allowed: true })],
  'POST /api/explicit/check': ['guest', by({ songs: [song] })],
  'GET /api/hidden': ['guest', own],
  'POST /api/hidden': ['member', by({ songs: [song], hidden: false })],

  // Internet radio. stations/managing.ts tests local addresses.
  'GET /api/stations': ['guest'],
  'GET /api/stations/:id/audio': ['guest', ofSong],
  'GET /api/stations/:id/now': ['guest', ofSong],
  'POST /api/stations': ['member', DRY],
  'POST /api/stations/:id/edit': ['member', DRY],
  'POST /api/stations/:id/remove': ['member', ofSong],
  'POST /api/stations/import': ['member', DRY],
  'POST /api/stations/search': ['member', DRY],
  // Scrobbling.
  'GET /api/scrobbling': ['member', own],
  'POST /api/scrobbling/connect': ['member', DRY],
  'POST /api/scrobbling/finish': ['member', by({})],
  'POST /api/scrobbling/disconnect': ['member', by({})],
  // Alarms.
  'GET /api/alarms': ['member', own],
  'GET /api/alarms/ringing': ['member', own],
  'POST /api/alarms': ['member', by({ time: '07:00', timeZone: 'UTC', device: song })],
  'POST /api/alarms/remove': ['member', by({ id: song })],
  'POST /api/alarms/snooze': ['member', { body: {} }],
  'POST /api/alarms/stop': ['member', { body: {} }],

  // Recommendations.
  'GET /api/songs/:id/similar': ['guest', ofSong],
  'GET /api/songs/:id/path': ['guest', { ...ofSong, query: { to: other } }],
  'POST /api/radio': ['guest', { body: { from: [`pl-${secret}`] } }],
  'GET /api/mixes': ['guest', own],
  'GET /api/mixes/:id': ['guest', (profile) => ({ params: { id: '0' }, query: { profile } })],
  'GET /api/charts': ['guest'],

  // Playback.
  'GET /api/queues': ['guest'],
  'GET /api/queues/:person/:id': ['guest', annasQueue],
  'GET /api/queues/:person/:id/songs': ['guest', annasQueue],
  'GET /api/queues/:person/:id/entries': ['guest', annasQueue],
  'GET /api/autoplay': ['guest', (profile) => ({ query: { profile } })],
  'POST /api/autoplay': ['guest', (profile) => ({ body: { profile, isOn: false } })],
  'POST /api/queues/:person/:id': ['guest', (person) => ({ params: { person, id: other }, body: { songs } })],
  'GET /api/playback-sessions': ['guest', own],
  'POST /api/playback-sessions': [
    'guest',
    by({ device: other, queue: songs, index: 0, positionMs: 0, playing: false }),
  ],
  'POST /api/playing': ['guest', by({ player: 'p', song, state: 'stopped', positionMs: 0 })],
  'POST /api/control': ['guest', { body: { action: 'pause', device: 'attic' } }],
  'GET /api/devices': ['guest'],
  'GET /api/devices/:id': ['guest', ofDevice],
  'GET /api/devices/:id/sound': ['member', ofDevice],
  'POST /api/devices/:id': ['member', { ...ofDevice, body: { volume: 50 } }],
  'GET /api/network-speakers': ['member'],
  'POST /api/network-speakers': ['member', { body: { isOn: true } }],
  'POST /api/devices/:id/step': ['guest', ofDevice],

  // The party.
  'GET /api/party': ['party'],
  'GET /api/party/search': ['party', { query: { q: 'surprise' } }],
  'POST /api/party/songs': ['party', by({ songs: [song] })],
  'POST /api/party/votes': ['party', by({ song })],
  'POST /api/party/enter': ['anybody', DRY],
  'GET /api/party/ended': ['anybody'],
  'POST /api/party': ['member', DRY],
  'POST /api/party/remove': ['member', DRY],
  'POST /api/party/end': ['member', DRY],
  'POST /api/party/guests': ['owner', DRY],
};

const each = <T>(row: T, names: string): Readonly<Record<string, T>> =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, row]));

/** The lowest role that is admitted, and the parameters. Only accounts have app passwords, so the computer's token and a
 *  party guest's pass are never admitted. Methods marked 'unsupported' are refused in every role. */
type Method = readonly [least: Role | 'unsupported', values?: Values];
const playlist = `pl-${secret}`;
const id = `so-${song}`;

const REST: Readonly<Record<string, Method>> = {
  getOpenSubsonicExtensions: ['anybody'],
  ...each<Method>(['guest'], 'ping getLicense tokenInfo getUser getUsers getScanStatus startScan getMusicFolders'),
  ...each<Method>(
    ['guest'],
    'getArtists getIndexes getGenres getRandomSongs getStarred getStarred2 getLyrics getTopSongs',
  ),
  ...each<Method>(['guest'], 'getNowPlaying getPlayQueue getPlayQueueByIndex savePlayQueue savePlayQueueByIndex'),
  ...each<Method>(['guest', { id: albumId }], 'getAlbum getMusicDirectory getAlbumInfo getAlbumInfo2'),
  ...each<Method>(['guest', ofArtist.params], 'getArtist getArtistInfo getArtistInfo2'),
  ...each<Method>(['guest', { id }], 'getSong stream download getLyricsBySongId getSonicSimilarTracks scrobble'),
  ...each<Method>(['guest', { type: 'frequent' }], 'getAlbumList getAlbumList2'),
  ...each<Method>(['guest', { query: 'surprise', any: 'surprise' }], 'search search2 search3'),
  ...each<Method>(
    ['guest', { id: playlist }],
    'getPlaylist getCoverArt getArtistImage getSimilarSongs getSimilarSongs2',
  ),
  ...each<Method>(
    ['guest', { mediaId: id, mediaType: 'song' }],
    'getTranscodeDecision getTranscodeStream reportPlayback',
  ),
  ...each<Method>(['guest', { id, position: 500 }], 'createBookmark getBookmarks deleteBookmark'),
  getSongsByGenre: ['guest', { genre: 'Folk' }],
  findSonicPath: ['guest', { startSongId: id, endSongId: `so-${other}` }],
  getPlaylists: ['guest', { username: 'Anna' }],
  jukeboxControl: ['guest', { action: 'status' }],
  ...each<Method>(['member', { id, rating: 3 }], 'star unstar setRating'),
  ...each<Method>(['member', { playlistId: playlist, public: true }], 'createPlaylist updatePlaylist'),
  deletePlaylist: ['member', { id: playlist }],
  ...each<Method>(['guest'], 'getInternetRadioStations streamStation'),
  ...each<Method>(['member'], 'createInternetRadioStation updateInternetRadioStation deleteInternetRadioStation'),

  // Features that this program doesn't have.
  ...each<Method>(['guest'], 'getPodcasts getNewestPodcasts getPodcastEpisode getShares'),
  ...each<Method>(['guest'], 'getVideos getVideoInfo getCaptions getChatMessages getAvatar'),
  ...each<Method>(
    ['unsupported'],
    `createPodcastChannel deletePodcastChannel deletePodcastEpisode downloadPodcastEpisode refreshPodcasts createShare
    updateShare deleteShare
    addChatMessage createUser updateUser deleteUser changePassword hls hls.m3u8`,
  ),
};

const leaks = (text: string): boolean => [SECRET.name, SECRET.comment, secret].some((part) => text.includes(part));

t.test('every route and method has a row', async (t) => {
  t.same(Object.keys(API).sort(), Object.keys(routes).sort());
  t.same(Object.keys(REST).sort(), Object.keys({ ...ENDPOINTS, ...routesOf(peer.features).subsonic }).sort());
});

t.test("each route admits only its roles, and only the computer's token sees Anna's private playlist", async (t) => {
  const streams = await Promise.all(
    from('guest').map(async (role) => ({
      role,
      log: await as[ROLES[role]].follow(t, 'GET /api/log/follow'),
      events: await as[ROLES[role]].follow(t, 'GET /api/events'),
    })),
  );
  await as.Anna.ask('POST /api/playlists/:id/rename', ofSecret({ name: SECRET.name }));
  const leaked: string[] = [];
  for (const [name, [least, input]] of Object.entries(API)) {
    const admitted: Role[] = [];
    for (const role of ORDER) {
      const profile = role === 'machine' ? 'Anna' : role === 'party' ? 'Mia' : ROLES[role];
      const filled = input === DRY ? ofSecret() : typeof input === 'function' ? input(profile) : input;
      const { status, text } = await as[ROLES[role]].ask(name as RouteName, filled, input === DRY ? '{' : undefined);
      if (status >= 500) t.fail(`${name} as ${role}: ${text}`);
      if (status !== 403) admitted.push(role);
      if (leaks(text)) leaked.push(`${role} ${name}`);
    }
    t.same(admitted, from(least), name);
  }
  for (const { role, log, events } of streams) {
    t.match(log(), /"playlistName":"Mine"/, `${role} follows the log`);
    if (leaks(log() + events())) leaked.push(`${role} stream`);
  }
  t.same(
    leaked.filter((where) => !where.startsWith('machine ')),
    [],
  );
  for (const where of ['GET /api/playlists', 'GET /api/search', 'GET /api/log', 'stream'])
    t.ok(leaked.includes(`machine ${where}`), `this test would notice a leak in ${where}`);
});

t.test("each method admits only its roles, and none shows Anna's private playlist", async (t) => {
  // Missing login, wrong password, and not authorised.
  const isRefusal = (role: Role, code: unknown): boolean =>
    code === 40 || code === 50 || (role === 'anybody' && code === 10);
  const call = async (name: string, role: Role, values?: Values): Promise<boolean> => {
    const text = await (await apps[ROLES[role]].send(name, values)).text();
    if (leaks(text)) t.fail(`${name} as ${role}: ${text}`);
    return !isRefusal(role, text.startsWith('{') && JSON.parse(text)['subsonic-response'].error?.code);
  };
  // The calls run side by side, because each wrong password is answered a second late.
  await Promise.all(
    Object.entries(REST).map(async ([name, [least, values]]) => {
      const admitted: Role[] = [];
      for (const role of ORDER) if (await call(name, role, values)) admitted.push(role);
      const expected =
        least === 'unsupported' ? [] : from(least).filter((role) => least === 'anybody' || role !== 'machine');
      t.same(admitted, expected, name);
    }),
  );
  t.match(
    (await apps.Anna.ask('getPlaylist', { id: playlist })).playlist,
    { ...SECRET, public: false },
    'Anna still has it',
  );
});
