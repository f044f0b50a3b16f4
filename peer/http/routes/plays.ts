// Routes for plays and skips.
import type { XStatic } from 'typebox/schema';
import type { SongId } from '../../../lib/ids.ts';
import type { Report } from '../../user-data/play.ts';
import { type NamedProfile, profileNamed } from '../../user-data/profile.ts';
import type { Checked, Route } from './index.ts';
import { HistoryBodySchema, type HistoryJson, HistorySchema, ProfileInputSchema } from '../suggestion-schemas.ts';
import {
  count,
  id,
  pageOf,
  type PeoplePeer,
  profile,
  ProfilePageQuerySchema,
  song,
  time,
  withSongs,
  written,
  WrittenSchema,
} from './fields.ts';

export const PlaysSchema = {
  type: 'object',
  required: ['total', 'plays'],
  properties: {
    total: { ...count, description: 'Number of different songs' },
    plays: {
      type: 'array',
      items: {
        type: 'object',
        required: ['songId', 'plays', 'skips', 'lastPlayedAtMs', 'song'],
        properties: {
          songId: id,
          plays: count,
          skips: { ...count, description: 'How often the listener skipped to another song before the end' },
          lastPlayedAtMs: time,
          song,
        },
      },
    },
  },
} as const;
export type PlaysJson = XStatic<typeof PlaysSchema>;

const HeardBodySchema = {
  type: 'object',
  additionalProperties: false,
  required: ['profile', 'song', 'listenedMs'],
  properties: {
    profile,
    song: id,
    listenedMs: count,
    at: { ...time, description: 'Time when the listener started the song, in milliseconds since 1970. Default: now.' },
  },
} as const;

const heardIn = ({ profile: who, song: songId, listenedMs, at }: Checked['body']): [NamedProfile, SongId, Report] => [
  profileNamed(who as string),
  songId as SongId,
  { listenedMs: listenedMs as number, at: at as number | undefined },
];

export const playRoutes = (peer: PeoplePeer): readonly Route[] => [
  {
    method: 'GET',
    path: '/api/plays',
    summary: 'List the songs that a profile played, with counts. The most played come first.',
    audience: 'listener',
    query: ProfilePageQuerySchema,
    answer: PlaysSchema,
    handle: async ({ query }): Promise<PlaysJson> => {
      const { profile: who } = profileNamed(query.profile as string);
      const { all, skips } = await peer.people(({ plays }) => ({ all: plays.of(who), skips: plays.skipsOf(who) }));
      const page = pageOf(all, query).map(({ song: songId, times, lastAt }) => ({
        songId,
        plays: times,
        skips: skips.get(songId)?.times ?? 0,
        lastPlayedAtMs: lastAt,
      }));
      return { total: all.length, plays: await withSongs(peer, page) };
    },
  },
  {
    method: 'POST',
    path: '/api/plays',
    summary: 'Record that a song was played',
    audience: 'listener',
    body: HeardBodySchema,
    answer: WrittenSchema,
    handle: ({ body }) => written(peer.people(({ plays }) => plays.played(...heardIn(body)))),
  },
  {
    method: 'POST',
    path: '/api/skips',
    summary: 'Record that a listener skipped a song',
    audience: 'listener',
    body: HeardBodySchema,
    answer: WrittenSchema,
    handle: ({ body }) => written(peer.people(({ plays }) => plays.skipped(...heardIn(body)))),
  },
  {
    method: 'GET',
    path: '/api/history',
    summary: 'Show whether suggestions may use what a profile hears',
    audience: 'listener',
    query: ProfileInputSchema,
    answer: HistorySchema,
    handle: ({ query }): Promise<HistoryJson> => {
      const { profile: who } = profileNamed(query.profile as string);
      return peer.people(({ plays }) => ({
        counts: plays.historyOf(who).counts,
        plays: plays.of(who).reduce((sum, { times }) => sum + times, 0),
      }));
    },
  },
  {
    method: 'POST',
    path: '/api/history',
    summary: 'Say whether suggestions may use what a profile hears',
    audience: 'listener',
    body: HistoryBodySchema,
    answer: WrittenSchema,
    handle: ({ body }) =>
      written(
        peer.people(({ plays }) => plays.setCounts(profileNamed(body.profile as string), body.counts as boolean)),
      ),
  },
  {
    method: 'POST',
    path: '/api/history/forget',
    summary: 'Clear the history of a profile: everything that it played or skipped until now',
    audience: 'listener',
    body: ProfileInputSchema,
    answer: WrittenSchema,
    handle: ({ body }) => written(peer.people(({ plays }) => plays.clear(profileNamed(body.profile as string)))),
  },
];
