// Routes for stars.
import type { XStatic } from 'typebox/schema';
import { PeerError } from '../../../lib/errors.ts';
import { HTTP_BODY_BYTES_MAX } from '../../../lib/limits.ts';
import { profileNamed } from '../../user-data/profile.ts';
import type { NamedStar } from '../../user-data/star.ts';
import type { Route } from './index.ts';
import {
  albumIds,
  artistIds,
  count,
  id,
  pageOf,
  type PeoplePeer,
  profile,
  ProfilePageQuerySchema,
  song,
  songs,
  text,
  thingsOf,
  time,
  withNames,
  withSongs,
  written,
  WrittenSchema,
} from './fields.ts';

const namedStars = {
  type: 'array',
  items: {
    type: 'object',
    required: ['id', 'name', 'starredAtMs'],
    properties: { id: text, name: text, starredAtMs: time },
  },
} as const;

export const StarsSchema = {
  type: 'object',
  required: ['total', 'stars', 'albums', 'artists'],
  properties: {
    total: { ...count, description: 'Number of starred songs' },
    stars: {
      type: 'array',
      items: {
        type: 'object',
        required: ['songId', 'starredAtMs', 'song'],
        properties: { songId: id, starredAtMs: time, song },
      },
    },
    albums: { ...namedStars, description: 'All starred albums' },
    artists: { ...namedStars, description: 'All starred artists' },
  },
} as const;
export type StarsJson = XStatic<typeof StarsSchema>;
export type StarJson = StarsJson['stars'][number];

const StarBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'starred'],
  properties: { profile, songs, albums: albumIds, artists: artistIds, starred: { type: 'boolean' } },
} as const;

const toJson = ({ id: thing, name, at }: NamedStar) => ({ id: thing, name, starredAtMs: at });

export const starRoutes = (peer: PeoplePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/stars',
    summary: 'List the starred songs, albums and artists of a profile. The latest come first.',
    audience: 'listener',
    query: ProfilePageQuerySchema,
    answer: StarsSchema,
    handle: async ({ query }): Promise<StarsJson> => {
      const { profile: who } = profileNamed(query.profile as string);
      const { all, albums, artists } = await peer.people(({ stars }) => ({
        all: stars.of(who),
        albums: stars.albumsOf(who),
        artists: stars.artistsOf(who),
      }));
      const page = pageOf(all, query).map(({ song: songId, at }) => ({ songId, starredAtMs: at }));
      return {
        total: all.length,
        stars: await withSongs(peer, page),
        albums: albums.map(toJson),
        artists: artists.map(toJson),
      };
    },
  },
  {
    method: 'POST',
    path: '/api/stars',
    summary: 'Star songs, albums and artists, or remove their stars',
    audience: 'member',
    body: StarBodySchema,
    bodyBytesMax: 3 * HTTP_BODY_BYTES_MAX,
    answer: WrittenSchema,
    handle: async ({ body }) => {
      const who = profileNamed(body.profile as string);
      const things = [
        ...thingsOf('song', body.songs),
        ...thingsOf('album', body.albums),
        ...thingsOf('artist', body.artists),
      ];
      if (things.length === 0) throw new PeerError('BAD_USAGE', 'name a song, an album or an artist');
      if (!body.starred) return written(peer.people(({ stars }) => stars.unstar(who, things)));
      const named = await withNames(peer, things);
      return written(peer.people(({ stars }) => stars.star(who, named)));
    },
  },
];
