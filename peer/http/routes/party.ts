// Routes for the party of the house.
import { PeerError } from '../../../lib/errors.ts';
import type { DeviceId, SongId } from '../../../lib/ids.ts';
import { profileNamed } from '../../user-data/profile.ts';
import {
  AddSongsSchema,
  BeginPartySchema,
  EnterSchema,
  FindQuerySchema,
  FoundSchema,
  GuestSchema,
  type PartyJson,
  PartySchema,
  TakeOutSchema,
  VoteSchema,
} from '../party-schemas.ts';
import { written, WrittenSchema } from './fields.ts';
import type { Route, RouteContext } from './index.ts';
import { OkSchema } from '../schemas.ts';

const FOUND = 10;

export const partyRoutes = ({
  peer,
  access,
  persons,
}: Pick<RouteContext, 'access' | 'peer' | 'persons'>): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/party',
    summary: 'Show the party: who is there, and which songs wait. /api/queues tells what it plays.',
    audience: 'party',
    answer: PartySchema,
    handle: async (_checked, request): Promise<PartyJson> => {
      const visitor = await access.visitorOf(request);
      const { queue, waiting, there, guests, link } = await peer.party.now();
      const playing = queue?.queue.songs[queue.place.index];
      const ids = [...(playing === undefined ? [] : [playing]), ...waiting.map(({ song }) => song)];
      const songs = new Map((await peer.songs(ids)).map((song, i) => [ids[i], song]));
      const nameOf = await peer.people(({ profiles }) => profiles.nameOf);
      const isGuest = visitor.kind === 'guest';
      return {
        queue: queue === undefined ? null : { person: queue.person, id: queue.device },
        playing: songs.get(playing) ?? null,
        songs: waiting.map(({ song, by, addedAt, votes }) => {
          return { id: song, song: songs.get(song) ?? null, by, addedAtMs: addedAt, votes: votes.map(nameOf) };
        }),
        people: there.map(nameOf),
        guests: guests.map(({ name, songsMax }) => ({ name, songsMax })),
        link: isGuest || peer.open ? null : (link?.key ?? null),
        you: isGuest ? visitor.name : null,
      };
    },
  },
  {
    method: 'POST',
    path: '/api/party',
    summary: 'Begin the party. One that is on gets the songs, and goes on.',
    audience: 'member',
    body: BeginPartySchema,
    answer: WrittenSchema,
    handle: ({ body }) =>
      written(
        peer.party.begin(profileNamed(body.profile as string), {
          songs: body.songs as readonly SongId[],
          positionMs: body.positionMs as number | undefined,
          devices: body.devices as readonly DeviceId[],
        }),
      ),
  },
  {
    method: 'POST',
    path: '/api/party/songs',
    summary: 'Add songs to the party. One that waits already gets a vote.',
    audience: 'party',
    body: AddSongsSchema,
    answer: WrittenSchema,
    handle: ({ body }) =>
      written(peer.party.add(profileNamed(body.profile as string), body.songs as readonly SongId[])),
  },
  {
    method: 'POST',
    path: '/api/party/votes',
    summary: 'Vote for a song that waits, or take the vote back',
    audience: 'party',
    body: VoteSchema,
    answer: WrittenSchema,
    handle: ({ body }) =>
      written(peer.party.vote(profileNamed(body.profile as string), body.song as SongId, body.isFor !== false)),
  },
  {
    method: 'GET',
    path: '/api/party/search',
    summary: 'Find songs for the party',
    audience: 'party',
    query: FindQuerySchema,
    answer: FoundSchema,
    handle: async ({ query }) => {
      const { songs } = await peer.search((query.q as string).trim(), { limit: FOUND, offset: 0 });
      return { songs };
    },
  },
  {
    method: 'POST',
    path: '/api/party/enter',
    summary: 'Let a guest in who has the link, and no account. Sets a cookie that opens the party alone.',
    audience: 'anybody',
    body: EnterSchema,
    answer: OkSchema,
    handle: async ({ body }, _request, reply) => {
      if (peer.open) throw new PeerError('BAD_USAGE', 'this network is open: nobody needs a link');
      const guest = await peer.party.enter(body.name as string, body.key as string);
      reply.header('set-cookie', persons.cookieOf(peer.logins.passOf(guest)));
      return { ok: true };
    },
  },
  {
    method: 'POST',
    path: '/api/party/guests',
    summary: 'Change what a guest of the party may do, or put the guest out',
    audience: 'owner',
    body: GuestSchema,
    answer: WrittenSchema,
    handle: ({ body: { name, ...change } }) => written(peer.party.changeGuest(name as string, change)),
  },
  {
    method: 'POST',
    path: '/api/party/remove',
    summary: 'Take songs out of the party',
    audience: 'member',
    body: TakeOutSchema,
    answer: WrittenSchema,
    handle: ({ body }) => written(peer.party.takeOut(body.songs as readonly SongId[])),
  },
  {
    method: 'POST',
    path: '/api/party/end',
    summary: 'End the party',
    audience: 'member',
    answer: WrittenSchema,
    handle: () => written(peer.party.end()),
  },
];
