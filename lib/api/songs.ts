// Single songs and their audio.
import type { SongId } from '../ids.ts';
import { count, fileId, id, maybeId, songId, text } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, integer, nullable, number, object, string } from './schema.ts';

const ids = array(id);
const artists = array(object({ id: text, name: text }));

const loudness = {
  ...nullable(object({ gainDb: number(), peak: number() })),
  description: 'ReplayGain: gain in dB, and highest sample (1 is full scale); null if unknown',
};

export const SongSchema = object(
  {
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
    providers: { ...ids, description: 'Peers that hold the whole song, online or not' },
    files: array(object({ id, sizeBytes: count, providers: ids })),
  },
  {
    machines: {
      ...count,
      description:
        'Number of online machines that hold the whole song. Any one of them can play it without the others.',
    },
    suffix: { ...text, description: 'Usual file extension, such as mp3 or m4a' },
    contentType: text,
    albumId: nullable(text),
    artists: { ...artists, description: 'Artists of the song, one by one' },
    albumArtists: artists,
    cover: {
      ...maybeId,
      description: 'Id of the cover of the song or its album, for /api/covers/{id}; null without one',
    },
    addedAtMs: { ...count, description: 'Time when the song was added, in milliseconds since 1970' },
    composers: array(text),
    samplesPerSecond: { ...count, description: '0 if unknown, like channels and bitsPerSample' },
    channels: count,
    bitsPerSample: count,
    trackLoudness: loudness,
    albumLoudness: loudness,
  },
);
export type SongJson = Infer<typeof SongSchema>;

export const song = { ...nullable(SongSchema), description: 'The song; null if no known machine has it' };

export const SongParamsSchema = input({
  id: string<SongId>({
    pattern: '^[0-9a-f]{8,32}$',
    description: 'Id of a song. The first 8 digits or more are enough if no other song shares them.',
  }),
});

const PlayUrlSchema = object({
  url: { ...text, description: 'Path on this server, for one player' },
  expiresMs: count,
});

export const songRoutes = {
  'GET /api/songs/:id': {
    summary: 'Get one song',
    audience: 'listener',
    params: SongParamsSchema,
    response: SongSchema,
  },
  'GET /api/songs/:id/audio': {
    summary: 'Play a song, or download its original file',
    audience: 'listener',
    params: SongParamsSchema,
    query: input(
      {},
      {
        original: {
          ...flag,
          description: 'Whether to return the exact bytes of the original file, instead of the version for players',
        },
        file: { ...fileId, description: 'Id of one file of the song, if a certain one is wanted' },
        next: {
          ...songId,
          description: 'Id of the song that the player plays next, so that it is fetched before this one ends',
        },
      },
    ),
    type: 'audio/*',
    audio: true,
  },
  'GET /api/sample': {
    summary: 'Play the generated sample tune, while the library is empty',
    audience: 'listener',
    type: 'audio/*',
    audio: true,
  },
  'POST /api/play': {
    summary:
      'Create a temporary address at which one player can play one song. The address gives access to nothing else.',
    audience: 'listener',
    body: input({ song: songId }, { file: fileId, original: flag, next: songId }),
    response: PlayUrlSchema,
  },
  'GET /play/:key': {
    summary: 'Play the song chosen with POST /api/play',
    audience: 'anybody',
    params: input({ key: string({ pattern: '^[0-9a-f]{48}$' }) }),
    type: 'audio/*',
    audio: true,
  },
} as const satisfies Routes;
