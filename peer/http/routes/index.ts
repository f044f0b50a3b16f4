// Every route of the API: who may use it, its input, and the method of the peer that answers. The server registers this
// table, and /api/openapi.json prints it.
import type { FastifyReply, FastifyRequest } from 'fastify';
import { PeerError } from '../../../lib/errors.ts';
import type { FileId, PeerId, SongId } from '../../../lib/ids.ts';
import type { Account } from '../../user-data/accounts/account.ts';
import type { Rank } from '../../user-data/accounts/account-records.ts';
import type { Access, Audience } from '../auth/access.ts';
import type { ApiPeer, AudioSource } from '../api-peer.ts';
import { goneSignal, sendAudio } from '../audio.ts';
import { copyRoutesOf } from './copies.ts';
import type { EventStreams } from '../events.ts';
import { houseRoutes } from './house.ts';
import { groupsOf, libraryRoutesOf } from './library.ts';
import { GroupedSearchSchema } from '../library-schemas.ts';
import { logRoutes } from './log.ts';
import { machineRoutes } from './machines.ts';
import { metricsOf } from '../metrics.ts';
import type { LogStreams } from '../log-streams.ts';
import { openapiOf } from '../openapi.ts';
import { addressOf } from '../auth/origins.ts';
import { partyRoutes } from './party.ts';
import { peopleRoutes } from './people.ts';
import { userRoutes } from './users.ts';
import type { PersonLogins } from '../auth/login.ts';
import { pictureRoutesOf } from './artwork.ts';
import type { PlayUrls } from '../auth/play-urls.ts';
import { firstByte } from '../range.ts';
import type { RunningAnswers } from '../auth/open-responses.ts';
import {
  AudioQuerySchema,
  CloseBodySchema,
  FilesSchema,
  ForgetBodySchema,
  JoinBodySchema,
  LoginBodySchema,
  LoginLinkSchema,
  LoginQuerySchema,
  LoginSchema,
  NetworkSchema,
  OkSchema,
  PlayBodySchema,
  PlayParamsSchema,
  PlayUrlSchema,
  RolesSchema,
  SearchQuerySchema,
  SessionSchema,
  SongParamsSchema,
  SongSchema,
  StatusSchema,
} from '../schemas.ts';
import { songListRoutesOf } from './song-list.ts';
import { followAsDevice, remoteRoutes } from './playback.ts';
import { EventsQuerySchema } from '../remote-schemas.ts';
import { suggestionRoutes } from './recommendations.ts';
import type { InputSchema } from '../validate.ts';

/** Input that the route's schemas have checked. */
export interface Checked {
  readonly params: Record<string, unknown>;
  readonly query: Record<string, unknown>;
  readonly body: Record<string, unknown>;
}

export interface Route {
  readonly method: 'GET' | 'POST';
  readonly path: string;
  readonly summary: string;
  readonly audience: Audience;
  readonly params?: InputSchema;
  readonly query?: InputSchema;
  readonly body?: InputSchema;
  /** Default: HTTP_BODY_BYTES_MAX. */
  readonly bodyBytesMax?: number;
  /** Schema of the JSON that answers. */
  readonly answer?: object;
  /** Media type of an answer that is not JSON. */
  readonly type?: string;
  readonly status?: number;
  /** Answers with audio and understands ranges. */
  readonly audio?: true;
  /** Leaves out the HEAD route that others have beside GET: this one waits, or changes something. */
  readonly noHead?: true;
  /** Leaves a POST out of the changes that are counted for each address. */
  readonly uncounted?: true;
  handle(checked: Checked, request: FastifyRequest, reply: FastifyReply): unknown;
}

export interface RouteContext {
  readonly peer: ApiPeer;
  readonly access: Access;
  readonly persons: PersonLogins;
  readonly running: RunningAnswers;
  readonly playUrls: PlayUrls;
  readonly events: EventStreams;
  readonly logStreams: LogStreams;
  readonly version: string;
}

const SEARCH_LIMIT_DEFAULT = 50;

const found = <T>(value: T | null, what: string): T => {
  if (value === null) throw new PeerError('NOT_FOUND', `there is no such ${what}`);
  return value;
};

const userOf = ({ name, rank }: Account): { readonly name: string; readonly rank: Rank } => ({ name, rank });

export function routesOf(context: RouteContext): readonly Route[] {
  const { peer, access, persons, running, playUrls, events, version } = context;
  const play = async (find: (gone: AbortSignal) => AudioSource | null | Promise<AudioSource | null>, request: FastifyRequest, reply: FastifyReply, download = false): Promise<FastifyReply> => {
    const gone = goneSignal(reply);
    return sendAudio(request, reply, found(await find(gone), 'song'), { download, gone });
  };

  const routes: Route[] = [
    {
      method: 'GET',
      path: '/healthz',
      summary: 'Check that this peer answers',
      audience: 'anybody',
      type: 'text/plain',
      handle: (_checked, _request, reply) => reply.type('text/plain; charset=utf-8').send('ok\n'),
    },
    {
      method: 'GET',
      path: '/metrics',
      summary: 'Get the metrics of this peer in Prometheus format',
      audience: 'listener',
      type: 'text/plain',
      handle: async (_checked, _request, reply) => {
        const { text, type } = await metricsOf({ status: await peer.status({ copies: false }), stats: peer.stats, version });
        return reply.type(type).send(text);
      },
    },
    {
      method: 'GET',
      path: '/login',
      summary: 'Log in with a link that works once. Sets the session cookie and redirects to the web page.',
      audience: 'anybody',
      query: LoginQuerySchema,
      status: 303,
      noHead: true,
      handle: ({ query }, request, reply) => {
        access.countChange(request);
        return reply.header('set-cookie', access.login(query.token as string)).redirect('/', 303);
      },
    },
    {
      method: 'POST',
      path: '/api/login',
      summary: 'Log in with a name and a password, on a closed network. Sets a cookie that counts on all its machines.',
      audience: 'anybody',
      body: LoginBodySchema,
      answer: LoginSchema,
      uncounted: true,
      handle: async ({ body }, request, reply) => {
        const { login, account } = await persons.logIn(request, body.name as string, body.password as string);
        reply.header('set-cookie', [persons.cookieOf(login), access.forget()]);
        return { open: false, owner: account.rank === 'owner', user: userOf(account), pass: login };
      },
    },
    {
      method: 'POST',
      path: '/api/logout',
      summary: 'End the login of this browser, on all machines',
      audience: 'anybody',
      answer: OkSchema,
      handle: async (_checked, request, reply) => {
        const visitor = await access.visitorOf(request);
        const login = visitor.kind === 'person' ? visitor.login : undefined;
        reply.header('set-cookie', [await persons.logOut(login), access.forget()]);
        return { ok: true };
      },
    },
    {
      method: 'GET',
      path: '/api/session',
      summary: 'Show what this client may do',
      audience: 'anybody',
      answer: SessionSchema,
      handle: async (_checked, request) => {
        const visitor = await access.visitorOf(request);
        const account = visitor.kind === 'person' ? visitor.account : undefined;
        const owner = visitor.kind === 'machine' || account?.rank === 'owner';
        return { open: peer.open, owner, user: account ? userOf(account) : null };
      },
    },
    {
      method: 'GET',
      path: '/api/status',
      summary: 'Show this peer, its members, roles, catalog and cache',
      audience: 'listener',
      answer: StatusSchema,
      handle: () => peer.status(),
    },
    {
      method: 'GET',
      path: '/api/roles',
      summary: 'List all roles with their holders. Each holder is asked whether its service works.',
      audience: 'listener',
      answer: RolesSchema,
      handle: () => peer.roles(),
    },
    {
      method: 'GET',
      path: '/api/search',
      summary: 'Search songs that match all words. The best matches come first.',
      audience: 'listener',
      query: SearchQuerySchema,
      answer: GroupedSearchSchema,
      handle: async ({ query: { q = '', limit = SEARCH_LIMIT_DEFAULT, offset = 0, groups = false } }) => {
        const words = (q as string).trim();
        const songs = await peer.search(words, { limit: limit as number, offset: offset as number });
        return groups ? { ...songs, ...(await groupsOf(peer, words)) } : songs;
      },
    },
    ...songListRoutesOf(peer.songList),
    {
      method: 'GET',
      path: '/api/songs/:id',
      summary: 'Get one song',
      audience: 'listener',
      params: SongParamsSchema,
      answer: SongSchema,
      handle: async ({ params }) => found(await peer.song(params.id as SongId), 'song'),
    },
    {
      method: 'GET',
      path: '/api/songs/:id/audio',
      summary: 'Play a song, or download its original file',
      audience: 'listener',
      params: SongParamsSchema,
      query: AudioQuerySchema,
      type: 'audio/*',
      audio: true,
      handle: ({ params, query: { file, original = false, next } }, request, reply) => {
        const options = { original: original as boolean, from: firstByte(request.headers.range), ...(file === undefined ? {} : { file: file as FileId }), ...(next === undefined ? {} : { next: next as SongId }) };
        return play((signal) => peer.audio(params.id as SongId, { ...options, signal }), request, reply, original as boolean);
      },
    },
    {
      method: 'GET',
      path: '/api/sample',
      summary: 'Play the generated sample tune, while the library is empty',
      audience: 'listener',
      type: 'audio/*',
      audio: true,
      handle: (_checked, request, reply) => play(() => peer.sample(), request, reply),
    },
    {
      method: 'POST',
      path: '/api/play',
      summary: 'Create a temporary address at which one player can play one song. The address gives access to nothing else.',
      audience: 'listener',
      body: PlayBodySchema,
      answer: PlayUrlSchema,
      handle: async ({ body: { song, file, original = false, next } }, request) => {
        found(await peer.song(song as SongId), 'song');
        const visitor = await access.visitorOf(request);
        return playUrls.create({
          ...(visitor.kind === 'person' && { login: visitor.login }),
          song: song as SongId,
          original: original as boolean,
          ...(file === undefined ? {} : { file: file as FileId }),
          ...(next === undefined ? {} : { next: next as SongId }),
        });
      },
    },
    {
      method: 'GET',
      path: '/play/:key',
      summary: 'Play the song chosen with POST /api/play',
      audience: 'anybody',
      params: PlayParamsSchema,
      type: 'audio/*',
      audio: true,
      handle: async ({ params }, request, reply) => {
        const playable = found(playUrls.use(params.key as string, addressOf(request)) ?? null, 'address to play from, or it has expired');
        const { login } = playable;
        if (login !== undefined) running.add(reply.raw, await persons.runningOf(login));
        return play((signal) => peer.audio(playable.song, { ...playable, from: firstByte(request.headers.range), signal }), request, reply);
      },
    },
    {
      method: 'GET',
      path: '/api/events',
      summary: 'Follow changes (Server-Sent Events). Each event names the kind of data that changed.',
      audience: 'listener',
      type: 'text/event-stream',
      noHead: true,
      query: EventsQuerySchema,
      handle: ({ query }, request, reply) => {
        events.follow(reply);
        if (query.device !== undefined) followAsDevice(peer, query, request);
      },
    },
    ...machineRoutes(context),
    ...houseRoutes(peer),
    ...remoteRoutes(context),
    ...partyRoutes(context),
    ...libraryRoutesOf(peer.library),
    ...suggestionRoutes(peer),
    ...logRoutes(context),
    {
      method: 'GET',
      path: '/api/files',
      summary: 'List files of this machine that cannot be shared, with the reasons',
      audience: 'owner',
      answer: FilesSchema,
      handle: () => peer.files(),
    },
    {
      method: 'POST',
      path: '/api/login-link',
      summary: 'Create a link that logs in one browser',
      audience: 'owner',
      answer: LoginLinkSchema,
      handle: async (_checked, request) => {
        const visitor = await access.visitorOf(request);
        return access.createLoginLink(visitor.kind === 'person' ? visitor.login : undefined);
      },
    },
    {
      method: 'GET',
      path: '/api/network',
      summary: 'Show the network and the code to join it',
      audience: 'owner',
      answer: NetworkSchema,
      handle: () => peer.network.show(),
    },
    {
      method: 'POST',
      path: '/api/network/close',
      summary: 'Close the network. From then on, machines need its code to join.',
      audience: 'owner',
      body: CloseBodySchema,
      answer: NetworkSchema,
      handle: ({ body: { newKey = false, passphrase } }) => peer.network.close({ newKey: newKey as boolean, passphrase: passphrase as string | undefined }),
    },
    {
      method: 'POST',
      path: '/api/network/open',
      summary: 'Switch to the open network of the same name',
      audience: 'owner',
      answer: NetworkSchema,
      handle: () => peer.network.open(),
    },
    {
      method: 'POST',
      path: '/api/network/back',
      summary: 'Switch back to the network that this machine was in before',
      audience: 'owner',
      answer: NetworkSchema,
      handle: () => peer.network.back(),
    },
    {
      method: 'POST',
      path: '/api/network/join',
      summary: 'Join another network by its code',
      audience: 'owner',
      body: JoinBodySchema,
      answer: NetworkSchema,
      handle: ({ body: { code, bring = false } }) => {
        if (code === undefined && !bring) throw new PeerError('BAD_USAGE', 'a code is missing');
        return peer.network.join(code as string | undefined, { bring: bring as boolean });
      },
    },
    {
      method: 'POST',
      path: '/api/forget',
      summary: 'Forget a machine that will not return, and drop its songs',
      audience: 'owner',
      body: ForgetBodySchema,
      answer: OkSchema,
      handle: async ({ body }) => {
        await peer.forget(body.peer as PeerId);
        return { ok: true };
      },
    },
    ...pictureRoutesOf(peer.pictures),
    ...copyRoutesOf(peer.copies),
    ...peopleRoutes(peer),
    ...userRoutes(context),
    {
      method: 'GET',
      path: '/api/openapi.json',
      summary: 'Get this API description',
      audience: 'listener',
      type: 'application/json',
      handle: () => openapiOf(routes, version),
    },
  ];
  return routes;
}
