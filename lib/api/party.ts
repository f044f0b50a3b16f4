// The party: its songs, votes and guests.
import { QUEUE_DEVICES_MAX, QUEUE_SONGS_MAX } from '../limits.ts';
import { count, deviceId, id, OkSchema, profile, songId, text, time, WrittenSchema } from './fields.ts';
import type { Routes } from './route.ts';
import { array, flag, type Infer, input, integer, nullable, object, string } from './schema.ts';
import { song, SongSchema } from './songs.ts';

const names = array(text);
const songs = array(songId, { minItems: 1, maxItems: QUEUE_SONGS_MAX });

const waiting = object({
  id,
  song,
  by: { ...text, description: 'Name of the person who added it; empty if the house did' },
  addedAtMs: time,
  votes: { ...names, description: 'Names of the people who voted for it' },
});

const PartySchema = object({
  queue: {
    ...nullable(object({ person: text, id })),
    description: 'Names the queue of the party in /api/queues; null while there is no party',
  },
  playing: { ...song, description: 'The song that plays; null if no known machine has it' },
  songs: array(waiting, { description: 'Songs that wait, in the order in which they will play' }),
  people: { ...names, description: 'People who added songs, voted, or have devices there' },
  guests: array(
    object({ name: text, songsMax: { ...count, description: 'Songs of this guest that may wait at once' } }),
    { description: 'Guests without an account' },
  ),
  link: {
    ...nullable(text),
    description: 'Key that lets guests in, behind the # of /party. Null for guests, and on an open network.',
  },
  you: { ...nullable(text), description: 'Name of the guest who asks; null for everybody else' },
});
export type PartyJson = Infer<typeof PartySchema>;

const FoundSchema = object({ songs: array(SongSchema) });

export const partyRoutes = {
  'GET /api/party': {
    summary: 'Show the party: who is there, and which songs wait. /api/queues tells what it plays.',
    audience: 'party',
    response: PartySchema,
  },
  'POST /api/party': {
    summary: 'Begin the party. One that is on gets the songs, and goes on.',
    audience: 'member',
    body: input(
      {
        profile,
        songs: { ...songs, description: 'The first one begins, the others wait' },
        devices: array(deviceId, { maxItems: QUEUE_DEVICES_MAX, description: 'Devices that sound' }),
      },
      { positionMs: { ...count, description: 'Where the first song begins. Default: 0' } },
    ),
    response: WrittenSchema,
  },
  'POST /api/party/songs': {
    summary: 'Add songs to the party. One that waits already gets a vote.',
    audience: 'party',
    body: input({ profile, songs }),
    response: WrittenSchema,
  },
  'POST /api/party/votes': {
    summary: 'Vote for a song that waits, or take the vote back',
    audience: 'party',
    body: input({ profile, song: songId }, { isFor: { ...flag, description: 'False to take it back. Default: true' } }),
    response: WrittenSchema,
  },
  'GET /api/party/search': {
    summary: 'Find songs for the party',
    audience: 'party',
    query: input({ q: text }),
    response: FoundSchema,
  },
  'POST /api/party/enter': {
    summary: 'Let a guest in who has the link, and no account. Sets a cookie that opens the party alone.',
    audience: 'anybody',
    body: input({ name: profile, key: string({ maxLength: 64 }) }),
    response: OkSchema,
  },
  'POST /api/party/guests': {
    summary: 'Change what a guest of the party may do, or put the guest out',
    audience: 'owner',
    body: input(
      { name: profile },
      {
        songsMax: integer({ minimum: 0, maximum: QUEUE_SONGS_MAX }),
        isOut: { ...flag, description: 'True to put the guest out. The link is another one then.' },
      },
    ),
    response: WrittenSchema,
  },
  'POST /api/party/remove': {
    summary: 'Take songs out of the party',
    audience: 'member',
    body: input({ songs }),
    response: WrittenSchema,
  },
  'POST /api/party/end': {
    summary: 'End the party',
    audience: 'member',
    response: WrittenSchema,
  },
} as const satisfies Routes;
