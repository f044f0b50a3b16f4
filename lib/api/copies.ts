// Copies of songs, pinned songs, and machines that are leaving.
import { COPIES_MAX, PINS_MAX, VANISHING_SONGS_MAX } from '../limits.ts';
import { count, id, peerId, songId, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, extend, flag, type Infer, input, integer, nullable, object, oneOf, record } from './schema.ts';

export const wantedCopies = integer({
  minimum: 1,
  maximum: COPIES_MAX,
  description: 'Number of machines that should hold each song',
});

/** Totals that say how safe the music is. */
export const SafetySchema = object(
  {
    wanted: wantedCopies,
    songs: {
      ...record(count),
      description:
        'Number of songs on one machine, on two, and so on: {"1": 20, "2": 300}. Only online machines that hold the whole song count.',
    },
    toDo: {
      ...count,
      description: 'Songs on fewer machines than wanted, although more machines are online to hold them',
    },
    missing: { ...count, description: 'Songs that no online machine holds whole' },
  },
  {
    machines: array(
      object({ id, songs: count, only: { ...count, description: 'Songs that no other online machine holds whole' } }),
      { description: 'Number of songs on each machine, online or not' },
    ),
  },
);

const vanishing = {
  total: count,
  bytes: count,
  songs: array(object({ id, title: text, artist: text }), {
    maxItems: VANISHING_SONGS_MAX,
    description: 'These songs in order of title. A long list is cut off; `total` counts all.',
  }),
};

const scanning = {
  ...flag,
  description:
    'Whether the music folders of this machine are still being read. Files that were not read yet are not counted.',
};

const foldersMissing = array(object({ id, name: text }), {
  description:
    'Online machines that report a missing music folder. Songs in that folder still count as theirs, but cannot be played.',
});

const SafeSchema = extend(SafetySchema, {
  scanning,
  foldersMissing,
  vanishing: {
    ...nullable(
      object({
        ...vanishing,
        scanning: {
          ...nullable(flag),
          description:
            'Whether the music folders of that peer are still being read. Files that were not read yet would be lost too. Null if the peer is online but does not say.',
        },
      }),
    ),
    description: 'Songs that would be lost with the peer in the query; null if the query names none',
  },
});
export type SafeJson = Infer<typeof SafeSchema>;

const state = {
  ...oneOf(['own', 'here', 'coming', 'waiting', 'gone']),
  description:
    'State of the song: own (in a music folder of this machine), here (in the cache), coming (still to be fetched), waiting (could not be fetched, and is tried again) or gone (everybody who had the file has deleted it)',
};

const PinnedSchema = object({ pinned: flag, state: nullable(state) });
export type PinnedJson = Infer<typeof PinnedSchema>;

const PinsSchema = array(
  object(
    { songId: id, title: { ...text, description: 'Empty if no machine has the song any more' }, artist: text, state },
    { reason: { ...nullable(text), description: 'Reason why the song is not here, if known' } },
  ),
  { maxItems: PINS_MAX },
);
export type PinJson = Infer<typeof PinsSchema>[number];

const LeavingSchema = object({
  leaving: { ...flag, description: 'Whether this machine has announced that it is leaving' },
  ...vanishing,
  unconfirmed: {
    ...count,
    description: 'Songs that other machines have, but have not yet confirmed to keep without this machine',
  },
  others: { ...count, description: 'Other online machines that are not leaving too' },
  silent: { ...count, description: 'Staying machines that did not answer' },
  busy: {
    ...count,
    description: 'Staying machines that fetch nothing now, because music has been playing there for long',
  },
  foldersMissing: {
    ...foldersMissing,
    description: 'Staying machines with a missing music folder. Until the folder is back, they confirm no songs.',
  },
  inSync: {
    ...count,
    description:
      'Staying machines that have all shared data (what people made and what machines announced) that this machine has',
  },
  localOnly: {
    ...count,
    description:
      'Changes that people made here since the start, and that no other peer confirmed in time. The machines in `inSync` have them by now.',
  },
  underWay: { ...count, description: 'Songs that the staying machines are fetching' },
  room: { ...flag, description: 'Whether any staying machine has room for at least one of the songs' },
  scanning,
});
export type LeavingJson = Infer<typeof LeavingSchema>;

const SettingSchema = object({ copies: count, acknowledged: oneOf(['replicated', 'local only']) });
export type SettingJson = Infer<typeof SettingSchema>;

export const copyRoutes = {
  'GET /api/safe': {
    summary: 'Show how many machines hold the songs, and what would be lost with one of them',
    audience: 'listener',
    query: input(
      {},
      {
        peer: {
          ...peerId,
          description: 'Id of a peer. The answer then says in `vanishing` which songs only that peer has.',
        },
      },
    ),
    response: SafeSchema,
  },
  'GET /api/pins': {
    summary: 'List the songs that people keep on this machine',
    audience: 'owner',
    response: PinsSchema,
  },
  'POST /api/pins': {
    summary: 'Keep a song on this machine, or stop keeping it',
    audience: 'owner',
    body: input({ song: songId, pinned: flag }),
    response: PinnedSchema,
  },
  'GET /api/leave': {
    summary: 'Show whether this machine is leaving, and which songs only it has',
    audience: 'owner',
    response: LeavingSchema,
  },
  'POST /api/leave': {
    summary:
      'Announce that this machine is leaving, or that it stays. Before it leaves, others copy the songs that only it has.',
    audience: 'owner',
    body: input({ leaving: flag }),
    response: LeavingSchema,
  },
  'POST /api/network/set': {
    summary: 'Set how many machines should hold each song of this network',
    audience: 'owner',
    body: input({
      copies: integer({
        minimum: 1,
        maximum: COPIES_MAX,
        description: 'Number of machines that should hold each song. With 1, no copies are made.',
      }),
    }),
    response: SettingSchema,
  },
} as const satisfies Routes;
