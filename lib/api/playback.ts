// Remote control: the queues and devices of the house.
import {
  DEVICE_NAME_CHARACTERS_MAX,
  HTTP_PAGE_SONGS_MAX,
  QUEUE_DEVICES_MAX,
  QUEUE_RADIO_SEEDS_MAX,
  QUEUE_SONGS_MAX,
  QUEUE_SOURCE_HREF_CHARACTERS_MAX,
  SLEEP_MINUTES_MAX,
  SOUND_LATE_MS_MAX,
} from '../limits.ts';
import { ENTRY_ID_MAX, INSERT_PLACES } from '../music/queue-edits.ts';
import { SPEED_MAX, SPEED_MIN } from '../playback/speed.ts';
import {
  count,
  deviceId,
  id,
  libraryId,
  OkSchema,
  personName,
  profile,
  songId,
  text,
  WrittenSchema,
} from './fields.ts';
import { radioSeed, ReasonSchema } from './recommendations.ts';
import type { Routes } from './route.ts';
import {
  array,
  choice,
  extensible,
  flag,
  type Infer,
  input,
  integer,
  nullable,
  number,
  object,
  oneOf,
  orNull,
  type Parsed,
  string,
} from './schema.ts';
import { SongSchema } from './songs.ts';

export const REPEATS = ['off', 'all', 'one'] as const;
export const DEVICE_TYPES = ['computer', 'phone', 'tablet', 'speaker'] as const;
export const SPEAKER_PROBLEM_CODES = [
  'notResponding',
  'invalidResponse',
  'forbidden',
  'sonosUpnpOff',
  'refused',
  'busy',
  'launchFailed',
  'taken',
  'offline',
  'hidden',
  'notRequested',
  'format',
  'needsFfmpeg',
  'songUnavailable',
  'songFailed',
  'stationFailed',
  'noOutput',
] as const;
export type SpeakerProblemCode = (typeof SPEAKER_PROBLEM_CODES)[number];

export const person = { ...personName, description: 'Name of the profile that owns the queue' };

const sharedClockMs = number({
  description: 'Time on the shared clock (see /api/time) at which the song was at positionMs',
});
const devices = array(deviceId, { maxItems: QUEUE_DEVICES_MAX });
const songs = array(songId, { maxItems: QUEUE_SONGS_MAX });
const entry = integer({ minimum: 0, maximum: Number.MAX_SAFE_INTEGER, description: 'ID of an entry in the queue' });
const firstEntry = integer({
  minimum: 0,
  maximum: ENTRY_ID_MAX,
  description:
    'A random ID for the first new entry; the others count up from it. With it, a request can safely be repeated.',
});
const radioDistance = integer({
  minimum: 0,
  maximum: 100,
  description: 'How far a radio strays from its seeds. Default: 35',
});

/** Other people's browsers show this as a link, so it must be a path within the web app. */
export const QUEUE_SOURCE_HREF = /^(\/(?!\/)[^\\\p{Cc}]*)?$/u;
/** Room for the longest queue's song IDs. */
export const QUEUE_BODY_BYTES_MAX = 40 * QUEUE_SONGS_MAX;

const queueProperties = {
  person,
  id: { ...id, description: 'Device that started the queue. Together with the person, it identifies the queue.' },
  devices: { ...devices, description: 'Devices playing this queue. The first one records the listening history.' },
  chosen: { ...count, description: 'Lamport time at which the devices were chosen' },
  index: { ...count, description: 'Index of the current song' },
  entry: { ...nullable(entry), description: 'ID of the current entry; null if the queue is empty' },
  length: { ...count, description: 'Number of songs in the queue' },
  positionMs: integer({ description: 'Negative while devices are preparing to start in sync' }),
  placeAtMs: sharedClockMs,
  playing: flag,
  repeat: oneOf(REPEATS),
  sleep: {
    ...nullable(
      object(
        { atMs: { ...nullable(count), description: 'Time on the shared clock; null: after this song or chapter' } },
        { afterChapter: { ...flag, description: "True if it stops at the end of a book's chapter" } },
      ),
    ),
    description: 'When the sleep timer stops playback; null if it is off',
  },
  savedAtMs: { ...count, description: 'Wall-clock time in milliseconds since the Unix epoch. For display only.' },
  song: { ...nullable(SongSchema), description: 'The current song; null if no known computer has it' },
};

const optionalQueueProperties = {
  speed: number({ description: 'The speed at which the position advances; 1 unless one device is playing a book' }),
  chosenSpeed: number({
    description: 'The speed that the book is set to, even while no device is playing it. Absent if that is 1.',
  }),
  renewedAtMs: {
    ...nullable(number()),
    description:
      'Only for long recordings and books: when the position was last stored, on the shared clock. ' +
      'Null until a device has sent `renewedBy`.',
  },
};

const QueuesSchema = array(object(queueProperties, optionalQueueProperties));
export type QueueJson = Infer<typeof QueuesSchema>[number];

const QueueSchema = object(
  { ...queueProperties, songs: array(songId, { description: 'IDs of the songs' }) },
  optionalQueueProperties,
);
export type WholeQueueJson = Infer<typeof QueueSchema>;

const QueueSongsSchema = array(SongSchema);

const EntrySchema = object(
  {
    id: entry,
    song: { ...nullable(SongSchema), description: 'Null if no known computer has it' },
    isAdded: { ...flag, description: 'Whether a listener added it by hand' },
  },
  {
    reason: { ...ReasonSchema, description: 'Why a radio or autoplay chose it' },
    isPicked: { ...flag, description: 'True if it was added on its own, so that it plays even if it is hidden' },
    isSkipped: {
      ...flag,
      description: "True if the queue will skip it. `song` is then null unless you may see the owner's listening.",
    },
  },
);

const SourceSchema = object(
  {
    name: text,
    href: { ...text, description: 'Page of the web app; empty if there is none' },
    isShuffled: flag,
    isLibrary: { ...flag, description: 'Whether it is a shuffle of the whole library' },
    radio: nullable(object({ from: array(text), far: radioDistance, skipped: array(songId) })),
  },
  { autoplay: { ...flag, description: 'True if the queue was started with `autoplay`' } },
);
export type QueueSourceJson = Infer<typeof SourceSchema>;

const QueuePageSchema = object(
  {
    ...queueProperties,
    next: { ...nullable(EntrySchema), description: 'The entry that will play next by itself, if any' },
    source: { ...SourceSchema, description: 'What the queue is playing from' },
    offset: { ...count, description: 'Index of the first of `entries`' },
    version: { ...text, description: 'Changes whenever `entries` would' },
  },
  {
    ...optionalQueueProperties,
    entries: array(EntrySchema, { description: 'Omitted if the request named this version' }),
    added: {
      ...object({ before: count, after: count }),
      description: 'How many of the entries outside this page were added by hand',
    },
  },
);
export type QueuePageJson = Infer<typeof QueuePageSchema>;

export const sleepTimer = {
  ...input(
    {},
    {
      afterMs: integer({ minimum: 0, maximum: SLEEP_MINUTES_MAX * 60_000 }),
      afterSong: { ...flag, description: 'True to stop at the end of the current song' },
      afterChapter: { ...flag, description: "True to stop at the end of a book's chapter, or else of its file" },
    },
  ),
  description: 'Sets the sleep timer. An empty object turns it off.',
};

/** A change to a queue. One request may combine several fields, such as `songs`, `devices` and `playing`. */
const QueueUpdateSchema = input(
  {},
  {
    songs: { ...songs, description: 'Replaces the queue. Leave it empty to let a radio or library shuffle choose.' },
    firstEntry,
    keepAdded: { ...flag, description: 'With `songs`, `clear` or `entry`: keep the upcoming songs added by hand' },
    knownAdded: array(entry, {
      maxItems: QUEUE_SONGS_MAX,
      description: 'With `entry`: the entries added by hand that the sender knows of. Others are not skipped.',
    }),
    autoplay: {
      ...flag,
      description: 'With `songs`: add similar songs at the end, unless the owner has turned autoplay off',
    },
    source: {
      ...input(
        {
          name: string({ maxLength: 4_096 }),
          href: string({ pattern: QUEUE_SOURCE_HREF.source, maxLength: QUEUE_SOURCE_HREF_CHARACTERS_MAX }),
        },
        {
          radio: array(radioSeed, {
            minItems: 1,
            maxItems: QUEUE_RADIO_SEEDS_MAX,
            description: 'Seeds as in /api/radio',
          }),
          isLibrary: { ...flag, description: 'True to shuffle the whole library' },
          library: {
            ...libraryId,
            description: "The library to shuffle. Default: Music, or a limited person's libraries.",
          },
        },
      ),
      description: 'What the queue is playing from. A radio or library shuffle keeps adding songs by itself.',
    },
    insert: input(
      { songs },
      {
        firstEntry,
        entries: array(entry, {
          maxItems: QUEUE_SONGS_MAX,
          description: 'An ID for each song, instead of `firstEntry`. Turning shuffle off sorts by these IDs.',
        }),
        place: {
          ...choice(INSERT_PLACES),
          description:
            'next: after the current song. queue (default): after the songs added by hand. end: after all songs. ' +
            'last: extends the list that is playing, or acts as `queue` in a radio or library shuffle.',
        },
        after: { ...entry, description: 'Insert after this entry instead, if it is still in the queue' },
        isAdded: { ...flag, description: 'False for songs of the list that is playing. Default: true' },
      },
    ),
    move: input({ entry, after: entry }),
    remove: array(entry, { maxItems: QUEUE_SONGS_MAX, description: 'Entries to remove' }),
    clear: { ...flag, description: 'True to remove everything but the current song. This also ends a radio.' },
    shuffle: { ...flag, description: 'True to shuffle the queue, false to return to the order before that' },
    radio: {
      ...input({}, { far: radioDistance, skip: { ...songId, description: 'Play fewer songs like this one' } }),
      description: 'Makes a radio choose its upcoming songs again',
    },
    entry: { ...entry, description: 'Jump to this entry' },
    index: count,
    song: {
      ...songId,
      description: 'The song at `entry` or `index`. It plays even if someone has changed the queue in the meantime.',
    },
    ended: { ...entry, description: 'Sent by a device that has played this entry to its end and has stopped' },
    positionMs: count,
    placeAtMs: sharedClockMs,
    ifBeganAtMs: {
      ...sharedClockMs,
      description: 'Apply the change only if the song started at this time on the shared clock',
    },
    renewedBy: {
      ...deviceId,
      description:
        'Sent by a device that is playing a long recording or a book, and will store its position every minute. ' +
        'If it stops doing so, the queue counts as paused at the last position. Other devices are ignored.',
    },
    speed: number({
      minimum: SPEED_MIN,
      maximum: SPEED_MAX,
      description:
        'Applies to a book, while the only device is one that has sent `renewedBy` and is no network speaker. ' +
        'Music or new `songs` reset it to 1.',
    }),
    playing: flag,
    devices: { ...devices, description: 'Devices to play on from now on. They are removed from other queues.' },
    repeat: choice(REPEATS),
    sleep: sleepTimer,
  },
);
export type QueueUpdate = Parsed<typeof QueueUpdateSchema>;

const QueueParamsSchema = input({ person, id: deviceId });
const volume = orNull(integer({ minimum: 0, maximum: 100, description: 'Percent' }));

const lateMs = integer({
  minimum: -SOUND_LATE_MS_MAX,
  maximum: SOUND_LATE_MS_MAX,
  description: 'Output latency: the delay between the clock time and audible sound',
});
const hasFixedVolume = { ...flag, description: "Whether only the device's own buttons change its volume" };
const deviceSettings = { name: { ...nullable(text), description: 'Null until the device is named' }, volume, lateMs };

const KnownDeviceSchema = object(deviceSettings);

const DevicesSchema = array(
  object(
    {
      id,
      type: oneOf(DEVICE_TYPES),
      person: { ...text, description: 'Name of the person using it; empty for a speaker' },
      machine: { ...id, description: 'Computer that it is connected to, or that controls a network speaker' },
      offMs: {
        ...nullable(number()),
        description: 'Offset from the expected playback position, while several devices are playing in sync',
      },
      ...deviceSettings,
      isNetworkSpeaker: {
        ...flag,
        description: "Whether it is a UPnP or Cast device. Its volume is the device's own, or null if it has none.",
      },
      problem: { ...nullable(text), description: 'Why a speaker failed to play, in English' },
    },
    {
      hasFixedVolume,
      problemCode: { ...extensible(SPEAKER_PROBLEM_CODES), description: 'The kind of problem, if known' },
    },
  ),
);
export type DeviceJson = Infer<typeof DevicesSchema>[number];

const NetworkSpeakersSchema = object({
  isOn: { ...flag, description: 'Whether computers look for network speakers' },
  hidden: array(object({ id, name: text }), { description: 'Hidden network speakers that are online' }),
});

const DeviceParamsSchema = input({ id: deviceId });

export const playbackRoutes = {
  'GET /api/queues': {
    summary: 'List current and recent queues with their devices, most recent first',
    audience: 'listener',
    scope: 'limit',
    response: QueuesSchema,
  },
  'GET /api/queues/:person/:id': {
    summary: 'Show a queue with the IDs of its songs',
    audience: 'listener',
    scope: 'limit',
    params: QueueParamsSchema,
    response: QueueSchema,
  },
  'GET /api/queues/:person/:id/songs': {
    summary: 'List the songs in a queue, except those no longer in the library',
    audience: 'listener',
    scope: 'limit',
    params: QueueParamsSchema,
    response: QueueSongsSchema,
  },
  'GET /api/queues/:person/:id/entries': {
    summary: 'Show a queue with one page of its entries',
    audience: 'listener',
    scope: 'limit',
    params: QueueParamsSchema,
    query: input(
      {},
      {
        offset: { ...count, description: 'Default: up to 100 entries before the current one' },
        limit: integer({ minimum: 0, maximum: HTTP_PAGE_SONGS_MAX, description: 'Default: 250' }),
        version: string({ maxLength: 64, description: 'Version of the entries that the client already has' }),
      },
    ),
    response: QueuePageSchema,
  },
  'POST /api/queues/:person/:id': {
    summary: 'Play, pause, seek, edit the queue or move playback to other devices. Omitted fields are unchanged.',
    audience: 'listener',
    scope: 'limit',
    params: QueueParamsSchema,
    body: QueueUpdateSchema,
    bodyBytesMax: QUEUE_BODY_BYTES_MAX,
    response: WrittenSchema,
  },
  'GET /api/autoplay': {
    summary: "Show whether a profile's queues continue with similar songs when they end",
    audience: 'listener',
    scope: 'none',
    query: input({ profile }),
    response: object(
      { isOn: flag },
      { isDefault: { ...flag, description: 'True if never set. Only queues started with `autoplay` continue then.' } },
    ),
  },
  'POST /api/autoplay': {
    summary: 'Turn autoplay on or off for a profile',
    audience: 'listener',
    scope: 'none',
    body: input({ profile, isOn: flag }),
    response: WrittenSchema,
  },
  'GET /api/devices': {
    summary: 'List online devices: open web players, computers acting as speakers, and network speakers',
    audience: 'listener',
    scope: 'none',
    response: DevicesSchema,
  },
  'GET /api/devices/:id': {
    summary: 'Show the name and volume of a device, online or offline',
    audience: 'listener',
    scope: 'none',
    params: DeviceParamsSchema,
    response: KnownDeviceSchema,
  },
  'GET /api/devices/:id/sound': {
    summary: "Ask a speaker whether it is playing. The answer is 'unknown' for devices that can't be asked.",
    audience: 'member',
    scope: 'none',
    params: DeviceParamsSchema,
    response: object({ sound: oneOf(['audible', 'muted', 'silent', 'unknown']) }),
  },
  'POST /api/devices/:id/step': {
    summary:
      "Report a device's offset from the expected playback position. Only for devices connected to this computer.",
    audience: 'listener',
    scope: 'none',
    params: DeviceParamsSchema,
    body: input({}, { offMs: number({ description: 'Omitted by a device that is playing on its own' }) }),
    response: OkSchema,
    uncounted: true,
  },
  'POST /api/devices/:id': {
    summary: 'Rename or hide a device, or set its volume. Omitted fields are unchanged.',
    audience: 'member',
    scope: 'none',
    params: DeviceParamsSchema,
    body: input(
      {},
      {
        name: string({ maxLength: 4 * DEVICE_NAME_CHARACTERS_MAX, description: 'Empty to clear the name' }),
        volume: integer({
          minimum: 0,
          maximum: 100,
          description: 'For a network speaker, send it without other fields. It goes to the device and is not stored.',
        }),
        lateMs,
        hasFixedVolume,
        isHidden: { ...flag, description: 'Hides a network speaker from everyone, and stops the music on it' },
      },
    ),
    response: WrittenSchema,
  },
  'GET /api/network-speakers': {
    summary: 'Show whether discovery of network speakers is on, and list the hidden ones',
    audience: 'member',
    scope: 'none',
    response: NetworkSpeakersSchema,
  },
  'POST /api/network-speakers': {
    summary: 'Turn discovery of network speakers on or off for all computers',
    audience: 'member',
    scope: 'none',
    body: input({ isOn: flag }),
    response: WrittenSchema,
  },
} as const satisfies Routes;
