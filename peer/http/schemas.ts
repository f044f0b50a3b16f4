// The JSON that goes over HTTP, written once as plain JSON Schema: the static types, the checks of what comes in and
// /api/openapi.json all derive from these. TypeBox is imported only for its types: its builder would cost every start
// 120 ms and 20 MB.
import type { XStatic } from 'typebox/schema';
import { COPIES_MAX, FILE_PROBLEMS_MAX, HTTP_PAGE_SONGS_MAX, PROFILE_CHARACTERS_MAX, QUERY_CHARACTERS_MAX } from '../../lib/limits.ts';
import { ROLES } from '../../lib/protocol/roles.ts';
import { RANKS } from '../user-data/accounts/account-records.ts';

export const ID_PATTERN = '^[0-9a-f]{32}$';

const text = { type: 'string' } as const;
const count = { type: 'integer', minimum: 0 } as const;
const milliseconds = { anyOf: [{ type: 'number', minimum: 0 }, { type: 'null' }] } as const;
const flag = { type: 'boolean' } as const;
const id = { type: 'string', pattern: ID_PATTERN } as const;
const ids = { type: 'array', items: id } as const;
const holder = { anyOf: [id, { type: 'null' }] } as const;
const role = { enum: ROLES } as const;
const artists = { type: 'array', items: { type: 'object', required: ['id', 'name'], properties: { id: text, name: text } } } as const;
const loudness = {
  anyOf: [
    { type: 'object', required: ['gainDb', 'peak'], properties: { gainDb: { type: 'number' }, peak: { type: 'number' } } },
    { type: 'null' },
  ],
  description: 'ReplayGain: gain in dB, and highest sample (1 is full scale); null if unknown',
} as const;

export const ErrorSchema = {
  type: 'object',
  required: ['error'],
  properties: { error: { type: 'object', required: ['code', 'message'], properties: { code: text, message: text } } },
} as const;

export const SongSchema = {
  type: 'object',
  required: [
    'id', 'title', 'artist', 'album', 'albumArtist', 'track', 'disc', 'year', 'genre', 'durationMs', 'codec', 'bitrate',
    'sizeBytes', 'providers', 'files',
  ],
  properties: {
    id,
    title: text,
    artist: text,
    album: text,
    albumArtist: text,
    track: count,
    disc: count,
    year: count,
    genre: { type: 'array', items: text },
    durationMs: count,
    codec: text,
    bitrate: { type: 'integer', minimum: 0, description: 'Bits per second' },
    sizeBytes: count,
    machines: { ...count, description: 'Number of online machines that hold the whole song. Any one of them can play it without the others.' },
    providers: { ...ids, description: 'Peers that hold the whole song, online or not' },
    files: {
      type: 'array',
      items: {
        type: 'object',
        required: ['id', 'sizeBytes', 'providers'],
        properties: { id, sizeBytes: count, providers: ids },
      },
    },
    suffix: { ...text, description: 'Usual file extension, such as mp3 or m4a' },
    contentType: text,
    albumId: { anyOf: [text, { type: 'null' }] },
    artists: { ...artists, description: 'Artists of the song, one by one' },
    albumArtists: artists,
    cover: { ...holder, description: 'Id of the cover of the song or its album, for /api/covers/{id}; null without one' },
    addedAtMs: { ...count, description: 'Time when the song was added, in milliseconds since 1970' },
    composers: { type: 'array', items: text },
    samplesPerSecond: { ...count, description: '0 if unknown, like channels and bitsPerSample' },
    channels: count,
    bitsPerSample: count,
    trackLoudness: loudness,
    albumLoudness: loudness,
  },
} as const;
export type SongJson = XStatic<typeof SongSchema>;

export const SearchSchema = {
  type: 'object',
  required: ['total', 'songs'],
  properties: {
    total: { anyOf: [count, { type: 'null' }], description: 'Number of matching songs; null if unknown' },
    songs: { type: 'array', items: SongSchema },
  },
} as const;
export type SearchJson = XStatic<typeof SearchSchema>;

/** Totals that say how safe the music is. */
export const safety = {
  wanted: { type: 'integer', minimum: 1, maximum: COPIES_MAX, description: 'Number of machines that should hold each song' },
  songs: { type: 'object', additionalProperties: count, description: 'Number of songs on one machine, on two, and so on: {"1": 20, "2": 300}. Only online machines that hold the whole song count.' },
  toDo: { ...count, description: 'Songs on fewer machines than wanted, although more machines are online to hold them' },
  missing: { ...count, description: 'Songs that no online machine holds whole' },
  machines: {
    type: 'array',
    items: {
      type: 'object',
      required: ['id', 'songs', 'only'],
      properties: { id, songs: count, only: { ...count, description: 'Songs that no other online machine holds whole' } },
    },
    description: 'Number of songs on each machine, online or not',
  },
} as const;

const ApartSchema = {
  type: 'array',
  items: { type: 'object', required: ['id', 'peer', 'name'], properties: { id, peer: id, name: text } },
  description: 'Separate networks with the same name and their own user data, each listed with one of its peers. Joining one by its `id` merges it with this network.',
} as const;

const OtherVersionSchema = {
  type: 'object',
  required: ['peer', 'name', 'address', 'version'],
  properties: {
    peer: holder,
    name: { ...text, description: 'Empty if unknown' },
    address: text,
    version: { anyOf: [count, { type: 'null' }], description: 'Protocol version; null if all we know is that it differs from ours' },
  },
} as const;
export type OtherVersionJson = XStatic<typeof OtherVersionSchema>;

const FindingSchema = {
  type: 'object',
  required: ['id', 'cause', 'evidence', 'advice'],
  properties: { id: { ...text, description: 'Name of the finding, as in docs/TROUBLESHOOTING.md' }, cause: text, evidence: text, advice: text },
} as const;

const MemberSchema = {
  type: 'object',
  required: ['id', 'name', 'state', 'address', 'roles', 'lastHeardMs', 'inSync'],
  properties: {
    id,
    name: text,
    state: { enum: ['alive', 'suspect', 'dead', 'left'] },
    address: text,
    roles: { type: 'array', items: text },
    lastHeardMs: count,
    inSync: flag,
    leaving: { ...flag, description: 'Whether the machine has announced that it will be switched off' },
    apart: { ...holder, description: 'Id of the network of this peer if that is a separate one with the same name; otherwise null. Separate networks exchange no data.' },
  },
} as const;

const token = { anyOf: [text, { type: 'null' }], description: 'Fencing token of the holder, in the form term.coordinator.number; null if unknown' } as const;

const LeaseSchema = {
  anyOf: [
    {
      type: 'object',
      required: ['peer', 'token', 'heldMs', 'heardMs'],
      properties: {
        peer: id,
        token,
        heldMs: { ...count, description: 'Time that the holder has had the role, as the holder says' },
        heardMs: { ...count, description: 'Time since the holder last confirmed that it has the role; 0 if the holder is this peer' },
      },
    },
    { type: 'null' },
  ],
} as const;

const PlaybackSchema = {
  type: 'object',
  required: ['plays', 'failures', 'firstByteMs', 'stalls', 'stalledMs', 'bytes', 'hedges', 'wrongChunks', 'providers'],
  properties: {
    plays: { ...count, description: 'Player requests that got sound. Each jump within a song counts, downloads of original files do not.' },
    failures: { ...count, description: 'Plays that got no sound, or only a part, because no machine could provide the song' },
    firstByteMs: {
      type: 'object',
      required: ['p50', 'p99'],
      properties: { p50: milliseconds, p99: milliseconds },
      description: 'Time from a request to its first byte of sound, over the last 1,000 plays; null before the first play',
    },
    stalls: { ...count, description: 'Interruptions while a player waited for this machine. Estimated for a player that starts at the first byte.' },
    stalledMs: { ...count, description: 'Total time of all stalls' },
    bytes: {
      type: 'object',
      required: ['own', 'cache', 'peers'],
      properties: { own: count, cache: count, peers: count },
      description: 'Bytes of sound that this peer read from its own music folders, from its cache and from other peers',
    },
    hedges: { ...count, description: 'Late chunks that were also requested from a second provider' },
    wrongChunks: { ...count, description: 'Received chunks with the wrong content; none of them was played' },
    providers: {
      type: 'array',
      items: { type: 'object', required: ['id', 'name', 'bytesPerSecond'], properties: { id, name: text, bytesPerSecond: count } },
      description: 'Peers that were recently asked for sound, with their measured speed. The fastest comes first.',
    },
  },
  description: 'Playback figures since this peer started',
} as const;

export const StatusSchema = {
  type: 'object',
  required: ['peer', 'network', 'members', 'coordinator', 'election', 'roles', 'leases', 'gatewayName', 'catalog', 'cache', 'replication'],
  properties: {
    peer: {
      type: 'object',
      required: ['id', 'name', 'uptimeMs'],
      properties: { id, name: text, uptimeMs: count, leaving: { ...flag, description: 'Whether this machine has announced that it will be switched off' } },
    },
    network: {
      type: 'object',
      required: ['name', 'id', 'open', 'mode'],
      properties: {
        name: text,
        id,
        open: flag,
        appPassword: { anyOf: [text, { type: 'null' }], description: 'Password for music apps, with any name; null while the machine is looking for its network' },
        mode: { enum: ['multicast', 'names', 'unicast'] },
        apart: ApartSchema,
        version: { ...count, description: 'Version of the protocol between peers' },
        otherVersions: { type: 'array', items: OtherVersionSchema, description: 'Online peers of this network that use another protocol version. All details are their own claims and not verified.' },
        dropped: { type: 'object', additionalProperties: count, description: 'Number of rejected messages and connections, by reason' },
        finding: { anyOf: [FindingSchema, { type: 'null' }], description: 'Cause that keeps this machine from the others, as `spotify-peer doctor` names it; null while they hear each other' },
      },
    },
    members: { type: 'array', items: MemberSchema, description: 'Other peers that this one knows, online or not' },
    coordinator: {
      anyOf: [
        {
          type: 'object',
          required: ['id', 'term', 'ageMs'],
          properties: { id, term: count, ageMs: { ...count, description: 'Time since any peer last heard from the coordinator, as far as this peer knows; 0 if this peer coordinates' } },
        },
        { type: 'null' },
      ],
    },
    election: {
      enum: ['listening', 'electing', 'following', 'coordinating'],
      description: 'State of this peer: listening (just started, waiting to hear from a coordinator), electing (there is no coordinator), following (another peer coordinates) or coordinating (this peer does)',
    },
    roles: {
      type: 'object',
      required: ['gateway', 'users', 'music', 'recommendations'],
      properties: { gateway: holder, users: holder, music: holder, recommendations: holder },
    },
    leases: {
      type: 'object',
      required: ['gateway', 'users', 'music', 'recommendations'],
      properties: { gateway: LeaseSchema, users: LeaseSchema, music: LeaseSchema, recommendations: LeaseSchema },
      description: 'Holder of each role, with its token and the time since it got the role; null if unknown',
    },
    gatewayName: { anyOf: [text, { type: 'null' }], description: "Host name of the network's web page, such as spotify-peer.local; null while no peer has the name" },
    catalog: {
      type: 'object',
      required: ['songs', 'albums', 'artists', 'ownSongs', 'scanning'],
      properties: {
        songs: count,
        albums: count,
        artists: count,
        ownSongs: count,
        scanning: flag,
        scan: {
          anyOf: [
            { type: 'object', required: ['done', 'total'], properties: { done: count, total: count } },
            { type: 'null' },
          ],
          description: 'Files that the current scan has read, and files that it has found; null if no scan is running',
        },
        problems: { ...count, description: 'Files on this machine that cannot be shared. GET /api/files lists the reasons.' },
        rereading: { ...count, description: 'Known songs whose tags are being read again, after a program update or a change of their files' },
      },
    },
    sounds: {
      type: 'object',
      required: ['described', 'working', 'resting', 'unsupported'],
      properties: {
        described: { ...count, description: 'Songs of which some machine has described how they sound, so that similar ones are found' },
        working: { ...flag, description: 'Whether this machine describes songs now' },
        unsupported: { ...count, description: 'Songs that this machine could describe if ffmpeg were installed' },
        resting: {
          anyOf: [{ enum: ['music', 'busy', 'battery'] }, { type: 'null' }],
          description: 'Why it waits with that: music plays here, other programs need the processor, or it runs on battery',
        },
      },
    },
    copies: {
      anyOf: [
        { type: 'object', required: ['wanted', 'songs', 'toDo', 'missing'], properties: { ...safety, ageMs: { ...count, description: 'Age of the count; absent if the request asked for a new one' } } },
        { type: 'null' },
      ],
      description: 'Result of the last count of copies; null until the first count is complete',
    },
    cache: { type: 'object', required: ['bytes', 'bytesMax', 'songs'], properties: { bytes: count, bytesMax: count, songs: count } },
    playback: PlaybackSchema,
    replication: {
      type: 'object',
      required: ['digest', 'lamport', 'behind'],
      properties: {
        digest: text,
        lamport: count,
        behind: { ...count, description: 'Changes by other peers that have not arrived here yet' },
        localOnly: { ...count, description: 'Changes that people made here since the start, and that no other peer confirmed in time' },
      },
    },
    sample: {
      anyOf: [
        { type: 'object', required: ['title', 'artist', 'durationMs'], properties: { title: text, artist: text, durationMs: count } },
        { type: 'null' },
      ],
      description: 'Generated sample tune, offered while the library is empty; otherwise null. GET /api/sample plays it.',
    },
  },
} as const;
export type StatusJson = XStatic<typeof StatusSchema>;
export type MemberJson = StatusJson['members'][number];
export type PlaybackJson = XStatic<typeof PlaybackSchema>;

export const RolesSchema = {
  type: 'array',
  items: {
    type: 'object',
    required: ['role', 'holder', 'name', 'token', 'heldMs', 'healthy', 'why'],
    properties: {
      role,
      holder,
      name: { ...text, description: 'Name of the holder; empty without one' },
      token,
      heldMs: { anyOf: [count, { type: 'null' }], description: 'Time that the holder has had the role, as the holder says' },
      healthy: { anyOf: [flag, { type: 'null' }], description: 'Whether the service works, as its holder reports. False if the holder does not answer; null without a holder.' },
      why: { anyOf: [text, { type: 'null' }], description: 'Reason why the service does not work, the holder did not answer or no machine can hold the role; otherwise null' },
      url: { ...text, description: 'Address of the web page that people open. Only the gateway has one.' },
    },
  },
} as const;
export type RoleJson = XStatic<typeof RolesSchema>[number];

export const FilesSchema = {
  type: 'array',
  maxItems: FILE_PROBLEMS_MAX,
  items: { type: 'object', required: ['path', 'reason'], properties: { path: text, reason: text } },
} as const;
export type FileProblem = XStatic<typeof FilesSchema>[number];

const UserSchema = { type: 'object', required: ['name', 'rank'], properties: { name: text, rank: { enum: RANKS } } } as const;

export const SessionSchema = {
  type: 'object',
  required: ['open', 'owner', 'user'],
  properties: {
    open: { ...flag, description: 'Whether everybody on this LAN may listen' },
    owner: { ...flag, description: "Whether this request proved that it may manage the machine, by the machine's token or a login" },
    user: { anyOf: [UserSchema, { type: 'null' }], description: 'The person who is logged in' },
  },
} as const;

const pass = { ...text, description: 'Login that all machines take as `Authorization: Bearer`, until it ends' } as const;

export const LoginSchema = {
  ...SessionSchema,
  required: [...SessionSchema.required, 'pass'],
  properties: { ...SessionSchema.properties, pass },
} as const;

export const MachinesSchema = {
  type: 'object',
  required: ['machines', 'pass'],
  properties: {
    machines: {
      type: 'array',
      items: {
        type: 'object',
        required: ['id', 'name', 'url'],
        properties: { id, name: text, url: { ...text, description: 'Address of its web page, such as http://10.0.0.7:7700' } },
      },
    },
    pass: { anyOf: [pass, { type: 'null' }] },
  },
} as const;

/** The limits leave room for names that get shorter when they are tidied, and for letters of several bytes. */
export const LoginBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['name', 'password'],
  properties: { name: { type: 'string', maxLength: 4 * PROFILE_CHARACTERS_MAX }, password: { type: 'string', maxLength: 1_000 } },
} as const;

const made = {
  type: 'object',
  required: ['playlists', 'stars', 'ratings', 'corrections', 'plays', 'people'],
  properties: { playlists: count, stars: count, ratings: count, corrections: { ...count, description: 'Songs with corrected tags' }, plays: count, people: count },
} as const;

export const NetworkSchema = {
  type: 'object',
  required: ['name', 'id', 'open', 'code', 'apart'],
  properties: {
    name: text,
    id,
    open: flag,
    code: { anyOf: [text, { type: 'null' }], description: 'Code that other machines join with; null on an open network' },
    apart: ApartSchema,
    copies: { ...safety.wanted },
    united: { ...flag, description: 'True if joining merged the other network with this one, instead of switching to it' },
    came: { ...made, description: 'User data that came along with the latest change of networks' },
    stayed: { ...made, description: 'User data that stayed behind in the network that this machine has just left. Joining with `bring` copies it.' },
    accountsStayed: { ...count, description: 'Accounts that stayed behind. They go neither into an open network nor into that of another house.' },
  },
} as const;
export type NetworkJson = XStatic<typeof NetworkSchema>;

export const SearchQuerySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    q: { type: 'string', maxLength: QUERY_CHARACTERS_MAX, description: 'Words to search for. Default: all songs, ordered by artist and album.' },
    limit: { type: 'integer', minimum: 1, maximum: HTTP_PAGE_SONGS_MAX },
    offset: { type: 'integer', minimum: 0 },
    groups: { type: 'boolean', description: 'Whether to also return the few best matching albums, artists and playlists' },
  },
} as const;

export const SongParamsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['id'],
  properties: { id: { type: 'string', pattern: '^[0-9a-f]{8,32}$', description: 'Id of a song. The first 8 digits or more are enough if no other song shares them.' } },
} as const;

export const AudioQuerySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    original: { ...flag, description: 'Whether to return the exact bytes of the original file, instead of the version for players' },
    file: { ...id, description: 'Id of one file of the song, if a certain one is wanted' },
    next: { ...id, description: 'Id of the song that the player plays next, so that it is fetched before this one ends' },
  },
} as const;

export const PlayBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['song'],
  properties: { song: id, file: id, original: flag, next: id },
} as const;

export const PlayUrlSchema = {
  type: 'object',
  required: ['url', 'expiresMs'],
  properties: { url: { ...text, description: 'Path on this server, for one player' }, expiresMs: count },
} as const;

export const LoginLinkSchema = {
  type: 'object',
  required: ['url', 'expiresMs'],
  properties: { url: { ...text, description: 'Path on this server that works once' }, expiresMs: count },
} as const;

export const LoginQuerySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['token'],
  properties: { token: { type: 'string', maxLength: 128 } },
} as const;

export const PlayParamsSchema = {
  type: 'object',
  additionalProperties: false,
  required: ['key'],
  properties: { key: { type: 'string', pattern: '^[0-9a-f]{48}$' } },
} as const;

export const CloseBodySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    newKey: { ...flag, description: 'Whether to give a network that is already closed a new key. The other machines then need the new code.' },
    passphrase: { type: 'string', minLength: 1, maxLength: QUERY_CHARACTERS_MAX, description: 'Passphrase that other machines join with, instead of a random code' },
  },
} as const;

export const JoinBodySchema = {
  type: 'object',
  additionalProperties: false,
  properties: {
    code: { type: 'string', minLength: 1, maxLength: QUERY_CHARACTERS_MAX, description: 'Code or passphrase of a network, or the start of the id of a network listed in `apart`. May be left out with `bring`: the machine then stays in its network.' },
    bring: { ...flag, description: 'Whether to copy user data from the previous network into this one. The copy is permanent.' },
  },
} as const;

export const ForgetBodySchema = { type: 'object', additionalProperties: false, required: ['peer'], properties: { peer: id } } as const;

export const OkSchema = { type: 'object', required: ['ok'], properties: { ok: { const: true } } } as const;
