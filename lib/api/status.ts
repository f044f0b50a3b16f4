// The state of a peer: health, metrics, members and roles.
import { FILE_PROBLEMS_MAX } from '../limits.ts';
import { ROLES } from '../protocol/roles.ts';
import { SafetySchema } from './copies.ts';
import { count, id, maybeId, networkId, PartsSchema, peerId, text, time } from './fields.ts';
import { ApartSchema, exposureFields } from './network.ts';
import type { Routes } from './route.ts';
import { array, extend, extensible, flag, type Infer, nullable, number, object, oneOf, record } from './schema.ts';

const milliseconds = nullable(number({ minimum: 0 }));
const role = extensible(ROLES);

const OtherVersionSchema = object(
  {
    peer: maybeId,
    name: { ...text, description: 'Empty if unknown' },
    address: text,
    version: {
      ...nullable(count),
      description: "Protocol version; null if it is only known to differ from this computer's",
    },
  },
  { isOutdated: { ...flag, description: 'Whether it is refused because its release is too old' } },
);
export type OtherVersionJson = Infer<typeof OtherVersionSchema>;

/** The network problems that `doctor` can diagnose. The web app has a message for each one that a status can report. */
export type FindingId =
  | 'no-network'
  | 'port-taken'
  | 'host-firewall'
  | 'wrong-interface'
  | 'send-blocked'
  | 'stale-address'
  | 'untrusted-lan'
  | 'isolated'
  | 'snooping-without-querier'
  | 'one-way'
  | 'multicast-blocked'
  | 'small-frames'
  | 'receive-buffer'
  | 'weak-connection'
  | 'unreachable'
  | 'other-lan'
  | 'other-version'
  | 'other-network'
  | 'nobody-answers';

export const FindingSchema = object(
  {
    id: { ...text, description: 'ID of the finding, as listed in docs/reference/doctor.md' },
    cause: text,
    evidence: text,
    advice: text,
  },
  { parts: object({ cause: PartsSchema, evidence: PartsSchema, advice: PartsSchema }) },
);

const MemberSchema = object(
  {
    id,
    name: text,
    state: oneOf(['alive', 'suspect', 'dead', 'left']),
    address: text,
    roles: array(text),
    lastHeardMs: count,
    inSync: flag,
  },
  {
    leaving: { ...flag, description: 'Whether the computer has announced that it is leaving' },
    version: {
      ...nullable(text),
      description:
        'Version of spotify-peer that the computer runs, or ran when it was last online; null if unknown. Releases before 0.4.0 appear as 0.1, 0.2 or 0.3, or as 0.1/0.2 if it could be either.',
    },
    distant: {
      ...flag,
      description:
        'Whether the computer is on another local network, or was when it was last online. Each local network has its own coordinator and roles, which are not reported to the others.',
    },
    apart: {
      ...maybeId,
      description:
        "ID of that computer's network if it is a separate one with the same name; otherwise null. Separate networks do not exchange data.",
    },
  },
);

const UnreachableSchema = object({
  id,
  name: text,
  via: { ...id, description: 'A computer that is connected to both' },
  viaName: text,
  cause: {
    ...extensible(['local', 'open-network', 'no-tunnel-here', 'no-tunnel-there', 'tunnel-blocked']),
    description: 'The likely cause, as explained in docs/reference/doctor.md',
  },
  tunnel: { ...nullable(text), description: 'Its VPN address; null if it has announced none' },
});
export type UnreachableJson = Infer<typeof UnreachableSchema>;

const token = {
  ...nullable(text),
  description: 'Fencing token of the holder, in the form term.coordinator.number; null if unknown',
};

const LeaseSchema = nullable(
  object({
    peer: peerId,
    token,
    heldMs: { ...count, description: 'How long the holder has had the role, as reported by the holder' },
    heardMs: {
      ...count,
      description: 'Time since the holder last confirmed that it has the role; 0 if the holder is this computer',
    },
  }),
);

const PlaybackSchema = {
  ...object({
    plays: {
      ...count,
      description:
        'Player requests that received audio. Each seek counts as a request; downloads of original files do not.',
    },
    failures: {
      ...count,
      description: 'Plays that failed or were cut short because no computer could provide the song',
    },
    firstByteMs: {
      ...object({ p50: milliseconds, p99: milliseconds }),
      description: 'Time to first audio byte over the last 1,000 plays; null before the first play',
    },
    stalls: {
      ...count,
      description:
        'Stalls while a player waited for this computer, estimated for a player that starts at the first byte',
    },
    stalledMs: { ...count, description: 'Total duration of all stalls' },
    bytes: {
      ...object({ own: count, cache: count, peers: count }),
      description: 'Bytes of audio that this computer read from its music folders, its cache and other computers',
    },
    hedges: { ...count, description: 'Late chunks that were also requested from a second provider' },
    wrongChunks: { ...count, description: 'Corrupt chunks received; none of them was played' },
    providers: array(object({ id, name: text, bytesPerSecond: count }), {
      description: 'Computers recently asked for audio, with their measured speed, fastest first',
    }),
  }),
  description: 'Playback statistics since spotify-peer started',
};

const DatabaseSchema = object({
  damaged: { ...flag, description: "Whether part of this computer's database has turned out to be unreadable" },
  lossNoticedAtMs: {
    ...nullable(count),
    description: 'When saved changes were found to be missing from it; null if that has not happened in the past week',
  },
  backup: {
    ...nullable(text),
    description: 'Name of the automatic backup to recover from, if one is needed and exists',
  },
});
export type DatabaseJson = Infer<typeof DatabaseSchema>;

const VerificationSchema = object({
  state: {
    ...oneOf(['off', 'idle', 'running', 'music', 'scan', 'battery']),
    description: 'State of the monthly check for damaged files. The last three are reasons why it is paused.',
  },
  verifiedAtMs: { ...nullable(time), description: "When the last check of all this computer's files ended" },
  skipped: { ...count, description: 'Files that were unreadable, online-only or being edited during that check' },
  damaged: { ...count, description: 'Damaged originals on this computer. GET /api/files lists their paths.' },
  damagedSongs: array(object({ id, title: text, artist: text }), { description: 'The first few of them' }),
  notVerifying: array(object({ id, name: text, reason: oneOf(['off']) }), {
    description: "Other computers that don't check their files",
  }),
});
export type VerificationJson = Infer<typeof VerificationSchema>;

const NetworkStatusSchema = object(
  { name: text, id: networkId, open: flag, mode: oneOf(['multicast', 'names', 'unicast']) },
  {
    appPassword: {
      ...nullable(text),
      description:
        'App password for music apps, valid with any user name; null while the computer is looking for its network',
    },
    pace: {
      ...extensible(['active', 'resting']),
      description:
        'Whether the computers on this local network are in use, or are resting and send heartbeats only every 4 seconds',
    },
    apart: ApartSchema,
    ...exposureFields,
    tunnels: array(text, { description: "Names of this computer's VPN interfaces, such as wg0" }),
    version: { ...count, description: 'Version of the protocol between computers' },
    otherVersions: array(OtherVersionSchema, {
      description:
        'Online computers in this network that use a different protocol version, or a release that is too old. All details are self-reported and unverified.',
    }),
    dropped: { ...record(count), description: 'Number of rejected messages and connections, by reason' },
    finding: {
      ...nullable(FindingSchema),
      description:
        'Why this computer cannot reach the others, as diagnosed by `spotify-peer doctor`; null while they can reach each other',
    },
  },
);

const CatalogSchema = object(
  { songs: count, albums: count, artists: count, ownSongs: count, scanning: flag },
  {
    indexingPercent: {
      ...nullable(count),
      description: 'Progress of rebuilding the library index, which searches wait for; null if it is ready',
    },
    scan: {
      ...nullable(object({ done: count, total: count }, { secondsLeft: count })),
      description: 'Files read and files found by the current scan; null if no scan is running',
    },
    problems: {
      ...count,
      description: 'Files on this computer that cannot be shared. GET /api/files lists the reasons.',
    },
    unreadableFolders: {
      ...count,
      description:
        'Music folders on this computer, and folders inside them, that cannot be read. GET /api/files lists the reasons.',
    },
    ignoredSongs: {
      ...count,
      description: 'Songs that ignore files withdrew at a start in the last 30 days. GET /api/folders names the files.',
    },
    lostSongs: {
      ...count,
      description:
        "Songs that are missing from this computer's readable or former music folders, and weren't seen to be deleted",
    },
    otherFiles: { ...count, description: "Files in this computer's music folders that no backup disk has" },
    rereading: {
      ...count,
      description: 'Songs whose tags are being rescanned after a program update or a change to their files',
    },
  },
);

const ReplicationSchema = object(
  {
    digest: text,
    lamport: count,
    behind: { ...count, description: 'Changes from other computers that have not synced to this one yet' },
  },
  {
    localOnly: {
      ...count,
      description: 'Changes made on this computer since it started that no other computer confirmed in time',
    },
    transfer: {
      ...nullable(object({ origin: peerId, stage: oneOf(['receiving', 'saving']), done: count, total: count })),
      description:
        'Progress of a large sync, counted in changes made by the computer `origin`. They are first received and then saved. Null if there is none.',
    },
    failures: array(object({ peer: peerId, why: text, attempts: count, retryInMs: count }), {
      description: 'Online computers that this one is failing to sync from, with the cause',
    }),
  },
);

const SoundAnalysisSchema = object({
  described: {
    ...count,
    description: 'Songs whose audio has been analysed by any computer, for finding similar songs',
  },
  working: { ...flag, description: 'Whether this computer is currently analysing songs' },
  resting: {
    ...nullable(extensible(['music', 'busy', 'battery'])),
    description: 'Why analysis is paused: music is playing, other programs need the CPU, or the computer is on battery',
  },
  unsupported: { ...count, description: 'Songs that this computer could analyse if ffmpeg were installed' },
});

const LoudnessSchema = object({
  remaining: {
    ...count,
    description: 'Songs whose loudness is still to be measured. New songs count after a minute',
  },
  waitingFor: {
    ...nullable(extensible(['music', 'busy', 'battery', 'scan', 'ffmpeg', 'others'])),
    description: 'Why this computer is not measuring them. `others` means another computer or an unavailable disk',
  },
});

const TrashStatusSchema = object(
  {
    songs: { ...count, description: 'Songs that were deleted in the last 30 days' },
    onlyHere: { ...count, description: 'Those of them whose only copy is on this computer' },
    wipedTags: { ...count, description: 'Those of them that are still in the library, and only lost their tags' },
    massDeletion: {
      ...nullable(object({ songs: count, atMs: count }, { withoutCopy: count })),
      description: 'The last time in the past week that many songs left the library at once',
    },
  },
  {
    leftOut: {
      ...object(
        { songs: count, atMs: count },
        { inTrash: { ...count, description: "Their number in the trash, where a cue sheet's tracks count as one" } },
      ),
      description: 'Songs in the trash whose files were not deleted, but are no longer shared',
    },
  },
);

const CopyOnlySchema = object(
  {
    songs: { ...count, description: 'Songs that exist only as copies, because their files are gone or unreadable' },
    onlyHere: { ...count, description: 'Those of them that no other computer has a copy of' },
    leftBehind: { ...count, description: 'Unshared copies from previous networks that may exist nowhere else' },
  },
  { onRetiring: { ...count, description: 'Those of `songs` whose files a retiring computer still serves' } },
);

const StatusSchema = object(
  {
    peer: object(
      { id, name: text, uptimeMs: count },
      {
        leaving: { ...flag, description: 'Whether this computer has announced that it is leaving' },
        version: { ...text, description: 'Version of spotify-peer that this computer runs; omitted before 0.4.0' },
      },
    ),
    network: NetworkStatusSchema,
    members: array(MemberSchema, { description: 'Other known computers, online or offline' }),
    coordinator: nullable(
      object({
        id,
        term: count,
        ageMs: {
          ...count,
          description:
            'Time since any computer last heard from the coordinator, as far as this one knows; 0 if this computer is the coordinator',
        },
      }),
    ),
    election: {
      ...oneOf(['listening', 'electing', 'following', 'coordinating']),
      description:
        'State of this computer: listening (just started, waiting to hear from a coordinator), electing (there is no coordinator), following (another computer is the coordinator) or coordinating (this computer is)',
    },
    roles: object({ gateway: maybeId, users: maybeId, music: maybeId, recommendations: maybeId }),
    leases: {
      ...object({ gateway: LeaseSchema, users: LeaseSchema, music: LeaseSchema, recommendations: LeaseSchema }),
      description: 'Holder of each role, with its token and the time since it got the role; null if unknown',
    },
    gatewayName: {
      ...nullable(text),
      description:
        "Host name of the network's web app, such as spotify-peer.local; null while no computer has claimed it",
    },
    catalog: CatalogSchema,
    cache: object({ bytes: count, bytesMax: count, songs: count }),
    replication: ReplicationSchema,
  },
  {
    mayReplace: { ...id, description: 'The computer that GET /api/replacement is about' },
    offline: array(
      object({
        id,
        name: text,
        sinceMs: {
          ...nullable(count),
          description: 'When it went offline, in milliseconds since the Unix epoch; null if unknown',
        },
      }),
      {
        description: 'Computers of this network that are offline. Unlike `members`, this list survives a restart.',
      },
    ),
    unreachable: array(UnreachableSchema, {
      description: 'Computers that others are connected to while this one is not. They may be missing from `members`.',
    }),
    sounds: SoundAnalysisSchema,
    loudness: LoudnessSchema,
    copies: {
      ...nullable(
        extend(
          SafetySchema,
          {},
          {
            ageMs: { ...count, description: 'Age of the count; absent if the request asked for a new one' },
          },
        ),
      ),
      description: 'Result of the last count of copies; null until the first count is complete',
    },
    trash: TrashStatusSchema,
    trashAtRisk: {
      ...count,
      description:
        'Deleted songs whose last copy is on this computer, and goes if a song in the library needs the space',
    },
    copyOnly: CopyOnlySchema,
    disk: {
      ...oneOf(['ok', 'full', 'failing']),
      description: 'Whether this computer can save changes. It resumes by itself once its disk is writable again.',
    },
    database: DatabaseSchema,
    lookup: { ...flag, description: 'Whether the house looks up missing lyrics and covers on the internet' },
    extrasWithoutBackup: array(object({ id, name: text }), {
      description: 'The computers with extras, such as booklets, that no backup disk has; absent if there are none',
    }),
    missingLibraries: array(text, {
      description: 'Libraries that only a backup or a forgotten computer had; absent if there are none',
    }),
    copiesDiskMissing: {
      ...flag,
      description: "Whether the disk that was chosen for this computer's copies is disconnected",
    },
    verification: VerificationSchema,
    playback: PlaybackSchema,
    sample: {
      ...nullable(object({ title: text, artist: text, durationMs: count })),
      description:
        'Generated sample tune, offered while the library is empty; otherwise null. GET /api/sample plays it.',
    },
  },
);
export type StatusJson = Infer<typeof StatusSchema>;
export type MemberJson = StatusJson['members'][number];
export type PlaybackJson = Infer<typeof PlaybackSchema>;

const RolesSchema = array(
  object(
    {
      role,
      holder: maybeId,
      name: { ...text, description: 'Name of the holder; empty if there is none' },
      token,
      heldMs: { ...nullable(count), description: 'How long the holder has had the role, as reported by the holder' },
      healthy: {
        ...nullable(flag),
        description:
          'Whether the service is healthy, as reported by its holder. False if the holder does not respond; null if there is no holder.',
      },
      why: {
        ...nullable(text),
        description:
          'Why the service is unhealthy, the holder did not respond or no computer can hold the role; otherwise null',
      },
    },
    {
      url: { ...text, description: 'URL of the web app. Only the gateway has one.' },
      running: { ...flag, description: "Whether the service's thread or process is running; absent if unknown" },
      runsIn: oneOf(['thread', 'process']),
    },
  ),
);
export type RoleJson = Infer<typeof RolesSchema>[number];

const isRemark = {
  ...flag,
  description: 'Set if no song is missing: a picture was passed over, or text may be garbled',
};
export const FilesSchema = array(object({ path: text, reason: text }, { isRemark }), { maxItems: FILE_PROBLEMS_MAX });
export type FileProblem = Infer<typeof FilesSchema>[number];

const WorkSchema = object({
  busy: array(text, {
    description:
      'Kinds of work that are under way or about to start, such as `scan` or `copies`; empty when the computer is idle. The names may change between versions.',
  }),
});
export type WorkJson = Infer<typeof WorkSchema>;

export const statusRoutes = {
  'GET /healthz': {
    summary: 'Check that this computer is responding',
    audience: 'anybody',
    scope: 'none',
    type: 'text/plain',
  },
  'GET /metrics': {
    summary: "Get this computer's metrics in Prometheus format",
    audience: 'listener',
    scope: 'none',
    type: 'text/plain',
  },
  'GET /api/status': {
    summary: 'Show the status of this computer: members, roles, catalog and cache',
    audience: 'listener',
    scope: 'limit',
    response: StatusSchema,
  },
  'GET /api/roles': {
    summary: 'List all roles with their holders on this local network, checking the health of each service',
    audience: 'listener',
    scope: 'none',
    response: RolesSchema,
  },
  'GET /api/work': {
    summary: "List this computer's unfinished background work",
    audience: 'machine',
    scope: 'none',
    response: WorkSchema,
  },
  'GET /api/files': {
    summary: 'List the files on this computer that cannot be shared, with the reasons',
    audience: 'owner',
    scope: 'none',
    response: FilesSchema,
  },
  'GET /api/files/other': {
    summary: "List the files in this computer's music folders that no backup disk has, apart from songs",
    audience: 'machine',
    scope: 'none',
    response: array(text),
  },
  'GET /api/openapi.json': {
    summary: 'Get this API description',
    audience: 'listener',
    scope: 'none',
    type: 'application/json',
  },
} as const satisfies Routes;
