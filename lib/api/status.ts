// The state of a peer: health, metrics, members and roles.
import { FILE_PROBLEMS_MAX } from '../limits.ts';
import { ROLES } from '../protocol/roles.ts';
import { SafetySchema } from './copies.ts';
import { count, id, maybeId, peerId, text } from './fields.ts';
import { ApartSchema } from './network.ts';
import type { Routes } from './route.ts';
import { array, extend, flag, type Infer, nullable, number, object, oneOf, record } from './schema.ts';

const milliseconds = nullable(number({ minimum: 0 }));
const role = oneOf(ROLES);

const OtherVersionSchema = object({
  peer: maybeId,
  name: { ...text, description: 'Empty if unknown' },
  address: text,
  version: { ...nullable(count), description: 'Protocol version; null if all we know is that it differs from ours' },
});
export type OtherVersionJson = Infer<typeof OtherVersionSchema>;

/** The network problems that `doctor` can diagnose. The web app has a message for each one that a status can report. */
export type FindingId =
  | 'no-network'
  | 'port-taken'
  | 'host-firewall'
  | 'wrong-interface'
  | 'send-blocked'
  | 'stale-address'
  | 'isolated'
  | 'snooping-without-querier'
  | 'one-way'
  | 'multicast-blocked'
  | 'small-frames'
  | 'receive-buffer'
  | 'weak-connection'
  | 'other-lan'
  | 'other-version'
  | 'other-network'
  | 'nobody-answers';

const FindingSchema = object({
  id: { ...text, description: 'Name of the finding, as in docs/TROUBLESHOOTING.md' },
  cause: text,
  evidence: text,
  advice: text,
});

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
    leaving: { ...flag, description: 'Whether the machine has announced that it will be switched off' },
    apart: {
      ...maybeId,
      description:
        'Id of the network of this peer if that is a separate one with the same name; otherwise null. Separate networks exchange no data.',
    },
  },
);

const token = {
  ...nullable(text),
  description: 'Fencing token of the holder, in the form term.coordinator.number; null if unknown',
};

const LeaseSchema = nullable(
  object({
    peer: peerId,
    token,
    heldMs: { ...count, description: 'Time that the holder has had the role, as the holder says' },
    heardMs: {
      ...count,
      description: 'Time since the holder last confirmed that it has the role; 0 if the holder is this peer',
    },
  }),
);

const PlaybackSchema = {
  ...object({
    plays: {
      ...count,
      description:
        'Player requests that got sound. Each jump within a song counts, downloads of original files do not.',
    },
    failures: {
      ...count,
      description: 'Plays that got no sound, or only a part, because no machine could provide the song',
    },
    firstByteMs: {
      ...object({ p50: milliseconds, p99: milliseconds }),
      description:
        'Time from a request to its first byte of sound, over the last 1,000 plays; null before the first play',
    },
    stalls: {
      ...count,
      description:
        'Interruptions while a player waited for this machine. Estimated for a player that starts at the first byte.',
    },
    stalledMs: { ...count, description: 'Total time of all stalls' },
    bytes: {
      ...object({ own: count, cache: count, peers: count }),
      description: 'Bytes of sound that this peer read from its own music folders, from its cache and from other peers',
    },
    hedges: { ...count, description: 'Late chunks that were also requested from a second provider' },
    wrongChunks: { ...count, description: 'Received chunks with the wrong content; none of them was played' },
    providers: array(object({ id, name: text, bytesPerSecond: count }), {
      description: 'Peers that were recently asked for sound, with their measured speed. The fastest comes first.',
    }),
  }),
  description: 'Playback figures since this peer started',
};

const StatusSchema = object(
  {
    peer: object(
      { id, name: text, uptimeMs: count },
      { leaving: { ...flag, description: 'Whether this machine has announced that it will be switched off' } },
    ),
    network: object(
      { name: text, id, open: flag, mode: oneOf(['multicast', 'names', 'unicast']) },
      {
        appPassword: {
          ...nullable(text),
          description: 'Password for music apps, with any name; null while the machine is looking for its network',
        },
        apart: ApartSchema,
        version: { ...count, description: 'Version of the protocol between peers' },
        otherVersions: array(OtherVersionSchema, {
          description:
            'Online peers of this network that use another protocol version. All details are their own claims and not verified.',
        }),
        dropped: { ...record(count), description: 'Number of rejected messages and connections, by reason' },
        finding: {
          ...nullable(FindingSchema),
          description:
            'Cause that keeps this machine from the others, as `spotify-peer doctor` names it; null while they hear each other',
        },
      },
    ),
    members: array(MemberSchema, { description: 'Other peers that this one knows, online or not' }),
    coordinator: nullable(
      object({
        id,
        term: count,
        ageMs: {
          ...count,
          description:
            'Time since any peer last heard from the coordinator, as far as this peer knows; 0 if this peer coordinates',
        },
      }),
    ),
    election: {
      ...oneOf(['listening', 'electing', 'following', 'coordinating']),
      description:
        'State of this peer: listening (just started, waiting to hear from a coordinator), electing (there is no coordinator), following (another peer coordinates) or coordinating (this peer does)',
    },
    roles: object({ gateway: maybeId, users: maybeId, music: maybeId, recommendations: maybeId }),
    leases: {
      ...object({ gateway: LeaseSchema, users: LeaseSchema, music: LeaseSchema, recommendations: LeaseSchema }),
      description: 'Holder of each role, with its token and the time since it got the role; null if unknown',
    },
    gatewayName: {
      ...nullable(text),
      description: "Host name of the network's web page, such as spotify-peer.local; null while no peer has the name",
    },
    catalog: object(
      { songs: count, albums: count, artists: count, ownSongs: count, scanning: flag },
      {
        scan: {
          ...nullable(object({ done: count, total: count })),
          description: 'Files that the current scan has read, and files that it has found; null if no scan is running',
        },
        problems: {
          ...count,
          description: 'Files on this machine that cannot be shared. GET /api/files lists the reasons.',
        },
        rereading: {
          ...count,
          description: 'Known songs whose tags are being read again, after a program update or a change of their files',
        },
      },
    ),
    cache: object({ bytes: count, bytesMax: count, songs: count }),
    replication: object(
      {
        digest: text,
        lamport: count,
        behind: { ...count, description: 'Changes by other peers that have not arrived here yet' },
      },
      {
        localOnly: {
          ...count,
          description: 'Changes that people made here since the start, and that no other peer confirmed in time',
        },
      },
    ),
  },
  {
    sounds: object({
      described: {
        ...count,
        description: 'Songs of which some machine has described how they sound, so that similar ones are found',
      },
      working: { ...flag, description: 'Whether this machine describes songs now' },
      resting: {
        ...nullable(oneOf(['music', 'busy', 'battery'])),
        description:
          'Why it waits with that: music plays here, other programs need the processor, or it runs on battery',
      },
      unsupported: { ...count, description: 'Songs that this machine could describe if ffmpeg were installed' },
    }),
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
      name: { ...text, description: 'Name of the holder; empty without one' },
      token,
      heldMs: { ...nullable(count), description: 'Time that the holder has had the role, as the holder says' },
      healthy: {
        ...nullable(flag),
        description:
          'Whether the service works, as its holder reports. False if the holder does not answer; null without a holder.',
      },
      why: {
        ...nullable(text),
        description:
          'Reason why the service does not work, the holder did not answer or no machine can hold the role; otherwise null',
      },
    },
    { url: { ...text, description: 'Address of the web page that people open. Only the gateway has one.' } },
  ),
);
export type RoleJson = Infer<typeof RolesSchema>[number];

export const FilesSchema = array(object({ path: text, reason: text }), { maxItems: FILE_PROBLEMS_MAX });
export type FileProblem = Infer<typeof FilesSchema>[number];

export const statusRoutes = {
  'GET /healthz': {
    summary: 'Check that this peer answers',
    audience: 'anybody',
    type: 'text/plain',
  },
  'GET /metrics': {
    summary: 'Get the metrics of this peer in Prometheus format',
    audience: 'listener',
    type: 'text/plain',
  },
  'GET /api/status': {
    summary: 'Show this peer, its members, roles, catalog and cache',
    audience: 'listener',
    response: StatusSchema,
  },
  'GET /api/roles': {
    summary: 'List all roles with their holders. Each holder is asked whether its service works.',
    audience: 'listener',
    response: RolesSchema,
  },
  'GET /api/files': {
    summary: 'List files of this machine that cannot be shared, with the reasons',
    audience: 'owner',
    response: FilesSchema,
  },
  'GET /api/openapi.json': {
    summary: 'Get this API description',
    audience: 'listener',
    type: 'application/json',
  },
} as const satisfies Routes;
