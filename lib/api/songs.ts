// Single songs and their audio.
import type { SongId } from '../ids.ts';
import { RENDERER_CONTENT_TYPES_MAX, SPEED_TEST_BYTES_MAX } from '../limits.ts';
import { count, fileId, id, maybeId, peerId, songId, songIds, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, choice, flag, type Infer, input, integer, nullable, number, object, string } from './schema.ts';

const ids = array(id);
const artists = array(object({ id: text, name: text }));

const loudness = {
  ...nullable(object({ gainDb: number(), peak: number() })),
  description: 'ReplayGain: gain in dB and peak sample (1 is full scale); null if unknown',
};

const texts = array(text);

/** Each of these is left out where the file has no such tag. */
const extendedTags = {
  sortTitle: text,
  musicBrainzId: { ...text, description: 'MusicBrainz recording ID, as a UUID' },
  bpm: { ...count, description: 'Beats per minute, according to the tags' },
  comment: text,
  explicit: { ...text, description: 'Either explicit or clean' },
  isrcs: texts,
  moods: texts,
  groupings: texts,
  works: texts,
  movements: array(object({ name: text }, { number: count, count })),
  contributors: {
    ...array(object({ role: text, name: text }, { subRole: text })),
    description: "Conductors, lyricists, performers, narrators and so on. A performer's subRole is the instrument.",
  },
};

const songFields = {
  id,
  title: text,
  artist: text,
  album: text,
  albumArtist: text,
  track: count,
  disc: count,
  year: count,
  genre: array(text),
  durationMs: count,
  codec: text,
  bitrate: integer({ minimum: 0, description: 'Bits per second' }),
  sizeBytes: count,
  providers: { ...ids, description: 'Computers that have the whole song, online or offline' },
  files: array(object({ id, sizeBytes: count, providers: ids })),
};

const optionalSongFields = {
  isStation: { ...flag, description: 'Set in queues for an internet radio station, whose name is the title' },
  recordingId: {
    ...id,
    description: 'ID under which likes, ratings and plays of this song are listed; the same on every album',
  },
  versions: array(id, { description: "IDs of this song's other encodings, best first" }),
  position: {
    ...count,
    description: "Position on its disc in the order of playing, where the album's track numbers don't give that",
  },
  shownTrack: {
    ...count,
    description: 'Number to show instead of track, if file names or the dates of episodes give the order',
  },
  shownDisc: { ...count, description: 'Number to sort by instead of disc, if the dates of episodes give the order' },
  machines: {
    ...count,
    description:
      'Number of online computers that have the whole song, in any encoding. Any one of them can play it without the others.',
  },
  suffix: { ...text, description: 'Usual file extension, such as mp3 or m4a' },
  contentType: text,
  sourceCodec: {
    ...text,
    description: 'For a track of a cue sheet, the codec of its audio file; codec describes the stream, which is WAV',
  },
  albumId: nullable(text),
  artists: { ...artists, description: "The song's individual artists" },
  albumArtists: artists,
  artistPictures: {
    ...array(object({ artist: text, picture: id })),
    description: "Pictures of the song's artists and album artists, for /api/covers/{id}",
  },
  cover: {
    ...maybeId,
    description: "ID of the song's or album's cover, for /api/covers/{id}; null if there is no cover",
  },
  albumCover: { ...id, description: "ID of the album's cover, if the song has another picture" },
  addedAtMs: { ...count, description: 'When the song was added, in milliseconds since the Unix epoch' },
  nameNumbers: array(count, {
    description: "The numbers in the file's name; absent if it has none, or begins with the track number",
  }),
  composers: array(text),
  ...extendedTags,
  samplesPerSecond: { ...count, description: '0 if unknown, as with channels and bitsPerSample' },
  channels: count,
  bitsPerSample: count,
  trackLoudness: loudness,
  albumLoudness: loudness,
};

export const SongSchema = object(songFields, optionalSongFields);
export type SongJson = Infer<typeof SongSchema>;

const ChapterSchema = object(
  { startMs: count, title: text },
  {
    leftOut: { ...count, description: 'If a file has too many chapters: how many more play as part of this last one' },
  },
);
export type ChapterJson = Infer<typeof ChapterSchema>;

export const chapters = array(ChapterSchema, {
  description: 'Chapters in order; absent if the song has none. A title may be empty.',
});

export const song = { ...nullable(SongSchema), description: 'The song; null if no known computer has it' };

export const missing = {
  ...object({ artist: text, title: text, album: text, durationMs: count }),
  description: 'Last known tags of a song whose files have all been deleted; absent for other songs',
};
export type MissingJson = Infer<typeof missing>;

export const SongParamsSchema = input({
  id: string<SongId>({
    pattern: '^[0-9a-f]{8,32}$',
    description: 'Song ID, or a unique prefix of at least 8 digits',
  }),
});

const PlayUrlSchema = object({
  url: { ...text, description: 'Path on this server, for one player' },
  expiresMs: count,
});

const format = {
  ...choice(['wav']),
  description:
    'Decodes the song to WAV, for a player that cannot decode it. Ranges work as usual. ' +
    'Anything but FLAC and WAV needs ffmpeg on this computer. Not together with `original`.',
};

const transcoding = {
  transcode: {
    ...choice(['opus', 'mp3']),
    description:
      'Encodes the song in this format while it is sent, for a slow connection. Needs ffmpeg on this computer. ' +
      'Ranges do not work; seek with `fromMs`. Not together with `original`, `format` or `file`.',
  },
  kbps: integer({ minimum: 32, maximum: 320, description: 'With `transcode`: the highest bitrate, in kbit/s' }),
  fromMs: { ...count, description: 'With `transcode`: the time in the song at which the stream starts' },
};

const SongFileSchema = object(
  {
    song: { ...songId, description: 'The ID that was asked for' },
    encoding: { ...songId, description: 'ID of the song in the encoding that this file has' },
    file: { ...fileId, description: 'Identical files have the same ID' },
    computer: peerId,
    computerName: { ...text, description: 'Empty if it is unknown' },
    online: flag,
    codec: text,
    suffix: { ...text, description: 'Usual file extension, such as mp3 or m4a' },
    sizeBytes: count,
    isCueImage: { ...flag, description: 'Whether the file holds all tracks of a cue sheet' },
  },
  {
    path: { ...text, description: "Exact full path. Only for this computer's files, with its token or login." },
    location: {
      ...text,
      description: 'For display: `path` without links to folders, or else the path below a shown music folder',
    },
  },
);
export type SongFileJson = Infer<typeof SongFileSchema>;

export const songRoutes = {
  'POST /api/songs/files': {
    summary: "List the files of songs in every computer's music folders, in all encodings. Copies are left out.",
    audience: 'listener',
    scope: 'limit',
    body: input({ songs: songIds }),
    response: object({ files: array(SongFileSchema) }),
    uncounted: true,
  },
  'GET /api/songs/:id': {
    summary: 'Get a song',
    audience: 'listener',
    scope: 'limit',
    params: SongParamsSchema,
    response: object(songFields, { ...optionalSongFields, chapters }),
  },
  'GET /api/songs/:id/audio': {
    summary: 'Stream a song, or download its original file',
    audience: 'listener',
    scope: 'limit',
    params: SongParamsSchema,
    query: input(
      {},
      {
        original: {
          ...flag,
          description: 'Whether to return the exact bytes of the original file, instead of the version for players',
        },
        file: { ...fileId, description: 'ID of a specific file of the song' },
        format,
        ...transcoding,
        next: {
          ...songId,
          description: 'ID of the song that will play next, so that it can be prefetched',
        },
      },
    ),
    type: 'audio/*',
    audio: true,
  },
  'GET /api/transcoding': {
    summary: 'List the formats that this computer can transcode songs to',
    audience: 'listener',
    scope: 'none',
    response: object({ formats: { ...texts, description: 'Empty if ffmpeg is not installed' } }),
  },
  'GET /api/speed-test': {
    summary: 'Download random bytes, to measure the connection to this computer',
    audience: 'listener',
    scope: 'none',
    query: input({ bytes: integer({ minimum: 1, maximum: SPEED_TEST_BYTES_MAX }) }),
    type: 'application/octet-stream',
  },
  'GET /api/sample': {
    summary: 'Play the generated sample tune, while the library is empty',
    audience: 'listener',
    scope: 'none',
    type: 'audio/*',
    audio: true,
  },
  'POST /api/play': {
    summary: 'Create a temporary URL for one player to play one song. The URL grants access to nothing else.',
    audience: 'listener',
    scope: 'limit',
    body: input({ song: songId }, { file: fileId, original: flag, format, ...transcoding, next: songId }),
    response: PlayUrlSchema,
  },
  'GET /play/:key': {
    summary: 'Play the song chosen with POST /api/play or POST /api/renderer-media',
    audience: 'anybody',
    scope: 'none',
    params: input({ key: string({ pattern: '^[0-9a-f]{48}(\\.[0-9A-Za-z]{1,16})?$' }) }),
    type: 'audio/*',
    audio: true,
  },
} as const satisfies Routes;

const RendererMediaSchema = object({
  path: { ...text, description: 'Path of the audio on this server' },
  coverPath: { ...nullable(text), description: 'Path of the cover on this server; null if the song has none' },
  contentType: { ...text, description: "Content type of the audio, in the renderer's own spelling" },
  startMs: { ...count, description: 'Time in the song at which the audio begins; 0 if it cannot begin at `fromMs`' },
});

/** Routes that give network speakers (UPnP renderers) their songs. */
export const rendererRoutes = {
  'POST /api/renderer-media': {
    summary:
      'Create temporary URLs at which one network speaker gets one song, in a format that it plays, and its cover',
    audience: 'machine',
    scope: 'none',
    body: input(
      {
        song: songId,
        host: string({ maxLength: 64, description: "The renderer's IP address. The URLs work only from there." }),
        contentTypes: {
          ...array(text, { maxItems: RENDERER_CONTENT_TYPES_MAX }),
          description: 'The content types that the renderer says it plays; empty if unknown',
        },
      },
      {
        fromMs: { ...count, description: 'Time in the song at which the audio should begin' },
      },
    ),
    response: RendererMediaSchema,
    uncounted: true,
  },
  'GET /play/:key/cover.jpg': {
    summary: 'Get the cover of the song chosen with POST /api/renderer-media',
    audience: 'anybody',
    scope: 'none',
    params: input({ key: string({ pattern: '^[0-9a-f]{48}$' }) }),
    type: 'image/*',
  },
} as const satisfies Routes;
